import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Thing, TimedArrow, TimePicture } from '../../room/slides/slide.ts';
import { textWidthPx } from '../../room/slides/text-width.ts';
import { say, textOf, who, type Words } from '../../room/slides/words.ts';
import { lookOfReport, thingOf } from './default-look.ts';
import type { GroupHistory, Message } from './history.ts';
import { type CompleteLook, wordsOf } from './look.ts';
import type { AnyLabTypes } from './protocol.ts';
import { CRASHED } from './report.ts';

/**
 * The smallest story that explains what some nodes, the witnesses, have reported. It begins with their last reports, and
 * follows causes backwards for as long as a slide has room. It's drawn in the order of events, without the seconds that
 * students took.
 */

type Sent = Message<AnyLabTypes>;

/** One field of a report, as it's drawn on its node's line. */
export interface Moment {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly field: string;
  readonly thing: Thing;
  /** Null if the lab has no sentence for it. */
  readonly says: Words | null;
  readonly cause: Sent | null;
}

type Part = Moment | Sent;

const isMoment = (part: Part): part is Moment => 'field' in part;

/** What a group has done, up to where its story ends. */
export interface PlayedGroup extends Omit<GroupHistory<AnyLabTypes>, 'nameOf'> {
  readonly look: CompleteLook<AnyLabTypes>;
  readonly settings: object;
  readonly ids: readonly NodeId[];
}

export interface CausalStory {
  /** In the order in which they're drawn. */
  readonly moments: readonly Moment[];
  /** As far as this moment, with what its node sent at once. Without a moment, all of it. */
  readonly pictureUpTo: (moment?: Moment) => TimePicture;
}

/** What a time diagram has room for on a projector of 1280×720, in its own letters. */
const ROOM = { widthPx: 1_020, lanes: 4, parts: 18, fontPx: 25 };
/** A shorter story isn't stretched any further than from this width. */
const MIN_WIDTH_PX = 640;
const GAP_PX = 14;
/** Only a page knows the names, so this one stands for them. */
const LONG_NAME = 'Hedgehog';
/** What a node does within this time, it does in one step. */
const ONE_STEP_MS: Milliseconds = 50;

export function momentsOf({ look, ids, reports }: PlayedGroup): Moment[] {
  return reports.flatMap(({ id, at, reported, fields, cause = null }) =>
    fields.flatMap((field) => {
      const shown = lookOfReport(look.reports, { id, group: ids, reported }, field);
      const says = shown?.did ? say`${who(id)} ${wordsOf(shown.did)}.` : null;
      return shown ? { id, at, field, thing: thingOf(shown), says, cause } : [];
    }),
  );
}

export function causalStory(played: PlayedGroup, witnesses: readonly NodeId[]): CausalStory {
  const moments = momentsOf(played);
  const latestFirst = moments.toReversed();
  const crashOf = (id: NodeId) => moments.find((moment) => moment.id === id && moment.field === CRASHED);
  const carriedBy = (message: Sent) =>
    message.from === message.to ? null : played.look.carriedBy(message, played.settings);
  const missed = missedMessages(played.messages, crashOf);

  /** What a reader would ask about next: why it happened, what its sender had, and who else should have got it. */
  function reasonsFor(part: Part): (Part | null | undefined)[] {
    if (isMoment(part)) return [part.cause];
    const { from, sentAt, type, cause } = part;
    const before = latestFirst.filter(({ id, at, field }) => id === from && at <= sentAt && field !== CRASHED);
    const alike = missed.filter((other) => other.from === from && other.type === type && other.cause === cause);
    return [cause, before[0], ...alike];
  }

  const lastOf = (id: NodeId) => latestFirst.find((moment) => moment.id === id);
  const isLatestOfField = (one: Moment) =>
    latestFirst.find(({ id, field }) => id === one.id && field === one.field) === one;
  const beginnings: (Part | undefined)[][] = [
    [...witnesses.map(lastOf), ...played.ids.map(crashOf)],
    [
      ...latestFirst.filter((moment) => witnesses.includes(moment.id) && isLatestOfField(moment)),
      ...missed.filter(({ to }) => witnesses.includes(to)),
    ],
  ];

  const layOutParts = (parts: readonly Part[]) => layOut(played.ids, witnesses, parts, carriedBy);
  const kept: Part[] = [];
  const considered = new Set<Part>();
  for (const queue of beginnings)
    // The loop also visits what it appends, so nearer causes come first.
    for (const part of queue) {
      if (!part || considered.has(part)) continue;
      considered.add(part);
      const isDrawn = isMoment(part) || carriedBy(part) !== null;
      if (isDrawn && !layOutParts([...kept, part]).fits) continue;
      if (isDrawn) kept.push(part);
      queue.push(...reasonsFor(part).map((reason) => reason ?? undefined));
    }
  return layOutParts(kept);
}

/** The messages that never got to a running node, however often they were sent. Of each, only the first try. */
function missedMessages(messages: readonly Sent[], crashOf: (id: NodeId) => Moment | undefined): Sent[] {
  const firstTries = new Map<string, Sent | null>();
  for (const message of messages) {
    const { from, to, type, body, arrivesAt } = message;
    const key = JSON.stringify([from, to, type, body]);
    if (arrivesAt !== null && arrivesAt <= (crashOf(to)?.at ?? Infinity)) firstTries.set(key, null);
    else if (!firstTries.has(key)) firstTries.set(key, message);
  }
  return [...firstTries.values()].filter((message) => message !== null);
}

type Event = { readonly moment: Moment } | { readonly leaves: Sent } | { readonly arrives: Sent };

/** By time, but never before a cause: clocks differ, so a report can seem earlier than the message that led to it. */
function eventsInOrder(parts: readonly Part[]): Event[] {
  const [moments, messages] = [parts.filter(isMoment), parts.filter((part): part is Sent => !isMoment(part))];
  // In one step, a node is drawn as reporting first, then sending, and crashing last.
  const byTime = [
    ...messages.flatMap((arrives) => (arrives.arrivesAt === null ? [] : { at: arrives.arrivesAt, rank: 0, arrives })),
    ...moments.map((moment) => ({ at: moment.at, rank: moment.field === CRASHED ? 3 : 1, moment })),
    ...messages.map((leaves) => ({ at: leaves.sentAt, rank: 2, leaves })),
  ].sort((a, b) => a.at - b.at || a.rank - b.rank);
  const ordered = new Set<Event>();
  const arrivalOf = (cause: Sent | null | undefined): Event | undefined =>
    cause
      ? (byTime.find((event) => 'arrives' in event && event.arrives === cause) ?? arrivalOf(cause.cause))
      : undefined;
  const add = (event: Event | undefined): void => {
    if (event === undefined || ordered.has(event)) return;
    if ('arrives' in event) add(byTime.find((other) => 'leaves' in other && other.leaves === event.arrives));
    else add(arrivalOf(('moment' in event ? event.moment : event.leaves).cause));
    ordered.add(event);
  };
  byTime.forEach(add);
  return [...ordered];
}

const widthOf = ({ text = [], sign }: Thing) =>
  textWidthPx(
    textOf(text, () => LONG_NAME),
    ROOM.fontPx,
  ) +
  (sign ? 3 : 1) * GAP_PX;

/** Gives each event the leftmost place that keeps their order, and leaves room for its words. */
function layOut(
  group: readonly NodeId[],
  witnesses: readonly NodeId[],
  parts: readonly Part[],
  carriedBy: (message: Sent) => Thing | null,
): CausalStory & { readonly fits: boolean } {
  const involved = [...witnesses, ...parts.flatMap((part) => (isMoment(part) ? part.id : [part.from, part.to]))];
  const lanes = group.filter((id) => group.length <= ROOM.lanes || involved.includes(id));
  const spans = new Map<Moment, { thing: Thing; from: number; to: number }>();
  const arrows = new Map<Sent, TimedArrow>();
  const freeFrom = new Map<NodeId, number>();
  let x = 0;
  const advanceTo = (id: NodeId) => (x = Math.max(x, freeFrom.get(id) ?? 0));
  for (const event of eventsInOrder(parts)) {
    if ('moment' in event) {
      const { id, thing } = event.moment;
      const from = advanceTo(id);
      spans.set(event.moment, { thing, from, to: from + widthOf(thing) });
      freeFrom.set(id, from + widthOf(thing) + GAP_PX / 2);
    } else if ('leaves' in event) {
      const { from, to, arrivesAt } = event.leaves;
      const carries = carriedBy(event.leaves)!;
      const at = advanceTo(from);
      // Between neighbouring lanes, an arrow has to be flat, or its words would cover it. A lost one ends half-way.
      const isShort = Math.abs(lanes.indexOf(from) - lanes.indexOf(to)) === 1;
      const runPx = (widthOf(carries) + 2 * GAP_PX) * (isShort ? 1 : 0.7) * (arrivesAt === null ? 2 : 1);
      arrows.set(event.leaves, {
        from,
        to,
        carries,
        at,
        arrivesAt: at + runPx,
        ...(arrivesAt === null && { fate: 'lost' }),
      });
      freeFrom.set(from, at + 3 * GAP_PX);
    } else {
      const arrow = arrows.get(event.arrives)!;
      // It may end in a span, which is where its node was at that time.
      x = arrow.arrivesAt = Math.max(x, arrow.arrivesAt);
    }
  }
  const ends = [...spans.values()].map(({ to }) => to).concat([...arrows.values()].map(({ arrivesAt }) => arrivesAt));
  const widthPx = Math.max(MIN_WIDTH_PX, ...ends);
  const moments = [...spans.keys()];

  function pictureUpTo(last?: Moment): TimePicture {
    const soFar = last ? moments.slice(0, moments.indexOf(last) + 1) : moments;
    const isSent = ({ from, sentAt }: Sent, { at }: TimedArrow) =>
      !last || at <= spans.get(last)!.from || (from === last.id && sentAt < last.at + ONE_STEP_MS);
    const sent = [...arrows].filter(([message, arrow]) => isSent(message, arrow));
    // A moment without a sentence comes with the message that caused it.
    const isShown = (moment: Moment) =>
      soFar.includes(moment) || (moment.says === null && sent.some(([message]) => message === moment.cause));
    return {
      kind: 'time',
      until: widthPx,
      lanes: lanes.map((id) => ({
        actor: { id },
        spans: [...spans].flatMap(([moment, span]) => (moment.id === id && isShown(moment) ? span : [])),
      })),
      arrows: sent.map(([, arrow]) => arrow),
    };
  }

  const fits = widthPx <= ROOM.widthPx && lanes.length <= ROOM.lanes && parts.length <= ROOM.parts;
  return { moments, pictureUpTo, fits };
}
