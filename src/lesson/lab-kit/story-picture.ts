import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Thing, TimedArrow, TimeLane, TimePicture } from '../../room/slides/slide.ts';
import { textWidthPx } from '../../room/slides/text-width.ts';
import { textOf } from '../../room/slides/words.ts';
import {
  carriedBy,
  causalStory,
  type CausalStory,
  isMoment,
  type Moment,
  type Part,
  type PlayedGroup,
  type Sent,
  type Topic,
} from './causal-story.ts';
import { CRASHED } from './report.ts';

/**
 * Draws a story as a time diagram: in the order of its events, without the seconds that students took. All of its
 * slides have the same layout, and each adds to the one before.
 */

export interface StoryPictures {
  /** In the order in which they're drawn. */
  readonly moments: readonly Moment[];
  /** As far as this moment, with what its node sent because of it. Without a moment, all of it. */
  readonly upTo: (moment?: Moment) => TimePicture;
  /** Where the first event from this time on is drawn. */
  readonly placeOf: (time: Milliseconds) => number;
}

/** What a time diagram has room for if a phone is to show it legibly. A projector stretches it, and has room for roles beside it. */
const USUAL_ROOM = { widthPx: 750, arrowCount: 12 };
/** A story may fill the projector if it's then whole, or if it would lack a direct cause otherwise. */
const LARGEST_ROOM = { widthPx: 950, arrowCount: 14 };
/** The picture language allows 20 spans in a lane, and a bar may take two for each moment. */
const MAX_MOMENTS_PER_LANE = 9;
const MAX_LANES = 4;
const FONT_PX = 25;
type Room = typeof USUAL_ROOM;

/** A shorter story isn't stretched any further than from this width. */
const MIN_WIDTH_PX = 520;
const GAP_PX = 6;
const SIGN_PX = 36;
/** Two bars that overlap do so by this much at least. */
const OVERLAP_PX = 40;
/** A busy phone's disk can take this long. */
const MAX_DISK_WAIT_MS: Milliseconds = 1000;
/** Through this many messages that aren't drawn, a cause still decides the order of events. */
const MAX_HIDDEN_CAUSES = 10;
/** Only a page knows the names, so this one stands for them. */
export const LONG_NAME = 'Hedgehog';

export function storyPictures(played: PlayedGroup, { witnesses, fields }: Topic): StoryPictures {
  const shown = witnesses.slice(0, MAX_LANES);
  const storyIn = (room: Room) =>
    causalStory(played, { witnesses: shown, fields }, (parts) =>
      layOut(played, shown, { parts, leftOut: [] }).fits(room),
    );
  const usual = storyIn(USUAL_ROOM);
  const largest = usual.leftOut.length > 0 ? storyIn(LARGEST_ROOM) : usual;
  return layOut(played, shown, largest.leftOut.length === 0 || !usual.hasDirectCauses ? largest : usual);
}

/** A message, its cause, and so on. */
function chainOf(message: Sent | null | undefined): Sent[] {
  const chain: Sent[] = [];
  for (let next = message; next && chain.length <= MAX_HIDDEN_CAUSES; next = next.cause) chain.push(next);
  return chain;
}

/** `id` is the node on whose line it happens. */
type Event = { readonly id: NodeId; readonly at: Milliseconds } & (
  | { readonly kind: 'moment' | 'end'; readonly moment: Moment }
  | { readonly kind: 'leaves' | 'arrives'; readonly message: Sent }
);

const isCrash = (event: Event): boolean => event.kind === 'moment' && event.moment.field === CRASHED;

/** In one step, a node is drawn as getting a message, ending what lasted, reporting, sending, and crashing last. */
const rankOf = (event: Event): number =>
  isCrash(event) ? 4 : ['arrives', 'end', 'moment', 'leaves'].indexOf(event.kind);

/** By time, but never before a cause: clocks differ, so a report can seem earlier than the message that led to it. */
function eventsInOrder(parts: readonly Part[], { ids, reports }: PlayedGroup): Event[] {
  /** A message that has waited for the disk is drawn with the report of its step. */
  const stepTimeOf = ({ from, sentAt, cause = null }: Sent) =>
    reports.findLast(
      (report) =>
        report.id === from &&
        (report.cause ?? null) === cause &&
        report.at <= sentAt &&
        sentAt - report.at < MAX_DISK_WAIT_MS,
    )?.at ?? sentAt;
  const moments = parts.filter(isMoment);
  // Nodes begin a round at slightly different times, which is no part of any story.
  const isInitial = (moment: Moment) =>
    !moment.cause && !moment.did && moment.until === undefined && moments.find(({ id }) => id === moment.id) === moment;
  /** A link that lets go delivers several messages in one instant. The reports say in which order their steps ran. */
  function stepOf(event: Event): number {
    if (event.kind === 'arrives') return reports.findIndex(({ cause }) => cause === event.message);
    const { cause = null } = 'moment' in event ? event.moment : event.message;
    const index = reports.findIndex(
      (report) =>
        report.id === event.id && report.at === event.at && (event.kind === 'end' || (report.cause ?? null) === cause),
    );
    return index < 0 || isCrash(event) ? reports.length : index;
  }
  const receiverOf = (event: Event) => (event.kind === 'leaves' ? ids.indexOf(event.message.to) : 0);
  const byTime = parts
    .flatMap((part): Event[] => {
      if (isMoment(part)) {
        const { id, at, until = Infinity } = part;
        const begins: Event = { kind: 'moment', moment: part, id, at: isInitial(part) ? -Infinity : at };
        return until === Infinity ? [begins] : [begins, { kind: 'end', moment: part, id, at: until }];
      }
      const leaves: Event = { kind: 'leaves', message: part, id: part.from, at: stepTimeOf(part) };
      return part.arrivesAt === null
        ? [leaves]
        : [leaves, { kind: 'arrives', message: part, id: part.to, at: part.arrivesAt }];
    })
    .sort((a, b) =>
      a.at === b.at ? stepOf(a) - stepOf(b) || rankOf(a) - rankOf(b) || receiverOf(a) - receiverOf(b) : a.at - b.at,
    );
  const find = (kind: Event['kind'], part: Part) =>
    byTime.find((event) => event.kind === kind && ('moment' in event ? event.moment : event.message) === part);
  const predecessorOf = (event: Event) => {
    if (event.kind === 'arrives') return find('leaves', event.message);
    if (event.kind === 'end') return find('moment', event.moment);
    const { cause } = 'moment' in event ? event.moment : event.message;
    return chainOf(cause).flatMap((message) => find('arrives', message) ?? [])[0];
  };
  const visited = new Set<Event>();
  const ordered: Event[] = [];
  const add = (event: Event | undefined): void => {
    if (event === undefined || visited.has(event)) return;
    visited.add(event);
    add(predecessorOf(event));
    // What a node does itself keeps its order.
    if (event.kind !== 'arrives')
      add(byTime.slice(0, byTime.indexOf(event)).findLast(({ id, kind }) => id === event.id && kind !== 'arrives'));
    ordered.push(event);
  };
  byTime.forEach(add);
  return ordered;
}

const widthOf = ({ text = [], sign }: Thing) =>
  textWidthPx(
    textOf(text, () => LONG_NAME),
    FONT_PX,
  ) + (sign ? SIGN_PX : 0);

type Span = TimeLane['spans'][number];

/** Gives each event the leftmost place that keeps their order, and leaves room for its words. */
function layOut(
  played: PlayedGroup,
  witnesses: readonly NodeId[],
  { parts, leftOut }: Pick<CausalStory, 'parts' | 'leftOut'>,
): StoryPictures & { readonly fits: (room: Room) => boolean } {
  const { ids: group, roles } = played;
  const involved = [...witnesses, ...parts.flatMap((part) => (isMoment(part) ? part.id : [part.from, part.to]))];
  const lanes = group.filter((id) => group.length <= MAX_LANES || involved.includes(id));
  const spans = new Map<Moment, Span>();
  /** Where each report that lasts has ended. */
  const ends = new Map<Moment, number>();
  const arrows = new Map<Sent, TimedArrow>();
  const gaps: { readonly id: NodeId; readonly at: number }[] = [];
  const places: { readonly time: Milliseconds; readonly x: number }[] = [];
  const freeFrom = new Map<NodeId, number>();
  const rolesPx = Math.max(0, ...[...roles.values()].map((role) => widthOf(role) + 2 * GAP_PX));
  let x = rolesPx;
  /** A message that isn't drawn still puts what it has caused after all that its sender had done. */
  function advanceTo(id: NodeId, cause: Sent | null | undefined): number {
    x = Math.max(x, freeFrom.get(id) ?? 0);
    for (const message of chainOf(cause)) {
      if (arrows.has(message)) break;
      x = Math.max(x, freeFrom.get(message.from) ?? 0);
    }
    return x;
  }
  let unmarked = leftOut;
  /** Marks a node's line where it has reported or got something that isn't drawn. */
  function markLeftOut({ id, at }: Event): void {
    const isBefore = (part: Part) =>
      isMoment(part) ? part.id === id && part.at <= at : part.to === id && part.arrivesAt! <= at;
    if (!unmarked.some(isBefore)) return;
    unmarked = unmarked.filter((part) => !isBefore(part));
    gaps.push({ id, at: advanceTo(id, null) });
  }
  for (const event of eventsInOrder(parts, played)) {
    const { id } = event;
    if (event.kind === 'moment' || event.kind === 'leaves') markLeftOut(event);
    if (event.kind === 'moment') {
      const { thing, cause } = event.moment;
      const from = advanceTo(id, cause);
      spans.set(event.moment, { thing, from, to: from + widthOf(thing) });
      freeFrom.set(id, from + widthOf(thing) + GAP_PX / 2);
    } else if (event.kind === 'end') {
      const begins = [...spans].flatMap(([moment, { from }]) =>
        moment.until === undefined || ends.has(moment) ? [] : from,
      );
      // Behind a later pill, some more of the bar has to show.
      const isLastPill = [...spans.keys()].findLast((moment) => moment.id === id) === event.moment;
      const lastPillEnd = (freeFrom.get(id) ?? 0) - GAP_PX / 2;
      x = Math.max(x, lastPillEnd + (isLastPill ? 0 : OVERLAP_PX), Math.max(...begins) + OVERLAP_PX);
      ends.set(event.moment, x);
      freeFrom.set(id, x + GAP_PX / 2);
    } else if (event.kind === 'leaves') {
      const { from, to, arrivesAt, cause, isHeld } = event.message;
      const carries = carriedBy(played, event.message)!;
      // Between neighbouring lanes, an arrow has to be flat, or its words would cover it. A lost one ends half-way.
      const isShort = Math.abs(lanes.indexOf(from) - lanes.indexOf(to)) === 1;
      const runPx = (widthOf(carries) + 3 * GAP_PX) * (isShort ? 0.9 : 0.5) * (arrivesAt === null ? 2 : 1);
      // Its words mustn't reach out over the faces.
      const at = Math.max(advanceTo(from, cause), (widthOf(carries) - runPx) / 2 + GAP_PX);
      const fate = arrivesAt === null && { fate: isHeld ? ('flying' as const) : ('lost' as const) };
      arrows.set(event.message, { from, to, carries, at, arrivesAt: at + runPx, ...fate });
      freeFrom.set(from, at + 4 * GAP_PX);
    } else if (event.kind === 'arrives' && arrows.has(event.message)) {
      // The arrow is only missing if forged causes have put its arrival before its departure.
      const arrow = arrows.get(event.message)!;
      // It points at what it has caused. Otherwise it may end in a span, which is where its node was at that time.
      const isCause = parts.some(
        (part) => isMoment(part) && part.cause === event.message && part.at - event.at < MAX_DISK_WAIT_MS,
      );
      x = arrow.arrivesAt = Math.max(x, arrow.arrivesAt, isCause ? (freeFrom.get(id) ?? 0) : 0);
    }
    places.push({ time: event.at, x });
  }
  const rightEdges = [...spans.values()]
    .map(({ to }) => to)
    .concat([...arrows.values()].map(({ arrivesAt }) => arrivesAt));
  const widthPx = Math.max(MIN_WIDTH_PX, x, ...rightEdges);
  const moments = [...spans.keys()];

  /** Whether a message leaves before this moment, or in its step, which goes on until its node does something else. */
  function isSentBy(last: Moment, { from, cause }: Sent, { at }: TimedArrow): boolean {
    const next = moments.slice(moments.indexOf(last) + 1).find(({ id, did }) => id === last.id && did);
    const isInStep = from === last.id && (cause ?? null) === last.cause && (!next || at < spans.get(next)!.from);
    return at < spans.get(last)!.from || isInStep;
  }

  function upTo(last?: Moment): TimePicture {
    const soFar = last ? moments.slice(0, moments.indexOf(last) + 1) : moments;
    const sent = [...arrows].filter(
      ([message, arrow]) => !last || soFar.some((each) => isSentBy(each, message, arrow)),
    );
    // A moment without a sentence comes with the message that caused it, unless its node does something else before.
    const comesAlong = (moment: Moment) => moment.did === null && sent.some(([message]) => message === moment.cause);
    const shown = moments.filter((moment, index) =>
      moments.slice(0, index + 1).every((each) => each.id !== moment.id || soFar.includes(each) || comesAlong(each)),
    );
    const rightEdge = last ? Math.max(...soFar.map((moment) => spans.get(moment)!.to)) : widthPx;
    /** A bar goes on behind its node's later pills. */
    const spansOf = (id: NodeId) => {
      const own = shown.filter((moment) => moment.id === id);
      return own.flatMap((moment, index): Span[] => {
        const span = spans.get(moment)!;
        const bar = own
          .slice(0, index + 1)
          .findLast((each) => each.until !== undefined && (ends.get(each) ?? Infinity) >= span.to);
        const next = own[index + 1] && spans.get(own[index + 1]!)!.from - GAP_PX / 2;
        const to = bar ? Math.min(ends.get(bar) ?? Infinity, next ?? Infinity, rightEdge) : span.to;
        if (bar === moment) return [{ ...span, to: Math.max(to, span.to) }];
        if (to <= span.to + GAP_PX) return [span];
        return [span, { thing: { tone: bar!.thing.tone }, from: span.to + GAP_PX / 2, to }];
      });
    };
    return {
      kind: 'time',
      until: widthPx,
      lanes: lanes.map((id) => {
        const ownGaps = gaps.flatMap((each) => (each.id === id ? each.at : []));
        return {
          actor: { id },
          spans: [
            ...(roles.has(id) ? [{ thing: roles.get(id)!, from: 0, to: rolesPx - 2 * GAP_PX }] : []),
            ...spansOf(id),
          ],
          ...(ownGaps.length > 0 && { gaps: ownGaps.slice(0, 2 * MAX_MOMENTS_PER_LANE) }),
        };
      }),
      arrows: sent.map(([, arrow]) => arrow),
      ...(leftOut.length > 0 && { leftOutCount: leftOut.length }),
    };
  }

  const placeOf = (time: Milliseconds) => places.find((place) => place.time >= time)?.x ?? widthPx;
  const fits = (room: Room) =>
    widthPx - rolesPx <= room.widthPx &&
    arrows.size <= room.arrowCount &&
    lanes.length <= MAX_LANES &&
    lanes.every((id) => moments.filter((moment) => moment.id === id).length <= MAX_MOMENTS_PER_LANE);
  return { moments, upTo, placeOf, fits };
}
