import type { AnyLab, AnyLabTypes, Message, Past, Story, Labels } from '../../../lesson/lab-kit/lab.ts';
import { drawStory } from '../../../lesson/lab-kit/story.ts';
import { MAX_ARROWS, type StoryView } from '../../../room/lesson/story.ts';
import type { WhatIf } from '../../../simulator/what-if/what-if.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { RaftFact } from './facts.ts';
import type { ProjectRun } from './play.ts';

/** Draws a run like any round of the class. */

/** The least time that is drawn before the first moment and after the last one. */
const MIN_MARGIN_MS: Milliseconds = 60;

/** How much is drawn before the first moment and after the last one, as a share of the time between them. */
const MARGIN = 0.12;

const yesOrNo = ({ isYes }: Pick<SentMessage, 'isYes'>) => (isYes ? 'yes' : 'no');
const labels: Labels<AnyLabTypes> = {
  vote: 'vote?',
  append: 'append',
  command: 'command',
  'vote-answer': yesOrNo,
  'append-answer': yesOrNo,
  'command-answer': yesOrNo,
};

export function storyOf({ broken, facts, group, nameOf }: ProjectRun): StoryView | null {
  // If no rule was broken, the picture shows the last moment at which a node led.
  const last = facts.findLast(({ kind }) => kind === 'leads');
  const moments = broken?.moments ?? (last ? [[last, `${nameOf(last.id)} leads.`] as const] : []);
  if (moments.length === 0) return null;
  const times = moments.map(([{ at }]) => at);
  const [begins, ends] = [Math.min(...times), Math.max(...times)];
  const margin = Math.max(MIN_MARGIN_MS, MARGIN * (ends - begins));
  const span = { from: Math.max(0, begins - margin), to: ends + margin };
  const who = [...group.ids];
  const during = group.messages.filter(
    ({ sentAt, arrivesAt }) => (arrivesAt ?? sentAt) > span.from && sentAt < span.to,
  );
  const messages = mostRelevant(during, moments).map((sent): Message<AnyLabTypes> => ({
    ...sent,
    body: { isYes: sent.isYes },
  }));
  const past: Past<AnyLabTypes> = { messages, reports: reportsOf(facts, nameOf), nameOf };
  const story: Story<AnyLabTypes> = {
    who,
    messages,
    span,

    moments: moments.map(([{ id, at }, says]) => [id, at, says]),
    shows: (_id, reported) => (reported as { is: string }).is,
  };
  const trace = { runStatesDuring: (id: NodeId) => outagesOf(facts, id) };
  const drawn = drawStory({ lab: { labels } as AnyLab, trace, rules: [], nameOf }, [], past, story);
  return { ...drawn, splits: splitsOf(group, span), others: 0 };
}

/** When neighbouring rows couldn't reach each other at all. */
function splitsOf(
  { cuts, ids }: ProjectRun['group'],
  span: { readonly from: Milliseconds; readonly to: Milliseconds },
) {
  const at = (time: Milliseconds) => Math.min(span.to, Math.max(span.from, time)) - span.from;
  return ids.slice(1).flatMap((below, is) => {
    const above = ids[is]!;
    const isCut = ({ links }: (typeof cuts)[number]) =>
      links.has(`${above} ${below}`) && links.has(`${below} ${above}`);
    return cuts.flatMap((cut, i) => {
      if (!isCut(cut) || (i > 0 && isCut(cuts[i - 1]!))) return [];
      const [from, to] = [at(cut.at), at(cuts.slice(i).find((later) => !isCut(later))?.at ?? Infinity)];
      return from < to ? [{ is, from, to }] : [];
    });
  });
}

type SentMessage = ProjectRun['group']['messages'][number];

/** If there are too many messages, heartbeats are left out that no moment is about. */
function mostRelevant(
  all: readonly SentMessage[],
  moments: readonly (readonly [RaftFact, string])[],
): readonly SentMessage[] {
  if (all.length <= MAX_ARROWS) return all;
  const distance = ({ sentAt }: SentMessage) => Math.min(...moments.map(([{ at }]) => Math.abs(at - sentAt)));
  const isHeartbeat = ({ type }: SentMessage) => (type.startsWith('append') ? 1 : 0);
  const best = all
    .toSorted((a, b) => isHeartbeat(a) - isHeartbeat(b) || distance(a) - distance(b))
    .slice(0, MAX_ARROWS);
  return all.filter((message) => best.includes(message));
}

/** What's written on a node's line: whom it follows. */
function reportsOf(facts: readonly RaftFact[], nameOf: (id: NodeId) => string): Past<AnyLabTypes>['reports'] {
  return facts.flatMap((fact) => {
    const is =
      fact.kind === 'leads'
        ? `leads term ${fact.term}`
        : fact.kind === 'votes' && fact.for !== fact.id
          ? `voted for ${nameOf(fact.for)}`
          : fact.kind === 'votes'
            ? `wants term ${fact.term}`
            : null;
    return is === null ? [] : [{ id: fact.id, at: fact.at, reported: { is } }];
  });
}

/** The intervals in which a node was paused or down. */
function outagesOf(facts: readonly RaftFact[], id: NodeId) {
  const ENDS = { pauses: 'resumes', crashes: 'restarts' } as const;
  const own = facts.filter((fact) => fact.id === id);
  return own.flatMap(({ kind, at }, i) => {
    if (kind !== 'pauses' && kind !== 'crashes') return [];
    const end = own.slice(i + 1).find((one) => one.kind === ENDS[kind] || one.kind === 'crashes');
    const state = kind === 'pauses' ? ('paused' as const) : ('crashed' as const);
    return [{ state, from: at, to: end?.at ?? Infinity }];
  });
}

/** For ‘What if?’: the run and all of its messages. */
export function whatIfOf(run: ProjectRun): WhatIf {
  const { broken, group, nameOf } = run;
  const result = broken ? broken.says : 'All rules were kept.';
  return {
    result,
    outcome: result,
    story: storyOf(run),
    messages: group.messages.map(({ number, from, to, type, arrivesAt }) => ({
      number,
      type,
      from: nameOf(from),
      to: nameOf(to),
      lost: arrivesAt === null,
    })),
  };
}
