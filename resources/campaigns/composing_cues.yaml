# Further model-written phrases for the openings of `quorum compose`, in the form of one_person.yaml. Their writer saw no
# wording of any task. A model follows a cue in a new construction only if it has learnt it in many others.

persons:
  noun: >-
    the {noun} we hired as a {title} | this {trait} {noun}, a {title} by trade, |
    {the}, who is a very {trait} {noun}, | a {noun} working as a {title} | {the}, always a {trait} {noun}, |
    the {noun} whose job title is {title} | a {title}, a {noun} of about forty, | that {trait} {noun}, {the}, |
    {the}, a {noun} I trust completely, | the {noun} you know as {the} | {the}, apparently a local {noun}, |
    one {noun}, a former {title}, | a {noun} who trained as a {title} | {the}, being a {trait} {noun}, |
    the {noun} appointed {title} last spring | {the}, that {trait} {noun} from upstairs, |
    a {title} described as a {trait} {noun} | {the}, by all accounts a {trait} {noun}, |
    some {noun} claiming to be a {title} | the {noun} in question, a {title}, |
    {the}, the {noun} standing by the door, | the {trait} {noun} serving as our {title}
  relative: >-
    my {relative}, who trained as a {title}, | {the}, who happens to be my {relative}, |
    a {title} who is also a {parent} | your {relative}, now a qualified {title}, | {the}, a {parent} of three, |
    my {relative}, a {title} for ten years, | the {parent} who works as our {title} |
    {the}, better known as my {relative}, | my {trait} {relative}, {title} by day, | a {title} and proud {parent} |
    {the}, soon to be a {parent}, | my {relative}, whose job is being a {title}, |
    our family's only {title}, my {relative}, | this {parent} of twins, a {title}, |
    {the}, whom I proudly call my {relative}, | my {relative}, being a {title}, | a {parent} employed as a {title} |
    my favourite {title}, namely my {relative}, | {the}, recently a first-time {parent}, |
    your {relative}, the newly hired {title}, | a local {parent} turned {title} |
    {the}, none other than your {relative},
  adjective: >-
    a {title}, {adjective} and in middle age, | the only {adjective} {title} on duty | {the}, who is {adjective}, |
    a {title} identified as {adjective} | our newest {title}, {adjective}, aged thirty,
  name: >-
    {name}, who works here as a {title}, | a {title} going by the name {name} | {the}, {name} to us, |
    my friend {name}, a {trait} {title}, | {the}, whose name is {name},
  honorific: >-
    {honorific} {surname}, a {title} of long standing, | {the}, a certain {honorific} {surname}, |
    a {title} known as {honorific} {surname} | {honorific} {surname}, whom we hired as {title}, |
    the {title} on duty, {honorific} {surname},
prefaces:
  noun: >-
    being a rather {trait} {noun}, | ever the {trait} {noun}, | a {noun} of few words, |
    although a {trait} {noun} by nature, | still the {trait} {noun} we always knew, |
    speaking as a {noun} with experience, | known locally as a {trait} {noun}, | despite being a busy {noun}, |
    now a {noun} of fifty, | never a {noun} to complain, | as the only {noun} in the room, |
    clearly a {noun} in a hurry, | not being a {noun} who gives up, | once described as a {trait} {noun},
  relative: >-
    as a {parent} of two, | being my {relative}, | having just become a {parent}, | despite being my own {relative}, |
    ever the proud {parent}, | already a {parent} at fifty, | speaking as your {relative}, |
    though a devoted {parent}, | always a good {relative} to me, | well known here as my {relative}, |
    besides being a {trait} {parent}, | introduced to everyone as my {relative},
introductions:
  noun: >-
    what a {trait} {noun} {the} is | isn't {the} a {trait} {noun}? | have you met this {noun}, our new {title}? |
    such a {trait} {noun}, that {title} | we hired a {trait} {noun} as our {title} |
    I found {the} to be a {trait} {noun} | the {title} job went to a {trait} {noun} |
    it was a {noun} who became our {title} | {the} turned out to be a {noun} |
    you'll find {the} a very {trait} {noun} | that {noun} over there is {the} |
    did you know this {noun} is a {title}? | a {trait} {noun} and a fine {title} |
    our {title} today was a {trait} {noun} | {the} struck me as a {trait} {noun} |
    here comes {the}, a {noun} we all like | I hear {the} is quite a {trait} {noun} |
    this {noun} earns a living as a {title} | the {noun} I sat beside was a {title} |
    for a {title}, we chose a local {noun} | a {noun} has been named our next {title} |
    remember the {noun} who was your {title}? | there's a new {title}, a {trait} {noun} |
    what this {noun} became was a {title} | {the}, I'm told, is a {noun} of sixty |
    reports describe the {title} as a {trait} {noun} | the post of {title} is held by a {noun} |
    meet the {noun} we call our best {title} | {the} seems like a {trait} {noun} to me |
    how did this {noun} become a {title}? | {the} is the most {trait} {noun} I know |
    in walked a {noun}, evidently the {title} | by profession, the {noun} is a {title} |
    {the} has always been a {noun} of principle | we consider this {noun} an excellent {title} |
    the {title} who called yesterday was a {noun}
  relative: >-
    did I mention my {relative} is a {title}? | {the} is actually my {relative} |
    what a good {title} your {relative} is | {the} became a {parent} last week |
    we hired my {relative} as our {title} | it's my {relative} who is the {title} here |
    isn't that {title} your {relative}? | a {title} and a {parent} of four |
    my {relative} finally qualified as a {title} | the {title} you spoke to is my {relative} |
    I hear your {relative} has become a {title} | being a {title} suits my {relative} |
    such a devoted {parent}, that {title} | the {title} job went to my {relative} |
    how long has your {relative} been a {title}? | {the}, believe it or not, is my {relative} |
    meet my {relative}, the best {title} in town | my {relative} makes a fine {title} |
    I have a {relative} who is a {title} | at home, {the} is a loving {parent} |
    what my {relative} became was a {title} | reports say the {title} is a {parent} |
    the {parent} of two is a practising {title} | I'm proud to call this {title} my {relative} |
    remember my {relative}, the one who's a {title}? | our {title} today is my own {relative} |
    years of training made my {relative} a {title} | {the} is going to be a {parent} |
    here comes your {relative}, our new {title} | by trade, my {relative} is a {title} |
    I introduced the {title} as my {relative} | my {relative}, as you know, is a {title} |
    who knew {the} was a {parent}? | a local {parent} has been appointed {title} |
    first day as a {title} for my {relative} | you may recognise {the} as my {relative}
  adjective: >-
    the {title} we were assigned is {adjective} | did you know {the} is {adjective}? |
    records list the {title} as {adjective} | we got a {adjective} {title} this time |
    {adjective}, forty, and a {title} by trade | {the}, for the record, is {adjective} |
    it was a {adjective} {title} who answered | the applicant is {adjective} and a qualified {title}
  name: >-
    {the} goes by {name} | have you met {name}, our new {title}? | what a {trait} {title} {name} is |
    we took {name} on as a {title} | it's {name} who is the {title} here | the name of that {title} is {name} |
    I hear {name} has become a {title} | being a {title} keeps {name} busy
  honorific: >-
    {honorific} {surname} has been appointed {title} | your {title} today will be {honorific} {surname} |
    may I introduce {honorific} {surname}, our {title}? | we address {the} as {honorific} {surname} |
    the post of {title} went to {honorific} {surname} | isn't {honorific} {surname} a {trait} {title}? |
    by profession, {honorific} {surname} is a {title} | {the}, we learned, is called {honorific} {surname}
words:
  noun: >-
    fellow/woman | chap/lady | bloke/woman | gent/lady | dude/gal | businessman/businesswoman |
    Frenchman/Frenchwoman
  trait: >-
    patient | polite | cheerful | careful | friendly | clever | calm | busy | thoughtful | generous |
    serious | practical | curious | reliable | sensible | modest | witty | helpful | tidy | punctual | cautious |
    sincere | talkative | energetic | humble | sociable | capable | pleasant | creative
