import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { type Replica, type ReplicaKey, replicaKeyOf } from '../../node/replica.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import type { Batch } from './gossip.ts';
import { type BatchHead, type CausalEdit, HASH_BYTES, type WireBatch } from './messages.ts';

/**
 * Keeps a node from making up or changing another's edits while it passes them on. An author signs each batch's head,
 * which has a hash of the batch's edits. That hash also covers the previous batch's, so an author's batches form a chain.
 */

/** A batch as a node keeps it: as its author has signed it, and with its edits decoded. */
export interface SignedBatch<Edit extends CausalEdit = CausalEdit> extends Batch {
  readonly wire: WireBatch;
  readonly edits: readonly Edit[];
}

/** Whether a batch's head has its author's signature. */
export type IsSigned = (head: BatchHead) => boolean;

/**
 * The text that a batch's author signs. Edits are numbered from 1 again in each edition, so without that, an old batch
 * and a new one would look like a fork.
 */
export function signedTextOf(head: Omit<BatchHead, 'proof'>, edition: number): string {
  return `${replicaKeyOf(head)} wrote ${head.first} to ${head.last} on board ${edition}: ${bytesToHex(head.hash)}`;
}

export function headOf({ node, incarnation, first, last, hash, proof }: BatchHead): BatchHead {
  // The bytes are copied, because they can be a view into a received message, which would stay in memory as a whole.
  return { node, incarnation, first, last, hash: hash.slice(), proof: proof.slice() };
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** Whether both name the same edits, with the same signature. */
export function isSameHead(a: BatchHead, b: BatchHead): boolean {
  const isSameSpan = a.node === b.node && a.incarnation === b.incarnation && a.first === b.first && a.last === b.last;
  return isSameSpan && isSameBytes(a.hash, b.hash) && isSameBytes(a.proof, b.proof);
}

/** @param isDropped whether an author's edits are dropped everywhere. They'll never come, so they count as no cause */
export function batchOf<Edit extends CausalEdit>(
  wire: WireBatch,
  edits: readonly Edit[],
  isDropped: (author: Replica) => boolean,
): SignedBatch<Edit> {
  const causes = new Map<ReplicaKey, number>();
  for (const cause of edits.flatMap((edit) => edit.causes)) {
    const key = replicaKeyOf(cause);
    if (!isDropped(cause)) causes.set(key, Math.max(cause.count, causes.get(key) ?? 0));
  }
  return { author: replicaKeyOf(wire), first: wire.first, last: wire.last, causes, wire, edits };
}

/** Reads a batch from outside, without checking its signature. Null unless it has exactly the edits that its head names. */
export function decodeBatch<Edit extends CausalEdit>(
  received: WireBatch,
  decodeEdit: (bytes: Uint8Array) => Edit | null,
  isDropped: (author: Replica) => boolean,
): SignedBatch<Edit> | null {
  const wire = { ...headOf(received), edits: received.edits.map((bytes) => bytes.slice()) };
  const edits: Edit[] = [];
  for (const bytes of wire.edits) {
    const edit = decodeEdit(bytes);
    const isNext = edit?.number === wire.first + edits.length;
    if (!isNext || replicaKeyOf(edit) !== replicaKeyOf(wire)) return null;
    edits.push(edit);
  }
  return edits.at(-1)?.number === wire.last ? batchOf(wire, edits, isDropped) : null;
}

/** Each author's batches, from its first edit on, without a gap. */
export class HashChains {
  readonly #chains = new Map<ReplicaKey, WireBatch[]>();

  /** The head of this author's next batch, if it consists of these edits. */
  nextHead({ node, incarnation }: Replica, edits: readonly Uint8Array[]): Omit<BatchHead, 'proof'> {
    const previous = this.latestOf({ node, incarnation });
    const first = (previous?.last ?? 0) + 1;
    const hash = sha256(encodeBody([previous?.hash ?? null, edits])).slice(0, HASH_BYTES);
    return { node, incarnation, first, last: first + edits.length - 1, hash };
  }

  /** If a signed batch isn't the next one, a relay has changed its edits, or its author has forked. */
  isNext(batch: WireBatch): boolean {
    const { first, hash } = this.nextHead(batch, batch.edits);
    return batch.first === first && isSameBytes(batch.hash, hash);
  }

  /** @param batch must be its author's next one */
  add(batch: WireBatch): void {
    const chain = this.#chains.get(replicaKeyOf(batch)) ?? [];
    this.#chains.set(replicaKeyOf(batch), chain);
    chain.push(batch);
  }

  latestOf(author: Replica): WireBatch | undefined {
    return this.#chains.get(replicaKeyOf(author))?.at(-1);
  }

  /** The batch that has this author's edit with this number. */
  find(author: Replica, number: number): WireBatch | undefined {
    const batch = this.#chains.get(replicaKeyOf(author))?.findLast(({ first }) => first <= number);
    return batch !== undefined && number <= batch.last ? batch : undefined;
  }
}
