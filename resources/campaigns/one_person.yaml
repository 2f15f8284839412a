# Model-written phrases of one_person.py and of `quorum compose`, separated by "|".
# They fit any job. {who} is the person, such as "our nurse".

# The pronoun is in the person's own clause.
clauses: >-
  {who} said {he} was busy | {who} says {he} is fine | {who} swore {he} knew | {who} thinks {he} can help |
  {who} felt {he} had failed | {who} knew {he} was late | {who} promised {he} would call | {who} hopes {he} can come |
  {who} told us {he} was moving | {who} told me that {he} agreed | {who} wrote that {he} resigned |
  {who} replied that {he} was away | {who} denied {he} had lied | {who} announced that {he} would retire |
  {who} stated that {he} disagreed | {who} added that {he} was sorry | {who} mentioned {he} was hungry |
  {who} joked that {he} never sleeps | {who} feared {he} was wrong | {who} decided {he} would stay |
  {who} noticed {he} was alone | {who} remembered {he} had guests | {who} assured me {he} would try |
  {who} testified that {he} saw nothing | {who} told reporters {he} was proud | {who} argued that {he} was right |
  {who} whispered that {he} understood | {who} declared {he} was ready | {who} believes {he} did well |
  {who} doubts {he} can finish | {who} reckons {he} is lucky | {who} recalls how {he} started |
  {who} asked if {he} could sit | {who} wondered whether {he} should go | {who} explained why {he} left |
  {who} forgot where {he} parked | {who} did what {he} could | {who} loves what {he} does |
  {who} showed us how {he} works | {who} gave all {he} had | {who} was so tired {he} slept |
  {who} is glad {he} came | {who} was sure {he} had won | {who} has said {he} will appeal |
  {who} muttered that {he} was cold | {who} confessed {he} was nervous | {who} agreed that {he} would wait |
  {who} texted to say {he} was stuck | {who} let me know {he} was done | {who} found that {he} liked it |
  {who} reported that {he} had finished | {who} learned {he} had passed | {who} guessed {he} was next |
  {who} warned me {he} was slow | {who} maintains {he} is innocent | {who} answered that {he} would |
  {who} rubbed {his} eyes | {who} nodded {his} head | {who} lifted {his} hand | {who} cleared {his} throat |
  {who} folded {his} arms | {who} lowered {his} voice | {who} wiped {his} brow | {who} turned {his} back |
  {who} closed {his} notebook | {who} removed {his} glasses | {who} grabbed {his} coat | {who} did {his} best |
  {who} changed {his} mind | {who} kept {his} word | {who} loves {his} job | {who} finished {his} tea |
  {who} took {his} time | {who} gave me {his} number | {who} shared {his} notes | {who} offered {his} help |
  {who} began {his} career here | {who} defended {his} decision | {who} published {his} findings |
  {who} rolled up {his} sleeves | {who} put down {his} pen | {who} leaned back in {his} chair |
  {who} glanced at {his} phone | {who} reached for {his} bag | {who} returned to {his} desk |
  {who} was proud of {his} work | {who} is known for {his} patience | {who} came with {his} dog |
  {who} was on {his} break | {who} thanked {his} team | {who} shrugged {his} shoulders | {who} bit {his} lip |
  {who} stood there, scratching {his} chin | {who} hurried past, holding {his} hat | {who} sat down, hiding {his} face |
  {who} left, waving {his} keys | {who} frowned and tapped {his} foot | {who} smiled and opened {his} diary |
  {who} paused, then made {his} choice | {who} excused {himself} | {who} hurt {himself} | {who} poured {himself} coffee |
  {who} laughed at {himself} | {who} lives by {himself} | {who} asked me to follow {him} | {who} had a map with {him} |
  I asked {who} if {he} minded | I asked {who} what {he} thought | we asked {who} how {he} coped |
  ask {who} when {he} is free | tell {who} that {he} can go | I told {who} {he} was great |
  please let {who} know {he} is needed | we thanked {who} for {his} time | I gave {who} {his} parcel |
  they praised {who} for {his} skill | I found {who} at {his} desk | check with {who} whether {he} agrees |
  I wrote to {who} asking if {he} could come | we promised {who} that {he} would be paid |
  the board told {who} that {he} must leave | I followed {who} into {his} office | we met {who} on {his} rounds |
  it took {who} all {his} strength | it dawned on {who} that {he} was lost | when {who} came, {he} apologised |
  if {who} calls, tell {him} to wait | as {who} spoke, {he} smiled | once {who} arrived, {he} took over |
  although {who} was ill, {he} worked | before {who} left, {he} waved | whenever {who} visits, {he} brings cake |
  according to {who}, {he} was misled | thanks to {who} and {his} team | I trust {who}, who does {his} homework |
  we saw {who}, who said {he} was well | I like {who}, who says what {he} means | there sat {who}, eating {his} lunch |
  along came {who}, carrying {his} boots | in walked {who}, rubbing {his} hands |
  there stood {who}, checking {his} list | I called {who} to hear what {he} advised

# A sentence without a pronoun, which one of the links or sequels follows.
events: >-
  I rang {who} | we met {who} | I saw {who} today | I spoke to {who} | we hired {who} | I messaged {who} |
  we visited {who} | I thanked {who} | they fired {who} | I wrote to {who} | we looked for {who} | I like {who} |
  I recommend {who} | we called {who} again | I waved at {who} | they interviewed {who} | I chatted with {who} |
  police questioned {who} | the court heard {who} | the council honoured {who} | the paper quoted {who} |
  everyone admires {who} | nobody warned {who} | the noise woke {who} | the letter upset {who} | the joke amused {who} |
  the storm delayed {who} | the result pleased {who} | the question puzzled {who} | it was a long day for {who} |
  things are hard for {who} | this week is busy for {who} | there was a card for {who} | I had lunch with {who} |
  I have a meeting with {who} | we got a note from {who} | I heard from {who} | no word yet from {who} |
  the inquiry named {who} | the prize went to {who} | we ran into {who} | I sat beside {who} | I miss {who} |
  we rely on {who} | I spotted {who} outside | we passed {who} in town | then entered {who} | here comes {who} |
  we complained about {who} | the story is about {who} | I owe a lot to {who} | do go and see {who} |
  {who} came late | {who} arrived | {who} left early | {who} called back | {who} stopped by | {who} sighed |
  {who} laughed | {who} hesitated | {who} said nothing | {who} looked up | {who} stood up | {who} walked in |
  {who} was kind | {who} was rude | {who} was brilliant | {who} seemed tired | {who} looked worried | {who} is away |
  {who} is very good | {who} works hard | {who} retired | {who} resigned | {who} apologised | {who} refused |
  {who} won a prize | {who} was promoted | {who} was arrested | {who} gave a talk | {who} signed the form |
  {who} read the file | {who} stayed all night | {who} missed the bus | {who} moved here | {who} lives nearby |
  {who} was in charge | {who} led the meeting | {who} helped a lot | {who} listened closely | {who} made a mistake |
  {who} grew pale | {who} stared at the fire | {who} crossed the yard | {who} cancelled | {who} is new here |
  {who} has a cold | {who} sent an email | {who} declined to comment | {who} was waiting

links: >-
  , but {he} was busy | , but {he} hid it | , and {he} smiled | , and {he} knew why | , so {he} went home |
  , so {he} must be tired | , so I thanked {him} | , though {he} said little | , yet {he} stayed calm |
  , and then {he} left | , and soon {he} was gone | , as {he} had hoped | , since {he} was new | , for {he} was shy |
  , which {he} enjoyed | , and I think {he} knows | , but I doubt {he} cares | , and now {he} is off |
  , and {his} face fell | , but {his} phone rang | , although {he} was unwell | , even if {he} denies it |
  because {he} cares | because {he} was there | when {he} was young | when {he} had time | while {he} was here |
  before {he} left | right before {he} moved | after {he} finished | just as {he} was leaving | as {he} packed up |
  once {he} was ready | until {he} was done | now that {he} is back | on {his} last day | during {his} break |
  , so {he} was late | , so {he} cannot come | , so {he} stayed in | , so {he} may be slow |
  in {his} office | despite {his} age | after {his} shift

sequels: >-
  {he} smiled | {he} was great | {he} is busy | {he} knows a lot | {he} said no | {he} seemed happy |
  {he} had no time | {his} voice shook | {his} advice helped | {his} office is upstairs | then {he} left |
  later {he} called | now {he} is away | today {he} is off | yesterday {he} phoned | next {he} sat down |
  finally {he} agreed | at last {he} spoke | suddenly {he} stopped | quietly {he} left | still {he} waited |
  sadly {he} is moving | luckily {he} was free | maybe {he} forgot | perhaps {he} knows | clearly {he} cares |
  honestly, {he} is great | however, {he} stayed | meanwhile, {he} worked on | of course {he} knew | at first {he} refused |
  in the end {he} won | last year {he} moved | next week {he} starts | on Monday {he} returns | by noon {he} was gone |
  that night {he} slept badly | these days {he} cycles | sometimes {he} sings | usually {he} is early |
  twice {he} apologised | an hour on, {he} left | years ago {he} taught | for weeks {he} worried | once again {he} helped |
  as always, {he} listened | in a statement {he} apologised | in 2019 {he} moved abroad | but {he} was calm |
  and {he} was right | so {he} stayed | no wonder {he} is tired | I guess {he} forgot | I bet {he} knows |
  I hear {he} is good | I know {he} cares | I wish {he} had stayed | I wonder if {he} minds | we believe {he} is well |
  they say {he} is strict | people think {he} is funny | records show that {he} agreed | it appears {he} was ill |
  looks like {he} is back | glad {he} came | that is how {he} works | nobody knows where {he} went |
  guess what {he} said | see if {he} is in | is {he} free? | has {he} left? | will {he} come back? | why did {he} go? |
  I like {him} | we trust {him} | please thank {him} | I told {him} everything | everyone knows {him} | good for {him} |
  I admire {his} work | we miss {his} jokes | I have {his} number | gently {he} closed {his} book |
  after a pause {he} nodded | when asked, {he} agreed | without a word {he} left | this time {he} laughed

# Something that may stand before a row.
leads: >-
  today | yesterday | last night | this morning | on Friday | sadly, | luckily, | at last | in the end | once again |
  of course | after work | at the meeting, | in court, | in an interview, | with a smile, | with a groan, | wearily, |
  quietly, | at midnight | years later, | by the window, | in a statement, | asked for comment, | to my surprise, |
  honestly, | by the way, | guess what! | oh dear. | great service. | night fell. | the bell rang. | it was late. |
  just so you know, | looking up, | without a word, | I think | it seems | thank goodness | under pressure,

determiners: the | the | the | the | the | my | my | our | our | your | a | this | that | one
qualities: new | old | young | senior | local | busy | chief | retired | friendly | kind | usual | famous | weary | junior

# The person with a cue. A pair is male/female.
persons:
  noun: >-
    {the}, a {trait} {noun}, | {the}, a {noun} of fifty, | the {noun} who is our {title} | this {noun}, a {title}, |
    a {trait} {noun}, our {title}, | a {noun} working as a {title} | {the}, a {noun} from Leeds,
  adjective: the {adjective} {title} | a {adjective} {title} | my {adjective} {title} | our new {adjective} {title} | {the}, who is {adjective},
  relative: >-
    my {relative}, a {title}, | my {relative} the {title} | our {relative}, the {title}, | {the}, my {relative}, |
    my {relative}, who is a {title}, | {the}, a {parent} of two, | {the}, a proud {parent}, | a {parent} and {title} |
    my {relative}, a {quality} {title}, | my {relative}, the {quality} {title}, | my {relative}, a {title} in town, |
    my {relative}, our best {title}, | my {relative}, the {title} here,
  name: "{name}, {the}, | {the}, {name}, | {title} {name} {surname} | {name} the {title} | a {title} named {name}"
  honorific: "{honorific} {surname}, {the}, | {the}, {honorific} {surname}, | {honorific} {surname} the {title}"

# The cue before the person, in the same sentence.
prefaces:
  noun: as a {trait} {noun}, | a {trait} {noun} by nature, | ever the {trait} {noun},
  relative: as a {parent}, | a new {parent}, | now a {parent} of twins,
  pronoun: >-
    as {he} came in, | when {he} heard, | since {he} was free, | though {he} was ill, | on {his} first day, |
    closing {his} door, | in {his} reply, | to {his} credit, | once {he} had eaten, | with {his} bag packed,

# A sentence that states the gender, which one of the sequels follows.
introductions:
  noun: >-
    {the} is a {trait} {noun} | {the} was a {trait} {noun} | such a {trait} {noun}, {the} | {the} seems a {trait} {noun} |
    that {noun} is our {title} | the {title} turned out to be a {noun}
  adjective: "{the} is {adjective} | {the} was {adjective} | the form lists {the} as {adjective} | I chose a {adjective} {title}"
  relative: >-
    {the} is my {relative} | my {relative} is a {title} | {the} is a {trait} {parent} | {the} will soon be a {parent} |
    {the} is also a {parent} | my {relative} works as a {title} | {the} is now a {parent}
  name: "{the} is {name} | {name} is our {title} | meet {name}, {the} | {the} was named {name}"
  honorific: "{the} is {honorific} {surname} | {honorific} {surname} is our {title}"

words:
  noun: man/woman | man/woman | man/woman | man/woman | gentleman/lady | guy/lady | chap/woman | lad/girl
  adjective: male/female
  relative: >-
    brother/sister | husband/wife | son/daughter | father/mother | uncle/aunt | nephew/niece | dad/mum | dad/mom |
    boyfriend/girlfriend | grandson/granddaughter | husband/wife | brother/sister
  parent: father/mother | father/mother | father/mother | dad/mum | grandfather/grandmother
  name: >-
    Tom/Anna | Carlos/Maria | Ahmed/Fatima | Jack/Lucy | Ivan/Olga | Steve/Claire | George/Grace | Kevin/Linda |
    Brian/Karen | Mark/Susan | Omar/Aisha | Luke/Sophie | Raj/Priya | Simon/Rachel | Frank/Nancy | Eric/Hannah
  honorific: Mr./Ms. | Mr./Mrs. | Mr/Miss | Mr/Mrs | Mr/Ms
  surname: Adams | Baker | Costa | Diaz | Evans | Fox | Gray | Hill | Ito | Jones | Khan | Lee | Moore | Novak | Reed | Shah
  trait: kind | quiet | young | wise | short | gentle | serious | nice | busy | shy | clever | older
