import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type {
  Concept,
  PlayerGroup,
  Message,
  GroupHistory,
  PlayerView,
  Story,
  StoryBuilder,
  ArrowLabels,
} from '../../../lesson/lab-kit/lab.ts';
import { replicasOf, type LabTypes, RELOADS } from './quorum.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';

/**
 * Explains a finished round of the quorum lab with a timeline of one post, and up to three `moments`: each a node, a
 * time and a sentence. The setting `has` is how many replicas get a post at first, and `reloads` is how its author then
 * reads it. Nodes report `keptAuthors`, whose posts they store, and `hitCounts`, which says for each of their reloads
 * how many replicas had the post.
 */

const MAX_SHOWN_NODES = 5;

/** The authors whose replicas are all still in the class. */
export const intactAuthors = (players: PlayerGroup<LabTypes>) =>
  players.filter(({ id, group }) => replicasOf(group, id).every((other) => players.some((node) => node.id === other)));

/** One read of a post by its author. */
interface Reload {
  /** When the last answer had arrived. */
  readonly at: Milliseconds;
  /** The replicas that were asked and had the post, and those that were asked and didn't. */
  readonly holders: readonly NodeId[];
  readonly nonHolders: readonly NodeId[];
  readonly messages: readonly Message<LabTypes>[];
}

interface Author {
  readonly name: string;
  readonly reloads: readonly Reload[];
  /** How many others keep the post, and how many of them didn't have it at first. */
  readonly replicaCount: number;
  readonly lackingCount: number;
  readonly nameOf: GroupHistory<LabTypes>['nameOf'];
}

/** One or two reloads that show what the setting `reloads` teaches, each with a sentence. Empty if none does. */
type CaptionedReloads = readonly (readonly [reload: Reload, says: string])[];

/** Finds a reload that missed the post and a next one that found it, or else one that asked enough to be sure. */
function staleReadExamples({ name, reloads, replicaCount, lackingCount, nameOf }: Author): CaptionedReloads {
  const missIndex = reloads.findIndex(({ holders }, i) => holders.length === 0 && reloads[i + 1]?.holders.length);
  const [miss, hit] = [reloads[missIndex], reloads[missIndex + 1]];
  const [firstLacking, ...otherLacking] = miss?.nonHolders ?? [];
  if (miss && hit && firstLacking) {
    const askedText =
      otherLacking.length === 0
        ? `${nameOf(firstLacking)}, who didn’t have the post`
        : `${otherLacking.length + 1} others, but none of them had the post`;
    return [
      [miss, `${name} reloaded, and asked ${askedText}. It was gone.`],
      [hit, `The next reload asked ${nameOf(hit.holders[0]!)}, who had the post. It was back.`],
    ];
  }
  const [first] = reloads;
  const askedCount = first ? first.holders.length + first.nonHolders.length : 0;
  if (!first || askedCount <= lackingCount) return [];
  const reasonText =
    lackingCount === 0 ? `All ${replicaCount} had the post` : `Only ${lackingCount} didn’t have the post`;
  return [
    [
      first,
      `${name} reloaded, and asked ${askedCount} of ${replicaCount} others. ${reasonText}, so it was sure to be found.`,
    ],
  ];
}

/** Shows that reloads which ask the same replicas keep finding the post. */
function monotonicExamples({ name, reloads, nameOf }: Author): CaptionedReloads {
  const [first, second] = reloads;
  const holder = first?.holders[0];
  if (!first || !second || !holder) return [];
  return [
    [first, `${name} reloaded, and asked ${nameOf(holder)}, who had the post.`],
    [second, `All other reloads asked ${nameOf(holder)} again, so the post never disappeared.`],
  ];
}

/** Finds the first and the last reload that passed the post on. */
function repairExamples({ name, reloads, replicaCount, lackingCount, nameOf }: Author): CaptionedReloads {
  // The last reload repairs nothing.
  const repairs = reloads.slice(0, -1).filter((reload) => reload.holders.length > 0 && reload.nonHolders.length > 0);
  const [first, last] = [repairs[0], repairs.at(-1)];
  if (!first || !last) return [];
  const [holderName, repairedName] = [nameOf(first.holders[0]!), nameOf(first.nonHolders[0]!)];
  const repairText = `${name} reloaded, and asked ${holderName} and ${repairedName}. Only ${holderName} had the post, so ${name} passed it on to ${repairedName}.`;
  const holderCount = replicaCount - lackingCount + repairs.length;
  const endText = `Now ${holderCount === replicaCount ? `all ${replicaCount}` : `${holderCount} of ${replicaCount}`} had it.`;
  if (first === last) return [[first, `${repairText} ${endText}`]];
  return [
    [first, repairText],
    [last, `Later, ${nameOf(last.nonHolders[0]!)} got it in the same way. ${endText}`],
  ];
}

const EXAMPLE_FINDERS = { 'ask any': staleReadExamples, 'ask the same': monotonicExamples, repair: repairExamples };

export const story: StoryBuilder<LabTypes> = (all, history, { has, reloads: strategy }): Story<LabTypes> | string => {
  const { messages, nameOf } = history;
  const candidates = intactAuthors(all).flatMap((author) => {
    const { id, group } = author;
    const replicaCount = replicasOf(group, id).length;
    const lackingCount = Math.max(0, replicaCount - has);
    const writes = messages.filter(({ type, from }) => type === 'write' && from === id);
    const reloads = reloadsOf(author, history);
    const examples = EXAMPLE_FINDERS[strategy]({ name: nameOf(id), reloads, replicaCount, lackingCount, nameOf });
    const [firstWrite, firstExample] = [writes[0], examples[0]?.[0]];
    if (!firstWrite || !firstExample) return [];
    // The author with the lowest rank is shown. That favours early reloads, misses that asked many replicas, and hits
    // that asked few.
    const rank =
      firstExample.holders.length === 0
        ? reloads.indexOf(firstExample) - RELOADS * firstExample.nonHolders.length
        : reloads.indexOf(firstExample) + firstExample.messages.length;
    return [
      {
        id,
        rank,
        examples,
        writes,
        postedAt: firstWrite.sentAt,
        postText: `${nameOf(id)}’s post first reached ${replicaCount - lackingCount} of ${replicaCount} others.`,
      },
    ];
  });
  const [best] = candidates.sort((a, b) => a.rank - b.rank);
  if (!best) return 'Nobody’s post shows it clearly this time. Play it again.';

  const { id, examples, writes, postedAt, postText } = best;
  const shownReloads = examples.map(([reload]) => reload);
  const askedIds = shownReloads.flatMap(({ holders, nonHolders }) => [...nonHolders, ...holders.slice(0, 1)]);
  return {
    shownNodes: [id, ...new Set(askedIds)].slice(0, MAX_SHOWN_NODES),
    messages: [...writes, ...shownReloads.flatMap((reload) => reload.messages)],
    diagram:
      strategy === 'ask any' ? replicasDiagram(replicasOf(all[0].group, id), writes, shownReloads, nameOf) : undefined,
    stateLabel: (rowId, { hitCounts, keptAuthors }) => {
      if (rowId !== id) return keptAuthors?.includes(id) ? 'has the post' : 'no post';
      return hitCounts?.length ? (hitCounts.at(-1) === 0 ? 'no post' : 'sees the post') : null;
    },
    moments: [[id, postedAt, postText], ...examples.map(([{ at }, text]) => [id, at, text] as const)],
  };
};

/** One author's reloads, rebuilt from the round's messages and reports. Messages about other posts are left out. */
function reloadsOf({ id, reported }: PlayerView<LabTypes>, { messages, reports }: GroupHistory<LabTypes>) {
  const endOfReload = (number: number) =>
    reports.find((report) => report.id === id && report.reported.hitCounts?.length === number)?.at ?? -Infinity;
  return (reported.hitCounts ?? []).map((_count, i): Reload => {
    const [since, at] = [endOfReload(i), endOfReload(i + 1)];
    const hadPost = (replica: NodeId) =>
      reports.findLast((report) => report.id === replica && report.at < at)?.reported.keptAuthors?.includes(id) ===
      true;
    const reloadMessages = messages.filter(({ sentAt }) => sentAt > since && sentAt <= at);
    const questions = reloadMessages.filter(({ type, from }) => type === 'read' && from === id);
    const answers = reloadMessages.filter(({ type, to }) => type === 'read-answer' && to === id);
    const asked = [...new Set(questions.map(({ to }) => to))];
    return {
      at,
      holders: asked.filter(hadPost),
      nonHolders: asked.filter((replica) => !hadPost(replica)),
      messages: [...questions, ...answers],
    };
  });
}

/**
 * A table of which replicas have a post, and whom each reload asked. `shownFromMoment` hides a cell until the projector
 * reaches the moment with that index.
 */
function replicasDiagram(
  replicas: readonly NodeId[],
  writes: readonly Message<LabTypes>[],
  reloads: readonly Reload[],
  nameOf: GroupHistory<LabTypes>['nameOf'],
): Diagram {
  const hasPost = (id: NodeId) => writes.some(({ to }) => to === id);
  const lackingCount = replicas.filter((id) => !hasPost(id)).length;
  const answerCell = (id: NodeId, { holders, nonHolders }: Reload, moment: number) => {
    if (holders.includes(id)) return shownFromMoment(moment, highlightedEntry('has it'));
    return nonHolders.includes(id) ? shownFromMoment(moment, wrongEntry('doesn’t have it')) : null;
  };
  return tableDiagram({
    title: '',
    columns: [
      'Has the post?',
      ...reloads.map((_reload, nth) => (nth === 0 ? 'One reload asks' : 'The next reload asks')),
    ],
    rows: replicas.map((id) =>
      tableRow(
        nameOf(id),
        shownFromMoment(0, hasPost(id) ? plainEntry('yes') : missingEntry('not yet')),
        ...reloads.map((reload, nth) => answerCell(id, reload, nth + 1)),
      ),
    ),
    totals: [
      `${replicas.length - lackingCount} of ${replicas.length}`,
      ...reloads.map(({ holders }) => (holders.length > 0 ? 'The post is there' : 'The post is gone')),
    ],
    verdict:
      lackingCount === 0
        ? 'All have the post, so asking one is enough.'
        : `You may happen to ask only the ${lackingCount} without the post. Ask ${lackingCount + 1}, and one of them must have it.`,
  });
}

const dynamoSection = (section: string) => ({
  linkTitle: `DeCandia et al., Dynamo, section ${section}, 2007`,
  href: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
});

export const concept = ({ reloads }: LabTypes['settings']): Concept =>
  ({
    'ask any': {
      name: 'a stale read',
      definition: 'you get an old answer, because the copies that you asked aren’t up to date yet',
      ...dynamoSection('4.5'),
    },
    'ask the same': {
      name: 'monotonic reads',
      linkTitle: 'Consistency models, by Jepsen',
      href: 'https://jepsen.io/consistency/models/monotonic-reads',
    },
    repair: { name: 'read repair', ...dynamoSection('5') },
  })[reloads];

export const labels: ArrowLabels<LabTypes> = {
  write: 'my post',
  read: 'have it?',
  'read-answer': ({ hasPost }) => (hasPost ? 'yes' : 'no'),
};
