import * as v from 'valibot';
import { CHAPTERS } from '#src/course/contents.ts';
import type { LinkRule } from '#src/node/network/link-rule.ts';
import { flagField } from '#src/node/network/link-rule-schema.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import {
  type NodeOrder,
  nodeOrderSchema,
  type NodeCondition,
  nodeConditionSchema,
} from '#src/node/network/node-condition.ts';
import { teacherRulesOf } from '#src/room/class-faults.ts';
import { liveOf } from '#src/room/lesson.ts';
import type { LiveClass, LiveSettings } from '#src/room/live/live-class.ts';
import { rowsOf } from '#src/room/live/seating.ts';
import type { SomeOptions } from '#src/room/protocol-options.ts';
import { planOf } from '#src/lesson/plan/plan.ts';
import { hideAuthor, showAuthor } from '#src/room/hiding.ts';
import { namedTitle } from '#src/room/titles/named-title.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import { checkedChanges } from '#src/simulator/what-if/changes.ts';
import { consoleEventOf } from '#src/node/trace/console-event.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { type SimulatedSettings, NO_SIMULATED_STUDENTS } from '../simulated/settings.ts';
import { nameIn, textOf } from '#src/room/slides/words.ts';
import { realRoundOf } from '#src/simulator/what-if/real-round.ts';
import { playAgain, roundToChange } from '../loading/simulator.ts';
import { type ClassBeliefs, majorityVerdictOn, verdictsOf } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import { help } from '../student/console/console.ts';
import type { TaughtRoom } from './taught-room.ts';
import type { TaughtLesson } from './lesson/taught-lesson.ts';

/**
 * `window.netsplit` on the teacher's page: the API for the browser's console. docs/console.md describes each call, and
 * fixes its name and the fields that it returns. So some names differ from the code's: `lesson` is the open lab or
 * question, and `classmates` are simulated students.
 */

const DEFAULT_TRACE_LIMIT = 1_000;

type Partition = Extract<RoomChange, { do: 'partition' }>;

/** `lessonLoaded` resolves to what runs labs and plans, which is downloaded separately. */
function createConsole({ observer, commands }: TaughtRoom, lessonLoaded: Promise<TaughtLesson>) {
  const { roomConnection } = observer;

  /** Returns the room's version after a change. A refusal is thrown, with its code at the start of the message. */
  async function versionOrThrow(pending: Promise<Refusal | null>): Promise<{ version: number }> {
    const refused = await pending;
    if (refused) throw new Error(`${refused.code}: ${refused.message}`);
    return { version: roomConnection.roomState.version };
  }

  /** Returns the live class, or null if it isn't on. With settings, it changes those first, and returns a promise. */
  function live(): LiveAsJson;
  function live(settings: LiveSettings): Promise<LiveAsJson>;
  function live(settings?: LiveSettings): LiveAsJson | Promise<LiveAsJson> {
    if (settings === undefined) return liveAsJson(liveOf(observer.roomState.lesson));
    return lessonLoaded
      .then((lesson) => lesson.perform({ do: 'change live class', change: { do: 'set', settings } }))
      .then(() => live());
  }

  return {
    help,
    self: () => ({
      id: roomConnection.self.id,
      name: roomConnection.self.name,
      room: roomConnection.roomInfo?.code ?? null,
      incarnation: roomConnection.self.incarnation,
      state: roomConnection.phase.status === 'inside' ? 'joined' : 'joining',
    }),
    trace: ({ since = 0, limit = DEFAULT_TRACE_LIMIT }: { since?: number; limit?: number } = {}) =>
      observer.collector.recentEvents.since(since, limit).events.map(consoleEventOf),
    metrics: () => observer.collector.traceIndex.traffic.all(),
    teacher: {
      links: (rules: readonly LinkRule[]) =>
        versionOrThrow(commands.changeRoom({ do: 'links', rules: rules as LinkRule[] })),
      /** `style` says whether the links between the groups are closed, or silently lose everything. */
      partition: (groups: readonly (readonly NodeId[])[], { style = 'cut' }: { style?: Partition['style'] } = {}) =>
        versionOrThrow(commands.changeRoom({ do: 'partition', groups: groups as NodeId[][], style })),
      heal: () => versionOrThrow(commands.changeRoom({ do: 'heal' })),
      /** Sets the protocols' options for the whole room. */
      choose: (choices: SomeOptions) => versionOrThrow(commands.changeRoom({ do: 'choose', choices })),
      /** Hides a student's name and texts from the class. */
      hide: (id: NodeId) => versionOrThrow(commands.changeHidden(hideAuthor(id, observer.formerNameOf(id)))),
      unhide: (id: NodeId) => versionOrThrow(commands.changeHidden(showAuthor(id))),
      /** Gives one node faults, such as a crash or a wrong clock. */
      node: async (id: NodeId, fields: NodeFields) => {
        const orders = parseNodeFields(id, fields);
        if ('code' in orders) return versionOrThrow(Promise.resolve(orders));
        for (const order of orders)
          await versionOrThrow(
            'act' in order
              ? commands.sendTeacherOrder(order.act)
              : commands.changeRoom({ do: 'node', condition: order.condition }),
          );
        return { version: roomConnection.roomState.version };
      },
      observe: () => {
        const observed = observer.observed();
        const beliefs = beliefsAsJson(observer.beliefs(observed.nodes), observed.nodes);
        const { roomState } = observer;
        const { version, lead, lesson, conditions, choices, pulls, heals, editedIn, title, at } = roomState;
        const state = {
          version,
          lead,
          lesson,
          rules: teacherRulesOf(roomState),
          conditions,
          choices,
          pulls,
          heals,
          editedIn,
          title: namedTitle(title, observer.formerNameOf),
          at,
        };
        return { ...state, ...observed, nodes: observed.nodes.map(nodeAsJson), ...beliefs };
      },
      /** What each node's failure detector believes about the others. */
      believes: () => {
        const nodes = observer.nodes();
        return beliefsAsJson(observer.beliefs(nodes), nodes);
      },
      /** For each node, how many trace events it has reported, sampled out or lost. */
      told: () => Object.fromEntries(observer.collector.traceIndex.accounts()),
      recording: () => observer.recording?.view() ?? null,
      exportRecording: () => observer.exportRecording(),
      classmates: async (count: number, options: Partial<Omit<SimulatedSettings, 'count'>> = {}) =>
        (await lessonLoaded).setSimulated({ ...NO_SIMULATED_STUDENTS, ...options, count }),
      labs: () =>
        CHAPTERS.flatMap(({ title: chapter, labs }) =>
          labs.filter((lab) => 'load' in lab).map(({ name, title }) => ({ name, chapter, title })),
        ),
      /** Resolves once the question is asked, and the simulated students that the lab needs are here. */
      open: async (name: string, settings: { readonly [setting: string]: Json } = {}) => {
        const lesson = await lessonLoaded;
        await lesson.perform(
          name === 'live' ? { do: 'open live class' } : { do: 'open', item: { lab: name, settings } },
        );
        await lesson.simulatedSettled();
      },
      live,
      /** Returns the plan (the lesson's list of labs and questions) and the position in it. An argument sets a plan. */
      plan: async (input?: unknown) => {
        const lesson = await lessonLoaded;
        if (input !== undefined) await lesson.usePlan(input);
        const controls = await lesson.settledControls();
        const plan = planOf(observer.roomState);
        return plan && { ...plan, at: observer.roomState.lesson.planIndex, next: controls?.next?.label ?? null };
      },
      next: async () => {
        const lesson = await lessonLoaded;
        const { activity } = observer.roomState.lesson;
        await lesson.perform('next');
        if (activity !== null && observer.roomState.lesson.activity === null) await lesson.simulatedSettled();
      },
      back: async () => (await lessonLoaded).perform('back'),
      stopWaiting: async () => (await lessonLoaded).perform('stop waiting'),
      endRound: async () => (await lessonLoaded).perform('end early'),
      close: async () => {
        const lesson = await lessonLoaded;
        await lesson.perform('close');
        await lesson.simulatedSettled();
      },
      newClass: async () => {
        const lesson = await lessonLoaded;
        await lesson.perform('new class');
        await lesson.simulatedSettled();
      },
      /** Makes this page the one that leads, as the button ‘Lead from here’ does. */
      lead: () => versionOrThrow(commands.takeLead()),
      /** Repeats the finished round in the simulator, with some of its messages treated differently. */
      whatIf: async (input: unknown = []) => {
        const changes = checkedChanges(input);
        const lesson = await lessonLoaded;
        await lesson.whatIfChecked();
        const view = lesson.openLabView();
        if (view?.phase !== 'result' || view.classRound) return null;
        const baseRound = await roundToChange(view.name, realRoundOf(view));
        const replayed = baseRound && (await playAgain(view.name, baseRound.round)(changes, /* baseline */ null));
        return replayed && { result: replayed.result, messages: replayed.messages, isSimulated: baseRound.isSimulated };
      },
      lesson: async () => {
        const view = (await lessonLoaded).openLabView();
        if (view === null) return null;
        const { back } = observer.roomState.lesson;
        const { name, phase, answeredCount, answers, steps, result, measures } = view;
        const { outcome, broken, concept, authors, sharedBy, isCounted, endings, groups, unfolding } = view;
        const wholeClass = { names: groups.flat().map((player) => player.name), outcome };
        return {
          name,
          phase,
          /** The step of the result that the projector shows. */
          moment:
            phase === 'result'
              ? { index: Math.max(0, (unfolding?.index ?? 0) - back), count: unfolding?.count ?? 1 }
              : null,
          /** By how many screens the projector looks back. */
          back,
          question: view.question,
          answered: answeredCount,
          result,
          answers: Object.fromEntries(answers.map(({ text, count }) => [text, count])),
          steps: steps.map(({ label, isDone }) => ({ says: label, done: isDone })),
          /** The students who have a choice open. */
          waitingFor: view.awaitedNames,
          /** The answers that turned out to be right. */
          right: phase === 'result' ? answers.flatMap((answer) => (answer.isRight ? answer.text : [])) : [],
          outcome,
          /** The safety and liveness properties that the round broke. */
          broken,
          teams: (endings.length > 0 ? endings : [wholeClass]).map((team) => ({
            members: team.names,
            outcome: team.outcome,
          })),
          /** The students whose own code ran. `sharedBy` is the one whose code every node ran. */
          authors: authors.map((author) => author.name),
          sharedBy,
          /** False if the round is left out of the plots, because the teacher stepped in or a student's code ran. */
          isCounted,
          concept: concept?.name ?? null,
          /** The sentence of each slide. Null if the round has none. */
          slides: view.slides?.map(({ says }) => textOf(says, (id) => nameIn(view.cast, id))) ?? null,
          /** The round's measurements, each with the value that theory predicts. */
          measures: Object.fromEntries(
            measures.map(({ name: measure, value, theory }) => [measure, { value, theory }]),
          ),
        };
      },
    },
  };
}

type LiveAsJson = ReturnType<typeof liveAsJson>;

function liveAsJson(live: LiveClass | null) {
  if (live === null) return null;
  const { seats, links, hopMs, lens, shares, mayMove, paused, why } = live;
  return {
    seats: rowsOf(seats.length).map((row) => row.map((seat) => seats[seat]!.id)),
    links: links.flatMap(({ ends, state }) => (state === 'open' ? [ends] : [])),
    hopMs,
    lens,
    shares,
    mayMove,
    paused,
    why,
  };
}

function nodeAsJson({ id, name, incarnation, isSimulated, ...rest }: ObservedNode) {
  return { id, name, incarnation, isClassmate: isSimulated, ...rest };
}

function beliefsAsJson(beliefs: ClassBeliefs, nodes: readonly ObservedNode[]) {
  return {
    beliefs: Object.fromEntries(
      Array.from(beliefs, ([believer, doubts]) => [believer, Object.fromEntries(verdictsOf(believer, doubts, nodes))]),
    ),
    majority: nodes.map(({ id }) => majorityVerdictOn(id, beliefs)),
  };
}

export type TeacherConsole = ReturnType<typeof createConsole>;

export function openTeacherConsole(room: TaughtRoom, lessonLoaded: Promise<TaughtLesson>): void {
  // `window.netsplit` has the type of the student's console, so it can't be assigned directly.
  Object.assign(window, { netsplit: createConsole(room, lessonLoaded) });
}

/** A fault for a node. A condition lasts until it's cleared, and an order (`act`) happens once. */
export type ConditionOrOrder = { readonly condition: NodeCondition } | { readonly act: NodeOrder };

/** The argument of `netsplit.teacher.node`. */
export interface NodeFields extends Omit<NodeCondition, 'id'> {
  readonly pauseMs?: number;
  /** Makes the node's wall clock jump by this much. */
  readonly wallJumpMs?: number;
  /** Edits that the node is to make on the shared board. */
  readonly edits?: readonly unknown[];
  readonly crash?: boolean;
  readonly restart?: boolean | { readonly keepDisk?: boolean };
}

/**
 * Checks the argument of `netsplit.teacher.node`, and turns it into commands, in the order of its fields. All lasting
 * faults become one condition, at the position of the first.
 */
export function parseNodeFields(id: string, fields: NodeFields): readonly ConditionOrOrder[] | Refusal {
  const crash = v.safeParse(flagField('crash'), fields.crash);
  if (!crash.success) return refusalOf(crash.issues[0]);
  const condition: Record<string, unknown> = { id };
  const orders: ({ condition: unknown } | { act: unknown })[] = [];
  for (const [field, value] of Object.entries(fields)) {
    const toOrder = ORDER_BY_FIELD.get(field);
    if (!toOrder) {
      if (!orders.some((order) => 'condition' in order)) orders.push({ condition });
      condition[field] = value;
    } else if (value !== undefined && value !== false) {
      orders.push({ act: { ...toOrder(value), id } });
    }
  }

  const checked: ConditionOrOrder[] = [];
  for (const order of orders) {
    const result =
      'act' in order
        ? v.safeParse(v.object({ act: nodeOrderSchema }), order)
        : v.safeParse(v.object({ condition: nodeConditionSchema }), order);
    if (!result.success) return refusalOf(result.issues[0]);
    checked.push(result.output);
  }
  return checked;
}

/** The fields that are one-off orders. This is a `Map`, because any name may be typed into the console. */
const ORDER_BY_FIELD: ReadonlyMap<string, (value: unknown) => object> = new Map([
  ['pauseMs', (ms: unknown): object => ({ do: 'pause', ms })],
  ['wallJumpMs', (byMs: unknown) => ({ do: 'jump', byMs })],
  ['edits', (actions: unknown) => ({ do: 'edit', actions })],
  ['crash', () => ({ do: 'crash' })],
  ['restart', (option: unknown) => ({ do: 'restart', keepDisk: keepDiskOf(option) })],
]);

function keepDiskOf(option: unknown): unknown {
  if (typeof option !== 'object' || option === null) return option;
  return (option as { readonly keepDisk?: unknown }).keepDisk ?? true;
}
