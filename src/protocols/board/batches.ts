import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeBody } from '../../node/wire/frame.ts';
import { MAX_BATCH_ITEMS } from '../gossip/messages.ts';
import { HASH_BYTES, type BatchHead, type BoardMessageOf, type EditBatch } from './messages.ts';
import { replicaKeyOf, type Replica, type ReplicaKey } from '../../node/replica.ts';

/**
 * The shared board's edits travel in batches: consecutive edits of one author (a `Replica`: one incarnation of a node),
 * with one signature (`proof`) for all of them. A batch's head is the signed part: the author, the numbers of its first
 * and last edit, and a hash. That hash also covers the previous batch's hash, so an author's batches form a chain.
 *
 * An author can still sign two different edits with the same number, and send them to different nodes. That's a fork
 * (equivocation). The digests that neighbours exchange carry the end of each chain, so they find a fork, and the two
 * signed heads prove it to everybody. No node can tell which branch is right, so all of them drop that incarnation's
 * edits.
 */

export type Fork = readonly [BatchHead, BatchHead];

/** What a node has: each author's count of edits and latest hash (`chains`), and the authors known to have forked. */
type Digest = Pick<BoardMessageOf<'digest'>, 'chains' | 'forked'>;

export const chainEndsOf = ({ chains }: Pick<Digest, 'chains'>) =>
  chains.map(([node, incarnation, count, hash]) => ({ node, incarnation, count, hash }));

/**
 * The text that a batch's author signs. It includes the edition, which counts how often the board has been cleared.
 * Edits are numbered from 1 again after that, so an old batch and a new one would otherwise look like a fork.
 */
export function signedTextOf(head: Omit<BatchHead, 'proof'>, edition: number): string {
  return `${replicaKeyOf(head)} wrote ${head.first} to ${head.last} on board ${edition}: ${bytesToHex(head.hash)}`;
}

export function headOf({ node, incarnation, first, last, hash, proof }: BatchHead): BatchHead {
  // The bytes are copied, because they can be a view into a received message, which would stay in memory as a whole.
  return { node, incarnation, first, last, hash: hash.slice(), proof: proof.slice() };
}

/** A batch that shares no memory with the message in which it came. */
export function copyOf(batch: EditBatch): EditBatch {
  return { ...headOf(batch), edits: batch.edits.map((bytes) => bytes.slice()) };
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** Whether both name the same edits, with the same signature. */
export function isSameHead(a: BatchHead, b: BatchHead): boolean {
  const isSameSpan = a.node === b.node && a.incarnation === b.incarnation && a.first === b.first && a.last === b.last;
  return isSameSpan && isSameBytes(a.hash, b.hash) && isSameBytes(a.proof, b.proof);
}

/** An honest author signs each edit once, so its batches never overlap. */
export function isFork(a: BatchHead, b: BatchHead): boolean {
  const overlap = replicaKeyOf(a) === replicaKeyOf(b) && a.first <= b.last && b.first <= a.last;
  return overlap && !(a.first === b.first && a.last === b.last && isSameBytes(a.hash, b.hash));
}

/** The batches that a node has, exactly as their authors signed them. */
export class BatchLog {
  readonly #batches: EditBatch[] = [];
  /** Each author's batches, from its first edit on, without a gap. */
  readonly #chains = new Map<ReplicaKey, EditBatch[]>();
  readonly #forks: ReadonlyMap<ReplicaKey, Fork>;
  #cachedChecksum: { readonly size: number; readonly checksum: Uint8Array } | null = null;

  constructor(forks: ReadonlyMap<ReplicaKey, Fork>) {
    this.#forks = forks;
  }

  /** In causal order. */
  get all(): readonly EditBatch[] {
    return this.#batches;
  }

  /** How many of this author's edits are in batches. */
  editCountOf(author: Replica): number {
    return this.#chains.get(replicaKeyOf(author))?.at(-1)?.last ?? 0;
  }

  /** The batch that has this author's edit with this number. */
  find(author: Replica, number: number): EditBatch | undefined {
    const batch = this.#chains.get(replicaKeyOf(author))?.findLast(({ first }) => first <= number);
    return batch !== undefined && number <= batch.last ? batch : undefined;
  }

  /** The hash that this author's next batch must have if it consists of these edits. */
  nextHash(author: Replica, edits: readonly Uint8Array[]): Uint8Array {
    const previous = this.#chains.get(replicaKeyOf(author))?.at(-1)?.hash ?? null;
    return sha256(encodeBody([previous, edits])).slice(0, HASH_BYTES);
  }

  /** @param batch must be its author's next batch */
  add(batch: EditBatch): void {
    const chain = this.#chains.get(replicaKeyOf(batch)) ?? [];
    this.#chains.set(replicaKeyOf(batch), chain);
    chain.push(batch);
    this.#batches.push(batch);
  }

  digest(): Digest {
    const lastBatches = Array.from(this.#chains.values(), (chain) => chain.at(-1)!);
    return {
      chains: lastBatches.map(({ node, incarnation, last, hash }) => [node, incarnation, last, hash]),
      forked: Array.from(this.#forks.values(), ([{ node, incarnation }]) => ({ node, incarnation })),
    };
  }

  /** Equal at two nodes if their digests are. A forger can't find two digests with the same one. */
  checksum(): Uint8Array {
    const size = this.#batches.length + this.#forks.size;
    if (this.#cachedChecksum?.size !== size) {
      const chainEnds = [...this.#chains.keys()].sort().map((key) => this.#chains.get(key)!.at(-1)!.hash);
      const checksum = sha256(encodeBody([chainEnds, [...this.#forks.keys()].sort()])).slice(0, HASH_BYTES);
      this.#cachedChecksum = { size, checksum };
    }
    return this.#cachedChecksum.checksum;
  }

  /** The batches that a node with this digest lacks. */
  missing({ chains, forked }: Digest): readonly EditBatch[] {
    const countsByAuthor = new Map(chainEndsOf({ chains }).map((chainEnd) => [replicaKeyOf(chainEnd), chainEnd.count]));
    for (const author of forked) countsByAuthor.set(replicaKeyOf(author), Infinity);
    const isLacking = (batch: EditBatch) => batch.last > (countsByAuthor.get(replicaKeyOf(batch)) ?? 0);
    // The missing batches are usually at the end of the log, so count them first, and then search backwards.
    let missingCount = 0;
    for (const chain of this.#chains.values())
      missingCount += chain.length - 1 - chain.findLastIndex((batch) => !isLacking(batch));
    const missing: EditBatch[] = [];
    for (let index = this.#batches.length - 1; missing.length < missingCount; index--)
      if (isLacking(this.#batches[index]!)) missing.push(this.#batches[index]!);
    return missing.reverse();
  }

  /**
   * The heads that prove forks to a node with this digest: both heads of each fork that it doesn't know, and this
   * node's head wherever the digest has a different hash. It stops at as many as fit into one message.
   */
  evidenceFor({ chains, forked }: Digest): BatchHead[] {
    const knownForks = new Set(forked.map(replicaKeyOf));
    const forkHeads = [...this.#forks].flatMap(([key, fork]) => (knownForks.has(key) ? [] : fork));
    const differingHeads = chainEndsOf({ chains }).flatMap((chainEnd) => {
      const ownBatch = this.find(chainEnd, chainEnd.count);
      return ownBatch === undefined || isSameBytes(ownBatch.hash, chainEnd.hash) ? [] : headOf(ownBatch);
    });
    return [...forkHeads, ...differingHeads].slice(0, MAX_BATCH_ITEMS);
  }

  /** Whether a node with this digest has edits, or knows of forks, that this log lacks. */
  isBehind({ chains, forked }: Digest): boolean {
    const isNotForked = (author: Replica) => !this.#forks.has(replicaKeyOf(author));
    return (
      forked.some(isNotForked) ||
      chainEndsOf({ chains }).some((chainEnd) => isNotForked(chainEnd) && chainEnd.count > this.editCountOf(chainEnd))
    );
  }
}
