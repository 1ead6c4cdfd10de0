import { isDeepStrictEqual } from 'node:util';
import { OWN_QUESTION, PHASES, isVoted, nameOfVoted } from '#src/room/activity/activity.ts';
import { roomStateFor } from '#src/room/audience.ts';
import { votedOf, liveOf, classLabOf, teamLabOf } from '#src/room/lesson.ts';
import { partitionsOf } from '#src/room/live/seating.ts';
import type { RoomState, StudentRoomState } from '#src/room/room-state.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Page } from '../browser.ts';
import type { StudentPage } from '../pages/student.ts';
import type { Student, TeacherWindow, VirtualClass } from '../virtual-class.ts';
import type { ReportedError } from '../world.ts';
import { sideOf } from '#src/lesson/lab-kit/class-play.ts';
import { classWallOf } from '#src/room/class-faults.ts';
import { hasFixedSize } from '#src/lesson/lab-kit/group-size.ts';
import { isSameQuestion } from '#src/lesson/lab-kit/round.ts';
import { MAX_ABSENCE_MS, MAX_ARRIVING_MS } from '#src/lesson/lead/presence.ts';
import { CHECK_EVERY_MS, SILENT_AFTER_CHECKS } from '#src/lesson/observer/sleepers.ts';
import { SIMULATED_LABS } from '../../simulated/lab-variants.ts';

/** What must hold in a class, whatever anybody does. Each check returns what is wrong, or nothing. */

type Problem = string | false | null | undefined;

/** These hold at every moment. */
export type Always =
  | 'no page reports an error'
  | 'while pages say ‘split’, nothing crosses'
  | 'a round has one result'
  | 'no navigation loses a result or a vote'
  | 'at most one page leads'
  | 'no absent student gets a role'
  | 'groups have the size that the question names'
  | 'no round waits long for an absent player'
  | 'a page gives each order once';

/** News from the server or the leading page has reached every page that is awake and connected by then. */
const NEWS_MS: Milliseconds = 2_000;

/** The leading page has noticed by then that a phone has fallen silent. */
const NOTICED_MS: Milliseconds = SILENT_AFTER_CHECKS * CHECK_EVERY_MS + NEWS_MS;

/** These hold although one student is hostile. `hostile/` checks them. */
type UnderAttack =
  | 'no honest node is thrown out'
  | 'no honest node is blamed'
  | 'after the removal, a round can be played again'
  | 'honest boards agree within five seconds of a heal'
  | 'an honest edit costs at most twice as much'
  | 'a heal isn’t made to wait'
  | 'a class lab tells what honest phones have kept';

export type Invariant =
  | Always
  | UnderAttack
  | keyof typeof EVENTUALLY
  | 'two windows agree without a server'
  | 'Next goes on'
  | 'presses of Next reach a result';

/** Watches a class for breaches of the invariants that always hold. */
export class Checker {
  /** The first breach of each invariant, with what was wrong. */
  readonly broken = new Map<Invariant, string>();
  /** The results that the projector has shown, by round. */
  readonly shownResults = new Map<number, string>();
  /** The teacher has used a button that may take the class somewhere else than the plan's item. */
  hasLeftPlan = false;
  readonly #room: VirtualClass;
  readonly #tell: (line: string) => void;
  #before: RoomState;
  /** When each of these was last untrue: the projector says ‘split’, two pages lead, a phone can get news. */
  #notSplitAt: Milliseconds = 0;
  #oneLeaderAt: Milliseconds = 0;
  /** A class that has ended leaves nothing to look back at. */
  #hasClassEnded = false;
  readonly #unreachableAt = new Map<Student, Milliseconds>();
  /** The page that leads, and since when it has done so without a break. */
  #lead: { readonly page: Page; readonly since: Milliseconds; seenAt: Milliseconds } | null = null;
  /** The latest round that a leading page has played, and when it began. */
  #round = { number: 0, since: 0 };
  /** When each student's page was last open and awake. */
  readonly #awakeAt = new Map<NodeId, Milliseconds>();

  constructor(room: VirtualClass, tell: (line: string) => void) {
    this.#room = room;
    this.#tell = tell;
    this.#before = room.server.roomState;
  }

  fail(invariant: Invariant, problem: string): void {
    if (this.broken.has(invariant)) return;
    this.broken.set(invariant, problem);
    this.#tell(`BROKEN: ${invariant}: ${problem}`);
  }

  failFor({ where, error }: ReportedError): void {
    this.fail('no page reports an error', `${where}: ${(error as Error)?.stack ?? error}`);
  }

  /** A message that was on its way when the wall went up doesn't count. */
  followMessagesOf(student: Student, { node }: StudentPage): void {
    const { record } = node.recorder;
    const check = (event: TraceEvent): void => {
      record(event);
      if (event.type !== 'receive') return;
      const { world, teacher } = this.#room;
      const hasHadNews =
        world.now - Math.max(this.#notSplitAt, this.#unreachableAt.get(student) ?? world.now) > NEWS_MS;
      const { roomState } = hasHadNews && teacher.isLoaded ? teacher.shows : node.roomConnection;
      const round = classLabOf(roomState.lesson)?.classRound;
      if (!round?.wall) return;
      const [own, other] = [sideOf(round, event.node), sideOf(round, event.from)];
      if (own && other && own !== other)
        this.fail('while pages say ‘split’, nothing crosses', `${event.protocol}, to the ${own} side`);
    };
    Object.assign(node.recorder, { record: check });
  }

  /** A new leading page can't know which orders the one before it has sent. And only a decision is safe to repeat. */
  followOrdersOf({ node }: StudentPage): void {
    const { teacherOrders } = node;
    const carryOut = teacherOrders.carryOut.bind(teacherOrders);
    const given = new Set<string>();
    teacherOrders.carryOut = (order) => {
      const lab = teamLabOf(node.roomConnection.roomState.lesson);
      const what = `${JSON.stringify(order)} in round ${lab?.number}`;
      const hasOneLead = this.#lead !== null && this.#lead.since <= this.#round.since;
      if (lab && order.do !== 'decide' && hasOneLead && given.has(what))
        this.fail('a page gives each order once', what);
      given.add(what);
      return carryOut(order);
    };
  }

  look(): void {
    const { world, server, teacher } = this.#room;
    const [first] = world.errors;
    if (first) this.failFor(first);
    const isConnected = ({ isLoaded }: Student | TeacherWindow, { server: link }: { server: string }) =>
      isLoaded && server.isUp && link === 'connected';
    const leaders = openWindows(this.#room).filter(
      (each) => isConnected(each, each.shows) && each.shows.leadPlace === 'here' && !each.line.refusesNewSockets,
    );
    if (leaders.length < 2) this.#oneLeaderAt = world.now;
    if (world.now - this.#oneLeaderAt > NEWS_MS)
      this.fail('at most one page leads', leaders.map(({ title }) => title).join(' and '));

    // A page that has lost the lead without knowing it shows a lesson of its own, which nobody follows.
    const shows =
      teacher.isLoaded && (teacher.shows.leadPlace !== 'here' || teacher.id === server.roomState.lead)
        ? teacher.shows
        : null;
    if (!shows?.activity?.classRound?.wall || !isConnected(teacher, shows)) this.#notSplitAt = world.now;
    for (const student of this.#room.students)
      if (!student.isLoaded || student.isHidden || !isConnected(student, student.shows))
        this.#unreachableAt.set(student, world.now);

    this.#hasClassEnded ||= openWindows(this.#room).some(({ controls }) => controls?.hasClassEnded);
    if (server.roomState !== this.#before) this.#compare(this.#before, server.roomState);
    this.#before = server.roomState;
    const isStored = shows?.roomState.version === server.roomState.version;
    if (isStored && shows.activity?.phase === 'result' && shows.activity.name !== OWN_QUESTION)
      this.shownResults.set(shows.activity.round, shows.activity.result!);
    this.#lookAtRound();
  }

  #lookAtRound(): void {
    const { world, server } = this.#room;
    const { now } = world;
    for (const { id, isHidden } of openPhones(this.#room).filter(({ shows }) => shows.phase.status === 'inside'))
      if (!isHidden) this.#awakeAt.set(id, now);
    const leader = openWindows(this.#room).find(
      ({ id, shows }) => shows.leadPlace === 'here' && id === server.roomState.lead,
    );
    if (!leader || leader.controls?.waitsFor === 'the class') return;
    // Nobody looks while the laptop sleeps.
    if (this.#lead?.page !== leader.page || now - this.#lead.seenAt > NEWS_MS)
      this.#lead = { page: leader.page, since: now, seenAt: now };
    this.#lead.seenAt = now;

    const { roomState, activity, nodes } = leader.shows;
    const round = teamLabOf(roomState.lesson);
    if (round?.phase !== 'play') return;
    const absentMs = (id: NodeId, since: Milliseconds) =>
      this.#awakeAt.has(id) ? now - Math.max(this.#awakeAt.get(id)!, this.#lead!.since, since) : 0;
    if (round.number !== this.#round.number) {
      this.#round = { number: round.number, since: now };
      const absent = round.groups.flat().find((id) => absentMs(id, 0) > NOTICED_MS);
      if (absent) this.fail('no absent student gets a role', `${absent} in ${round.lab}`);
      const lab = SIMULATED_LABS.find(({ name }) => name === round.lab)!;
      const odd = round.groups.find(({ length }) => !isSameQuestion(lab, round.settings, length, round.size));
      if (odd && !hasFixedSize(lab))
        this.fail('groups have the size that the question names', `${odd.length} of ${round.size} in ${round.lab}`);
    }

    if (!activity || roomState.lesson.back > 0 || leader.controls?.waitsFor !== null || leader.controls.hasClassEnded)
      return;
    for (const { id } of activity.groups.filter((_, index) => !activity.cards[index]?.isDone).flat()) {
      // A page without a link to a phone can't tell whether that sleeps or is about to link.
      const isAsleep = nodes.some((node) => node.id === id && node.state === 'asleep');
      if (absentMs(id, this.#round.since) > (isAsleep ? MAX_ABSENCE_MS : MAX_ARRIVING_MS) + NOTICED_MS)
        this.fail('no round waits long for an absent player', `${id} in ${round.lab}`);
    }
  }

  #compare(before: RoomState, now: RoomState): void {
    if (before.lesson.classNumber !== now.lesson.classNumber) return this.shownResults.clear();
    const lose = (what: string) => this.fail('no navigation loses a result or a vote', what);
    const [was, is] = [before.lesson.activity, now.lesson.activity];
    // The live class has no result, and its list goes with it.
    if (was?.kind === 'live') return;
    // Several moves may have reached the server at once. Then only the saved lesson has this activity.
    const kept = was?.id === is?.id ? { ...now, activity: is } : now.previous;
    if (was === null || kept?.activity?.id !== was.id) {
      if (was !== null && !this.#hasClassEnded && now.lesson.lastNumber === before.lesson.lastNumber + 1)
        lose('nothing to look back at');
      return;
    }
    const { activity, result } = kept;
    if (!isVoted(was) || !isVoted(activity)) return;
    if (was.kind === 'class lab' && activity.kind === 'class lab' && was.phase === 'play' && activity.step < was.step)
      lose(`the round went back from step ${was.step}`);
    const hasStartedOver = was.phase === 'play' && activity.phase === 'answers';
    if (PHASES.indexOf(activity.phase) < PHASES.indexOf(was.phase) && !hasStartedOver) lose(`the phase ‘${was.phase}’`);
    if (was.answers && !isDeepStrictEqual(was.answers, activity.answers)) lose(`the votes of ${nameOfVoted(was)}`);
    if (before.result && before.result.result !== result?.result)
      this.fail('a round has one result', `‘${before.result.result}’ became ‘${result?.result}’`);
  }
}

/** Once the class is left alone, these come true one after the other. */
export const EVENTUALLY = {
  'a page leads': (room) => openWindows(room).find(({ controls }) => controls === null)?.title,

  'every press is answered': (room) => openWindows(room).find(({ controls }) => controls?.waitsFor)?.controls!.waitsFor,

  'a round ends': (room) => {
    const lab = teamLabOf(room.server.roomState.lesson);
    // The teacher ends the steps of a class lab, and ‘every press is answered’ covers its heal.
    return lab?.phase === 'play' && !hasClassEnded(room) && `${lab.lab} is still at its step ${lab.step}`;
  },

  'every phone is in the room': (room) =>
    openPhones(room).find(({ shows }) => shows.phase.status !== 'inside' || shows.server !== 'connected')?.title,

  'the projector sees every phone': (room) =>
    openPhones(room).find((student) => [undefined, null, 'asleep', 'joining'].includes(room.teacher.stateOf(student)))
      ?.title,

  'every page has the server’s state': (room) => {
    const { roomState } = room.server;
    const isSame = (a: object, b: object) => isDeepStrictEqual(a, JSON.parse(JSON.stringify(b)));
    const phone = openPhones(room).find(
      ({ id, content }) => !isSame(roomStateFor(id, roomState), content.node.roomConnection.roomState),
    );
    return (phone ?? openWindows(room).find(({ shows }) => !isSame(roomState, shows.roomState)))?.title;
  },

  'all screens agree': (room) => {
    const { roomState } = room.server;
    const nameOf = (lab: { name: string; phase: string } | null) => lab && `${lab.name} ${lab.phase}`;
    const wantedIn = ({ lesson }: StudentRoomState) =>
      nameOf(votedOf(lesson) && { ...votedOf(lesson)!, name: nameOfVoted(votedOf(lesson)!) });
    const phone = openPhones(room).find(({ id, shows }) => {
      const own = roomStateFor(id, roomState);
      return (
        nameOf(shows.activity) !== wantedIn(own) ||
        !isDeepStrictEqual(shows.activity?.classRound ?? null, classLabOf(own.lesson)?.classRound ?? null)
      );
    });
    const showsLesson = roomState.lesson.back === 0 && !hasClassEnded(room);
    const window = openWindows(room).find(({ shows }) => showsLesson && nameOf(shows.activity) !== wantedIn(roomState));
    const late = phone ?? window;
    return late ? `${late.title} doesn’t show ${wantedIn(roomState)}` : disagreementOf(openWindows(room));
  },

  'every vote is counted': (room) => {
    const { activity } = room.teacher.shows;
    if (votedOf(room.server.roomState.lesson)?.phase !== 'ask' || room.server.roomState.lesson.back > 0 || !activity)
      return;
    const votes = openPhones(room).filter(({ shows }) => shows.activity?.chosen).length;
    return activity.answeredCount < votes && `${activity.answeredCount} of ${votes}`;
  },

  'boards converge without a wall': (room) => {
    const { roomState } = room.server;
    const isSplit = classWallOf(roomState) || roomState.wall || roomState.rules.length > 0;
    if (!classLabOf(roomState.lesson) || isSplit) return;
    const plugged = openPhones(room).filter(({ shows }) => shows.self.plugged);
    return disagreementOfBoards(plugged);
  },

  'each partition of the live class has one list or text': (room) => {
    const live = liveOf(room.server.roomState.lesson);
    if (live === null) return;
    const stale = openPhones(room).find(({ shows }) => shows.live?.shares !== live.shares);
    if (stale) return `${stale.title} doesn’t show the ${live.shares}`;
    return partitionsOf(live)
      .map((ids) => disagreementOfBoards(openPhones(room).filter(({ id }) => ids.includes(id))))
      .find(Boolean);
  },

  'no node stays down after its lab': (room) =>
    !votedOf(room.server.roomState.lesson) &&
    openPhones(room).find(({ shows }) => shows.self.state === 'crashed' || shows.self.state === 'paused')?.title,

  'every window knows the simulated students': (room) => {
    const counts = openWindows(room).map(({ shows }) => shows.nodes.filter((node) => node.isSimulated).length);
    return new Set(counts).size > 1 && `the windows count ${counts.join(' and ')}`;
  },

  'the plan is where the class is': ({ teacher, server }, { hasLeftPlan }) => {
    const { plan } = teacher.shows;
    const item = plan?.plan.steps[plan.itemIndex];
    if (item === undefined || hasLeftPlan) return;
    const planned = 'lab' in item ? item.lab : 'question' in item ? OWN_QUESTION : null;
    const voted = votedOf(server.roomState.lesson);
    const open = voted && nameOfVoted(voted);
    return planned !== open && `the plan is at ${planned}, and the class at ${open}`;
  },

  'the saved lesson has every result that was shown': ({ teacher }, { shownResults }) => {
    const isSaved = ([round, result]: [number, string]) =>
      teacher.shows.rounds.some((saved) => saved.round === round && saved.result === result);
    return [...shownResults].find((shown) => !isSaved(shown))?.join(': ');
  },
} satisfies { readonly [name: string]: (room: VirtualClass, checker: Checker) => Problem };

export const logLine = ({ world }: VirtualClass, line: string): string =>
  `${(world.now / 1_000).toFixed(2).padStart(7)} s  ${line}`;

export const openWindows = ({ windows }: VirtualClass): TeacherWindow[] => windows.filter(({ isLoaded }) => isLoaded);

export const openPhones = ({ students }: VirtualClass): Student[] => students.filter(({ isLoaded }) => isLoaded);

const hasClassEnded = ({ teacher }: VirtualClass) => teacher.controls?.hasClassEnded === true;

/** What a window shows of the lesson. */
export function positionOf({ shows: { plan, activity, exercise, roomState } }: TeacherWindow): string {
  const isPaced = activity?.briefingSlide ?? activity?.liveSlide;
  const [live, lab] = [liveOf(roomState.lesson), teamLabOf(roomState.lesson) ?? classLabOf(roomState.lesson)];
  const doing = activity
    ? `${activity.name}, round ${activity.round}, ${activity.phase} ${activity.unfolding?.index ?? (isPaced && lab ? lab.briefedCount + lab.step : '')}`
    : live
      ? `the live ${live.shares}, ${live.lens}, ${live.cuts.length} cuts, ${roomState.heals} heals, why ${live.why}, moves ${live.mayMove}`
      : `${exercise?.kind}`;
  return `class ${roomState.lesson.classNumber}, step ${plan?.itemIndex}, ${doing.trim()}, ${roomState.lesson.back} back`;
}

function disagreementOfBoards(phones: readonly Student[]): Problem {
  const counts = phones.map(({ content }) => content.node.board?.records.length);
  return (new Set(counts).size > 1 || counts.includes(undefined)) && `the phones have ${counts.join(', ')} edits`;
}

function disagreementOf(windows: readonly TeacherWindow[]): Problem {
  const positions = windows.map(positionOf);
  return new Set(positions).size > 1 && positions.join(' beside ');
}

/** Windows on the leading page's computer need no server to follow it. */
export function disagreementOnLaptop(room: VirtualClass): Problem {
  const leader = openWindows(room).find(({ id }) => id === room.server.roomState.lead);
  return disagreementOf(
    openWindows(room).filter(({ device, shows }) => device === leader?.device && shows.phase.status === 'inside'),
  );
}
