import { samplingLevelOf } from '#src/node/trace/batch-summary.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Flight, ReceiveEvent, SendEvent } from '#src/node/trace/messages.ts';
import type { TraceOrder, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { TimedArrow, TimeLane, TimePicture, Tone } from '#src/room/slides/slide.ts';
import { medianLatencyOf } from '../timeline/time-picture.ts';

/** Puts the visible period of a class's trace into the picture language, as a time diagram. Its times count from `from`. */

export interface SpaceTimeNode {
  readonly id: NodeId;
  readonly name: string;
}

export interface DiagramInput {
  readonly traceIndex: TraceIndex;
  readonly nodes: readonly SpaceTimeNode[];
  /** The current time or, in a replay, the moment that's shown. */
  readonly now: Milliseconds;
  readonly selected: TraceEvent | null;
}

export interface TracePicture extends TimePicture {
  /** How many messages are in the visible period, drawn or not. One that arrived twice has two arrows. */
  readonly messageCount: number;
  /** The teacher's actions, such as a partition or a crash, except those aimed at a node that isn't shown. */
  readonly teacherActions: readonly TraceOrder[];
}

/** These run during every lesson, and send most of the messages. */
const BACKGROUND_PROTOCOLS: ReadonlySet<string> = new Set(['membership', 'overlay', 'timesync']);

/** `SpaceTime.svelte` explains these colours. */
const PROTOCOL_TONES: ReadonlyMap<string, Tone> = new Map([
  ['board', 'blue'],
  ['raft', 'pink'],
  ['grid-raft', 'pink'],
]);

export function pictureOf(
  { from, to }: { readonly from: Milliseconds; readonly to: Milliseconds },
  { traceIndex, nodes, now, selected }: DiagramInput,
): TracePicture {
  /** The selected event's light cone: what happened before it, and what after it. */
  const cone = selected && traceIndex.causality.cone(selected);
  /** The selected event and its causal past are bold, its future is plain, and concurrent events are faint. */
  const weightOf = (event: TraceEvent): TimedArrow['weight'] => {
    const order = cone?.orderOf(event) ?? 'after';
    return order === 'concurrent' ? 'faint' : order === 'after' ? undefined : 'bold';
  };
  /** A message is in the past if its receipt is, and in the future if its sending is. */
  const weightOfMessage = (send: SendEvent, receive: ReceiveEvent | null): TimedArrow['weight'] => {
    if (receive !== null && weightOf(receive) === 'bold') return 'bold';
    return send === selected || weightOf(send) === undefined ? undefined : 'faint';
  };

  const eventsByNode = new Map(nodes.map(({ id }) => [id, [] as NonNullable<TimeLane['events']>]));
  for (const event of traceIndex.between(from, to))
    if (event.type !== 'send' && event.type !== 'receive' && isEventShown(event))
      eventsByNode
        .get(event.node)
        ?.push({ thing: { tone: toneOf(event) }, at: event.at - from, weight: weightOf(event) });
  const end = Math.min(to, Math.max(now, traceIndex.timeRange?.to ?? now));
  const lanes = nodes.map(({ id }): TimeLane => {
    const outages: NonNullable<TimeLane['outages']> = [];
    for (const period of traceIndex.runStatesDuring(id, from, end)) {
      if (period.state !== 'up')
        outages.push({
          state: period.state === 'paused' ? 'paused' : 'down',
          from: period.from - from,
          to: period.to - from,
        });
    }
    return { actor: { id }, spans: [], events: eventsByNode.get(id), outages };
  });

  /** A flight is a message's send event with its receipts. */
  const flights = traceIndex
    .flightsDuring(from, to)
    .filter(
      (each) => eventsByNode.has(each.from) && eventsByNode.has(each.to) && !BACKGROUND_PROTOCOLS.has(each.protocol),
    );
  const drawn = sampled(flights);
  const usualLatencyMs = medianLatencyOf(drawn.flatMap(({ send, receipts }) => receipts.map(({ at }) => at - send.at)));
  const arrows = drawn.flatMap(({ send, receipts, givenUpAt }) =>
    (receipts.length > 0 ? receipts : [null]).map((receive): TimedArrow => ({
      from: send.node,
      to: send.to,
      carries: { tone: toneOf(send) },
      fate: receive ? undefined : givenUpAt > now ? 'flying' : 'lost',
      at: send.at - from,
      arrivesAt: (receive?.at ?? send.at + usualLatencyMs) - from,
      weight: weightOfMessage(send, receive),
    })),
  );
  const teacherActions = traceIndex
    .orders()
    // Only an action that concerns the whole class, such as a partition, has a `version`.
    .filter(({ at, version, node }) => at >= from && at <= to && (version !== null || eventsByNode.has(node)));
  return { kind: 'time', until: end - from, lanes, arrows, messageCount: flights.length, teacherActions };
}

/** A crash, a dropped message, and a peer that is ignored for its invalid messages are warnings. */
function toneOf(event: TraceEvent): Tone {
  if (event.type === 'crash' || event.type === 'drop' || event.type === 'quarantine') return 'bad';
  return 'protocol' in event ? PROTOCOL_TONES.get(event.protocol) : undefined;
}

/**
 * Whether the diagram shows an event. Of background protocols, such as the failure detector, it only shows verdicts
 * (that a node is alive, suspect or dead): a hundred heartbeats a second would hide the one message that matters.
 */
export function isEventShown(event: TraceEvent): boolean {
  if (!('protocol' in event) || !BACKGROUND_PROTOCOLS.has(event.protocol)) return true;
  return event.type === 'annotation' && event.kind === 'verdict';
}

/** 'Heron 31' is the 31st event of the node Heron, and 'Heron 2.31' is the 31st of its second incarnation. */
export function eventName({ node, incarnation, sequence }: TraceEvent, nameOf: (node: NodeId) => string): string {
  return `${nameOf(node)} ${incarnation === 1 ? '' : `${incarnation}.`}${sequence}`;
}

/** About one for each pixel of a laptop's width. With more, nobody could follow an arrow. */
export const MAX_DRAWN_MESSAGES = 1_000;

/**
 * Halves the messages, by their hashes, until few enough are left. It always leaves out the same ones, so that arrows
 * don't flicker while somebody scrolls.
 */
function sampled(flights: readonly Flight[]): readonly Flight[] {
  let sample = flights;
  for (let level = 1; sample.length > MAX_DRAWN_MESSAGES; level++)
    sample = sample.filter(({ from, message }) => samplingLevelOf(from, message) >= level);
  return sample;
}
