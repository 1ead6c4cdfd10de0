import * as v from 'valibot';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import {
  pickRandom,
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

/** The messages need no content: each node has one post, so the sender says which post is meant. */
const messages = defineMessages({
  write: { body: {}, answer: {} },
  read: { body: {}, answer: { hasPost: v.boolean() } },
});

const reports = {
  /** The authors whose posts this node keeps. */
  keptAuthors: v.array(v.string()),
  /** The read quorum: how many replicas this node asks at each reload. */
  readQuorum: v.number(),
  /** For each reload, how many of the replicas that it asked had the post. */
  hitCounts: v.array(v.number()),
};

export type LabTypes = {
  settings: {
    /** How many replicas have a post when its author first reloads. */
    has: number;
    /** A reload asks random replicas, or the same ones, or random ones and repairs those without the post. */
    reloads: 'ask any' | 'ask the same' | 'repair';
  };
  /** Each student chooses their read quorum. */
  choices: { count: number };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** A reload is a read: an author looks for their own post. Each author reloads this many times. */
export const RELOADS = 10;
const RELOAD_EVERY_MS: Milliseconds = 1_000;
const CHOOSE_WITHIN_MS: Milliseconds = 15_000;

export const REPLICAS = 5;

/** How many replicas a reload asks with read repair. A single replica couldn't be compared with another. */
export const REPAIR_QUORUM = 2;

/** The nodes that keep this author's post: the next five in the group. A small class has fewer. */
export function replicasOf(group: readonly NodeId[], author: NodeId): readonly NodeId[] {
  const place = group.indexOf(author);
  return [...group.slice(place + 1), ...group.slice(0, place)].slice(0, REPLICAS);
}

/**
 * Quorums and read repair, as in Dynamo (DeCandia et al., 2007). Each node writes one post to some of its replicas, and
 * then reads it again and again. Left out: new versions of a post, and its spreading to the other replicas in the
 * background.
 */
export const quorum: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { settings } = host;
  const replicas = replicasOf(host.group, host.self);
  const random = () => host.random();
  const randomReplicas = (count: number) => shuffled(replicas, random).slice(0, count);

  const storedAuthors = new Set<NodeId>();
  const hitCounts: number[] = [];

  const post = (readQuorum: number): void => {
    host.report({ readQuorum });
    const askedIds = randomReplicas(readQuorum);
    // With 'ask any', the first reload is the worst case: the post goes to the replicas that it won't ask, and only
    // then to those that it will.
    const unaskedIds = shuffled(replicas, random).filter((id) => !askedIds.includes(id));
    const holders =
      settings.reloads === 'ask any'
        ? [...unaskedIds, ...askedIds].slice(0, settings.has)
        : randomReplicas(settings.has);
    host.callWithRetry(holders, 'write', {}, () => reload(askedIds));
  };

  /**
   * The read quorums that this student can choose from. With 'ask any', the first two nodes get only one each, so that
   * a class sees a miss and a hit: one asks as many replicas as lack the post, and the other asks one more.
   */
  const countsToChoose = (): readonly number[] => {
    const place = host.group.indexOf(host.self);
    const lackingCount = replicas.length - settings.has;
    const isAssigned = settings.reloads === 'ask any' && lackingCount > 0 && place < 2;
    return isAssigned ? [lackingCount + place] : replicas.map((_id, i) => i + 1);
  };

  const reload = (askedIds: readonly NodeId[]): void => {
    host.callWithRetry(askedIds, 'read', {}, (answers) => {
      const lacking = askedIds.filter((id) => !answers.get(id)?.hasPost);
      const isFound = lacking.length < askedIds.length;
      hitCounts.push(askedIds.length - lacking.length);
      host.report({ hitCounts });
      if (hitCounts.length === RELOADS) return;
      if (isFound && settings.reloads === 'repair') host.callWithRetry(lacking, 'write', {}, () => {});
      const nextIds = settings.reloads === 'ask the same' ? askedIds : randomReplicas(askedIds.length);
      host.after(RELOAD_EVERY_MS, () => reload(nextIds));
    });
  };

  return {
    start() {
      host.report({ keptAuthors: [] });
      if (settings.reloads === 'repair') return post(REPAIR_QUORUM);
      const counts = countsToChoose();
      // If the student doesn't choose in time, chance does.
      const otherwise = () => pickRandom(counts, random);
      host.choose('count', counts, post, { withinMs: CHOOSE_WITHIN_MS, otherwise });
    },
    write(author, _body, answer) {
      storedAuthors.add(author);
      host.report({ keptAuthors: [...storedAuthors] });
      answer({});
    },
    read: (author, _body, answer) => answer({ hasPost: storedAuthors.has(author) }),
  };
}
