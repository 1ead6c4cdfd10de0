import type { AnyLabTypes } from '../../../lesson/lab-kit/protocol.ts';
import type { Message } from '../../../lesson/lab-kit/history.ts';
import type { MessageLooks } from '../../../lesson/lab-kit/look.ts';
import { drawTimeline, type Story, type DrawnHistory } from '../../../lesson/lab-kit/story.ts';
import { MAX_ARROWS, type Timeline } from '../../../room/activity/timeline.ts';
import type { WhatIfResult } from '../../../simulator/what-if/what-if.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { RaftFact } from './facts.ts';
import type { RaftMessage } from './group.ts';
import type { RaftRun } from './play.ts';

/**
 * Draws a run of a student's Raft as a timeline (a space-time diagram), with the code that draws the rounds of labs. A
 * run is recorded as facts: observable events, such as `leads`, an `append` that a leader has sent. The timeline
 * centres on its moments: the few facts that show how a rule of Raft was broken, each paired with a caption.
 */

/** The least time that is drawn before the first moment and after the last one. */
const MIN_MARGIN_MS: Milliseconds = 60;

/** How much is drawn before the first moment and after the last one, as a share of the time between them. */
const MARGIN_SHARE = 0.12;

const yesOrNo = ({ isYes }: Pick<RaftMessage, 'isYes'>) => (isYes ? 'yes' : 'no');
const labels: MessageLooks<AnyLabTypes> = {
  vote: 'vote?',
  append: 'append',
  command: 'command',
  'vote-answer': yesOrNo,
  'append-answer': yesOrNo,
  'command-answer': yesOrNo,
};

/** Null if there's nothing to show, because no rule was broken and no node ever led. */
export function counterexampleOf({ brokenRule, facts, group, nameOf }: RaftRun): Timeline | null {
  // If no rule was broken, the timeline shows the last moment at which a node led.
  const lastAppend = facts.findLast(({ kind }) => kind === 'leads');
  const moments =
    brokenRule?.moments ?? (lastAppend ? [[lastAppend, `${nameOf(lastAppend.nodeId)} leads.`] as const] : []);
  if (moments.length === 0) return null;
  const times = moments.map(([{ at }]) => at);
  const [firstAt, lastAt] = [Math.min(...times), Math.max(...times)];
  const marginMs = Math.max(MIN_MARGIN_MS, MARGIN_SHARE * (lastAt - firstAt));
  const timeRange = { from: Math.max(0, firstAt - marginMs), to: lastAt + marginMs };
  const shownNodes = [...group.ids];
  const messagesInRange = group.messages.filter(
    ({ sentAt, arrivesAt }) => (arrivesAt ?? sentAt) > timeRange.from && sentAt < timeRange.to,
  );
  const messages = mostRelevant(messagesInRange, moments).map((sent): Message<AnyLabTypes> => ({
    ...sent,
    body: { isYes: sent.isYes },
  }));
  const history = { messages, reports: reportsOf(facts, nameOf), nameOf };
  const story: Story = {
    shownNodes,
    messages,
    timeRange,
    moments: moments.map(([{ nodeId, at }, caption]) => [nodeId, at, caption]),
    stateLabel: (_id, reported) => (reported as { label: string }).label,
  };
  // There's no real lab and no trace here, so `drawTimeline` gets only the parts of them that it reads.
  const trace = { runStatesDuring: (id: NodeId) => outagesOf(facts, id) };
  const timeline = drawTimeline({ lab: { look: { messages: labels } }, trace, rules: [], nameOf }, [], history, story);
  return { ...timeline, splits: splitsOf(group, timeRange), omittedNodeCount: 0 };
}

/**
 * The intervals in which the nodes of two neighbouring rows were cut off from each other in both directions. `value` is
 * the upper row. `cutHistory` has the blocked links after each change.
 */
function splitsOf(
  { cutHistory, ids }: RaftRun['group'],
  timeRange: { readonly from: Milliseconds; readonly to: Milliseconds },
) {
  const offsetOf = (time: Milliseconds) => Math.min(timeRange.to, Math.max(timeRange.from, time)) - timeRange.from;
  return ids.slice(1).flatMap((below, row) => {
    const above = ids[row]!;
    const isCut = ({ links }: (typeof cutHistory)[number]) =>
      links.has(`${above} ${below}`) && links.has(`${below} ${above}`);
    return cutHistory.flatMap((cut, i) => {
      if (!isCut(cut) || (i > 0 && isCut(cutHistory[i - 1]!))) return [];
      const [from, to] = [
        offsetOf(cut.at),
        offsetOf(cutHistory.slice(i).find((later) => !isCut(later))?.at ?? Infinity),
      ];
      return from < to ? [{ value: row, from, to }] : [];
    });
  });
}

/**
 * Chooses at most `MAX_ARROWS` messages. It leaves out `append`s and their answers first, because most are heartbeats,
 * and then the messages that are farthest from any moment.
 */
function mostRelevant(
  messages: readonly RaftMessage[],
  moments: readonly (readonly [RaftFact, string])[],
): readonly RaftMessage[] {
  if (messages.length <= MAX_ARROWS) return messages;
  const distance = ({ sentAt }: RaftMessage) => Math.min(...moments.map(([{ at }]) => Math.abs(at - sentAt)));
  const appendsLast = ({ type }: RaftMessage) => (type.startsWith('append') ? 1 : 0);
  const selected = messages
    .toSorted((a, b) => appendsLast(a) - appendsLast(b) || distance(a) - distance(b))
    .slice(0, MAX_ARROWS);
  return messages.filter((message) => selected.includes(message));
}

/** The labels on each node's row, which say that it leads, is a candidate, or has voted for another node. */
function reportsOf(facts: readonly RaftFact[], nameOf: (id: NodeId) => string): DrawnHistory['reports'] {
  return facts.flatMap((fact) => {
    const label =
      fact.kind === 'leads'
        ? `leads term ${fact.term}`
        : fact.kind === 'votes' && fact.candidate !== fact.nodeId
          ? `voted for ${nameOf(fact.candidate)}`
          : fact.kind === 'votes'
            ? `wants term ${fact.term}`
            : null;
    return label === null ? [] : [{ id: fact.nodeId, at: fact.at, reported: { label } }];
  });
}

/** The intervals in which a node was paused or down. */
function outagesOf(facts: readonly RaftFact[], id: NodeId) {
  const OUTAGE_ENDS = { pauses: 'resumes', crashes: 'restarts' } as const;
  const nodeFacts = facts.filter((fact) => fact.nodeId === id);
  return nodeFacts.flatMap(({ kind, at }, i) => {
    if (kind !== 'pauses' && kind !== 'crashes') return [];
    const end = nodeFacts.slice(i + 1).find((later) => later.kind === OUTAGE_ENDS[kind] || later.kind === 'crashes');
    const state = kind === 'pauses' ? ('paused' as const) : ('crashed' as const);
    return [{ state, from: at, to: end?.at ?? Infinity }];
  });
}

/**
 * Describes a run for the view ‘What if?’, in which a student picks one of its messages and has it lost, delayed or the
 * like. A lab has a sentence (`result`) and a short answer (`outcome`), but for Raft they're the same.
 */
export function whatIfOf(run: RaftRun): WhatIfResult {
  const { brokenRule, group, nameOf } = run;
  const result = brokenRule ? brokenRule.message : 'All rules were kept.';
  return {
    result,
    outcome: result,
    story: counterexampleOf(run),
    messages: group.messages.map(({ number, from, to, type, arrivesAt }) => ({
      number,
      type,
      from: nameOf(from),
      to: nameOf(to),
      lost: arrivesAt === null,
    })),
  };
}
