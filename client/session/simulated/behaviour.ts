import type { Habit } from '#src/lesson/observer/observed.ts';
import { ANSWERS, type Offers } from '#src/lesson/board-scene/edits.ts';
import { type BoardAction, MAX_TAKEN } from '#src/protocols/merge/edit.ts';
import type { Watch } from '#src/room/choices.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Timers } from '../../platform/time/timers.ts';
import { USUAL_KEYS } from '../student/board/default-board-fields.ts';
import { NOTES, RUMOURS } from '../student/things-to-say.ts';
import { SENTENCES, SILLY_SENTENCES, SILLY_THINGS, SNACKS, THINGS } from './words.ts';

/**
 * What simulated students do without being asked. They only see what a student's page shows, and only do what it
 * offers. README.md has ALIVE-1 to ALIVE-9.
 */

/** What a student's page shows. */
export interface Screen {
  /** Null while a lab or an exercise hides it. */
  readonly watching: Watch | null;
  /** The question that can be answered now. `right` is empty if the lab has no right answer, or the teacher keeps it. */
  readonly question: {
    readonly round: number;
    readonly answers: readonly string[];
    readonly right: readonly string[];
  } | null;
  /** Of the free board. Null until the board has loaded, and during its scene. */
  readonly boardEdition: number | null;
  /** The board's scene. `moment` differs whenever there may be something new to do. */
  readonly scene: { readonly moment: string; readonly hasWall: boolean; offers(): Offers } | null;
  readonly isSplit: boolean;
  /** Differs for each rumour. Null if this node knows none. */
  readonly rumour: string | null;
  readonly leader: NodeId | null;
  readonly mayPullPlugs: boolean;
  /** Whether anybody's plug is out. */
  readonly isPlugOut: boolean;
  /** All other nodes of the room. */
  readonly others: readonly NodeId[];
}

/** A student at their phone. */
export interface Person {
  readonly id: NodeId;
  readonly habit: Habit | null;
  /** Null while there's nothing to do: the node is joining, paused or crashed, or the phone sleeps. */
  screen(): Screen | null;
  /** The key of the text that this student's page offers: their team's. */
  textKey(): string;
  /** That text, as this student sees it. */
  text(): string;
  answer(text: string): void;
  edit(action: BoardAction): void;
  startRumour(text: string): void;
  sendNote(text: string, to: NodeId): void;
  pullPlug(id: NodeId): void;
  sleep(): void;
  wake(): void;
  reload(): void;
}

/** Something that goes on for a while. It yields how long it pauses. */
type Activity<Result = void> = Generator<Milliseconds, Result>;

type Range = readonly [min: Milliseconds, max: Milliseconds];

/** How often a student looks at the screen while waiting for it to change. */
const GLANCE_MS: Milliseconds = 300;

/** All pauses, from the shortest to the longest. They're guesses at people, not measurements. */
export const PAUSES = {
  beforeAnswering: [2_000, 9_000],
  /** In a larger class, the last ones begin later: see `WRITERS_BEGIN_EVERY_MS`. */
  beforeWriting: [1_000, 2_000],
  /** A phone sends what was typed about this often. */
  betweenWords: [800, 1_800],
  beforeErasing: [25_000, 35_000],
  /** Simulated students go first only if no real one is there. */
  beforeFirstRumour: [2_000, 4_000],
  /** Long enough for a rumour to reach everybody, and for a real student to start the next. */
  betweenRumours: [25_000, 35_000],
  betweenNotes: [2_000, 5_000],
  betweenPulls: [20_000, 40_000],
  awake: [25_000, 120_000],
  /** Shorter than the 45 seconds after which the server gives up on a silent tab. */
  asleep: [20_000, 40_000],
  betweenReloads: [30_000, 150_000],
} as const satisfies { [pause: string]: Range };

/** Each writer in the class adds this much to the time over which they begin. */
const WRITERS_BEGIN_EVERY_MS: Milliseconds = 400;

/** In the board's scene. It's the same for all, or two turns could fall together. */
const FIRST_TURN_AFTER_MS: Milliseconds = 1_500;

/**
 * Behind a new wall, every node suspects half of the class and opens new links. Real phones share that work, but here
 * one thread does it all. Meanwhile an edit takes a second for each hop, and last write wins would lose things that it
 * keeps in a real class.
 */
const WALL_SETTLES_MS_PER_NODE: Milliseconds = 150;

/**
 * Every node of the page has to merge every edit, all on one thread. So in a class larger than this, fewer write: in a
 * lecture of 100, every seventh.
 */
const ALL_WRITE_UP_TO = 28;

const WORDS_AT_ONCE = 2;

/** The share of students who know the answer. The others guess among the wrong ones. */
const KNOWS_THE_ANSWER = 0.45;

/** The share of writers who also add a snack, and the share who tap the counter. */
const DOES_MORE = 0.2;

/** Notes pass among this many students, so that many are answers to others, and some are concurrent. */
const NOTE_WRITERS = 5;

/** Gives life to one student. Returns a function that ends it. */
export function enliven(person: Person, seat: number, classSize: () => number, random: Random, timers: Timers): Cancel {
  const own = random.fork(`seat ${seat}`);
  const activities = [sleeping(person, own.fork('sleep')), reloading(person, own.fork('reload'))];
  if (person.habit !== 'never answers')
    activities.push(
      answering(person, own.fork('answers')),
      writing(person, { seat, classSize, deck: shuffled(SENTENCES, random.fork('sentences').next) }, own.fork('board')),
      erasing(person, own.fork('erase')),
      playingScene(person, { seat, classSize, deck: shuffled(THINGS, random.fork('things').next) }, own.fork('scene')),
    );
  const cancels = activities.map((activity) => run(activity, timers));
  return () => {
    for (const cancel of cancels) cancel();
    person.wake();
  };
}

/** Starts what only one student of a class does at a time. Returns a function that ends it. */
export function enlivenClass(people: () => readonly Person[], random: Random, timers: Timers): Cancel {
  const cancels = [gossiping, passingNotes, pullingPlugs].map((activity, nth) =>
    run(activity(people, random.fork(`class ${nth}`)), timers),
  );
  return () => cancels.forEach((cancel) => cancel());
}

function* answering(person: Person, random: Random): Activity {
  let answered: number | null = null;
  for (;;) {
    const { round, answers, right } = yield* until(() => {
      const question = person.screen()?.question;
      return question?.round !== answered && question;
    });
    yield pause(PAUSES.beforeAnswering, random);
    if (person.screen()?.question?.round !== round) continue;
    const wrong = answers.filter((answer) => !right.includes(answer));
    const knows = wrong.length === 0 || (right.length > 0 && random.next() < KNOWS_THE_ANSWER);
    person.answer(oneOf(knows ? right : wrong, random));
    answered = round;
  }
}

interface Writer {
  readonly seat: number;
  readonly classSize: () => number;
  /** The class's sentences. Seats take them in turn, so that no two write the same. */
  readonly deck: readonly string[];
}

/** One sentence on each new board, and one more in each split. After a heal they read, so that the merge stays in sight. */
function* writing(person: Person, { seat, classSize, deck }: Writer, random: Random): Activity {
  let last: Pick<Screen, 'boardEdition' | 'isSplit'> | null = null;
  for (let written = 0; ; written++) {
    yield* until(() => {
      const screen = boardOn(person);
      if (screen === null) return null;
      const isDue = screen.boardEdition !== last?.boardEdition || (screen.isSplit && !last.isSplit);
      last = screen;
      return isDue;
    });
    const oneIn = Math.ceil(Math.max(1, classSize() / ALL_WRITE_UP_TO) ** 1.5);
    const isSilly = person.habit === 'is silly';
    if (!isSilly && (seat + written) % oneIn !== 0) continue;
    const writers = Math.ceil(classSize() / oneIn);
    // The teacher may split the class or begin a new board during the pause. The sentence is for what is there then.
    do {
      yield* until(() => boardOn(person));
      yield pause(PAUSES.beforeWriting, random) + random.next() * writers * oneIn ** 0.5 * WRITERS_BEGIN_EVERY_MS;
      last = boardOn(person);
    } while (last === null);

    const { boardEdition } = last;
    const turn = Math.floor(seat / oneIn) + written * writers;
    const sentence = isSilly ? SILLY_SENTENCES[written % SILLY_SENTENCES.length]! : deck[turn % deck.length]!;
    const isSameBoard = () => boardOn(person)?.boardEdition === boardEdition;
    yield* typing(person, sentence, isSameBoard, random);
    if (isSameBoard() && random.next() < DOES_MORE)
      person.edit({ do: 'insert', key: USUAL_KEYS.list, position: 0, item: SNACKS[turn % SNACKS.length]! });
    if (isSameBoard() && random.next() < DOES_MORE) person.edit({ do: 'increment', key: USUAL_KEYS.counter, by: 1 });
  }
}

/** Begins at the end of the text, and goes on behind its own words, whatever others have added. */
function* typing(person: Person, sentence: string, mayGoOn: () => boolean, random: Random): Activity {
  const words = sentence.split(' ');
  let typed = '';
  while (words.length > 0 && mayGoOn()) {
    const text = person.text();
    const ownAt = text.lastIndexOf(typed);
    const next = `${words.splice(0, WORDS_AT_ONCE).join(' ')} `;
    const position = ownAt === -1 ? text.length : ownAt + typed.length;
    person.edit({ do: 'type', key: person.textKey(), position, text: next });
    typed += next;
    yield pause(PAUSES.betweenWords, random);
  }
}

/** Does once what each step of the board's scene offers. */
function* playingScene(person: Person, { seat, classSize, deck }: Writer, random: Random): Activity {
  let done: string | null = null;
  let hadWall = false;
  for (let added = 0; ;) {
    const { moment, hasWall } = yield* until(() => {
      const scene = person.screen()?.scene;
      return scene?.moment !== done && scene;
    });
    const settlingMs = hasWall && !hadWall ? classSize() * WALL_SETTLES_MS_PER_NODE : 0;
    hadWall = hasWall;
    const oneIn = Math.ceil(classSize() / ALL_WRITE_UP_TO);
    const writers = Math.ceil(classSize() / oneIn);
    // They take turns by seat. In a lecture, their one thread needs about a second to bring an edit to all.
    yield settlingMs + FIRST_TURN_AFTER_MS + seat * WRITERS_BEGIN_EVERY_MS;
    const scene = person.screen()?.scene;
    if (scene?.moment !== moment) continue;
    done = moment;
    const isSilly = person.habit === 'is silly';
    if (!isSilly && seat % oneIn !== 0) continue;
    const { add, guess, disagree, lead } = scene.offers();
    const turn = Math.floor(seat / oneIn) + added * writers;
    const thing = isSilly ? SILLY_THINGS[added % SILLY_THINGS.length]! : deck[turn % deck.length]!;
    const answer = guess?.choose(random.below(ANSWERS[guess.act].length));
    for (const action of add?.(thing) ?? answer ?? disagree ?? lead ?? []) person.edit(action);
    if (add) added += 1;
  }
}

/** Once on each board: select all, and delete. */
function* erasing(person: Person, random: Random): Activity {
  let erased: number | null = null;
  while (person.habit === 'erases everything') {
    const { boardEdition } = yield* until(() => {
      const screen = boardOn(person);
      return screen?.boardEdition !== erased && screen;
    });
    yield pause(PAUSES.beforeErasing, random);
    if (boardOn(person)?.boardEdition !== boardEdition) continue;
    const count = Math.min(person.text().length, MAX_TAKEN);
    if (count === 0) continue;
    person.edit({ do: 'erase', key: person.textKey(), position: 0, count });
    erased = boardEdition;
  }
}

function* sleeping(person: Person, random: Random): Activity {
  while (person.habit === 'falls asleep') {
    yield* until(() => person.screen());
    yield pause(PAUSES.awake, random);
    person.sleep();
    yield pause(PAUSES.asleep, random);
    person.wake();
  }
}

function* reloading(person: Person, random: Random): Activity {
  while (person.habit === 'reloads') {
    yield pause(PAUSES.betweenReloads, random);
    // A reload would undo the teacher's crash or pause.
    if (person.screen() !== null) person.reload();
  }
}

/** They only write a rumour when none has started for a long time, so that real students' come first in the queue. */
function* gossiping(people: () => readonly Person[], random: Random): Activity {
  for (let started = 0; ;) {
    const { person, screen } = yield* until(() =>
      somebodyWho(people(), ({ watching }) => watching === 'gossip', random),
    );
    const isAlone = screen.others.every((id) => people().some((each) => each.id === id));
    const isFirst = isAlone && screen.rumour === null;
    yield pause(isFirst ? PAUSES.beforeFirstRumour : PAUSES.betweenRumours, random);
    const now = person.screen();
    if (now?.watching === 'gossip' && now.rumour === screen.rumour)
      person.startRumour(RUMOURS[started++ % RUMOURS.length]!);
  }
}

function* passingNotes(people: () => readonly Person[], random: Random): Activity {
  for (let sent = 0; ;) {
    yield pause(PAUSES.betweenNotes, random);
    const writers = people().filter((person) => isWilling(person) && person.screen()?.watching === 'clocks');
    const [from, to] = shuffled(writers.slice(0, NOTE_WRITERS), random.next);
    const receiver = to?.id ?? from?.screen()?.others[0];
    if (from && receiver) from.sendNote(NOTES[sent++ % NOTES.length]!, receiver);
  }
}

/** Only each other's, and only while none is out: the few plugs that may be out at once are left to real students. */
function* pullingPlugs(people: () => readonly Person[], random: Random): Activity {
  const mayPull = ({ mayPullPlugs, isPlugOut }: Screen) => mayPullPlugs && !isPlugOut;
  for (;;) {
    yield* until(() => somebodyWho(people(), mayPull, random));
    yield pause(PAUSES.betweenPulls, random);
    const puller = somebodyWho(people(), mayPull, random);
    if (puller === null) continue;
    const victims = people().filter((each) => each !== puller.person && each.screen() !== null);
    const victim = victims.find(({ id }) => id === puller.screen.leader) ?? shuffled(victims, random.next)[0];
    if (victim) puller.person.pullPlug(victim.id);
  }
}

const isWilling = ({ habit }: Person) => habit !== 'never answers';

/** It only draws a number if somebody fits, so that the time spent waiting doesn't change later choices. */
function somebodyWho(people: readonly Person[], sees: (screen: Screen) => boolean, random: Random) {
  const fitting = people.filter(isWilling).flatMap((person) => {
    const screen = person.screen();
    return screen !== null && sees(screen) ? { person, screen } : [];
  });
  return fitting.length === 0 ? null : oneOf(fitting, random);
}

function boardOn(person: Person): Screen | null {
  const screen = person.screen();
  return screen?.watching === 'board' && screen.boardEdition !== null ? screen : null;
}

function* until<Found>(look: () => Found | false | null | undefined): Activity<Found> {
  for (;;) {
    const found = look();
    if (found) return found;
    yield GLANCE_MS;
  }
}

function run(activity: Activity, timers: Timers): Cancel {
  const step = (): void => {
    const { done, value: pauseMs } = activity.next();
    if (!done) cancel = timers.after(pauseMs, step);
  };
  let cancel = timers.after(0, step);
  return () => cancel();
}

export const pause = ([min, max]: Range, random: Random): Milliseconds => min + random.next() * (max - min);

const oneOf = <Item>(items: readonly Item[], random: Random): Item => items[random.below(items.length)]!;
