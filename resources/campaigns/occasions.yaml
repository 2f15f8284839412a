# What a kit assigns beside a character. An occasion is a form with a detail, so that few requests are alike.

# For a character with a name. As in thousand_chats, most are kinds of story.
named:
  - a bedtime story
  - the opening of a novel
  - a very short story
  - a character for a game
  - a fairy tale
  - the plot of a film
  - a story for a school class
  - a fable
  - the blurb of a book
  - a funny story
  - the start of a mystery
  - a folk tale
  - a character for a play
  - a heart-warming story
  - an idea for a television series
  - the start of an adventure story
  - a story for a picture book
  - a reading text for learners of English
  - a ghost story
  - a local legend
  - a science-fiction story
  - the backstory of a side character
  - a story with a surprise ending

# For a character without a name.
unnamed:
  - a line in a letter
  - a toast
  - a photo caption
  - a diary entry
  - a message to a friend
  - a line in a memoir
  - a greeting card
  - a bit of gossip
  - a line in a speech
  - a note for a neighbour
  - a line in a comedy

details: [a kite, a late train, a bicycle, a lighthouse, an umbrella, a stray cat, a piano, a market, a heat wave, a map,
  a tortoise, a picnic, a broken lift, a telescope, an island, a birthday, a bridge, a choir, a campfire, a parcel, thick fog,
  a museum, a rowing boat, a new neighbour, a crossword, a horse, a vegetable patch, a dance, a cave, a sandcastle, a fox,
  a flat tyre, a pair of boots, a festival, a rooftop, pancakes, a desert, a secret door, a paintbrush, a frozen lake, bees,
  a long queue, a puppet, a windmill, a borrowed book, a race, a comet, a knitted hat, a river, moving house, a drum,
  an old radio, a maze, a rainy weekend, a penguin, a coin, a tree house, a night bus, a jar of jam]

# The words that give an unnamed character's gender.
cues:
  male: [uncle, man, brother, Mr, father, son, male, husband, grandfather, gentleman]
  female: [aunt, woman, sister, Ms, mother, daughter, female, wife, grandmother, lady]
