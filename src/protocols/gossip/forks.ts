import {
  MAX_REPLICAS,
  parseReplicaKey,
  type Replica,
  type ReplicaKey,
  replicaKeyOf,
  type VersionVector,
} from '../../node/replica.ts';
import { type BatchHead, type Digest, MAX_MESSAGE_ITEMS } from './messages.ts';
import { type HashChains, headOf, isSameBytes, type IsSigned } from './signatures.ts';

/**
 * An author can sign two different edits with the same number, and send them to different nodes. That's a fork
 * (equivocation), and counts alone would never show it. So a digest also has the last hash of each author's chain. The
 * two signed heads then prove the fork to everybody. No node can tell which branch is right, so all of them drop that
 * author's edits.
 */

export type Fork = readonly [BatchHead, BatchHead];

/** An honest author signs each edit once, so its batches never overlap. */
function isFork(a: BatchHead, b: BatchHead): boolean {
  const overlap = replicaKeyOf(a) === replicaKeyOf(b) && a.first <= b.last && b.first <= a.last;
  return overlap && !(a.first === b.first && a.last === b.last && isSameBytes(a.hash, b.hash));
}

export const chainEndsOf = ({ chains }: Pick<Digest, 'chains'>) =>
  chains.map(([node, incarnation, count, hash]) => ({ node, incarnation, count, hash }));

/** The authors that are known to have forked, each with the two heads that prove it. */
export class Forks {
  readonly #chains: HashChains;
  readonly #forksByAuthor: Map<ReplicaKey, Fork>;

  constructor(chains: HashChains, known: readonly Fork[]) {
    this.#chains = chains;
    this.#forksByAuthor = new Map(known.map((fork) => [replicaKeyOf(fork[0]), fork]));
  }

  get all(): readonly Fork[] {
    return [...this.#forksByAuthor.values()];
  }

  get count(): number {
    return this.#forksByAuthor.size;
  }

  readonly hasForked = (author: Replica): boolean => this.#forksByAuthor.has(replicaKeyOf(author));

  /** The digest of a node that has `seen` this much of the chains. */
  digestOf(seen: VersionVector): Digest {
    const ends = [...seen].flatMap(([key, count]) => this.#chains.find(parseReplicaKey(key), count) ?? []);
    return {
      chains: ends.map(({ node, incarnation, last, hash }) => [node, incarnation, last, hash]),
      forked: [...this.#forksByAuthor.keys()].map(parseReplicaKey),
    };
  }

  /**
   * The heads that prove forks to a node with this digest: both heads of each fork that it doesn't know, and this
   * node's head wherever the digest has a different hash. It stops at as many as fit into one message.
   */
  evidenceFor(digest: Digest): BatchHead[] {
    const knownToIt = new Set(digest.forked.map(replicaKeyOf));
    const forkHeads = [...this.#forksByAuthor].flatMap(([key, fork]) => (knownToIt.has(key) ? [] : fork));
    const differingHeads = chainEndsOf(digest).flatMap((chainEnd) => {
      const ownBatch = this.#chains.find(chainEnd, chainEnd.count);
      return ownBatch === undefined || isSameBytes(ownBatch.hash, chainEnd.hash) ? [] : headOf(ownBatch);
    });
    return [...forkHeads, ...differingHeads].slice(0, MAX_MESSAGE_ITEMS);
  }

  /**
   * Notes the forks that these heads prove, up to the first false signature. The forked authors' batches stay in the
   * chains, so it takes new ones to be rid of them.
   */
  receiveEvidence(heads: readonly BatchHead[], isSigned: IsSigned): { newForks: Fork[]; forged: BatchHead | null } {
    const newForks: Fork[] = [];
    for (const head of heads) {
      if (this.hasForked(head) || this.count === MAX_REPLICAS) continue;
      // If the two branches were cut into batches differently, this head may end beyond this node's branch.
      const ownCopy = this.#chains.find(head, head.last) ?? this.#chains.latestOf(head);
      const rival = [ownCopy ?? head, ...heads].find((candidate) => isFork(head, candidate));
      if (rival === undefined) continue;
      if (!isSigned(head) || !isSigned(rival)) return { newForks, forged: head };
      const fork = [headOf(head), headOf(rival)] as const;
      this.#forksByAuthor.set(replicaKeyOf(head), fork);
      newForks.push(fork);
    }
    return { newForks, forged: null };
  }
}
