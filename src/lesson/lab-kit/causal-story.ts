import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Thing, TimedArrow, TimePicture } from '../../room/slides/slide.ts';
import { textWidthPx } from '../../room/slides/text-width.ts';
import { textOf, type Words } from '../../room/slides/words.ts';
import { lookOfReport, thingOf } from './default-look.ts';
import type { GroupHistory, Message } from './history.ts';
import { type CompleteLook, wordsOf } from './look.ts';
import type { AnyLabTypes } from './protocol.ts';
import { CRASHED } from './report.ts';
import { ANSWER_SUFFIX } from './label.ts';

/**
 * The smallest story that explains what some nodes, the witnesses, have reported. It begins with their last reports, and
 * follows causes backwards for as long as a slide has room. It's drawn in the order of events, without the seconds that
 * students took.
 */

type Sent = Message<AnyLabTypes>;

type History = Omit<GroupHistory<AnyLabTypes>, 'nameOf'>;

/** One field of a report, as it's drawn on its node's line. */
export interface Moment {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly field: string;
  readonly thing: Thing;
  /** What its node did. Null for a moment that only shows what the node has. */
  readonly did: Words | null;
  readonly cause: Sent | null;
}

type Part = Moment | Sent;

const isMoment = (part: Part): part is Moment => 'field' in part;

/** What a group has done, up to where its story ends. */
export interface PlayedGroup extends History {
  readonly look: CompleteLook<AnyLabTypes>;
  readonly settings: object;
  readonly ids: readonly NodeId[];
  /** What stands at the start of a node's line. */
  readonly roles: ReadonlyMap<NodeId, Thing>;
}

export interface CausalStory {
  /** In the order in which they're drawn. */
  readonly moments: readonly Moment[];
  /** As far as this moment, with what its node sent because of it. Without a moment, all of it. */
  readonly pictureUpTo: (moment?: Moment) => TimePicture;
}

/** What a time diagram has room for if a phone is to show it legibly. A projector stretches it, and has room for roles beside it. */
const ROOM = { widthPx: 750, lanes: 4, parts: 20, fontPx: 25 };
/** A shorter story isn't stretched any further than from this width. */
const MIN_WIDTH_PX = 520;
const GAP_PX = 6;
const SIGN_PX = 36;
const MAX_EVENTS_PER_NODE = 100;
/** Through this many messages that aren't drawn, a cause still decides the order of events. */
const MAX_HIDDEN_CAUSES = 10;
/** Only a page knows the names, so this one stands for them. */
const LONG_NAME = 'Hedgehog';

export function momentsOf({ look, ids, reports, messages }: PlayedGroup): Moment[] {
  return reports.flatMap(({ id, at: reportedAt, reported, fields, cause = null }) =>
    fields.flatMap((field) => {
      const shown = lookOfReport(look.reports, { id, group: ids, reported }, field);
      if (shown === null) return [];
      // Messages wait for the disk, so a node's last ones can leave after it has reported its crash.
      const sentAts = field === CRASHED ? messages.flatMap(({ from, sentAt }) => (from === id ? sentAt : [])) : [];
      const did = shown.did === undefined ? null : wordsOf(shown.did);
      return { id, at: Math.max(reportedAt, ...sentAts), field, thing: thingOf(shown), did, cause };
    }),
  );
}

export function causalStory(played: PlayedGroup, witnesses: readonly NodeId[]): CausalStory {
  const moments = momentsOf(played);
  const messages = latestOfEachNode(withoutRetries(played.messages, played.reports), ({ from }) => from);
  const carriedBy = (message: Sent) =>
    message.from === message.to ? null : played.look.carriedBy(message, played.settings);
  const isDrawn = (part: Part) => isMoment(part) || carriedBy(part) !== null;
  /** A node's latest moment of each field by that time, the latest first. */
  const stateOf = (id: NodeId, time = Infinity) =>
    moments
      .filter((moment) => moment.id === id && moment.at <= time)
      .filter((moment, index, own) => own.findLastIndex(({ field }) => field === moment.field) === index)
      .toReversed();

  /** Half of these would mislead: a report without what caused it, a reply without its request, a part of a broadcast. */
  function togetherWith(part: Part): Part[] {
    if (isMoment(part)) return [part, ...(part.cause && part.field !== CRASHED ? togetherWith(part.cause) : [])];
    if (isReply(part)) return [part, ...(part.cause ? [part.cause] : [])];
    const broadcast = messages.filter(
      ({ from, to, type, cause }) => from === part.from && to !== part.to && type === part.type && cause === part.cause,
    );
    return [part, ...broadcast];
  }

  /** What a reader asks about a message: what its sender did and had, why it was sent, and who else sent one like it. */
  function reasonsFor(message: Sent): Part[] {
    const { from, to, type, cause, sentAt } = message;
    const known = stateOf(from, sentAt).filter((moment) => moment.field !== CRASHED);
    const alike = messages.filter(
      (other) =>
        other.to === to &&
        other.type === type &&
        other.from !== from &&
        (other.arrivesAt ?? Infinity) <= (message.arrivesAt ?? 0) &&
        (!isReply(message) || other.cause?.cause === cause?.cause),
    );
    return [
      ...known.filter((moment) => moment.did === null || moment.cause === cause),
      ...(cause && !isReply(message) ? [cause] : []),
      ...new Map(alike.map((other) => [other.from, other])).values(),
    ];
  }

  /** A node may keep a message until its student presses a button. No cause says so, and the last one that came is a guess. */
  function likelyCauseOf(part: Part): Sent[] {
    const isExplained = part.cause && togetherWith(part.cause).some(isDrawn);
    if (isExplained || (isMoment(part) ? part.field === CRASHED : isReply(part))) return [];
    const [id, at] = isMoment(part) ? [part.id, part.at] : [part.from, part.sentAt];
    const arrived = messages.filter(({ to, arrivesAt }) => to === id && (arrivesAt ?? Infinity) <= at);
    return arrived
      .filter(isDrawn)
      .sort((a, b) => a.arrivesAt! - b.arrivesAt!)
      .slice(-1);
  }

  const indexes = new Map<Part, number>([...moments, ...messages].map((part, index) => [part, index]));
  const inOrder = (a: Part, b: Part) => (indexes.get(a) ?? 0) - (indexes.get(b) ?? 0);
  const layOutParts = (parts: Iterable<Part>) =>
    layOut(played, witnesses, [...new Set(parts)].filter(isDrawn).sort(inOrder), carriedBy);
  const kept = new Set<Part>();
  /** Adds each of these that fits, and then its reasons, the nearest first. */
  function follow(beginnings: readonly Part[]): void {
    // A set's loop also visits what is added to it meanwhile.
    const queue = new Set(beginnings);
    for (const part of queue) {
      const added = togetherWith(part).filter((each) => !kept.has(each));
      if (added.length === 0 || !layOutParts([...kept, ...added]).fits) continue;
      for (const each of added) {
        kept.add(each);
        // A lab leaves out the messages that explain nothing.
        if (!isDrawn(each)) continue;
        for (const reason of [...(isMoment(each) ? [] : reasonsFor(each)), ...likelyCauseOf(each)]) queue.add(reason);
      }
    }
  }
  follow([
    ...witnesses.flatMap((id) => stateOf(id).slice(0, 1)),
    ...moments.filter(({ field }) => field === CRASHED),
    // What a witness reported along with its last moment adds little, so that comes at the end.
    ...witnesses.flatMap((id) => stateOf(id).filter(({ cause }, _index, [last]) => !cause || cause !== last!.cause)),
  ]);
  follow(messages.filter(({ to, arrivesAt }) => witnesses.includes(to) && arrivesAt === null));
  // What the story's messages did to those who got them.
  follow(moments.filter(({ cause }) => cause !== null && kept.has(cause) && isDrawn(cause)));
  return layOutParts(kept);
}

const isReply = ({ type }: Sent): boolean => type.endsWith(ANSWER_SUFFIX);

/** A hostile node could report so much that its story would freeze the page. */
export function latestOfEachNode<Entry>(entries: readonly Entry[], idOf: (entry: Entry) => NodeId): Entry[] {
  const counts = new Map<NodeId, number>();
  const isKept = (id: NodeId) => counts.set(id, (counts.get(id) ?? 0) + 1).get(id)! <= MAX_EVENTS_PER_NODE;
  return entries
    .toReversed()
    .filter((entry) => isKept(idOf(entry)))
    .toReversed();
}

/** Of a message and its retries, the one that had an effect, or else the first that arrived, or else the first. */
function withoutRetries(messages: readonly Sent[], reports: History['reports']): Sent[] {
  const causes = new Set([...messages, ...reports].map(({ cause }) => cause));
  const rankOf = (message: Sent) => (causes.has(message) ? 2 : message.arrivesAt === null ? 0 : 1);
  const indexes = new Map(messages.map((message, index) => [message, index]));
  const best = new Map<string, Sent>();
  for (const message of messages) {
    const { from, to, type, body, cause } = message;
    const key = JSON.stringify([from, to, type, body, cause && indexes.get(cause)]);
    if (!best.has(key) || rankOf(message) > rankOf(best.get(key)!)) best.set(key, message);
  }
  return [...best.values()].sort((a, b) => a.sentAt - b.sentAt);
}

/** A message, its cause, and so on. */
function chainOf(message: Sent | null | undefined): Sent[] {
  const chain: Sent[] = [];
  for (let next = message; next && chain.length <= MAX_HIDDEN_CAUSES; next = next.cause) chain.push(next);
  return chain;
}

type Event = { readonly moment: Moment } | { readonly leaves: Sent } | { readonly arrives: Sent };

/** By time, but never before a cause: clocks differ, so a report can seem earlier than the message that led to it. */
function eventsInOrder(parts: readonly Part[]): Event[] {
  const [moments, messages] = [parts.filter(isMoment), parts.filter((part): part is Sent => !isMoment(part))];
  // Nodes begin a round at slightly different times, which is no part of any story.
  const isInitial = (moment: Moment) =>
    !moment.cause && !moment.did && moments.find(({ id }) => id === moment.id) === moment;
  // In one step, a node is drawn as reporting first, then sending, and crashing last.
  const byTime = [
    ...messages.flatMap((arrives) => (arrives.arrivesAt === null ? [] : { at: arrives.arrivesAt, rank: 0, arrives })),
    ...moments.map((moment) => ({
      at: isInitial(moment) ? -Infinity : moment.at,
      rank: moment.field === CRASHED ? 3 : 1,
      moment,
    })),
    ...messages.map((leaves) => ({ at: leaves.sentAt, rank: 2, leaves })),
  ].sort((a, b) => (a.at === b.at ? a.rank - b.rank : a.at - b.at));
  const visited = new Set<Event>();
  const ordered: Event[] = [];
  const arrivalOf = (cause: Sent | null | undefined): Event | undefined =>
    chainOf(cause)
      .map((message) => byTime.find((event) => 'arrives' in event && event.arrives === message))
      .find((event) => event !== undefined);
  const add = (event: Event | undefined): void => {
    if (event === undefined || visited.has(event)) return;
    visited.add(event);
    if ('arrives' in event) add(byTime.find((other) => 'leaves' in other && other.leaves === event.arrives));
    else add(arrivalOf(('moment' in event ? event.moment : event.leaves).cause));
    ordered.push(event);
  };
  byTime.forEach(add);
  return ordered;
}

const widthOf = ({ text = [], sign }: Thing) =>
  textWidthPx(
    textOf(text, () => LONG_NAME),
    ROOM.fontPx,
  ) + (sign ? SIGN_PX : 0);

/** Gives each event the leftmost place that keeps their order, and leaves room for its words. */
function layOut(
  { ids: group, roles }: PlayedGroup,
  witnesses: readonly NodeId[],
  parts: readonly Part[],
  carriedBy: (message: Sent) => Thing | null,
): CausalStory & { readonly fits: boolean } {
  const involved = [...witnesses, ...parts.flatMap((part) => (isMoment(part) ? part.id : [part.from, part.to]))];
  const lanes = group.filter((id) => group.length <= ROOM.lanes || involved.includes(id));
  const spans = new Map<Moment, { thing: Thing; from: number; to: number }>();
  const arrows = new Map<Sent, TimedArrow>();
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
  for (const event of eventsInOrder(parts)) {
    if ('moment' in event) {
      const { id, thing, cause } = event.moment;
      const from = advanceTo(id, cause);
      spans.set(event.moment, { thing, from, to: from + widthOf(thing) });
      freeFrom.set(id, from + widthOf(thing) + GAP_PX / 2);
    } else if ('leaves' in event) {
      const { from, to, arrivesAt, cause } = event.leaves;
      const carries = carriedBy(event.leaves)!;
      const at = advanceTo(from, cause);
      // Between neighbouring lanes, an arrow has to be flat, or its words would cover it. A lost one ends half-way.
      const isShort = Math.abs(lanes.indexOf(from) - lanes.indexOf(to)) === 1;
      const runPx = (widthOf(carries) + 3 * GAP_PX) * (isShort ? 0.9 : 0.5) * (arrivesAt === null ? 2 : 1);
      arrows.set(event.leaves, {
        from,
        to,
        carries,
        at,
        arrivesAt: at + runPx,
        ...(arrivesAt === null && { fate: 'lost' }),
      });
      freeFrom.set(from, at + 4 * GAP_PX);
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
    // A step goes on until its node does something else.
    const next = moments.find((moment) => moment.id === last?.id && moment.did && !soFar.includes(moment));
    const isSent = ({ from, cause }: Sent, { at }: TimedArrow) =>
      !last ||
      at < spans.get(last)!.from ||
      (from === last.id && (cause ?? null) === last.cause && (!next || at < spans.get(next)!.from));
    const sent = [...arrows].filter(([message, arrow]) => isSent(message, arrow));
    // A moment without a sentence comes with the message that caused it.
    const isShown = (moment: Moment) =>
      soFar.includes(moment) || (moment.did === null && sent.some(([message]) => message === moment.cause));
    return {
      kind: 'time',
      until: widthPx,
      lanes: lanes.map((id) => ({
        actor: { id },
        spans: [
          ...(roles.has(id) ? [{ thing: roles.get(id)!, from: 0, to: rolesPx - 2 * GAP_PX }] : []),
          ...[...spans].flatMap(([moment, span]) => (moment.id === id && isShown(moment) ? span : [])),
        ],
      })),
      arrows: sent.map(([, arrow]) => arrow),
    };
  }

  const fits = widthPx - rolesPx <= ROOM.widthPx && lanes.length <= ROOM.lanes && parts.length <= ROOM.parts;
  return { moments, pictureUpTo, fits };
}
