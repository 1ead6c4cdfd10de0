import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, Groups } from '../../lesson/lab-kit/lab.ts';
import type { Decision } from '../../lesson/lab-kit/lab-node.ts';
import { type Round, RoundState } from '../../lesson/lab-kit/round.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { NoteEvent, TraceIndex } from '../../node/trace/trace-index.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isJson } from '../../node/wire/schema.ts';

/** Everything that the simulator needs to repeat a class's round. It's JSON, and times begin with the round. */
export interface RecordedRound {
  readonly settings: object;
  readonly groups: Round['groups'];
  readonly secrets: Round['secrets'];
  readonly names: { readonly [id: NodeId]: string };
  readonly nodes: { readonly [id: NodeId]: RecordedNode };
  /**
   * When each message left and arrived. The key is the link and protocol, such as `a b two-generals`, and the messages
   * are in the order in which they left.
   */
  readonly journeys: { readonly [link: string]: readonly Journey[] };
  readonly lastsMs: Milliseconds;
  readonly result: string;
}

export interface Journey {
  readonly sentAt: Milliseconds;
  /** Null if it was lost. */
  readonly arrivesAt: Milliseconds | null;
  /** If it came twice: how long after the first time. */
  readonly againAfterMs?: Milliseconds;
}

interface RecordedChoice extends Decision {
  readonly question: string;
}

/** Everything that only chance and people decided in one incarnation of a node. */
export interface RecordedIncarnation {
  readonly seed: string;
  readonly choices: readonly RecordedChoice[];
  readonly beganMs: Milliseconds;
}

interface RecordedNode {
  readonly incarnations: readonly RecordedIncarnation[];
  /** When it did something of its own accord, which is when its timers really fired. */
  readonly wokeMs: readonly Milliseconds[];
  readonly failures: readonly {
    readonly atMs: Milliseconds;
    readonly act:
      | { readonly do: 'pause'; readonly ms: Milliseconds }
      | { readonly do: 'crash'; readonly forMs: Milliseconds; readonly keepDisk: boolean };
  }[];
}

/** This soon after something else, an event belongs to the same step. Messages also wait for the disk. */
const stepMsOf = ({ type }: TraceEvent): Milliseconds => (type === 'note' ? 0.3 : 20);

const MAX_CHOICES = 1_000;
const MAX_CHOICE_TEXT = 2_000;
const MAX_SEED_TEXT = 40;

/** Nodes report these themselves, so they may be anything. */
const choiceSchema = v.object({
  question: v.string(),
  choice: v.nullable(v.pipe(v.string(), v.maxLength(MAX_CHOICE_TEXT))),
  afterMs: v.pipe(v.number(), v.finite(), v.minValue(0)),
});
const seedSchema = v.pipe(v.string(), v.maxLength(MAX_SEED_TEXT));

/** Extracts a round from a class's trace. Null if the round had no result. */
export function recordedRound(
  lab: AnyLab,
  round: Round,
  trace: TraceIndex,
  endedAt: Milliseconds,
  nameOf: (id: NodeId) => string,
): RecordedRound | null {
  const notes = trace.notesOf(lab.name).filter(({ at, detail }) => at <= endedAt && detail['round'] === round.number);
  const beganAt = notes.find(({ kind }) => kind === 'ready')?.at;
  if (beganAt === undefined) return null;
  const state = new RoundState(lab, round);
  // A long lesson has a hundred thousand events before this round.
  const events = trace.between(beganAt, endedAt);
  for (const event of [...notes, ...events]) state.add(event);
  const groups = state.groups();
  if (groups.length === 0) return null;
  const ids = round.groups.flat();
  const journeys: { [link: string]: Journey[] } = {};
  const protocols = lab.uses?.board ? [lab.name, 'board'] : [lab.name];
  const flights = trace
    .flightsDuring(beganAt, endedAt)
    .filter(({ protocol, sentAt }) => protocols.includes(protocol) && sentAt >= beganAt)
    .sort((a, b) => a.sentAt - b.sentAt || a.message - b.message);
  for (const { from, to, protocol, sentAt, arrivesAt, receipts } of flights) {
    const [first, second] = receipts;
    (journeys[`${from} ${to} ${protocol}`] ??= []).push({
      sentAt: rounded(sentAt - beganAt),
      arrivesAt: arrivesAt && rounded(arrivesAt - beganAt),
      ...(first && second && { againAfterMs: rounded(Math.abs(second.at - first.at)) }),
    });
  }
  const nodeOf = (id: NodeId): RecordedNode => {
    const own = notes.filter(({ node }) => node === id);
    const begun = own.filter(({ kind }) => kind === 'ready');
    const incarnations = begun.map(({ at, incarnation, detail }) => ({
      beganMs: at - beganAt,
      seed: v.is(seedSchema, detail['seed']) ? detail['seed'] : '',
      choices: own.flatMap((note) => (note.incarnation === incarnation ? choiceOf(note) : [])).slice(0, MAX_CHOICES),
    }));
    const wokeMs = events
      .filter((event) => event.node === id && 'protocol' in event && event.protocol === lab.name)
      .filter((one, i, all) => one.type !== 'receive' && one.at - (all[i - 1]?.at ?? -Infinity) > stepMsOf(one))
      .map(({ at }) => rounded(at - beganAt));
    return { incarnations, wokeMs, failures: failuresOf(trace, id, beganAt, endedAt, begun) };
  };
  return {
    settings: round.settings,
    groups: round.groups,
    secrets: round.secrets,
    names: Object.fromEntries(ids.map((id) => [id, nameOf(id)])),
    nodes: Object.fromEntries(ids.map((id) => [id, nodeOf(id)])),
    journeys,
    lastsMs: endedAt - beganAt,
    result: lab.result(groups as Groups<AnyLabTypes>, round.settings),
  };
}

/** Rounds a time to keep the record short: some labs send thousands of messages, and every page gets the record. */
const rounded = (ms: Milliseconds) => Math.round(100 * ms) / 100;

function choiceOf({ kind, detail }: NoteEvent): RecordedChoice[] {
  if (kind !== 'chose' || !v.is(choiceSchema, detail)) return [];
  const { question, choice: text, afterMs } = detail;
  try {
    const choice: unknown = JSON.parse(text ?? 'null');
    return isJson(choice) ? [{ question, choice: choice as Json, afterMs }] : [];
  } catch {
    return [];
  }
}

function failuresOf(
  trace: TraceIndex,
  id: NodeId,
  beganAt: Milliseconds,
  endedAt: Milliseconds,
  begun: readonly NoteEvent[],
): RecordedNode['failures'] {
  return trace.runStatesDuring(id, beganAt, endedAt).flatMap(({ state, from, to }): RecordedNode['failures'] => {
    const atMs = from - beganAt;
    if (state === 'paused') return [{ atMs, act: { do: 'pause', ms: to - from } }];
    if (state !== 'crashed') return [];
    const next = begun.find(({ at }) => at >= to);
    return [{ atMs, act: { do: 'crash', forMs: to - from, keepDisk: next?.detail['isBack'] !== false } }];
  });
}
