import * as v from 'valibot';
import { CHAPTERS } from '#src/course/contents.ts';
import { flag, type LinkRule } from '#src/node/network/link-rule.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import {
  type NodeOrder,
  nodeOrderSchema,
  type NodeCondition,
  nodeConditionSchema,
} from '#src/node/network/node-condition.ts';
import type { SomeChoices } from '#src/room/choices.ts';
import { hideAuthor, showAuthor } from '#src/room/hiding.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import { checkedChanges } from '#src/simulator/what-if/changes.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { type ClassmateSettings, NO_CLASSMATES } from '../simulated/settings.ts';
import { classRoundOf } from '#src/simulator/what-if/class-round.ts';
import { playAgain, roundToChange } from '../loading/simulator.ts';
import { majorityVerdicts, type ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import { help } from '../student/console/console.ts';
import type { TaughtRoom } from './taught-room.ts';
import type { Leads } from './leads.ts';

const TRACE_LIMIT = 1_000;

type Partition = Extract<NetworkChange, { do: 'partition' }>;

/** `window.netsplit` on the teacher's page: see docs/console.md. Errors begin with the code of the server's reason. */
function consoleOf({ observer, commands, classmates }: TaughtRoom, leading: Promise<Leads>) {
  const { roomConnection } = observer;

  async function versionOrThrow(refusal: Promise<Refusal | null>): Promise<{ version: number }> {
    const refused = await refusal;
    if (refused) throw new Error(`${refused.code}: ${refused.message}`);
    return { version: roomConnection.roomState.version };
  }

  return {
    help,
    self: () => ({
      id: roomConnection.self.id,
      name: roomConnection.self.name,
      room: roomConnection.roomInfo?.code ?? null,
      incarnation: roomConnection.self.incarnation,
      state: roomConnection.phase.at === 'inside' ? 'joined' : 'joining',
    }),
    trace: ({ since = 0, limit = TRACE_LIMIT }: { since?: number; limit?: number } = {}) =>
      observer.collector.recent.since(since, limit).events,
    metrics: () => observer.collector.traceIndex.traffic.all(),
    teacher: {
      links: (rules: readonly LinkRule[]) =>
        versionOrThrow(commands.changeNetwork({ do: 'links', rules: rules as LinkRule[] })),
      partition: (groups: readonly (readonly NodeId[])[], { style = 'cut' }: { style?: Partition['style'] } = {}) =>
        versionOrThrow(commands.changeNetwork({ do: 'partition', groups: groups as NodeId[][], style })),
      heal: () => versionOrThrow(commands.changeNetwork({ do: 'heal' })),
      choose: (choices: SomeChoices) => versionOrThrow(commands.changeNetwork({ do: 'choose', choices })),
      hide: (id: NodeId) => versionOrThrow(commands.hide(hideAuthor(id, observer.formerNameOf(id)))),
      unhide: (id: NodeId) => versionOrThrow(commands.hide(showAuthor(id))),
      node: async (id: NodeId, fields: NodeFields) => {
        const orders = nodeOrders(id, fields);
        if ('code' in orders) return versionOrThrow(Promise.resolve(orders));
        for (const order of orders)
          await versionOrThrow(
            'act' in order
              ? commands.act(order.act)
              : commands.changeNetwork({ do: 'node', condition: order.condition }),
          );
        return { version: roomConnection.roomState.version };
      },
      observe: () => {
        const observed = observer.observed();
        const beliefs = beliefsAsJson(observer.beliefs(observed.nodes));
        return { ...roomConnection.roomState, ...observed, ...beliefs };
      },
      believes: () => beliefsAsJson(observer.beliefs(observer.observed().nodes)),
      told: () => Object.fromEntries(observer.collector.traceIndex.accounts()),
      recording: () => observer.recording?.view() ?? null,
      exportRecording: () => observer.exportRecording(),
      classmates: (count: number, options: Partial<Omit<ClassmateSettings, 'count'>> = {}) =>
        classmates.set({ ...NO_CLASSMATES, ...options, count }),
      labs: () =>
        CHAPTERS.flatMap(({ title: chapter, labs }) =>
          labs.filter((lab) => 'load' in lab).map(({ name, title }) => ({ name, chapter, title })),
        ),
      open: async (name: string, settings?: { readonly [setting: string]: Json }) =>
        (await leading).lesson.open(name, settings),
      plan: async (input?: unknown) => {
        const leads = await leading;
        if (input !== undefined) await leads.plan.use(input);
        const { taught } = leads.plan;
        return taught && { ...taught.plan, at: taught.at, next: leads.moves().next?.label ?? null };
      },
      next: async () => (await leading).nextFromConsole(),
      back: async () => (await leading).move('back'),
      endRound: async () => (await leading).lesson.endRound(),
      close: async () => (await leading).lesson.close(),
      whatIf: async (given: unknown = []) => {
        const changes = checkedChanges(given);
        const lead = (await leading).lesson;
        const recorded = await lead.recorded();
        const view = lead.view();
        if (view?.phase !== 'result') return null;
        const found = await roundToChange(view.name, classRoundOf({ ...view, recorded }));
        const replayed = found && (await playAgain(view.name, found.round)(changes, null));
        return replayed && { result: replayed.result, messages: replayed.messages, isSimulated: found.isSimulated };
      },
      lesson: async () => {
        const view = (await leading).lesson.view();
        if (view === null) return null;
        const { name, phase, answered, answers, steps, canEnd, result, measures } = view;
        const { outcome, concept, story, authors, sharedBy, isCounted, endings, groups, unfolding } = view;
        const wholeClass = { names: groups.flat().map((player) => player.name), outcome };
        return {
          name,
          phase,
          moment: phase === 'result' ? { index: unfolding?.index ?? 0, count: unfolding?.steps.length ?? 1 } : null,
          question: view.ask,
          answered,
          canEnd,
          result,
          answers: Object.fromEntries(answers.map(({ text, count }) => [text, count])),
          steps: steps.map(({ says, isDone }) => ({ says, done: isDone })),
          right: phase === 'result' ? answers.flatMap((answer) => (answer.isRight ? answer.text : [])) : [],
          outcome,
          teams: (endings.length > 0 ? endings : [wholeClass]).map((team) => ({
            members: team.names,
            outcome: team.outcome,
          })),
          authors: authors.map((author) => author.name),
          sharedBy,
          isCounted,
          concept: concept?.name ?? null,
          story:
            story === null || typeof story === 'string'
              ? null
              : {
                  who: story.rows.map((row) => row.name),
                  moments: story.moments.map(({ row, at, says }) => ({
                    who: story.rows[row]!.name,
                    at,
                    says,
                  })),
                },
          measures: Object.fromEntries(
            measures.map(({ name: measure, value, theory }) => [measure, { value, theory }]),
          ),
        };
      },
    },
  };
}

function beliefsAsJson(beliefs: ClassBeliefs) {
  return {
    beliefs: Object.fromEntries([...beliefs].map(([believer, verdicts]) => [believer, Object.fromEntries(verdicts)])),
    majority: majorityVerdicts(beliefs),
  };
}

export type TeacherConsole = ReturnType<typeof consoleOf>;

export function openTeacherConsole(room: TaughtRoom, leading: Promise<Leads>): void {
  // `window.netsplit` has the type of the student's console, so it can't be assigned directly.
  Object.assign(window, { netsplit: consoleOf(room, leading) });
}

/** Faults for a node. Some last until they're cleared, others happen once. */
export type ConditionOrOrder = { readonly condition: NodeCondition } | { readonly act: NodeOrder };

/** The argument of `netsplit.teacher.node`. */
export interface NodeFields extends Omit<NodeCondition, 'id'> {
  readonly pauseMs?: number;
  readonly wallJumpMs?: number;
  readonly edits?: readonly unknown[];
  readonly crash?: boolean;
  readonly restart?: boolean | { readonly keepDisk?: boolean };
}

/** All lasting faults become one order, in the place of the first. */
export function nodeOrders(id: string, fields: NodeFields): readonly ConditionOrOrder[] | Refusal {
  const crash = v.safeParse(flag('crash'), fields.crash);
  if (!crash.success) return refusalOf(crash.issues[0]);
  const condition: Record<string, unknown> = { id };
  const orders: ({ condition: unknown } | { act: unknown })[] = [];
  for (const [field, value] of Object.entries(fields)) {
    const actOf = ACTS.get(field);
    if (!actOf) {
      if (!orders.some((order) => 'condition' in order)) orders.push({ condition });
      condition[field] = value;
    } else if (value !== undefined && value !== false) {
      orders.push({ act: { ...actOf(value), id } });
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

/** The fields that are one-off orders. It's a `Map`, because any name may be typed into the console. */
const ACTS: ReadonlyMap<string, (value: unknown) => object> = new Map([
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
