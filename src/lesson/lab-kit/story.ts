import type { LinkRule } from '../../node/network/link-rule.ts';
import { MAX_ARROWS, MAX_STATES, type StoryView } from '../../room/lesson/story.ts';
import type { Flight } from '../../node/trace/messages.ts';
import type { NoteEvent, TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { AnyLab, AnyLabTypes, Group, Message, Past, Report, PlayerView, Story, Groups } from './lab.ts';
import { CAUSE, causeOf } from './cause.ts';
import { REPORT_NOTE, reportIn } from './report.ts';
import { BODY, labelOf, recordedBody } from './label.ts';
import { type Diagram, WITH_VERDICT } from '../../room/lesson/diagram.ts';

/**
 * Explains why a round ended as it did, with a picture: a row for each node that matters, the
 * messages between them, and up to three moments with a sentence each. It's made when the round
 * ends, and saved with its result.
 */

/** A time span, and what `is` the case during it, such as a node's state. */
interface Interval<Is> {
  readonly is: Is;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

/** The link rules that a lab applied to its class, and since when. */
export interface AppliedRules {
  readonly at: Milliseconds;
  readonly links: readonly LinkRule[];
}

export interface TracedRound {
  readonly lab: AnyLab;
  readonly number: number;
  readonly settings: object;
  readonly trace: TraceIndex;
  readonly rules: readonly AppliedRules[];
  readonly nameOf: (id: NodeId) => string;
  /** If the round was simulated, what the simulator knows about a message. */
  readonly simulated?: (flight: Flight) => { readonly number: number; readonly arrivesAt: Milliseconds | null };
}

/** The story of the group with the most moments, or a sentence that says why this round has none. */
export function storyOf(round: TracedRound, groups: readonly Group<AnyLabTypes>[]): StoryView | string | null {
  const { lab, number, settings, trace } = round;
  const notes = trace.notesOf(lab.name).filter(({ detail }) => detail['round'] === number);
  const reported = groups.flatMap((group) => {
    const past = pastOf(round, notes, group[0].group);
    const story = past && lab.story(group, past, settings);
    return past && story ? [{ group, past, story }] : [];
  });
  const momentsOf = (story: Story<AnyLabTypes> | string) => (typeof story === 'string' ? 0 : story.moments.length);
  const [best] = reported.sort((a, b) => momentsOf(b.story) - momentsOf(a.story));
  if (best === undefined) return null;
  const { group, past, story } = best;
  if (typeof story === 'string') return story;
  // A time that nobody reported would stretch the picture back to 1970.
  if (!story.moments.every(([, at]) => Number.isFinite(at)))
    return 'Some reports got lost, so nobody knows why it ended like this.';
  // The picture may show nodes that have left since.
  const others = groups.flat().filter(({ id }) => !rowsOf(story).includes(id)).length;
  const otherSize = lab.groups && reported.find((each) => each.group.length !== group.length)?.story;
  const diagram = sideBySide(story.diagram, typeof otherSize === 'object' ? otherSize.diagram : undefined);
  const shown = group.filter(({ id }) => rowsOf(story).includes(id));
  const leavesOut = lab.leavesOut?.(groups as Groups<AnyLabTypes>, shown, settings);
  return { ...drawStory(round, group, past, { ...story, diagram }), ...(leavesOut && { leavesOut }), others };
}

/** A lab with groups of two sizes is about their difference, so its diagram shows one group of each. */
function sideBySide(first: Diagram | undefined, second: Diagram | undefined): Diagram | undefined {
  if (first?.kind !== 'holdings' || second?.kind !== 'holdings') return first;
  // The moments are about the first group.
  const others = second.panels.map((panel) => ({ ...panel, moment: WITH_VERDICT }));
  return { kind: 'holdings', panels: [...first.panels, ...others] };
}

/** A message can seem to have left this much later than the report that it led to. */
const CLOCK_ERROR_MS: Milliseconds = 50;

/** Null if nothing is known about this group in this round. */
function pastOf(
  { lab, trace, nameOf, simulated }: TracedRound,
  notes: readonly NoteEvent[],
  group: readonly NodeId[],
): Past<AnyLabTypes> | null {
  const events = notes.filter(({ node }) => group.includes(node));
  const [first] = events;
  if (first === undefined) return null;
  const flights = trace
    // In a class, the next round may follow.
    .flightsDuring(first.at, simulated ? Infinity : events.at(-1)!.at + CLOCK_ERROR_MS)
    .filter(({ protocol, from, to }) => protocol === lab.name && group.includes(from) && group.includes(to));
  const lateBy = clockCorrectionsOf(flights);
  const timed = flights
    .map((flight) => {
      const { number, arrivesAt } = simulated?.(flight) ?? { arrivesAt: flight.arrivesAt };
      const sentAt = flight.sentAt + lateBy(flight.from);
      return { flight, number, sentAt, arrivesAt: arrivesAt && Math.max(arrivesAt + lateBy(flight.to), sentAt) };
    })
    .sort((a, b) => a.sentAt - b.sentAt);

  /** By receiver and cause. A sender's numbers begin again when it restarts, so several may share a key. */
  const sentSoFar = new Map<string, Message<AnyLabTypes>[]>();
  const messageBehind = (id: NodeId, cause: unknown, at: Milliseconds) =>
    sentSoFar.get(`${id} ${cause}`)?.findLast(({ sentAt }) => sentAt <= at + CLOCK_ERROR_MS) ?? null;
  // A message can only name an earlier one as its cause, so even lies make no cycle.
  const messages = timed.map(({ flight: { from, to, kind: type, send }, number, sentAt, arrivesAt }) => {
    const cause = messageBehind(from, send.detail?.[CAUSE], sentAt);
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
    };
    const key = `${to} ${causeOf(from, send.message)}`;
    sentSoFar.set(key, [...(sentSoFar.get(key) ?? []), message]);
    return message;
  });

  const reportedSoFar = new Map<NodeId, object>();
  const reports: Report<AnyLabTypes>[] = [];
  for (const { node: id, at: recordedAt, kind, detail } of events) {
    const fields = kind === REPORT_NOTE ? reportIn(detail, lab) : null;
    if (fields === null) continue;
    const reported = { ...reportedSoFar.get(id), ...fields };
    reportedSoFar.set(id, reported);
    const at = recordedAt + lateBy(id);
    reports.push({ id, at, reported, cause: messageBehind(id, detail[CAUSE], at) });
  }
  reports.sort((a, b) => a.at - b.at);
  return { messages, reports, nameOf };
}

/** Enough passes for a chain of messages through a class. */
const PASSES = 4;

/**
 * How much later each node's events must have happened than they seem to have. We only know the nodes' clocks
 * to a few milliseconds, so a message can seem to arrive before it was sent.
 */
function clockCorrectionsOf(flights: readonly Flight[]): (id: NodeId) => Milliseconds {
  const delays = new Map<NodeId, Milliseconds>();
  const of = (id: NodeId) => delays.get(id) ?? 0;
  for (let pass = 0; pass < PASSES; pass++)
    for (const { from, to, sentAt, arrivesAt } of flights) {
      const earlyBy = arrivesAt === null ? 0 : sentAt + of(from) - arrivesAt - of(to);
      if (earlyBy > 0) delays.set(to, of(to) + earlyBy);
    }
  return of;
}

/** How much is drawn before the first moment and after the last one, as a share of the time between them. */
const MARGIN_BEFORE = 0.2;
const MARGIN_AFTER = 0.3;

/** Events this close together count as simultaneous. */
const AT_ONCE_MS: Milliseconds = 5;

/** The picture covers at least this long, even if its moments are closer together. */
const MIN_LENGTH_MS: Milliseconds = 20;

/** @param group what is known about its nodes, for the parts that a lab reveals */
export function drawStory(
  round: Pick<TracedRound, 'rules' | 'nameOf'> & {
    readonly lab: Pick<AnyLab, 'badge' | 'reveals' | 'labels'>;
    readonly trace: Pick<TraceIndex, 'runStatesDuring'>;
  },
  group: readonly PlayerView<AnyLabTypes>[],
  past: Past<AnyLabTypes>,
  story: Story<AnyLabTypes>,
): Omit<StoryView, 'others'> {
  const { lab, trace, nameOf } = round;
  const who = rowsOf(story);
  const { from, to } = spanOf(story);
  const at = (time: Milliseconds) => Math.round(10 * (Math.min(to, Math.max(from, time)) - from)) / 10;
  const within = <Is>(all: readonly Interval<Is>[]) =>
    all
      .map((one) => ({ is: one.is, from: at(one.from), to: at(one.to) }))
      // Leave out states that are outside the picture, or too short to see.
      .filter((one) => one.from < one.to);
  const rows = who.map((id, row) => {
    // Phones sleep all the time. Only a pause during one of its moments has to do with the story.
    const belongsToStory = ({ is, from: since, to: until }: Interval<'paused' | 'down'>) =>
      is === 'down' ||
      story.moments.some(([by, time]) => by === id && time >= since - AT_ONCE_MS && time <= until + AT_ONCE_MS);
    const rests = trace
      .runStatesDuring(id, -Infinity, to)
      .flatMap(({ state, ...interval }) => {
        if (state !== 'paused' && state !== 'crashed') return [];
        return { is: state === 'paused' ? state : ('down' as const), ...interval };
      })
      .filter(belongsToStory);
    const shows = story.shows ?? ((_id, reported) => lab.badge?.(reported) ?? null);
    const states = statesOf(shows, past, who, id, to).flatMap((state) => {
      const down = rests.find(({ is, from: since }) => is === 'down' && since >= state.from && since < state.to);
      if (down === undefined) return state;
      // A node that is down believes nothing, until it reports again.
      const again = past.reports.find((report) => report.id === id && report.at >= down.to);
      const before = { ...state, to: down.from };
      return again && again.at < state.to ? [before, { ...state, from: again.at }] : before;
    });
    const given = story.who[row]!;
    // The node isn't in `group` if it has left the class.
    const seen = group.find((each) => each.id === id);
    const part = typeof given === 'string' ? ((seen && lab.reveals?.(seen.secret)) ?? null) : given[1];
    return {
      id,
      name: nameOf(id),
      part,
      states: within(states).slice(0, MAX_STATES),
      rests: within(rests).slice(0, MAX_STATES),
    };
  });
  const isDrawn = drawnIn(story);
  const arrows = story.messages.flatMap((message) => {
    if (!isDrawn(message)) return [];
    const { sentAt, arrivesAt } = message;
    // If a node lost several messages at the same time, one arrow is enough, except in a simulated round, where a
    // student may select each.
    const isLostWithIt = ({ from: other, sentAt: then, arrivesAt: arrival }: Message<AnyLabTypes>) =>
      arrival === null && other === message.from && Math.abs(then - sentAt) < AT_ONCE_MS;
    if (arrivesAt === null && message.number === undefined && story.messages.find(isLostWithIt) !== message) return [];
    const role = roleOf(story, message);
    return {
      from: who.indexOf(message.from),
      to: who.indexOf(message.to),
      says: labelOf(lab, message),
      sentAt: at(sentAt),
      arrivesAt: arrivesAt === null ? null : at(arrivesAt),
      ...(role && { role }),
      ...(message.number !== undefined && { number: message.number }),
    };
  });
  const cut = story.cut && {
    says: story.cut.says,
    at: who.map((id) => {
      const time = story.cut?.at.find(([looked]) => looked === id)?.[1];
      return time === undefined ? null : at(time);
    }),
  };
  return {
    ...(cut && { cut }),
    ...(story.diagram && { diagram: story.diagram }),
    lastsMs: at(to),
    rows,
    arrows: arrows.slice(0, MAX_ARROWS),
    splits: within(splitsOf(round, past, who, to)),
    moments: story.moments
      .toSorted(([, a], [, b]) => a - b)
      .map(([id, time, says]) => ({
        row: who.indexOf(id),
        at: at(time),
        says,
      })),
  };
}

function roleOf(story: Story<AnyLabTypes>, message: Message<AnyLabTypes>): 'key' | 'wrong' | null {
  if (story.wrongMessages?.includes(message)) return 'wrong';
  return story.keyMessages?.includes(message) ? 'key' : null;
}

const rowsOf = ({ who }: Story<AnyLabTypes>): readonly NodeId[] =>
  who.map((one) => (typeof one === 'string' ? one : one[0]));

/** @returns whether a story's picture has an arrow for a message */
export function drawnIn(story: Story<AnyLabTypes>): (message: Message<AnyLabTypes>) => boolean {
  const who = rowsOf(story);
  const { from, to } = spanOf(story);
  return (message) =>
    who.includes(message.from) &&
    who.includes(message.to) &&
    (message.arrivesAt ?? message.sentAt) > from &&
    message.sentAt < to;
}

/**
 * From a little before the first moment until a little after the last one. If possible, that includes the
 * message that led to the first moment, and the one that followed the last.
 */
function spanOf({ messages, moments, span }: Story<AnyLabTypes>) {
  if (span) return span;
  const inOrder = moments.toSorted(([, a], [, b]) => a - b);
  const [[first, begins], [last, ends]] = [inOrder[0]!, inOrder.at(-1)!];
  const length = Math.max(MIN_LENGTH_MS, ends - begins);
  const cause = messages.findLast(({ to, arrivesAt }) => to === first && arrivesAt !== null && arrivesAt <= begins);
  const effect = messages.find(({ from, sentAt }) => from === last && sentAt >= ends);
  const marginFor = (messageMs: Milliseconds | undefined, share: number) =>
    share * length + (messageMs !== undefined && messageMs < length ? messageMs : 0);
  return {
    from: begins - marginFor(cause && begins - cause.sentAt, MARGIN_BEFORE),
    to: ends + marginFor(effect && (effect.arrivesAt ?? effect.sentAt) - ends, MARGIN_AFTER),
  };
}

/** The states shown for a node, and when. */
function statesOf(
  shows: NonNullable<Story<AnyLabTypes>['shows']>,
  { reports }: Past<AnyLabTypes>,
  who: readonly NodeId[],
  id: NodeId,
  end: Milliseconds,
): readonly Interval<string>[] {
  const states: { is: string; from: Milliseconds; to: Milliseconds }[] = [];
  let last: string | null = null;
  for (const { id: by, at, reported } of reports) {
    if (by !== id || at > end) continue;
    const is = shows(id, reported, who);
    if (is === last) continue;
    if (last !== null) states.at(-1)!.to = at;
    if (is !== null) states.push({ is, from: at, to: end });
    last = is;
  }
  return states;
}

/** Nodes get new link rules from the server within this time, and so does the teacher’s page. */
const RULES_ARRIVE_WITHIN_MS: Milliseconds = 600;

/** When the lab's own rules let nothing through between two neighbouring rows. */
function splitsOf(
  { rules }: Pick<TracedRound, 'rules'>,
  { messages }: Past<AnyLabTypes>,
  who: readonly NodeId[],
  end: Milliseconds,
): readonly Interval<number>[] {
  return who.slice(1).flatMap((below, row) => {
    const isCut = ({ links }: AppliedRules, a = who[row], b = below) =>
      links.some(({ from, to, blackhole }) => blackhole === true && from === a && to === b);
    const crossing = messages.filter(
      ({ from, to }) => who.includes(from) && who.includes(to) && who.indexOf(from) <= row !== who.indexOf(to) <= row,
    );
    const splits: Interval<number>[] = [];
    rules.forEach((each, i) => {
      if (!isCut(each) || (i > 0 && isCut(rules[i - 1]!))) return;
      const healed = rules.slice(i).find((later) => !isCut(later))?.at ?? Infinity;
      // Messages show more exactly when the split really began and ended.
      const lost = crossing.find(
        ({ sentAt, arrivesAt }) => arrivesAt === null && sentAt >= each.at - RULES_ARRIVE_WITHIN_MS,
      );
      const from = Math.min(lost?.sentAt ?? Infinity, each.at + RULES_ARRIVE_WITHIN_MS);
      // The nodes in the picture may not talk for a while after the split. Others already
      // do, which shows that it's over.
      const through = messages.find(
        ({ from: a, to: b, sentAt, arrivesAt }) =>
          arrivesAt !== null && sentAt > Math.max(from, healed) && isCut(each, a, b),
      );
      splits.push({ is: row, from, to: Math.min(end, healed === Infinity ? end : (through?.sentAt ?? healed)) });
    });
    return splits;
  });
}

/** All messages between two nodes, in either direction. */
export const messagesBetween = (
  { messages }: Past<AnyLabTypes>,
  a: NodeId,
  b: NodeId,
): readonly Message<AnyLabTypes>[] =>
  messages.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
