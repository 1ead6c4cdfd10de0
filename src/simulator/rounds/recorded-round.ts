import * as v from 'valibot';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroups } from '../../lesson/lab-kit/players.ts';
import { CHOICE_TIMES } from '../../room/protocol-options.ts';
import type { PlannedChoice } from '../../lesson/lab-kit/lab-node.ts';
import { type Round, RoundState } from '../../lesson/lab-kit/round.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Annotation, TraceIndex } from '../../node/trace/trace-index.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isJson } from '../../node/wire/schema.ts';
import { factsOf } from '../../lesson/lab-kit/telling.ts';

/**
 * Extracts, from the trace of a real class, everything that chance and people decided in one round of a lab. With that,
 * the simulator can replay the round, and answer what would have happened if one message had been lost.
 */

/** Everything that the simulator needs to replay a class's round. It's JSON, and times count from the round's start. */
export interface RecordedRound {
  readonly settings: object;
  readonly groups: Round['groups'];
  /** What the lab told each node in private, such as that it's a traitor. */
  readonly secrets: Round['secrets'];
  readonly names: { readonly [id: NodeId]: string };
  readonly nodes: { readonly [id: NodeId]: RecordedNode };
  /**
   * When each message left and arrived. The key is the link and protocol, such as `a b two-generals`, and the messages
   * are in the order in which they left.
   */
  readonly journeys: { readonly [link: string]: readonly RecordedJourney[] };
  readonly durationMs: Milliseconds;
  /** The lab's sentence about how the round ended. A faithful replay gives the same sentence. */
  readonly result: string;
}

/** What stays the same if a round is played again with other settings. Its script then gives its own orders and cues. */
export type Circumstances = Pick<RecordedRound, 'groups' | 'nodes' | 'journeys'>;

export interface RecordedJourney {
  readonly sentAt: Milliseconds;
  /** Null if it was lost. */
  readonly arrivesAt: Milliseconds | null;
  /** If the message arrived twice: the time between the two copies. */
  readonly copyAfterMs?: Milliseconds;
}

/** A choice that a student or their node made, `afterMs` after the page had asked `question`. */
interface RecordedChoice extends PlannedChoice {
  readonly question: string;
}

/** Everything that only chance and people decided in one incarnation of a node. */
export interface RecordedIncarnation {
  /** The seed of the protocol's random numbers. */
  readonly seed: string;
  readonly choices: readonly RecordedChoice[];
  /** When this incarnation began to play. */
  readonly startMs: Milliseconds;
}

interface RecordedNode {
  readonly incarnations: readonly RecordedIncarnation[];
  /** When the node acted without having received a message, which is when its timers really fired. */
  readonly wakeUpsMs: readonly Milliseconds[];
  readonly failures: readonly {
    readonly atMs: Milliseconds;
    readonly fault:
      | { readonly do: 'pause'; readonly ms: Milliseconds }
      | { readonly do: 'crash'; readonly forMs: Milliseconds; readonly keepDisk: boolean };
  }[];
}

/**
 * An event that follows another this closely is part of the same handler's work, and doesn't show that a timer fired. A
 * message gets more time than an annotation, because it waits for the disk before it leaves.
 */
const sameHandlerWithinMs = ({ type }: TraceEvent): Milliseconds => (type === 'annotation' ? 0.3 : 20);

const MAX_CHOICES = 1_000;
const MAX_CHOICE_LENGTH = 2_000;
const MAX_SEED_LENGTH = 40;

/** Nodes report their choices and seeds themselves, so both are checked. A choice is JSON in a string. */
const choiceSchema = v.object({
  question: v.string(),
  choice: v.nullable(v.pipe(v.string(), v.maxLength(MAX_CHOICE_LENGTH))),
  isByNode: v.optional(v.boolean()),
  choiceTime: v.optional(v.picklist(CHOICE_TIMES)),
  afterMs: v.pipe(v.number(), v.finite(), v.minValue(0)),
});
const seedSchema = v.pipe(v.string(), v.maxLength(MAX_SEED_LENGTH));

/** Returns null if the round had no result. */
export function extractRound(
  lab: TeamLab,
  round: Round,
  trace: TraceIndex,
  endedAt: Milliseconds,
  nameOf: (id: NodeId) => string,
): RecordedRound | null {
  // Annotations are the events that a protocol records itself. A node records 'ready' when it begins to play.
  const annotations = trace
    .annotationsOf(lab.name)
    .filter(({ at, detail }) => at <= endedAt && detail['round'] === round.number);
  const beganAt = annotations.find(({ kind }) => kind === 'ready')?.at;
  if (beganAt === undefined) return null;
  const roundState = new RoundState(lab, round);
  // The trace may have a hundred thousand events before this round, so only the round's events are read.
  const events = trace.between(beganAt, endedAt);
  for (const event of [...annotations, ...events]) roundState.add(event);
  const playerGroups = roundState.groups();
  if (playerGroups.length === 0) return null;
  const ids = round.groups.flat();
  const journeys: { [link: string]: RecordedJourney[] } = {};
  // Some labs use the board, a replicated document. Its messages are recorded too. A flight is a message in the trace.
  const protocols = lab.uses?.board ? [lab.name, 'board'] : [lab.name];
  const flights = trace
    .flightsDuring(beganAt, endedAt)
    .filter(({ protocol, sentAt }) => protocols.includes(protocol) && sentAt >= beganAt)
    .sort((a, b) => a.sentAt - b.sentAt || a.message - b.message);
  for (const { from, to, protocol, sentAt, arrivesAt, receipts } of flights) {
    const [first, second] = receipts;
    (journeys[`${from} ${to} ${protocol}`] ??= []).push({
      sentAt: roundToHundredths(sentAt - beganAt),
      arrivesAt: arrivesAt && roundToHundredths(arrivesAt - beganAt),
      ...(first && second && { copyAfterMs: roundToHundredths(Math.abs(second.at - first.at)) }),
    });
  }
  const extractNode = (id: NodeId): RecordedNode => {
    const nodeAnnotations = annotations.filter(({ node }) => node === id);
    const readyAnnotations = nodeAnnotations.filter(({ kind }) => kind === 'ready');
    const incarnations = readyAnnotations.map(({ at, incarnation, detail }) => ({
      startMs: at - beganAt,
      seed: v.is(seedSchema, detail['seed']) ? detail['seed'] : '',
      choices: nodeAnnotations
        .flatMap((annotation) => (annotation.incarnation === incarnation ? choicesIn(annotation) : []))
        .slice(0, MAX_CHOICES),
    }));
    const wakeUpsMs = events
      .filter((event) => event.node === id && 'protocol' in event && event.protocol === lab.name)
      .filter(
        (current, i, all) =>
          current.type !== 'receive' && current.at - (all[i - 1]?.at ?? -Infinity) > sameHandlerWithinMs(current),
      )
      .map(({ at }) => roundToHundredths(at - beganAt));
    return { incarnations, wakeUpsMs, failures: extractFailures(trace, id, beganAt, endedAt, readyAnnotations) };
  };
  return {
    settings: round.settings,
    groups: round.groups,
    secrets: round.secrets,
    names: Object.fromEntries(ids.map((id) => [id, nameOf(id)])),
    nodes: Object.fromEntries(ids.map((id) => [id, extractNode(id)])),
    journeys,
    durationMs: endedAt - beganAt,
    result: factsOf(lab, playerGroups as PlayerGroups<AnyLabTypes>, round.settings).summary,
  };
}

/** Rounds a time to keep the record short: some labs send thousands of messages, and every page gets the record. */
const roundToHundredths = (ms: Milliseconds) => Math.round(100 * ms) / 100;

/** The choice that an annotation records, in a list. The list is empty if it records none, or an invalid one. */
function choicesIn({ kind, detail }: Annotation): RecordedChoice[] {
  if (kind !== 'chose' || !v.is(choiceSchema, detail)) return [];
  const { question, choice: text, afterMs, isByNode, choiceTime = 'usual' } = detail;
  // Every page gets the record, so it only has these two where they're unusual.
  const circumstances = { ...(isByNode && { isByNode }), ...(choiceTime !== 'usual' && { choiceTime }) };
  try {
    const choice: unknown = JSON.parse(text ?? 'null');
    return isJson(choice) ? [{ question, choice: choice as Json, afterMs, ...circumstances }] : [];
  } catch {
    return [];
  }
}

function extractFailures(
  trace: TraceIndex,
  id: NodeId,
  beganAt: Milliseconds,
  endedAt: Milliseconds,
  readyAnnotations: readonly Annotation[],
): RecordedNode['failures'] {
  return trace.runStatesDuring(id, beganAt, endedAt).flatMap(({ state, from, to }): RecordedNode['failures'] => {
    const atMs = from - beganAt;
    if (state === 'paused') return [{ atMs, fault: { do: 'pause', ms: to - from } }];
    if (state !== 'crashed') return [];
    // `isBack` is true if the restarted node found the round on its disk.
    const nextReady = readyAnnotations.find(({ at }) => at >= to);
    return [{ atMs, fault: { do: 'crash', forMs: to - from, keepDisk: nextReady?.detail['isBack'] !== false } }];
  });
}
