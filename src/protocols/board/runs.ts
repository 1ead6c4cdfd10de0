import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeBody } from '../../node/wire/frame.ts';
import { HASH_BYTES, type RunHead, type Kind, type SignedRun } from './messages.ts';
import { keyOf, type Replica, type ReplicaKey } from '../merge/edit.ts';

/**
 * Edits travel in runs: what one author wrote between two messages, with one signature for all of it. Each run's hash
 * covers the run before it, so an author's runs form a chain.
 *
 * An author can still sign two different edits with the same number, and send them to different nodes. That's a fork.
 * Digests carry the end of each chain, so neighbours find it, and the two signed heads prove it to everybody. No node
 * can tell which branch is right, so all of them drop that incarnation's edits.
 */

export type Fork = readonly [RunHead, RunHead];

type Digest = Pick<Kind<'digest'>, 'log' | 'forked'>;

/**
 * The text that a run's author signs. It includes the edition. Otherwise a run of a wiped board would prove that its
 * author has forked on the new one.
 */
export function signedTextOf(head: Omit<RunHead, 'proof'>, edition: number): string {
  return `${keyOf(head)} wrote ${head.first} to ${head.last} on board ${edition}: ${bytesToHex(head.hash)}`;
}

export function headOf({ node, incarnation, first, last, hash, proof }: RunHead): RunHead {
  // Copies, because the bytes can be part of a frame, which would stay in memory as a whole.
  return { node, incarnation, first, last, hash: hash.slice(), proof: proof.slice() };
}

export function isSameHash(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** An honest author signs each edit once, so its runs never overlap. */
export function isFork(a: RunHead, b: RunHead): boolean {
  const overlap = keyOf(a) === keyOf(b) && a.first <= b.last && b.first <= a.last;
  return overlap && !(a.first === b.first && a.last === b.last && isSameHash(a.hash, b.hash));
}

/** The runs that a node has, exactly as their authors signed them. */
export class RunLog {
  /** In causal order. */
  private readonly runs: SignedRun[] = [];
  /** Each author's runs, from its first edit on, without a gap. */
  private readonly chains = new Map<ReplicaKey, SignedRun[]>();
  private readonly forks: ReadonlyMap<ReplicaKey, Fork>;

  constructor(forks: ReadonlyMap<ReplicaKey, Fork>) {
    this.forks = forks;
  }

  /** How many of this author's edits are in runs. */
  countOf(author: Replica): number {
    return this.chains.get(keyOf(author))?.at(-1)?.last ?? 0;
  }

  /** The run that has this author's edit with this number. */
  find(author: Replica, number: number): SignedRun | undefined {
    const run = this.chains.get(keyOf(author))?.findLast(({ first }) => first <= number);
    return run !== undefined && number <= run.last ? run : undefined;
  }

  /** The hash that this author's next run must have if it consists of these edits. */
  nextHash(author: Replica, edits: readonly Uint8Array[]): Uint8Array {
    const previous = this.chains.get(keyOf(author))?.at(-1)?.hash ?? null;
    return sha256(encodeBody([previous, edits])).slice(0, HASH_BYTES);
  }

  /** @param run must be its author's next run */
  add(run: SignedRun): void {
    const chain = this.chains.get(keyOf(run)) ?? [];
    this.chains.set(keyOf(run), chain);
    chain.push(run);
    this.runs.push(run);
  }

  digest(): Digest {
    const ends = Array.from(this.chains.values(), (chain) => chain.at(-1)!);
    return {
      log: ends.map(({ node, incarnation, last, hash }) => ({ node, incarnation, count: last, hash })),
      forked: Array.from(this.forks.values(), ([{ node, incarnation }]) => ({ node, incarnation })),
    };
  }

  /** The runs that a node with this digest lacks. */
  missing({ log, forked }: Digest): readonly SignedRun[] {
    const has = new Map(log.map((end) => [keyOf(end), end.count]));
    for (const author of forked) has.set(keyOf(author), Infinity);
    const isLacking = (run: SignedRun) => run.last > (has.get(keyOf(run)) ?? 0);
    // What a neighbour lacks is usually at the end, so a long board isn't searched once a second.
    let left = 0;
    for (const chain of this.chains.values()) left += chain.length - 1 - chain.findLastIndex((run) => !isLacking(run));
    const missing: SignedRun[] = [];
    for (let at = this.runs.length - 1; missing.length < left; at--)
      if (isLacking(this.runs[at]!)) missing.push(this.runs[at]!);
    return missing.reverse();
  }

  /** The heads that prove forks to a node with this digest: both, or the one that differs from its own. */
  evidenceFor({ log, forked }: Digest): RunHead[] {
    const known = new Set(forked.map(keyOf));
    const proven = [...this.forks].flatMap(([key, fork]) => (known.has(key) ? [] : fork));
    const differing = log.flatMap((end) => {
      const own = this.find(end, end.count);
      return own === undefined || isSameHash(own.hash, end.hash) ? [] : headOf(own);
    });
    return [...proven, ...differing];
  }

  isBehind({ log, forked }: Digest): boolean {
    const isNotForked = (author: Replica) => !this.forks.has(keyOf(author));
    return forked.some(isNotForked) || log.some((end) => isNotForked(end) && end.count > this.countOf(end));
  }
}
