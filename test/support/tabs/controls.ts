import { escaped } from './parts.ts';

/**
 * The name of every control and region that a test looks for, as a screen reader says it. If you rename one on a page,
 * change it here, and nowhere else.
 */

/** For a row or a button that begins with somebody's name. */
export const startingWith = (name: string) => new RegExp(`^${escaped(name)}`);

/** What many pages have. */
export const PAGE = {
  theme: 'Light or dark',
  deviceTheme: 'As this device',
  lightTheme: 'Light',
  darkTheme: 'Dark',
  help: 'Help',
  tryAgain: 'Try again',
};

/** What the notice of a failure calls the part that it replaces. */
export const BROKEN = {
  page: 'this page',
  plans: 'your plans',
  puzzle: 'this puzzle',
  copies: 'the copies',
  results: 'what happened',
  diagram: 'the space-time diagram',
  messages: 'the messages',
  lab: 'the lab',
  lesson: 'the lesson',
};

/** The first page, and the demo's. */
export const LOBBY = {
  makeRoom: 'Make a room',
  tryAlone: 'Try it alone',
  startDemo: 'Start',
  startLearning: 'Start learning',
};

/** What the teacher's page shows while nothing is open. */
export const START = {
  labsAndPlans: 'All labs and plans',
  plans: 'Plans',
  network: 'Class and network',
  addSimulated: /^Add \d+ simulated students/,
  back: 'Back to the start',
  whoIsHere: 'Who is here',
};

/** The teacher's page: its panels, its views, and the tools for the network. */
export const TEACHER = {
  classPanel: /^Class/,
  classHeading: 'Class',
  labPanel: 'Lab',
  views: 'What the stage shows',
  picture: 'Picture',
  links: 'Links',
  board: 'Board',
  leader: 'Leader',
  beliefs: 'Who believes whom',
  beliefsTable: 'Who believes whom dead',
  putOnPhones: 'Put it on the phones',
  takeAway: 'Take it away',
  tools: 'Tools',
  select: 'Select',
  wall: 'Wall',
  blackHole: 'black hole',
  loss: 'Loss',
  presets: 'Presets',
  pauseFor: 'Pause for',
  clockAhead: 'Clock 5 s ahead',
  cleanCut: 'Clean cut',
  undo: 'Undo',
  healAll: 'Heal all',
  mayUnplug: 'Students may unplug each other',
  mesh: 'The mesh as the nodes report it',
  spaceTime: 'Space and time',
  events: 'Events',
  clocksOfEvent: 'Clocks',
  selectedEvent: 'The selected event',
  showInTime: 'Show in time',
  secondWindow: 'Second window',
  saveLesson: 'Save the lesson',
  /** Its disc in the picture. Its state follows its name. */
  node: (name: string) => startingWith(`${name}:`),
  link: (from: string, to: string) => startingWith(`${from} to ${to}`),
  linkTo: (name: string) => `to ${name}`,
  linksFrom: (name: string) => `${name} → everyone`,
  nodeInState: (name: string, state: string) => `${name}: ${state}`,
  believesAlive: (believer: string, subject: string) => `${believer} thinks that ${subject} is alive`,
};

/** The panel about the class. */
export const ROOM = {
  lock: /Lock/,
  capacity: 'Room for',
  copyTeachLink: 'Copy the Teach link',
  habits: 'Behave like a real class',
  confirmRemoval: 'Yes, remove it',
  removeUnlinked: /who aren’t linked/,
  confirmRemovals: 'Yes, remove them',
  end: 'End the room',
  confirmEnd: 'Yes, end it',
  withoutPhones: 'Go on without phones',
  exportRecording: 'Export',
  saveReport: 'Save a report',
  remove: (name: string) => `Remove ${name}`,
  godView: /see the room from above$/,
};

/** Leading a lab or a plan. */
export const LAB = {
  startFirstLesson: 'Start the first lesson',
  bar: /^The (plan|lab)$/,
  anyNext: /^Next: /,
  showAnswers: 'Show the answers',
  showSolution: 'Show the solution',
  play: 'Play',
  question: 'A question',
  finish: 'Finish',
  endRound: 'End it now',
  stopWaiting: 'Go on without waiting',
  startOver: 'Start over',
  skipResult: 'Skip to the end',
  result: 'The result',
  details: 'Details',
  timeline: 'Timeline',
  allSettings: 'All algorithms, under all assumptions',
  showClass: 'Show the class',
  close: 'Close the lab',
  goOn: /^Go on with ‘/,
  playOwnProtocol: 'Play the lab’s own protocol',
  shortestRun: 'Watch the shortest run that went wrong',
  writeIt: 'Write this protocol yourself',
  next: (label: string) => `Next: ${label}`,
  /** In the table of all settings. What was measured follows. */
  cell: (settings: readonly string[]) => startingWith(`${settings.join(', ')}.`),
  playCodeOf: (name: string) => `Let everybody play ${name}’s code`,
  back: 'Back',
  forward: 'Forward to where you were',
  askAgain: 'Ask again',
};

/** The live class, on both kinds of page. */
export const LIVE = {
  start: 'Start the live class',
  slide: 'The live class',
  lenses: 'Lens',
  split: 'Split',
  heal: 'Heal',
  lookCloser: 'Look closer',
  lookAt: (name: string) => `Look at ${name}`,
  diagram: /^Space-time diagram/,
  anyThing: /^Add the /,
  neighbours: 'Your neighbours',
  cutLink: 'Cut the link',
  unplug: (name: string) => `Unplug ${name}`,
};

/** A student's page. */
export const STUDENT = {
  ownLinks: 'My links',
  me: 'Me',
  mesh: 'Mesh',
  say: 'Say',
  message: 'Hello, everybody',
  rename: /change my name/,
  name: 'my name',
  clocks: 'My wall clock',
  otherClocks: 'Other clocks against mine',
  keepScreenOn: 'Keep the screen on',
  ownMesh: 'The mesh as I know it',
  plug: 'Plugged in',
  unplug: 'Unplug me',
  plugIn: 'Plug me in',
  restart: 'Restart',
  whosePlug: 'Whose plug',
  pullPlug: 'Pull the plug',
  leaderOption: /, the leader$/,
  seeEverything: 'See everything',
  fromAbove: 'The room from above',
  continueHere: 'Continue here',
  cut: (name: string) => `Cut the link to ${name}`,
  mend: (name: string) => `Mend the link to ${name}`,
};

/** The store's election, on both kinds of page. */
export const WATCH = {
  ownElection: 'My part in the election',
  pullOwnPlug: 'Pull my plug',
  logs: 'Logs',
  votes: 'Votes',
  slowness: 'Slowed down',
  stoppedWatch: 'The stopwatch has stopped',
  foundGroup: 'Found a new group',
  studentRaft: 'A student’s Raft',
  ownRaft: 'Back to our own',
  runningWatch: 'The stopwatch runs',
};

/** The board and its scene, and the playground. */
export const BOARD = {
  ofClass: 'The class’s board',
  free: 'Free board',
  task: 'The task',
  labs: 'The board’s labs',
  changeTask: 'Change the task',
  setTask: 'Set the task',
  add: 'Add',
  split: 'Split in two',
  drawWall: 'Draw a wall',
  heal: 'Heal',
  anySide: /^Side \d/,
  everythingStays: 'All of them',
  becomeCaptain: 'Make me captain',
  renew: 'New board',
  crdtOfPhones: 'The CRDT that phones write in',
  wipe: 'Wipe it',
  restore: 'Restore',
  goals: 'goals',
  fieldKey: 'Field',
  fieldValue: 'a name, a colour …',
  textKind: 'Text',
  write: 'Write',
  undo: 'Undo',
  addField: 'Add another field',
  howMerged: 'How the edits that I have were merged',
  howRoundMerged: 'How my board was merged',
  seeMerge: 'See how it has merged',
  allEngines: 'All ways of merging',
  sideBySide: 'Side by side',
  costs: 'Costs',
  lastWriteWins: 'Last write wins',
  openLedger: 'What became of each edit',
  ledger: 'Ledger of edits',
  absences: 'Written while cut off',
  examples: 'Classic examples',
  merge: 'Merge',
  backToClass: 'Back to the class’s board',
  openOffer: 'Merge it with your own code',
  buildCrdt: 'Build a CRDT',
  offerCrdt: 'Offer my CRDT',
  offerNewVersion: 'Offer my new version',
  showNewVersion: 'Show its new version',
  withdrawOffer: 'Take my offer back',
  /** The field's value comes first. */
  change: (key: string) => new RegExp(`change ${escaped(key)}$`),
  remove: (thing: string) => `Remove ‘${thing}’`,
  addAgain: (thing: string) => `Add ‘${thing}’ again`,
  addTo: (key: string) => `Add to ${key}`,
  increment: (key: string) => `+1 ${key}`,
  noteOf: (name: string) => `${name}’s note`,
  /** An engine's row in the table of costs. Its numbers follow its name. */
  costsOf: (engine: string) => new RegExp(`^${escaped(engine)} \\d+ \\d+`),
  crdtOf: (name: string) => `${name}’s CRDT`,
  showOffer: (title: string) => `Show ${title}`,
  typeAtEnd: 'Type at the end',
  siblings: 'Siblings',
};

/** The teacher hides words and names. */
export const HIDING = {
  menu: 'Who wrote this',
  hideWords: 'Hide these words',
  hideName: 'Hide this name',
  showName: /^Show again: Student \d+’s name/,
  showAllOf: (name: string) => `Show again: All of ${name}’s words`,
  showWords: 'Show these words again',
  hideAllOf: (name: string) => `Hide all that ${name} writes`,
};

/** The editor of plans. */
export const PLANS = {
  make: 'Make a plan',
  title: 'Title',
  lab: 'Lab',
  variant: 'Variant',
  position: 'Position',
  question: 'Question',
  answerA: 'Answer A',
  answerB: 'Answer B',
  isBRight: 'B is right',
  explanation: 'Explanation',
  notes: 'Your notes',
  remove: 'Remove',
  putBack: 'Put it back',
  save: 'Save as a file',
  getLink: 'Get a link',
  teachersLink: 'Copy a link for teachers',
  studentsLink: 'Copy a link for students',
  rehearse: 'Teach or rehearse it',
  teach: 'Teach',
  step: (number: number) => `Step ${number}`,
  addLab: 'Add a lab',
  addQuestion: 'Add a question',
  addLiveClass: 'Add the live class',
};

/** A recording. */
export const REPLAY = {
  moment: 'The moment that is shown',
  mesh: 'The mesh as it was',
  open: 'Open a recording',
  play: 'Play',
  pause: 'Pause',
};

/** Changing a round that was played. */
export const WHAT_IF = {
  open: 'What if …?',
  section: 'What if?',
  nextMessage: 'The next message',
  nextMarked: 'The next marked message',
  changesEnding: 'This changes the ending',
  change: /^had (been lost|arrived)$/,
  goOn: 'Go on from here',
  stopLooking: 'Stop looking',
  breakIt: 'Can you break it yourself?',
};

/** A puzzle. */
export const PUZZLE = {
  section: 'Puzzle',
  messages: 'Messages',
  moves: 'Your moves',
  lose: 'Lose it',
  duplicate: 'Deliver it twice',
  stepThrough: 'Decide about one message after the other',
  leave: 'Leave it as it is',
  startAgain: 'Start again',
  next: 'Next puzzle',
  solved: 'solved',
  hint: /^Hint$/,
  message: ({ from, to, says }: { from: string; to: string; says: string }) => `${from} → ${to} ${says}`,
  pause: (name: string) => `Pause ${name} for 3 s`,
  undo: (number: number) => `Undo move ${number}`,
};

/** Learning alone. */
export const LEARN = {
  guide: 'Your guide',
  start: /^Start with/,
  liveGossip: 'Gossip Live',
  onward: /^(Next|Back to the map)/,
  toPuzzle: 'Next: break it yourself',
  playAgain: 'Play it again',
  skip: 'Skip',
  forget: 'Forget my progress',
  confirmForgetting: 'Forget it',
  done: (title: string) => startingWith(`Done: ${title}`),
  goOnWith: (title: string) => `Go on with ‘${title}’`,
};

/** Writing a protocol, a Raft or a CRDT. */
export const EDITOR = {
  tryIt: 'Try it',
  startOver: 'Start over',
  steps: 'Steps',
  contract: 'The contract',
  story: 'The story',
  passedBefore: 'passed before',
  whatIf: 'What if a message had been lost?',
  download: 'Download the folder',
  handIn: 'Save it to hand in',
  raftFile: 'A file with your Raft',
  untriedCrdtStep: (number: number, title: string) => `${number} ${title}`,
  brokenCrdtStep: (title: string) => `✗ ${title}`,
  showCrdtHint: (number: number, count: number) => `Show hint ${number} of ${count}`,
  shownBy: (name: string) => `${name} shows`,
};

/** The teacher's phone as a remote control, and its dialog in the second window. */
export const REMOTE = {
  offer: 'Phone remote',
  revoke: 'Revoke',
  confirmRevoking: 'Yes, revoke it',
  notes: 'Your notes',
  hideList: 'Hide rude words',
  closeList: 'Close',
  hide: (words: string) => `Hide ${words}`,
};

export const HANDBOOK_PAGE = {
  teach: 'Teach it',
  tryAlone: 'Try it alone',
  addToPlan: 'Add it to my plan',
  openPlans: 'Open your plans',
  saveFirstSlide: 'Save slide 1 as SVG',
  solution: 'The worked solution',
} as const;
