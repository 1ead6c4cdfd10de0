import type { LinkRule } from '../../node/network/link-rule.ts';
import { MAX_ARROWS, MAX_INTERVALS, type Timeline } from '../../room/activity/timeline.ts';
import type { Flight } from '../../node/trace/messages.ts';
import type { Annotation, TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import type { PlayerGroup, PlayerView, PlayerGroups } from './players.ts';
import {
  type Message,
  type GroupHistory,
  type Report,
  type Seen,
  NO_HISTORY,
  type MadeChoice,
  type Start,
} from './history.ts';
import type { StateLabel } from './look.ts';
import { CAUSE, causeOf, HELD_KIND, RELEASED_KIND } from './cause.ts';
import { REPORT_KIND, parseReport } from './report.ts';
import { BODY, labelOf, messageFieldsOf, recordedBody } from './label.ts';

/**
 * Reads a round's history from its trace, and turns a `Story` of it into a `Timeline`, which is a space-time diagram. Labs
 * explain themselves in slides. Stories are for the rest: a round's details, ‘What if …?’, puzzles, and the
 * counterexamples to a student's code. A flight is a message in the trace, with the times at which it left and arrived.
 */

/** The nodes and messages that matter in a round, and up to three decisive moments. */
export interface Story {
  /** The rows, from top to bottom. A row's `part` says what its node is, such as 'the coordinator'. */
  readonly shownNodes: readonly (NodeId | readonly [id: NodeId, part: string])[];
  readonly messages: readonly Message<AnyLabTypes>[];
  /** At which node, when, and the sentence that explains it. */
  readonly moments: readonly (readonly [who: NodeId, at: Milliseconds, says: string])[];
  readonly stateLabel: StateLabel<AnyLabTypes>;
  /** If left out, it's a little more than the moments cover. */
  readonly timeRange?: { readonly from: Milliseconds; readonly to: Milliseconds };
  /** Lies, and other messages that did the harm. */
  readonly wrongMessages?: readonly Message<AnyLabTypes>[];
}

/** Null if there's nothing to tell of this group. */
export type StoryBuilder = (
  group: PlayerGroup<AnyLabTypes>,
  history: GroupHistory<AnyLabTypes>,
  settings: object,
) => Story | null;

/** A time span, and what is the case during it, such as a node's state. */
interface Interval<Value> {
  readonly value: Value;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

/** The link rules that a lab applied to its class, and since when. */
export interface AppliedRules {
  readonly at: Milliseconds;
  readonly links: readonly LinkRule[];
}

export interface TracedRound {
  readonly lab: TeamLab;
  readonly number: number;
  readonly settings: object;
  readonly trace: TraceIndex;
  readonly rules: readonly AppliedRules[];
  readonly nameOf: (id: NodeId) => string;
  /** Only in a simulated round: a message's number in the order of sending, and its true time of arrival. */
  readonly simulated?: (flight: Flight) => { readonly number: number; readonly arrivesAt: Milliseconds | null };
  /** From `historiesIn`, for those who tell the same round several times. */
  readonly histories?: Histories;
}

type Histories = (group: PlayerGroup<AnyLabTypes>) => GroupHistory<AnyLabTypes> | null;

/** A group's history is only read from the trace if somebody asks for it, and then once. */
export function historiesIn(round: TracedRound): Histories {
  const { lab, number, trace, histories } = round;
  if (histories) return histories;
  const byFirstPlayer = new Map<NodeId, GroupHistory<AnyLabTypes> | null>();
  let annotations: readonly Annotation[] | undefined;
  return ([{ id, group }]) => {
    annotations ??= trace.annotationsOf(lab.name).filter(({ detail }) => detail['round'] === number);
    if (!byFirstPlayer.has(id)) byFirstPlayer.set(id, historyOf(round, annotations, group));
    return byFirstPlayer.get(id)!;
  };
}

export function seenIn(round: TracedRound, groups: PlayerGroups<AnyLabTypes>): Seen<AnyLabTypes> {
  const histories = historiesIn(round);
  return { groups, settings: round.settings, historyOf: (group) => histories(group) ?? NO_HISTORY };
}

/** The story of the group with the most moments. Null if none has a story. */
export function storyOf(
  round: TracedRound,
  groups: readonly PlayerGroup<AnyLabTypes>[],
  build: StoryBuilder,
): Timeline | null {
  const histories = historiesIn(round);
  const stories = groups.flatMap((group) => {
    const history = histories(group);
    const story = history && build(group, history, round.settings);
    return history && story ? [{ group, history, story }] : [];
  });
  const [best] = stories.sort((a, b) => b.story.moments.length - a.story.moments.length);
  // A time that nobody reported would stretch the picture back to 1970.
  if (!best?.story.moments.every(([, at]) => Number.isFinite(at))) return null;
  const { group, history, story } = best;
  // The players are counted one by one, because the picture may also show nodes that have left since.
  const omittedNodeCount = groups.flat().filter(({ id }) => !rowIdsOf(story).includes(id)).length;
  return { ...drawTimeline(round, group, history, story), omittedNodeCount };
}

/** Nodes' clocks differ, so a message can seem to have left up to this long after an event that it caused. */
const CLOCK_ERROR_MS: Milliseconds = 50;

/** A group's messages and reports in this round, in order and with their causes. Null if the trace has none. */
function historyOf(
  { lab, trace, nameOf, simulated }: TracedRound,
  annotations: readonly Annotation[],
  group: readonly NodeId[],
): GroupHistory<AnyLabTypes> | null {
  const events = annotations.filter(({ node }) => group.includes(node));
  const [first] = events;
  if (first === undefined) return null;
  const flights = trace
    // In a real class, the trace may go on with the next round, whose messages mustn't be included.
    .flightsDuring(first.at, simulated ? Infinity : events.at(-1)!.at + CLOCK_ERROR_MS)
    .filter(({ protocol, from, to }) => protocol === lab.name && group.includes(from) && group.includes(to))
    // A message's type can label its arrow, and a modified tab can report any words as one.
    .filter(({ kind }) => messageFieldsOf(lab, kind) !== undefined);
  const correctionMsOf = clockCorrectionsOf(flights);
  const releases = releasesOf(flights, events);
  const timedFlights = flights
    .map((flight) => {
      const { number, arrivesAt: receivedAt } = simulated?.(flight) ?? { arrivesAt: flight.arrivesAt };
      const releasedAt = releases.get(flight);
      const arrivesAt = releasedAt === undefined ? receivedAt : releasedAt;
      const sentAt = flight.sentAt + correctionMsOf(flight.from);
      return {
        flight,
        number,
        isHeld: releasedAt === null,
        sentAt,
        arrivesAt: arrivesAt && Math.max(arrivesAt + correctionMsOf(flight.to), sentAt),
      };
    })
    .sort((a, b) => a.sentAt - b.sentAt);

  /** By receiver, sender and sequence number. A restart resets that number, so several messages may share a key. */
  const sentSoFar = new Map<string, Message<AnyLabTypes>[]>();
  const findCause = (id: NodeId, cause: unknown, at: Milliseconds) =>
    sentSoFar.get(`${id} ${cause}`)?.findLast(({ sentAt }) => sentAt <= at + CLOCK_ERROR_MS) ?? null;
  // A message can only name an earlier one as its cause, so even lies make no cycle.
  const messages = timedFlights.map(({ flight: { from, to, kind: type, send }, number, isHeld, sentAt, arrivesAt }) => {
    const cause = findCause(from, send.detail?.[CAUSE], sentAt);
    const body = recordedBody(lab, type, send.detail?.[BODY]);
    const message = {
      from,
      to,
      type,
      sentAt,
      arrivesAt,
      cause,
      ...(number !== undefined && { number }),
      ...(body && { body }),
      ...(isHeld && { isHeld }),
    };
    const key = `${to} ${causeOf(from, send.message)}`;
    sentSoFar.set(key, [...(sentSoFar.get(key) ?? []), message]);
    return message;
  });

  const reportedSoFar = new Map<NodeId, object>();
  const reports: Report<AnyLabTypes>[] = [];
  const choices: MadeChoice[] = [];
  const starts: Start[] = [];
  for (const { node: id, at: recordedAt, kind, detail } of events) {
    const at = recordedAt + correctionMsOf(id);
    const { question, choice, afterMs, isByNode, seed } = detail;
    if (kind === 'ready' && !starts.some((start) => start.id === id)) starts.push({ id, at, seed: String(seed) });
    if (kind === 'chose' && typeof choice === 'string' && typeof afterMs === 'number')
      choices.push({ id, at, question: String(question), choice, afterMs, isByNode: isByNode === true });
    const fields = kind === REPORT_KIND ? parseReport(detail, lab) : null;
    if (fields === null) continue;
    const reported = { ...reportedSoFar.get(id), ...fields };
    reportedSoFar.set(id, reported);
    reports.push({ id, at, reported, fields: Object.keys(fields), cause: findCause(id, detail[CAUSE], at) });
  }
  reports.sort((a, b) => a.at - b.at);
  return { messages, reports, choices, starts, nameOf };
}

/** For each message that a link has held: when it let that go, or null if it still holds it. */
function releasesOf(flights: readonly Flight[], events: readonly Annotation[]): Map<Flight, Milliseconds | null> {
  // A restart resets a sender's numbers, so several messages may share a key.
  const byKey = new Map<string, Flight[]>();
  for (const flight of flights.toSorted((a, b) => a.sentAt - b.sentAt)) {
    const key = `${flight.to} ${causeOf(flight.from, flight.send.message)}`;
    byKey.set(key, [...(byKey.get(key) ?? []), flight]);
  }
  const releases = new Map<Flight, Milliseconds | null>();
  for (const { node, at, kind, detail } of events) {
    if (kind !== HELD_KIND && kind !== RELEASED_KIND) continue;
    const alike = byKey.get(`${node} ${detail[CAUSE]}`) ?? [];
    const latest = alike.findLast(({ sentAt }) => sentAt <= at + CLOCK_ERROR_MS) ?? alike[0];
    const flight = (kind === RELEASED_KIND && alike.find((each) => releases.get(each) === null)) || latest;
    if (flight) releases.set(flight, kind === HELD_KIND ? null : at);
  }
  return releases;
}

/** Enough passes for a chain of messages through a class. */
const CORRECTION_PASSES = 4;

/**
 * How much later each node's events must have happened than they seem to have. We only know the nodes' clocks
 * to a few milliseconds, so a message can seem to arrive before it was sent.
 */
function clockCorrectionsOf(flights: readonly Flight[]): (id: NodeId) => Milliseconds {
  const correctionsMs = new Map<NodeId, Milliseconds>();
  const correctionOf = (id: NodeId) => correctionsMs.get(id) ?? 0;
  for (let pass = 0; pass < CORRECTION_PASSES; pass++)
    for (const { from, to, sentAt, arrivesAt } of flights) {
      const earlyByMs = arrivesAt === null ? 0 : sentAt + correctionOf(from) - arrivesAt - correctionOf(to);
      if (earlyByMs > 0) correctionsMs.set(to, correctionOf(to) + earlyByMs);
    }
  return correctionOf;
}

/** How much is drawn before the first moment and after the last one, as a share of the time between them. */
const MARGIN_BEFORE = 0.2;
const MARGIN_AFTER = 0.3;

/** Events this close together count as simultaneous. */
const SIMULTANEOUS_MS: Milliseconds = 5;

/** The picture covers at least this long, even if its moments are closer together. */
const MIN_LENGTH_MS: Milliseconds = 20;

export type DrawnHistory = Pick<GroupHistory<AnyLabTypes>, 'messages' | 'nameOf'> & {
  readonly reports: readonly Omit<Report<AnyLabTypes>, 'fields'>[];
};

/** @param group the players that are still here. Their secrets label their rows, if the lab reveals them */
export function drawTimeline(
  round: Pick<TracedRound, 'rules' | 'nameOf'> & {
    readonly lab: { readonly look: Pick<TeamLab['look'], 'describeSecret' | 'messages'> };
    readonly trace: Pick<TraceIndex, 'runStatesDuring'>;
  },
  group: readonly PlayerView<AnyLabTypes>[],
  history: DrawnHistory,
  story: Story,
): Omit<Timeline, 'omittedNodeCount'> {
  const { lab, trace, nameOf } = round;
  const rowIds = rowIdsOf(story);
  const { from, to } = timeRangeOf(story);
  /** From the left edge of the picture, clamped to it, and rounded to a tenth of a millisecond. */
  const toPictureTime = (time: Milliseconds) => Math.round(10 * (Math.min(to, Math.max(from, time)) - from)) / 10;
  const clipToPicture = <Value>(intervals: readonly Interval<Value>[]) =>
    intervals
      .map((interval) => ({
        value: interval.value,
        from: toPictureTime(interval.from),
        to: toPictureTime(interval.to),
      }))
      // Leave out states that are outside the picture, or too short to see.
      .filter((interval) => interval.from < interval.to);
  const rows = rowIds.map((id, row) => {
    // Phones sleep all the time, so a pause is only drawn if one of that node's moments falls into it.
    const belongsToStory = ({ value, from: since, to: until }: Interval<'paused' | 'down'>) =>
      value === 'down' ||
      story.moments.some(
        ([nodeId, time]) => nodeId === id && time >= since - SIMULTANEOUS_MS && time <= until + SIMULTANEOUS_MS,
      );
    const outages = trace
      .runStatesDuring(id, -Infinity, to)
      .flatMap(({ state, ...interval }) => {
        if (state !== 'paused' && state !== 'crashed') return [];
        return { value: state === 'paused' ? state : ('down' as const), ...interval };
      })
      .filter(belongsToStory);
    const states = statesOf(story.stateLabel, history, rowIds, id, to).flatMap((state) => {
      const down = outages.find(
        ({ value, from: since }) => value === 'down' && since >= state.from && since < state.to,
      );
      if (down === undefined) return state;
      // A node that is down believes nothing, until it reports again.
      const nextReport = history.reports.find((report) => report.id === id && report.at >= down.to);
      const before = { ...state, to: down.from };
      return nextReport && nextReport.at < state.to ? [before, { ...state, from: nextReport.at }] : before;
    });
    const storyRow = story.shownNodes[row]!;
    // The node isn't in `group` if it has left the class.
    const player = group.find((each) => each.id === id);
    const roleName =
      typeof storyRow === 'string' ? ((player && lab.look.describeSecret?.(player.secret)) ?? null) : storyRow[1];
    return {
      id,
      name: nameOf(id),
      roleName,
      states: clipToPicture(states).slice(0, MAX_INTERVALS),
      outages: clipToPicture(outages).slice(0, MAX_INTERVALS),
    };
  });
  const isDrawn = drawnIn(story);
  const arrows = story.messages.flatMap((message) => {
    if (!isDrawn(message) || message.isHeld) return [];
    const { sentAt, arrivesAt } = message;
    // If a node lost several messages at the same time, one arrow is enough, except in a simulated round, where a
    // student may select each.
    const isLostAtSameTime = ({ from: other, sentAt: then, arrivesAt: arrival }: Message<AnyLabTypes>) =>
      arrival === null && other === message.from && Math.abs(then - sentAt) < SIMULTANEOUS_MS;
    if (arrivesAt === null && message.number === undefined && story.messages.find(isLostAtSameTime) !== message)
      return [];
    return {
      from: rowIds.indexOf(message.from),
      to: rowIds.indexOf(message.to),
      label: labelOf(lab.look.messages, message, nameOf),
      sentAt: toPictureTime(sentAt),
      arrivesAt: arrivesAt === null ? null : toPictureTime(arrivesAt),
      ...(story.wrongMessages?.includes(message) && { emphasis: 'wrong' as const }),
      ...(message.number !== undefined && { number: message.number }),
    };
  });
  return {
    durationMs: toPictureTime(to),
    rows,
    arrows: arrows.slice(0, MAX_ARROWS),
    splits: clipToPicture(splitsOf(round, history, rowIds, to)),
    moments: story.moments
      .toSorted(([, a], [, b]) => a - b)
      .map(([id, time, says]) => ({
        row: rowIds.indexOf(id),
        at: toPictureTime(time),
        says,
      })),
  };
}

const rowIdsOf = ({ shownNodes }: Story): readonly NodeId[] =>
  shownNodes.map((entry) => (typeof entry === 'string' ? entry : entry[0]));

/** @returns whether a story's picture has an arrow for a message */
function drawnIn(story: Story): (message: Message<AnyLabTypes>) => boolean {
  const rowIds = rowIdsOf(story);
  const { from, to } = timeRangeOf(story);
  return (message) =>
    rowIds.includes(message.from) &&
    rowIds.includes(message.to) &&
    (message.arrivesAt ?? message.sentAt) > from &&
    message.sentAt < to;
}

/**
 * From a little before the first moment until a little after the last one. If possible, that includes the
 * message that led to the first moment, and the one that followed the last.
 */
function timeRangeOf({ messages, moments, timeRange }: Story) {
  if (timeRange) return timeRange;
  const inOrder = moments.toSorted(([, a], [, b]) => a - b);
  const [[firstId, firstAt], [lastId, lastAt]] = [inOrder[0]!, inOrder.at(-1)!];
  const length = Math.max(MIN_LENGTH_MS, lastAt - firstAt);
  const cause = messages.findLast(({ to, arrivesAt }) => to === firstId && arrivesAt !== null && arrivesAt <= firstAt);
  const effect = messages.find(({ from, sentAt }) => from === lastId && sentAt >= lastAt);
  const marginFor = (messageMs: Milliseconds | undefined, share: number) =>
    share * length + (messageMs !== undefined && messageMs < length ? messageMs : 0);
  return {
    from: firstAt - marginFor(cause && firstAt - cause.sentAt, MARGIN_BEFORE),
    to: lastAt + marginFor(effect && (effect.arrivesAt ?? effect.sentAt) - lastAt, MARGIN_AFTER),
  };
}

function statesOf(
  stateLabel: StateLabel<AnyLabTypes>,
  { reports, nameOf }: DrawnHistory,
  rowIds: readonly NodeId[],
  id: NodeId,
  end: Milliseconds,
): readonly Interval<string>[] {
  const states: { value: string; from: Milliseconds; to: Milliseconds }[] = [];
  let previousState: string | null = null;
  for (const { id: reporterId, at, reported } of reports) {
    if (reporterId !== id || at > end) continue;
    const state = stateLabel(id, reported, rowIds, nameOf);
    if (state === previousState) continue;
    if (previousState !== null) states.at(-1)!.to = at;
    if (state !== null) states.push({ value: state, from: at, to: end });
    previousState = state;
  }
  return states;
}

/** Nodes get new link rules from the server within this time, and so does the teacher’s page. */
const RULES_ARRIVE_WITHIN_MS: Milliseconds = 600;

/** When the lab's link rules let nothing through between a row (`value`) and the row below it. */
function splitsOf(
  { rules }: Pick<TracedRound, 'rules'>,
  { messages }: DrawnHistory,
  rowIds: readonly NodeId[],
  end: Milliseconds,
): readonly Interval<number>[] {
  return rowIds.slice(1).flatMap((below, row) => {
    const isCut = ({ links }: AppliedRules, a = rowIds[row], b = below) =>
      links.some(({ from, to, blackhole }) => blackhole === true && from === a && to === b);
    const messagesAcrossSplit = messages.filter(
      ({ from, to }) =>
        rowIds.includes(from) && rowIds.includes(to) && rowIds.indexOf(from) <= row !== rowIds.indexOf(to) <= row,
    );
    const splits: Interval<number>[] = [];
    rules.forEach((applied, i) => {
      if (!isCut(applied) || (i > 0 && isCut(rules[i - 1]!))) return;
      const healedAt = rules.slice(i).find((later) => !isCut(later))?.at ?? Infinity;
      // Messages show more exactly when the split really began and ended.
      const firstLost = messagesAcrossSplit.find(
        ({ sentAt, arrivesAt }) => arrivesAt === null && sentAt >= applied.at - RULES_ARRIVE_WITHIN_MS,
      );
      const from = Math.min(firstLost?.sentAt ?? Infinity, applied.at + RULES_ARRIVE_WITHIN_MS);
      // The split is drawn until the first message gets through it again. Any nodes' messages count, because those in
      // the picture may not send for a while.
      const firstDelivered = messages.find(
        ({ from: a, to: b, sentAt, arrivesAt }) =>
          arrivesAt !== null && sentAt > Math.max(from, healedAt) && isCut(applied, a, b),
      );
      splits.push({
        value: row,
        from,
        to: Math.min(end, healedAt === Infinity ? end : (firstDelivered?.sentAt ?? healedAt)),
      });
    });
    return splits;
  });
}
