import * as v from 'valibot';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({ write: [{}, {}], read: [{}, { has: v.boolean() }] });

const reports = {
  /** The authors whose posts this node keeps. */
  keeps: v.array(v.string()),
  /** How many replicas its own reloads ask. */
  count: v.number(),
  /** For each reload, how many of them had the post. */
  found: v.array(v.number()),
};

export type LabTypes = {
  settings: {
    /** How many replicas have a post when its author first reloads. */
    has: number;
    reloads: 'ask any' | 'ask the same' | 'repair';
  };
  choices: { count: number };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const RELOADS = 10;
const PAUSE_MS: Milliseconds = 1_000;
const CHOOSE_WITHIN_MS: Milliseconds = 15_000;

export const REPLICAS = 5;

/** With one, there would be nobody to compare it with. */
export const REPAIR_ASKS = 2;

/** The nodes that keep this author's post: the next five in the group. A small class has fewer. */
export function replicasOf(group: readonly NodeId[], author: NodeId): readonly NodeId[] {
  const place = group.indexOf(author);
  return [...group.slice(place + 1), ...group.slice(0, place)].slice(0, REPLICAS);
}

/**
 * Quorums and read repair, as in Dynamo (DeCandia et al., 2007). Left out: new versions of a post, and that it
 * reaches its other replicas in the background, too.
 */
export const quorum: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { settings } = host;
  const replicas = replicasOf(host.group, host.self);
  const random = () => host.random();
  const some = (count: number) => shuffled(replicas, random).slice(0, count);

  const posts = new Set<NodeId>();
  const found: number[] = [];

  const post = (count: number): void => {
    host.report({ count });
    const asked = some(count);
    // The worst case comes first: the post is slowest to reach those that the first reload asks.
    const unasked = shuffled(replicas, random).filter((id) => !asked.includes(id));
    const holders = settings.reloads === 'ask any' ? [...unasked, ...asked].slice(0, settings.has) : some(settings.has);
    host.callWithRetry(holders, 'write', {}, () => reload(asked));
  };

  /** So that a class tries both sides of the limit, one node asks as many as lack the post, and another asks one more. */
  const countsToChoose = (): readonly number[] => {
    const place = host.group.indexOf(host.self);
    const lacking = replicas.length - settings.has;
    const isGiven = settings.reloads === 'ask any' && lacking > 0 && place < 2;
    return isGiven ? [lacking + place] : replicas.map((_id, i) => i + 1);
  };

  const reload = (asked: readonly NodeId[]): void => {
    host.callWithRetry(asked, 'read', {}, (answers) => {
      const lacking = asked.filter((id) => !answers.get(id)?.has);
      const isFound = lacking.length < asked.length;
      found.push(asked.length - lacking.length);
      host.report({ found });
      if (found.length === RELOADS) return;
      if (isFound && settings.reloads === 'repair') host.callWithRetry(lacking, 'write', {}, () => {});
      const next = settings.reloads === 'ask the same' ? asked : some(asked.length);
      host.after(PAUSE_MS, () => reload(next));
    });
  };

  return {
    start() {
      host.report({ keeps: [] });
      if (settings.reloads === 'repair') return post(REPAIR_ASKS);
      const counts = countsToChoose();
      const otherwise = () => anyOf(counts, random);
      host.choose('count', counts, post, { withinMs: CHOOSE_WITHIN_MS, otherwise });
    },
    write(author, _body, answer) {
      posts.add(author);
      host.report({ keeps: [...posts] });
      answer({});
    },
    read: (author, _body, answer) => answer({ has: posts.has(author) }),
  };
}
