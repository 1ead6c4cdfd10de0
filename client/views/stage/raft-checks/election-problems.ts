import type { RaftInvariant } from '#src/protocols/raft/invariants.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import { asSentence, shortNameList } from '../../words/sentences.ts';
import type { ElectionWatch } from './election-watch.ts';

/**
 * One line of `ElectionProblems.svelte`: competing leaders, a violated invariant of Raft, or the failure of a Raft that
 * a student has written.
 */
export interface ProblemLine {
  readonly key: string;
  readonly text: string;
  /** False for competing leaders, which alone violate no rule of Raft. */
  readonly isAlarm: boolean;
  /** The violated rule in words, if there is one. */
  readonly rule: string | null;
  /** When the problem began or became evident. Null if no event shows that. */
  readonly since: Milliseconds | null;
  /** The events that show the problem, the oldest first. */
  readonly events: readonly TraceEvent[];
}

/** The lines lie over the picture of the class's nodes, and more would hide it. */
export const MAX_LINES = 4;

export const RULE_WORDS: { readonly [Rule in RaftInvariant]: string } = {
  'one leader a term': 'a term has one leader at most',
  'terms do not fall': 'terms never go back',
  'one vote a term': 'everybody has one vote a term',
  'logs match': 'equal places in two logs mean equal logs up to there',
  'the committed stays': 'what is committed stays',
  'state machines agree': 'the same entries make the same store everywhere',
};

/** Competing leaders come first, then failures of a student's Raft, then violations. Each kind has its newest first. */
export function problemLines(
  { nodes, at }: Pick<ClassMoment, 'nodes' | 'at'>,
  watch: ElectionWatch,
  nameOf: (id: string) => string,
  hidden: Hidden,
): ProblemLine[] {
  const evidentViolations = watch.findingsAt(at);
  const leaders = nodes.filter(({ electionState }) => electionState?.role === 'leader').map(({ id }) => id);
  // If the leaders share a term, that's a violation, and has a line already.
  const isAlreadyReported = evidentViolations.some(
    ({ rule, events }) => rule === 'one leader a term' && leaders.every((id) => events.some(({ node }) => node === id)),
  );
  const violationLines = evidentViolations.map(({ rule, describe, since, events }, i) => ({
    key: `${since} ${i} ${rule}`,
    // A headline has no full stop.
    text: asSentence(describe(nameOf)).slice(0, -1),
    isAlarm: true,
    rule: RULE_WORDS[rule],
    since,
    events: events.toSorted((a, b) => a.at - b.at),
  }));
  const failureLines = watch.failuresAt(at).map(({ node, at: since, detail }, i) => ({
    key: `stopped ${since} ${i}`,
    text: `The student’s Raft stopped in ${nameOf(node)}’s tab, which runs our own now. ${shownWords(hidden, node, String(detail['problem']))}`,
    isAlarm: true,
    rule: null,
    since,
    events: [],
  }));
  const alarms = [...failureLines, ...violationLines];
  return leaders.length < 2 || isAlreadyReported ? alarms : [competingLeaders(leaders, watch, at, nameOf), ...alarms];
}

/** Several nodes lead, each in its own term. At least one of them hasn't heard yet that it was replaced. */
function competingLeaders(
  leaders: readonly NodeId[],
  watch: ElectionWatch,
  time: Milliseconds,
  nameOf: (id: string) => string,
): ProblemLine {
  const roleEvents = leaders
    .map((id) => watch.roleEventAt(id, time))
    .filter((event) => event !== undefined)
    .sort((a, b) => a.at - b.at);
  // The problem began when the second node became leader, so the two earliest events show it.
  const events = roleEvents.slice(0, 2);
  return {
    key: `now ${leaders.join()}`,
    text: `${NUMBER_WORDS[leaders.length] ?? leaders.length} leaders: ${shortNameList(leaders.map(nameOf))}`,
    isAlarm: false,
    rule: null,
    since: events[1]?.at ?? null,
    events,
  };
}

const NUMBER_WORDS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight'];
