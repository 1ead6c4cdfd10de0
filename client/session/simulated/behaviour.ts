import type { Habit } from '#src/lesson/observer/observed.ts';
import { type BoardAction, MAX_ERASED_LENGTH } from '#src/protocols/merge/edit.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Timers } from '../../platform/time/timers.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { SHARED_THINGS } from '#src/protocols/list/things.ts';
import { type Intent, MOVE_EVERY_MS } from '#src/protocols/list/moves.ts';
import { SENTENCES, SILLY_SENTENCES, SILLY_THINGS, THINGS } from './words.ts';
import { firstOffered, type Offers } from '#src/lesson/lab-kit/class-play.ts';

/**
 * What simulated students do without being asked: answer questions, move things or type in the
 * live class, and so on. They only see what a student's page shows, and only do what
 * it allows. A student's seat is their index in the simulated class, from 0. A lecture is a class of about 100.
 */

/** What a student's page shows. */
export interface StudentScreen {
  /** Null unless the live class is on, and the teacher lets the students act. */
  readonly live: {
    /** What the button for their own thing does, and whether shared things may be moved. Null while they have to wait. */
    readonly moves: { readonly own: 'on' | 'off'; readonly mayMove: boolean } | null;
    /** Those with an open link. */
    readonly neighbourIds: readonly NodeId[];
  } | null;
  /** The open question, which `round` identifies. `right` lists its right answers, if the node knows any. */
  readonly question: {
    readonly round: number;
    readonly answers: readonly string[];
    readonly right: readonly string[];
  } | null;
  /** Rises with each new text of the live class. Null unless the page shows one. */
  readonly textEdition: number | null;
  /**
   * The step of a class lab, which is played on the board. `stepKey` changes whenever there may be
   * something new to do, `hasWall` says whether the class is partitioned, and `offers` returns the edits allowed now.
   */
  readonly classStep: { readonly stepKey: string; readonly hasWall: boolean; offers(): Offers } | null;
  readonly leader: NodeId | null;
  /** Whether students may pull each other's plugs, which takes a node off the network for a while. */
  readonly mayPullPlugs: boolean;
  /** Whether a plug that a student has pulled is still out. */
  readonly isAnyPlugOut: boolean;
}

/** What a simulated student can see and do on their phone. */
export interface PhoneUser {
  readonly id: NodeId;
  /** A quirk, such as reloading the page now and then. */
  readonly habit: Habit | null;
  /** Null while there's nothing to do: the node is joining, paused or crashed, or the phone sleeps. */
  screen(): StudentScreen | null;
  /** The live class's text, as this student sees it. */
  text(): string;
  answer(text: string): void;
  edit(action: BoardAction): void;
  moveThing(kind: Intent['kind'], shared?: string): void;
  setCut(id: NodeId, isCut: boolean): void;
  pullPlug(id: NodeId): void;
  sleep(): void;
  wake(): void;
  reload(): void;
}

/** A behaviour, written as a coroutine. It yields how long to pause, and `runRoutine` then resumes it. */
type Routine<Result = void> = Generator<Milliseconds, Result>;

type RangeMs = readonly [min: Milliseconds, max: Milliseconds];

/** How often a student looks at the screen while waiting for it to change. */
const POLL_SCREEN_MS: Milliseconds = 300;

/** Each pause is drawn uniformly from its range. The ranges are guesses at how people behave, not measurements. */
export const PAUSES_MS = {
  beforeAnswering: [2_000, 9_000],
  /** A phone sends what was typed about this often. */
  betweenWords: [800, 1_800],
  beforeErasing: [25_000, 35_000],
  /** For the whole class. Most things or sentences have crossed it before the next one comes. */
  betweenThings: [2_500, 5_000],
  /** An eager student taps this soon after their phone allows it. */
  beforeTapping: [0, 2_000],
  betweenCuts: [30_000, 50_000],
  beforeMending: [10_000, 15_000],
  betweenPulls: [20_000, 40_000],
  awake: [25_000, 120_000],
  /** Shorter than the 45 seconds after which the server gives up on a silent tab. */
  asleep: [20_000, 40_000],
  betweenReloads: [30_000, 150_000],
} as const satisfies { [pause: string]: RangeMs };

/** Writers are staggered by about this much each, so that they don't all begin at once. */
const WRITERS_BEGIN_EVERY_MS: Milliseconds = 400;

/** The pause before seat 0 edits in a step of a class lab. It isn't random, or two students could edit at once. */
const FIRST_TURN_AFTER_MS: Milliseconds = 1_500;

/**
 * How long to wait after the teacher has split the class, for each node. Every node then suspects half of the class and
 * opens new links. Real phones share that work, but here one thread does it all. Until it's done, an edit takes a
 * second for each hop. Edits would then be concurrent that aren't in a real class, and last write wins would lose them.
 */
const SPLIT_SETTLES_MS_PER_NODE: Milliseconds = 150;

/**
 * Every node of the page has to merge every edit, all on one thread. So in a class larger than this, fewer write: in a
 * lecture of 100, every fourth.
 */
const MAX_CLASS_WHERE_ALL_WRITE = 28;

const WORDS_PER_EDIT = 2;

/** A student who doesn't give a right answer picks one of the wrong ones. */
const RIGHT_ANSWER_PROBABILITY = 0.45;

/** Starts the routines of one student. Returns a function that stops them. */
export function startStudentRoutines(
  student: PhoneUser,
  seat: number,
  classSize: () => number,
  random: Random,
  timers: Timers,
  { handVotes = false, habits = false } = {},
): Cancel {
  const seatRandom = random.fork(`seat ${seat}`);
  const routines = [sleeping(student, seatRandom.fork('sleep')), reloading(student, seatRandom.fork('reload'))];
  if (student.habit !== 'never answers')
    routines.push(
      ...(handVotes ? [] : [answering(student, seatRandom.fork('answers'))]),
      ...(habits ? [tappingEagerly(student, classSize, seatRandom.fork('taps'))] : []),
      erasing(student, seatRandom.fork('erase')),
      playingClassLab(student, { seat, classSize, textsToWrite: shuffled(THINGS, random.fork('things').next) }),
    );
  const cancels = routines.map((routine) => runRoutine(routine, timers));
  return () => {
    for (const cancel of cancels) cancel();
    student.wake();
  };
}

/** Starts the routines in which one student at a time acts for the whole class. Returns a function that stops them. */
export function startTakingTurns(students: () => readonly PhoneUser[], random: Random, timers: Timers): Cancel {
  const cancels = [pullingPlugs, movingThings, cuttingLinks, writingSentences].map((routine, nth) =>
    runRoutine(routine(students, random.fork(`class ${nth}`)), timers),
  );
  return () => cancels.forEach((cancel) => cancel());
}

function* answering(student: PhoneUser, random: Random): Routine {
  let answeredRound: number | null = null;
  for (;;) {
    const { round, answers, right } = yield* until(() => {
      const question = student.screen()?.question;
      return question?.round !== answeredRound && question;
    });
    yield randomPauseMs(PAUSES_MS.beforeAnswering, random);
    if (student.screen()?.question?.round !== round) continue;
    const wrong = answers.filter((answer) => !right.includes(answer));
    const knowsAnswer = wrong.length === 0 || (right.length > 0 && random.next() < RIGHT_ANSWER_PROBABILITY);
    student.answer(oneOf(knowsAnswer ? right : wrong, random));
    answeredRound = round;
  }
}

interface WriterSetup {
  readonly seat: number;
  readonly classSize: () => number;
  /** All writers get the same list, and take its texts in turn, so that no two write the same. */
  readonly textsToWrite: readonly string[];
}

/** A class with a silly student gets one of their sentences after this many others. */
const SENTENCES_PER_SILLY_ONE = 4;

/** One student after the other adds a sentence to the live class's text. */
function* writingSentences(students: () => readonly PhoneUser[], random: Random): Routine {
  const sentences = shuffled(SENTENCES, random.next);
  const hasText = ({ textEdition }: StudentScreen) => textEdition !== null;
  for (let count = 1; ; count++) {
    const sillyOnes = () =>
      students().filter(({ habit }) => habit === 'is silly' && count % SENTENCES_PER_SILLY_ONE === 0);
    const { student, screen } = yield* until(
      () => pickStudent(sillyOnes(), hasText, random) ?? pickStudent(students(), hasText, random),
    );
    const sentence =
      student.habit === 'is silly' ? oneOf(SILLY_SENTENCES, random) : sentences[count % sentences.length]!;
    yield* typing(student, sentence, () => student.screen()?.textEdition === screen.textEdition, random);
    yield randomPauseMs(PAUSES_MS.betweenThings, random);
  }
}

/** Types a sentence bit by bit: first at the end of the text, and then after its own words, wherever those are now. */
function* typing(student: PhoneUser, sentence: string, mayGoOn: () => boolean, random: Random): Routine {
  const words = sentence.split(' ');
  let typed = '';
  while (words.length > 0 && mayGoOn()) {
    const text = student.text();
    const typedIndex = text.lastIndexOf(typed);
    const nextWords = `${words.splice(0, WORDS_PER_EDIT).join(' ')} `;
    const position = typedIndex === -1 ? text.length : typedIndex + typed.length;
    student.edit({ do: 'type', key: TEXT_KEY, position, text: nextWords });
    typed += nextWords;
    yield randomPauseMs(PAUSES_MS.betweenWords, random);
  }
}

/** In each step of a class lab, makes one of the edits that the student's page allows. */
function* playingClassLab(student: PhoneUser, { seat, classSize, textsToWrite }: WriterSetup): Routine {
  let doneStepKey: string | null = null;
  let hadWall = false;
  for (let addedCount = 0; ;) {
    const { stepKey, hasWall } = yield* until(() => {
      const step = student.screen()?.classStep;
      return step?.stepKey !== doneStepKey && step;
    });
    const settlingMs = hasWall && !hadWall ? classSize() * SPLIT_SETTLES_MS_PER_NODE : 0;
    hadWall = hasWall;
    // It's rounded, because other labs may have added a few students to fill their groups.
    const seatsPerWriter = Math.max(1, Math.round(classSize() / MAX_CLASS_WHERE_ALL_WRITE));
    const writerCount = Math.ceil(classSize() / seatsPerWriter);
    // Students take turns by seat. In a lecture, their one thread needs about a second to bring an edit to all.
    yield settlingMs + FIRST_TURN_AFTER_MS + seat * WRITERS_BEGIN_EVERY_MS;
    const step = student.screen()?.classStep;
    if (step?.stepKey !== stepKey) continue;
    doneStepKey = stepKey;
    const isSilly = student.habit === 'is silly';
    if (!isSilly && seat % seatsPerWriter !== 0) continue;
    const offers = step.offers();
    const textIndex = Math.floor(seat / seatsPerWriter) + addedCount * writerCount;
    const thing = isSilly
      ? SILLY_THINGS[addedCount % SILLY_THINGS.length]!
      : textsToWrite[textIndex % textsToWrite.length]!;
    const edit = firstOffered(offers, thing);
    if (edit) student.edit(edit);
    if (offers.add) addedCount += 1;
  }
}

/** A student with this habit erases the whole text, once for each new one. */
function* erasing(student: PhoneUser, random: Random): Routine {
  let erasedEdition: number | null = null;
  while (student.habit === 'erases everything') {
    const { textEdition } = yield* until(() => {
      const screen = textScreenOf(student);
      return screen?.textEdition !== erasedEdition && screen;
    });
    yield randomPauseMs(PAUSES_MS.beforeErasing, random);
    if (textScreenOf(student)?.textEdition !== textEdition) continue;
    const count = Math.min(student.text().length, MAX_ERASED_LENGTH);
    if (count === 0) continue;
    student.edit({ do: 'erase', key: TEXT_KEY, position: 0, count });
    erasedEdition = textEdition;
  }
}

function* sleeping(student: PhoneUser, random: Random): Routine {
  while (student.habit === 'falls asleep') {
    yield* until(() => student.screen());
    yield randomPauseMs(PAUSES_MS.awake, random);
    student.sleep();
    yield randomPauseMs(PAUSES_MS.asleep, random);
    student.wake();
  }
}

function* reloading(student: PhoneUser, random: Random): Routine {
  while (student.habit === 'reloads') {
    yield randomPauseMs(PAUSES_MS.betweenReloads, random);
    // A reload would undo the teacher's crash or pause.
    if (student.screen() !== null) student.reload();
  }
}

const canMove = ({ live }: StudentScreen) => live !== null && live.neighbourIds.length > 0 && live.moves !== null;

/** In a calm class, one student after the other makes a move. */
function* movingThings(students: () => readonly PhoneUser[], random: Random): Routine {
  for (;;) {
    const { student } = yield* until(() => pickStudent(students(), canMove, random));
    makeMove(student, random);
    yield randomPauseMs(PAUSES_MS.betweenThings, random);
  }
}

/** A real student taps whenever they can. A lecture's one thread can only merge as many moves as a class makes. */
function* tappingEagerly(student: PhoneUser, classSize: () => number, random: Random): Routine {
  for (;;) {
    yield* until(() => student.screen()?.live?.moves);
    const slowdown = Math.max(0, classSize() / MAX_CLASS_WHERE_ALL_WRITE - 1);
    yield randomPauseMs(PAUSES_MS.beforeTapping, random) + 2 * random.next() * slowdown * MOVE_EVERY_MS;
    makeMove(student, random);
  }
}

/** In the second round, every other move is to the front. Every other of those is of the thing that the projector asks for. */
function makeMove(student: PhoneUser, random: Random): void {
  const moves = student.screen()?.live?.moves;
  if (!moves) return;
  if (!moves.mayMove || random.next() < 0.5) student.moveThing(moves.own);
  else student.moveThing('front', random.next() < 0.5 ? SHARED_THINGS[0] : oneOf(SHARED_THINGS.slice(1), random));
}

/** Cuts one link between simulated students at a time, and mends it again. It's never a node's last one. */
function* cuttingLinks(students: () => readonly PhoneUser[], random: Random): Routine {
  const hasSpareLink = (screen: StudentScreen | null) => (screen?.live?.neighbourIds.length ?? 0) > 1;
  for (;;) {
    yield* until(() => pickStudent(students(), hasSpareLink, random));
    yield randomPauseMs(PAUSES_MS.betweenCuts, random);
    const cutter = pickStudent(students(), hasSpareLink, random);
    const other = students().find(
      (each) => cutter?.screen.live!.neighbourIds.includes(each.id) && hasSpareLink(each.screen()),
    );
    if (!cutter || !other) continue;
    cutter.student.setCut(other.id, true);
    yield randomPauseMs(PAUSES_MS.beforeMending, random);
    yield* until(() => cutter.student.screen() !== null || !students().includes(cutter.student));
    cutter.student.setCut(other.id, false);
  }
}

/**
 * Pulls the plug of another simulated student, preferably the leader's. It waits until no plug is out, because only a
 * few may be out at once, and those are left to real students.
 */
function* pullingPlugs(students: () => readonly PhoneUser[], random: Random): Routine {
  const mayPull = ({ mayPullPlugs, isAnyPlugOut }: StudentScreen) => mayPullPlugs && !isAnyPlugOut;
  for (;;) {
    yield* until(() => pickStudent(students(), mayPull, random));
    yield randomPauseMs(PAUSES_MS.betweenPulls, random);
    const puller = pickStudent(students(), mayPull, random);
    if (puller === null) continue;
    const isOffered = ({ id }: PhoneUser) =>
      id === puller.screen.leader || (puller.screen.live?.neighbourIds.includes(id) ?? true);
    const victims = students().filter((each) => each !== puller.student && each.screen() !== null && isOffered(each));
    const victim = victims.find(({ id }) => id === puller.screen.leader) ?? shuffled(victims, random.next)[0];
    if (victim) puller.student.pullPlug(victim.id);
  }
}

const takesPart = ({ habit }: PhoneUser) => habit !== 'never answers';

/**
 * A random student whose screen fits, or null. It only draws a random number if one fits, so that the time spent
 * polling doesn't change later draws.
 */
function pickStudent(students: readonly PhoneUser[], isFitting: (screen: StudentScreen) => boolean, random: Random) {
  const fitting = students.filter(takesPart).flatMap((student) => {
    const screen = student.screen();
    return screen !== null && isFitting(screen) ? { student, screen } : [];
  });
  return fitting.length === 0 ? null : oneOf(fitting, random);
}

/** Null unless the student sees the live class's text. */
function textScreenOf(student: PhoneUser): StudentScreen | null {
  const screen = student.screen();
  return screen && screen.textEdition !== null ? screen : null;
}

function* until<Found>(poll: () => Found | false | null | undefined): Routine<Found> {
  for (;;) {
    const found = poll();
    if (found) return found;
    yield POLL_SCREEN_MS;
  }
}

function runRoutine(routine: Routine, timers: Timers): Cancel {
  const resume = (): void => {
    const { done, value: pauseMs } = routine.next();
    if (!done) cancel = timers.after(pauseMs, resume);
  };
  let cancel = timers.after(0, resume);
  return () => cancel();
}

export const randomPauseMs = ([min, max]: RangeMs, random: Random): Milliseconds => min + random.next() * (max - min);

const oneOf = <Item>(items: readonly Item[], random: Random): Item => items[random.below(items.length)]!;
