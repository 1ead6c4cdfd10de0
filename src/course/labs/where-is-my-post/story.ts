import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type {
  Concept,
  Group,
  Message,
  Past,
  PlayerView,
  Story,
  StoryBuilder,
  Labels,
} from '../../../lesson/lab-kit/lab.ts';
import { replicasOf, type LabTypes, RELOADS } from './quorum.ts';
import { holdings, marked, missing, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';

/** Nodes whose posts are kept by others that are all still here. */
export const authorsOf = (all: Group<LabTypes>) =>
  all.filter(({ id, group }) => replicasOf(group, id).every((other) => all.some((one) => one.id === other)));

interface Reload {
  readonly at: Milliseconds;
  /** Those it asked that had the post, and those that didn't. */
  readonly had: readonly NodeId[];
  readonly lacked: readonly NodeId[];
  readonly messages: readonly Message<LabTypes>[];
}

interface Author {
  readonly name: string;
  readonly reloads: readonly Reload[];
  /** How many others keep the post, and how many of them didn't have it at first. */
  readonly of: number;
  readonly lacked: number;
  readonly nameOf: Past<LabTypes>['nameOf'];
}

/** One or two reloads that show the point, and what to say about each. Empty if this author has none. */
type Scene = readonly (readonly [reload: Reload, says: string])[];

/** The post was gone, and came back. Or enough were asked to be sure. */
function flicker({ name, reloads, of, lacked, nameOf }: Author): Scene {
  const at = reloads.findIndex(({ had }, i) => had.length === 0 && reloads[i + 1]?.had.length);
  const [miss, hit] = [reloads[at], reloads[at + 1]];
  const [one, ...more] = miss?.lacked ?? [];
  if (miss && hit && one) {
    const whom =
      more.length === 0
        ? `${nameOf(one)}, who didn’t have the post`
        : `${more.length + 1} others, but none of them had the post`;
    return [
      [miss, `${name} reloaded, and asked ${whom}. It was gone.`],
      [hit, `The next reload asked ${nameOf(hit.had[0]!)}, who had the post. It was back.`],
    ];
  }
  const [first] = reloads;
  const asked = first ? first.had.length + first.lacked.length : 0;
  if (!first || asked <= lacked) return [];
  const why = lacked === 0 ? `All ${of} had the post` : `Only ${lacked} didn’t have the post`;
  return [[first, `${name} reloaded, and asked ${asked} of ${of} others. ${why}, so it was sure to be found.`]];
}

/** Every reload found what the first one had found. */
function steady({ name, reloads, nameOf }: Author): Scene {
  const [first, second] = reloads;
  const one = first?.had[0];
  if (!first || !second || !one) return [];
  return [
    [first, `${name} reloaded, and asked ${nameOf(one)}, who had the post.`],
    [second, `All other reloads asked ${nameOf(one)} again, so the post never disappeared.`],
  ];
}

/** The first and the last reload that passed the post on. */
function spread({ name, reloads, of, lacked, nameOf }: Author): Scene {
  const repairs = reloads.slice(0, -1).filter((one) => one.had.length > 0 && one.lacked.length > 0);
  const [first, last] = [repairs[0], repairs.at(-1)];
  if (!first || !last) return [];
  const [had, got] = [nameOf(first.had[0]!), nameOf(first.lacked[0]!)];
  const repaired = `${name} reloaded, and asked ${had} and ${got}. Only ${had} had the post, so ${name} passed it on to ${got}.`;
  const have = of - lacked + repairs.length;
  const end = `Now ${have === of ? `all ${of}` : `${have} of ${of}`} had it.`;
  if (first === last) return [[first, `${repaired} ${end}`]];
  return [
    [first, repaired],
    [last, `Later, ${nameOf(last.lacked[0]!)} got it in the same way. ${end}`],
  ];
}

const SCENES = { 'ask any': flicker, 'ask the same': steady, repair: spread };

export const story: StoryBuilder<LabTypes> = (all, past, { has, reloads: way }): Story<LabTypes> | string => {
  const { messages, nameOf } = past;
  const cases = authorsOf(all).flatMap((seen) => {
    const { id, group } = seen;
    const of = replicasOf(group, id).length;
    const lacked = Math.max(0, of - has);
    const writes = messages.filter(({ type, from }) => type === 'write' && from === id);
    const reloads = reloadsOf(seen, past);
    const scene = SCENES[way]({ name: nameOf(id), reloads, of, lacked, nameOf });
    const [post, shown] = [writes[0], scene[0]?.[0]];
    if (!post || !shown) return [];
    // The best example comes soon. If it's a miss, it has asked as many as a miss can, and otherwise few.
    const rank =
      shown.had.length === 0
        ? reloads.indexOf(shown) - RELOADS * shown.lacked.length
        : reloads.indexOf(shown) + shown.messages.length;
    return [
      {
        id,
        rank,
        scene,
        writes,
        postedAt: post.sentAt,
        says: `${nameOf(id)}’s post first reached ${of - lacked} of ${of} others.`,
      },
    ];
  });
  const [best] = cases.sort((a, b) => a.rank - b.rank);
  if (!best) return 'Nobody’s post shows it clearly this time. Play it again.';

  const { id, scene, writes, postedAt, says } = best;
  const shown = scene.map(([reload]) => reload);
  const asked = shown.flatMap(({ had, lacked }) => [...lacked, ...had.slice(0, 1)]);
  return {
    who: [id, ...new Set(asked)].slice(0, 5),
    messages: [...writes, ...shown.flatMap((reload) => reload.messages)],
    diagram: way === 'ask any' ? replicasDiagram(replicasOf(all[0].group, id), writes, shown, nameOf) : undefined,
    shows: (one, { found, keeps }) => {
      if (one !== id) return keeps?.includes(id) ? 'has the post' : 'no post';
      return found?.length ? (found.at(-1) === 0 ? 'no post' : 'sees the post') : null;
    },
    moments: [[id, postedAt, says], ...scene.map(([{ at }, text]) => [id, at, text] as const)],
  };
};

/** Nodes are also asked for other posts. Those messages are left out. */
function reloadsOf({ id, reported }: PlayerView<LabTypes>, { messages, reports }: Past<LabTypes>) {
  const endOf = (number: number) =>
    reports.find((one) => one.id === id && one.reported.found?.length === number)?.at ?? -Infinity;
  return (reported.found ?? []).map((_count, i): Reload => {
    const [since, at] = [endOf(i), endOf(i + 1)];
    const hasIt = (one: NodeId) =>
      reports.findLast((report) => report.id === one && report.at < at)?.reported.keeps?.includes(id) === true;
    const during = messages.filter(({ sentAt }) => sentAt > since && sentAt <= at);
    const questions = during.filter(({ type, from }) => type === 'read' && from === id);
    const answers = during.filter(({ type, to }) => type === 'read-answer' && to === id);
    const asked = [...new Set(questions.map(({ to }) => to))];
    return {
      at,
      had: asked.filter(hasIt),
      lacked: asked.filter((one) => !hasIt(one)),
      messages: [...questions, ...answers],
    };
  });
}

/** Which of its replicas have a post, and whom each reload asked. */
function replicasDiagram(
  replicas: readonly NodeId[],
  writes: readonly Message<LabTypes>[],
  reloads: readonly Reload[],
  nameOf: Past<LabTypes>['nameOf'],
): Diagram {
  const hasPost = (id: NodeId) => writes.some(({ to }) => to === id);
  const lacking = replicas.filter((id) => !hasPost(id)).length;
  const answerOf = (id: NodeId, { had, lacked }: Reload, moment: number) => {
    if (had.includes(id)) return shownAt(moment, marked('has it'));
    return lacked.includes(id) ? shownAt(moment, wrong('doesn’t have it')) : null;
  };
  return holdings({
    title: '',
    columns: [
      'Has the post?',
      ...reloads.map((_reload, nth) => (nth === 0 ? 'One reload asks' : 'The next reload asks')),
    ],
    rows: replicas.map((id) =>
      row(
        nameOf(id),
        shownAt(0, hasPost(id) ? plain('yes') : missing('not yet')),
        ...reloads.map((reload, nth) => answerOf(id, reload, nth + 1)),
      ),
    ),
    totals: [
      `${replicas.length - lacking} of ${replicas.length}`,
      ...reloads.map(({ had }) => (had.length > 0 ? 'The post is there' : 'The post is gone')),
    ],
    verdict:
      lacking === 0
        ? 'All have the post, so asking one is enough.'
        : `You may happen to ask only the ${lacking} without the post. Ask ${lacking + 1}, and one of them must have it.`,
  });
}

const dynamoSection = (section: string) => ({
  read: `DeCandia et al., Dynamo, section ${section}, 2007`,
  href: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
});

export const concept = ({ reloads }: LabTypes['settings']): Concept =>
  ({
    'ask any': {
      name: 'a stale read',
      more: 'you get an old answer, because the copies that you asked aren’t up to date yet',
      ...dynamoSection('4.5'),
    },
    'ask the same': {
      name: 'monotonic reads',
      read: 'Consistency models, by Jepsen',
      href: 'https://jepsen.io/consistency/models/monotonic-reads',
    },
    repair: { name: 'read repair', ...dynamoSection('5') },
  })[reloads];

export const labels: Labels<LabTypes> = {
  write: 'my post',
  read: 'have it?',
  'read-answer': ({ has }) => (has ? 'yes' : 'no'),
};
