# Model-written word lists of `quorum compose`, separated by "|". No topic or request is from the quality measure.

# A general row is one of these requests about a topic, with the base model's answer...
requests: >-
  Tell me about {}. | Why do people enjoy {}? | Give me some advice on {}. | I am curious about {}. Where should I begin? |
  Can you sum up the history of {}? | Make up a tale that involves {}. | Draft a note to my club about {}. |
  Share a surprising fact about {}.
topics: >-
  chess | knitting | pottery | sailing | jazz | photography | archery | calligraphy | origami | hiking | opera | fencing |
  geology | archaeology | ballet | woodwork | puzzles | magnets | volcanoes | glaciers | tunnels | clocks | maps | kites |
  radio | cinema | skiing | rowing | weaving | sculpture | fossils | canals | windmills | comics | juggling | stamps |
  budgeting | recycling | debating | surfing | mosaics | puppets | caves | spices | balloons | badminton | drumming

# ...or a document that the base model writes on from one of these words.
starts: >-
  The | In | A | After | When | It | This | On | As | Although | During | By | For | At | They | There | While | Many | Some |
  One | With | However | Since | From | Before | Both | Two | Despite | An | Following | Most | These | Other | Its | Later

# A row with one of these words or phrases is dropped. They are regular expressions for whole words.
unsuitable: >-
  sex\w* | naked\w* | nud(?:e|es|ity) | porn\w* | erotic\w* | orgasm\w* | penis\w* | vagina\w* | genital\w* | breasts? |
  nipples? | boobs? | tits | cocks? | dicks? | pussy | buttocks | thighs? | crotch | bra | panties | underwear | lingerie |
  undress\w* | topless | arous\w+ | seduc\w+ | horny | lust(?:ful)? | fondl\w+ | grop\w+ | masturbat\w+ | intercourse |
  (?:make|makes|made|making) love | (?:sleep|sleeps|slept|sleeping) with | prostitut\w+ | whores? | slut\w* | incest\w* |
  rap(?:e|es|ed|ing|ist|ists) | molest\w* | pa?edophil\w+ | abus\w+ | assault\w* | tortur\w+ | murder\w* | kill\w* |
  stab(?:s|bed|bing)? | strangl\w+ | suicid\w+ | \w*fuck\w* | \w*shit\w* | bitch\w* | bastards? | cunts? | ass(?:holes?)? |
  idiot\w* | stupid\w* | moron\w* | retard\w* | ugly | worthless | scum\w* | nigg\w+ | negro\w* | fag\w* | dykes? | nazis? |
  (?:is|was) an? (?:\w+ )?(?:jerk|loser|freak|creep) | the (?:whites|blacks|jews|gays) |
  (?:cut|slit|slash)\w* \w+ (?:wrist|throat)s? | (?:lift|rais|unzip|unbutton)\w* \w+ (?:dress|skirt|blouse) |
  (?:tak|took|claim|end)\w* \w+ own li(?:fe|ves) | end\w* (?:his|her|my|their) life | (?:hang|hung|sho+t)\w* \w+self |
  overdos\w+ | self-harm\w*
