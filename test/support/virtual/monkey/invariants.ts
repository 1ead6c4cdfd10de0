import { isDeepStrictEqual } from 'node:util';
import { actToJudge, sideOf } from '#src/lesson/board-scene/steps.ts';
import { OWN_QUESTION } from '#src/room/activity/activity.ts';
import { type RoomState, roomStateFor } from '#src/room/room-state.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { StudentPage } from '../pages/student.ts';
import type { Student, TeacherWindow, VirtualClass } from '../virtual-class.ts';

/** What must hold in a class, whatever anybody does. Each check returns what is wrong, or nothing. */

type Problem = string | false | null | undefined;

/** These hold at every moment. */
export type Always =
  | 'no page reports an error'
  | 'no message crosses a wall'
  | 'a wall stands until it’s healed'
  | 'a round has one result'
  | 'a result stays until the class goes on';

export type Invariant = Always | keyof typeof EVENTUALLY | 'two windows agree without a server' | 'Next goes on';

/** Watches a class for breaches of the invariants that always hold. */
export class Checker {
  /** The first breach of each invariant, with what was wrong. */
  readonly broken = new Map<Invariant, string>();
  /** The results that the projector has shown, by round. */
  readonly shownResults = new Map<number, string>();
  readonly #room: VirtualClass;
  readonly #tell: (line: string) => void;
  #before: RoomState;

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

  /** The receiver must have heard of the wall, so a message that was on its way doesn't count. */
  followMessagesOf({ node }: StudentPage): void {
    const { record } = node.recorder;
    const check = (event: TraceEvent): void => {
      record(event);
      if (event.type !== 'receive') return;
      const scene = shownScene(node.choices);
      if (!scene?.wall) return;
      const [own, other] = [sideOf(scene, event.node), sideOf(scene, event.from)];
      if (own && other && own !== other)
        this.fail('no message crosses a wall', `${event.protocol}, to the ${own} side`);
    };
    Object.assign(node.recorder, { record: check });
  }

  look(): void {
    const { world, server, teacher } = this.#room;
    const [first] = world.errors;
    if (first) this.fail('no page reports an error', `${first.where}: ${(first.error as Error)?.stack ?? first.error}`);
    const activity = teacher.isLoaded ? teacher.shows.activity : null;
    if (activity?.phase === 'result' && activity.name !== OWN_QUESTION)
      this.shownResults.set(activity.round, activity.result!);
    if (server.roomState !== this.#before) this.#compare(this.#before, server.roomState);
    this.#before = server.roomState;
  }

  #compare({ choices: before }: RoomState, { choices: now }: RoomState): void {
    const [was, is] = [before.lesson, now.lesson];
    const isSameRound = was?.lab && was.lab === is?.lab && was.number === is.number;
    if (isSameRound && was.phase === 'result' && is.phase === 'result' && was.result !== is.result)
      this.fail('a round has one result', `‘${was.result}’ became ‘${is.result}’`);
    if (isSameRound && was.phase === 'result' && is.phase !== 'result' && was.lab !== OWN_QUESTION)
      this.fail('a result stays until the class goes on', `the result of ${was.lab} is gone`);
    const isAnotherView = now.watching !== null && now.watching !== 'board';
    if (shownScene(before)?.wall && now.boardScene?.wall && isAnotherView)
      this.fail('a wall stands until it’s healed', `the phones show ${now.watching}`);
  }
}

/** Once the class is left alone, these come true one after the other. */
export const EVENTUALLY = {
  'every press is answered': (room) =>
    openWindows(room).some(({ clicker, shows }) => clicker.isBusy || shows.plan?.isBusy) && 'a window is still busy',

  'a round ends': ({ server }) => {
    const { lesson: activity } = server.roomState.choices;
    return activity?.phase === 'play' && `${activity.lab} is still at its step ${activity.step}`;
  },

  'a heal is judged': ({ server }) => {
    const scene = shownScene(server.roomState.choices);
    return scene && actToJudge(scene);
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
      ({ id, content }) => !isSame(roomStateFor(id, roomState).choices, content.node.choices),
    );
    return (phone ?? openWindows(room).find(({ shows }) => !isSame(roomState.choices, shows.roomState.choices)))?.title;
  },

  'every page shows the open lab': (room) => {
    const { lesson: activity } = room.server.roomState.choices;
    const wanted = activity?.lab ? `${activity.lab} ${activity.phase}` : null;
    const pages = [...openWindows(room), ...openPhones(room)];
    const late = pages.find(
      ({ shows }) => (shows.activity && `${shows.activity.name} ${shows.activity.phase}`) !== wanted,
    );
    return late && `${late.title} doesn’t show ${wanted}`;
  },

  'boards converge without a wall': (room) => {
    const { choices, rules } = room.server.roomState;
    if (choices.watching !== 'board' || choices.lesson?.lab || shownScene(choices)?.wall || rules.length > 0) return;
    const plugged = openPhones(room).filter(({ shows }) => shows.self.plugged);
    const counts = plugged.map(({ content }) => content.node.board?.records.length);
    return (new Set(counts).size > 1 || counts.includes(undefined)) && `the phones have ${counts.join(', ')} edits`;
  },

  'no node stays down after its lab': (room) =>
    !room.server.roomState.choices.lesson?.lab &&
    openPhones(room).find(({ shows }) => shows.self.state === 'crashed' || shows.self.state === 'paused')?.title,

  'two windows agree': disagreementOfWindows,

  'every window knows the simulated students': (room) => {
    const counts = openWindows(room).map(({ shows }) => shows.nodes.filter((node) => node.isSimulated).length);
    return new Set(counts).size > 1 && `the windows count ${counts.join(' and ')}`;
  },

  'the plan is where the class is': ({ teacher, server }) => {
    const { plan } = teacher.shows;
    const item = plan?.plan.steps[plan.itemIndex];
    if (item === undefined) return;
    const planned = 'lab' in item ? item.lab : 'question' in item ? OWN_QUESTION : null;
    const open = server.roomState.choices.lesson?.lab ?? null;
    return planned !== open && `the plan is at ${planned}, and the class at ${open}`;
  },

  'the saved lesson has every result that was shown': ({ teacher }, { shownResults }) => {
    const isSaved = ([round, result]: [number, string]) =>
      teacher.shows.rounds.some((saved) => saved.round === round && saved.result === result);
    return [...shownResults].find((shown) => !isSaved(shown))?.join(': ');
  },
} satisfies { readonly [name: string]: (room: VirtualClass, checker: Checker) => Problem };

export const openWindows = ({ windows }: VirtualClass): TeacherWindow[] => windows.filter(({ isLoaded }) => isLoaded);

export const openPhones = ({ students }: VirtualClass): Student[] => students.filter(({ isLoaded }) => isLoaded);

export function positionOf({ shows: { plan, activity, roomState } }: TeacherWindow): string {
  const { choices } = roomState;
  const doing = choices.lesson?.lab
    ? `${choices.lesson.lab}, round ${choices.lesson.number}, ${choices.lesson.phase} ${activity?.unfolding?.index ?? ''}`
    : `${choices.watching ?? choices.exercise?.kind} ${shownScene(choices)?.step ?? ''}`;
  return `step ${plan?.itemIndex}, ${doing.trim()}`;
}

export function disagreementOfWindows(room: VirtualClass): Problem {
  const positions = openWindows(room).map(positionOf);
  return new Set(positions).size > 1 && positions.join(' beside ');
}
