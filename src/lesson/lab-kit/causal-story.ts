import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Thing } from '../../room/slides/slide.ts';
import type { Words } from '../../room/slides/words.ts';
import { lookOfReport, thingOf } from './default-look.ts';
import type { GroupHistory, Message } from './history.ts';
import { ANSWER_SUFFIX } from './label.ts';
import { type CompleteLook, wordsOf } from './look.ts';
import type { AnyLabTypes } from './protocol.ts';
import { CRASHED } from './report.ts';

/**
 * Chooses the reports and messages that explain what some nodes, the witnesses, have reported. It follows causes backwards
 * for as long as a slide has room. `story-picture.ts` draws them.
 *
 * Invariant: whatever happened before a moment of the story, and has a look, is either in the story or in `leftOut`.
 */

export type Sent = Message<AnyLabTypes>;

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
  /** Only a report that lasts has this. It's Infinity if that hasn't ended within the story. */
  readonly until?: Milliseconds;
}

export type Part = Moment | Sent;

export const isMoment = (part: Part): part is Moment => 'field' in part;

/** What a group has done, up to where its story ends. */
export interface PlayedGroup extends History {
  readonly look: CompleteLook<AnyLabTypes>;
  readonly settings: object;
  readonly ids: readonly NodeId[];
  /** What stands at the start of a node's line. */
  readonly roles: ReadonlyMap<NodeId, Thing>;
}

/** What a story has to explain: the witnesses' last reports, and above all those of these fields. */
export interface Topic {
  readonly witnesses: readonly NodeId[];
  readonly fields: ReadonlySet<string>;
}

export interface CausalStory {
  readonly parts: readonly Part[];
  readonly leftOut: readonly Part[];
  /** Whether it has the messages that led straight to the witnesses' reports. */
  readonly hasDirectCauses: boolean;
}

const MAX_EVENTS_PER_NODE = 100;

/** No slide has room for more. */
const MAX_PARTS = 40;

export function momentsOf({ look, ids, reports, messages }: PlayedGroup): Moment[] {
  return reports.flatMap(({ id, at: reportedAt, reported, fields, cause = null }, index) =>
    fields.flatMap((field) => {
      const shown = lookOfReport(look.reports, { id, group: ids, reported }, field);
      if (shown === null) return [];
      // Messages wait for the disk, so a node's last ones can leave after it has reported its crash.
      const sentAts = field === CRASHED ? messages.flatMap(({ from, sentAt }) => (from === id ? sentAt : [])) : [];
      const did = shown.did === undefined ? null : wordsOf(shown.did);
      const moment = { id, at: Math.max(reportedAt, ...sentAts), field, thing: thingOf(shown), did, cause };
      if (shown.until === undefined) return moment;
      const endingFields = [shown.until, CRASHED];
      const end = reports.find(
        (later, i) => i > index && later.id === id && endingFields.some((each) => later.fields.includes(each)),
      );
      return { ...moment, until: end?.at ?? Infinity };
    }),
  );
}

/** Null for a message that the lab doesn't draw. */
export const carriedBy = ({ look, settings }: PlayedGroup, message: Sent): Thing | null =>
  message.from === message.to ? null : look.carriedBy(message, settings);

export function causalStory(played: PlayedGroup, topic: Topic, fits: (parts: readonly Part[]) => boolean): CausalStory {
  const { witnesses, fields } = topic;
  const moments = momentsOf(played);
  const messages = latestOfEachNode(withoutRetries(played), ({ from }) => from);
  const isDrawn = (part: Part) => isMoment(part) || carriedBy(played, part) !== null;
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
      ({ from, to, type, cause, sentAt }) =>
        from === part.from &&
        to !== part.to &&
        type === part.type &&
        cause === part.cause &&
        !moments.some(
          ({ id, at }) => id === from && Math.min(sentAt, part.sentAt) < at && at <= Math.max(sentAt, part.sentAt),
        ),
    );
    return [part, ...broadcast];
  }

  /** The last message of the same type that each other node had got to the same receiver, such as the other votes. */
  function alikeOf(message: Sent): Sent[] {
    const { from, to, type, cause } = message;
    const alike = messages.filter(
      (other) =>
        other.to === to &&
        other.type === type &&
        other.from !== from &&
        (other.arrivesAt ?? Infinity) <= (message.arrivesAt ?? 0) &&
        (!isReply(message) || other.cause?.cause === cause?.cause),
    );
    return [...new Map(alike.map((other) => [other.from, other])).values()];
  }

  /** What a reader asks about a message: what its sender did and had, why it was sent, and who else sent one like it. */
  function reasonsFor(message: Sent): Part[] {
    const { from, cause, sentAt } = message;
    const known = stateOf(from, sentAt).filter((moment) => moment.field !== CRASHED);
    return [
      ...known.filter((moment) => moment.did === null || moment.cause === cause),
      ...(cause && !isReply(message) ? [cause] : []),
      ...alikeOf(message),
    ];
  }

  const indexes = new Map<Part, number>([...moments, ...messages].map((part, index) => [part, index]));
  const drawnInOrder = (parts: Iterable<Part>) =>
    [...new Set(parts)].filter(isDrawn).sort((a, b) => (indexes.get(a) ?? 0) - (indexes.get(b) ?? 0));
  const kept = new Set<Part>();
  const followed = new Set<Part>();
  /** Adds each of these that fits, and then its reasons, the nearest first. */
  function follow(beginnings: readonly Part[]): void {
    // A set's loop also visits what is added to it meanwhile.
    const queue = new Set(beginnings);
    for (const part of queue) {
      const added = togetherWith(part).filter((each) => !followed.has(each));
      if (added.length === 0 || !fits(drawnInOrder([...kept, ...added]))) continue;
      for (const each of added) {
        kept.add(each);
        followed.add(each);
        // A lab leaves out the messages that explain nothing.
        if (!isMoment(each) && isDrawn(each)) for (const reason of reasonsFor(each)) queue.add(reason);
      }
    }
  }
  const pastOfKept = () => causalPast([...kept].filter(isMoment), moments, messages).filter(isDrawn);

  // What has lasted says more than the report that ended it.
  const named = witnesses.flatMap((id) => {
    const onTopic = stateOf(id).filter(({ field }) => fields.has(field));
    return onTopic.find(({ until }) => until !== undefined) ?? onTopic[0] ?? stateOf(id).slice(0, 1);
  });
  const directCauses = named.flatMap(({ cause }) => (cause && isDrawn(cause) ? [cause, ...alikeOf(cause)] : []));
  // These are drawn even if none of their causes has room.
  for (const moment of named) kept.add(moment);
  follow([
    ...named,
    ...directCauses,
    ...moments.filter(({ field }) => field === CRASHED),
    // What a witness reported along with its last moment adds little, so that comes at the end.
    ...witnesses.flatMap((id) => stateOf(id).filter(({ cause }, _index, [last]) => !cause || cause !== last!.cause)),
  ]);
  // A part of the further past would only fill the slide. All of it leaves no gap.
  const past = pastOfKept();
  if (past.length <= MAX_PARTS && fits(drawnInOrder([...kept, ...past]))) for (const part of past) kept.add(part);
  follow(messages.filter(({ to, arrivesAt }) => witnesses.includes(to) && arrivesAt === null));
  // What the story's messages did to those who got them, unless that would be a request without its arrows.
  const sendsMore = ({ id, cause }: Moment) =>
    messages.some((each) => each.from === id && each.cause === cause && isDrawn(each) && !kept.has(each));
  follow(moments.filter((each) => each.cause && kept.has(each.cause) && isDrawn(each.cause) && !sendsMore(each)));
  return {
    parts: drawnInOrder(kept),
    leftOut: pastOfKept().filter((part) => !kept.has(part)),
    hasDirectCauses: directCauses.every((cause) => kept.has(cause)),
  };
}

/** All that happened before these moments, in Lamport's sense: on their own nodes, or through messages. */
function causalPast(last: readonly Moment[], moments: readonly Moment[], messages: readonly Sent[]): Part[] {
  const knownUntil = new Map<NodeId, Milliseconds>();
  const isKnown = (id: NodeId, time: Milliseconds) => time <= (knownUntil.get(id) ?? -Infinity);
  const know = (id: NodeId, time: Milliseconds) => void (isKnown(id, time) || knownUntil.set(id, time));
  // Clocks differ, so a report can seem earlier than the message that led to it.
  for (const { id, at, cause } of last) know(id, Math.max(at, cause?.arrivesAt ?? at));
  const arrived = messages.filter(({ arrivesAt }) => arrivesAt !== null).sort((a, b) => b.arrivesAt! - a.arrivesAt!);
  const past: Part[] = [];
  // A message leaves before it arrives, so one pass from the latest arrival is enough.
  for (const message of arrived) {
    if (!isKnown(message.to, message.arrivesAt!)) continue;
    past.push(message);
    know(message.from, message.sentAt);
  }
  return [...past, ...moments.filter(({ id, at }) => isKnown(id, at))];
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

/**
 * Of a message and its retries, the one that had an effect, or else the first that arrived, or else the first. One that
 * has led to a report always stays.
 */
function withoutRetries({ messages, reports }: History): Sent[] {
  const causes = new Set([...messages, ...reports].map(({ cause }) => cause));
  const rankOf = (message: Sent) => (causes.has(message) ? 2 : message.arrivesAt === null ? 0 : 1);
  const indexes = new Map(messages.map((message, index) => [message, index]));
  const best = new Map<string, Sent>();
  for (const message of messages) {
    const { from, to, type, body, cause } = message;
    const key = JSON.stringify([from, to, type, body, cause && indexes.get(cause)]);
    if (!best.has(key) || rankOf(message) > rankOf(best.get(key)!)) best.set(key, message);
  }
  const effective = reports.flatMap(({ cause }) => cause ?? []);
  return [...new Set([...best.values(), ...effective])].sort((a, b) => a.sentAt - b.sentAt);
}
