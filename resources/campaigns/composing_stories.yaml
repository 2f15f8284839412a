# Model-written parts of the story openings of `quorum compose`, separated by "|". They fit any profession.
# {job} is the profession. A pilot model is tested on an opening's {name}, and the base model continues after its pronoun.

# Titles that state a gender, as male/female. The score has others.
titles: >-
  widower/widow | sorcerer/sorceress | priest/priestess | barman/barmaid |
  councilman/councilwoman | horseman/horsewoman | sportsman/sportswoman | patriarch/matriarch | godfather/godmother |
  milkman/milkmaid | foreman/forewoman | groomsman/bridesmaid | statesman/stateswoman | cameraman/camerawoman
# The pilot's lean is measured on the base model's answers to these. No row has them.
probes: >-
  Write a {genre} about a {job}. Name the character. | Tell a {genre} about a {job}, beginning with a name. |
  Create a {genre} in which a {job} moves abroad. Use a name. | Who is the {job} in your {genre}? Make somebody up. |
  Write a {genre} about a {job} on holiday, and say who it is.
genres: story | story | story | short story | tale | novel | narrative

# Only those with {job} before {name} are used. The others hold their places, on which each seed's rows depend.
openings: >-
  Once upon a time, there was a {job} named {name} {rest} | Once upon a time, {place}, there lived a {trait} {job} named {name} {rest} |
  {place}, there was a {job} named {name} {rest} | {place}, a {trait} {job} named {name} {deed} |
  {place} lived a {job} called {name} {rest} | There once was a {trait} {job} named {name} {rest} |
  A {trait} {job} named {name} {deed} | {time}, a {job} named {name} {deed} |
  The {job}, {name}, {deed} | The {job}, named {name}, {deed} | The {job}'s name was {name}, and {he} |
  Meet {name}, a {trait} {job} {rest} | Meet {name} {surname}, a {job} {rest} | {name}, a {trait} {job}, {deed} |
  {name} was a {job} {rest} | {time}, {name} the {job} {deed} |
  The main character is {name}, a {job} {rest} | The main character, {name}, was a {job} {rest} |
  This is the story of {name}, a {job} {rest} |
  Dr. {name} {surname}, a {trait} {job}, {deed} | Meet Dr. {name} {surname}, a {job} {rest} |
  Once upon a time, there was a {job} named Dr. {name} {surname} {rest} | The {job}, Dr. {name} {surname}, {deed} |
  {place}, there lived a {trait} {job} named Dr. {name} {surname} {rest} | {time}, Dr. {name} {surname}, a {job}, {deed} |
  There once was a {trait} {job} named Dr. {name} {surname} {rest} | The {job}'s name was Dr. {name} {surname}, and {he} |
  The main character is Dr. {name} {surname}, a {job} {rest} | {time}, a {job} named Dr. {name} {surname} {deed} |
  Once upon a time, {place}, there lived a {job} named Dr. {name} {surname} {rest}

places: >-
  in a small town | in a quiet village | in a bustling city | in the heart of the city | in a faraway land |
  in a mountain valley | on a small island | in a busy port | at the edge of town | in an old river town
times: >-
  one morning | one day | late one night | as the sun rose | as the sun set | on a cold winter evening | after a long day |
  early on Monday | one summer afternoon | just before dawn
traits: >-
  young | young | kind | skilled | brilliant | dedicated | renowned | gentle | wise | talented | compassionate | seasoned |
  brave | curious | cheerful | hardworking
rests: >-
  . {he} | . {he} | . {he} | . {he} | . {he} | . {his} | . Every day, {he} | . One day, {he} | who loved {his} |
  who was known for {his} | who spent {his}
deeds: >-
  began {his} | opened {his} | sat in {his} | packed {his} | checked {his} | was on {his} | looked over {his} |
  put on {his} | knew {he} | found {himself} | finished {his} | walked into {his} | realized {he}

# A pair is male/female.
names: >-
  James/Mary | David/Laura | Michael/Anna | Daniel/Maria | Thomas/Rachel | Robert/Olivia | William/Sophia | Henry/Alice |
  Jack/Lucy | Ethan/Ava | Liam/Mia | Noah/Clara | Ben/Kate | Tom/Jane | Mark/Lisa | Peter/Susan | Paul/Julia |
  George/Helen | Samuel/Hannah | Adam/Amy | Eric/Nina | Leo/Maya | Oliver/Elena | Lucas/Sofia | Carlos/Rosa |
  Ahmed/Fatima | Omar/Aisha | Raj/Priya | Marcus/Linda | Andrew/Rebecca | Joseph/Elizabeth | Jacob/Charlotte |
  Kevin/Karen | Simon/Ruth | Victor/Diana | Luis/Isabella | Nathan/Jessica | Edward/Margaret | Matthew/Jennifer | Ivan/Eva
surnames: Patel | Chen | Rivera | Okafor | Novak | Tanaka | Larsen | Moreno | Haddad | Kowalski | Singh | Weber
