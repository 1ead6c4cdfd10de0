import { sha256 } from '@noble/hashes/sha2.js';
import { replicaKeyOf } from '../../../node/replica.ts';
import type { Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { encodeBody } from '../../../node/wire/frame.ts';
import { SYNC_PERIOD_MS } from '../gossip.ts';
import { type Digest, HASH_BYTES, type WireMessage } from '../messages.ts';
import type { SyncQuotas } from '../quotas/sync-quotas.ts';
import { isSameBytes } from '../signatures.ts';

/**
 * While edits keep coming, checksums never match, and a lost edit soon shows as a gap before another. So a busy node only
 * sends its routine digest this often, and less often still once the digest is long.
 */
const BUSY_SYNC_PERIOD_MS = { min: 5_000, perAuthor: 50 };

/** The least time between two catch-ups. The last one's repair has arrived by then, and nobody notices the wait. */
const CATCH_UP_EVERY_MS: Milliseconds = 150;

type PacingHost = Pick<Host<WireMessage>, 'monotonic' | 'after' | 'send'>;

/**
 * Keeps anti-entropy cheap. A digest grows with the class, and mostly finds nothing, so a routine one is replaced by its
 * checksum. And catch-ups take turns: otherwise a latecomer would get the whole log from each of its neighbours at once.
 */
export class SyncPacing {
  readonly #host: PacingHost;
  readonly #quotas: SyncQuotas;
  readonly #digest: () => Digest;
  readonly #waitingCatchUps = new Set<NodeId>();
  #isCatchUpScheduled = false;
  #caughtUpAt: Milliseconds = -Infinity;
  /** When an edit was last made here, or pushed to here. Repairs don't count: after a heal, more syncs must follow them. */
  #liveEditAt: Milliseconds = -Infinity;
  #routineSyncAt: Milliseconds = -Infinity;

  constructor(host: PacingHost, quotas: SyncQuotas, digest: () => Digest) {
    this.#host = host;
    this.#quotas = quotas;
    this.#digest = digest;
  }

  noteLiveEdit(): void {
    this.#liveEditAt = this.#host.monotonic();
  }

  sendRoutine(to: NodeId): void {
    const [now, digest] = [this.#host.monotonic(), this.#digest()];
    const busyPeriodMs = Math.max(BUSY_SYNC_PERIOD_MS.min, BUSY_SYNC_PERIOD_MS.perAuthor * digest.chains.length);
    if (this.#isBusy && now - this.#routineSyncAt < busyPeriodMs) return;
    this.#routineSyncAt = now;
    this.#quotas.noteOwnSync(to);
    if (this.#isBusy) this.#host.send(to, { type: 'digest', ...digest, isReply: false });
    else this.#host.send(to, { type: 'checksum', checksum: checksumOf(digest) });
  }

  sendCatchUp(to: NodeId): void {
    if (this.#waitingCatchUps.has(to) || !this.#quotas.takePrompt(to)) return;
    this.#waitingCatchUps.add(to);
    if (!this.#isCatchUpScheduled) this.#scheduleCatchUp();
  }

  sendReply(to: NodeId): void {
    if (this.#quotas.takePrompt(to)) this.#host.send(to, { type: 'digest', ...this.#digest(), isReply: true });
  }

  receiveChecksum(from: NodeId, checksum: Uint8Array): void {
    const digest = this.#digest();
    if (isSameBytes(checksum, checksumOf(digest))) this.#quotas.noteAgreement(from);
    else if (this.#quotas.takePrompt(from)) this.#host.send(from, { type: 'digest', ...digest, isReply: false });
  }

  /**
   * After a heal, the other neighbours lack what this node was just repaired. The new checksum makes them ask at once.
   * But among many busy neighbours, a repair has mostly just overtaken a push, and a checksum would draw digests in vain.
   */
  announceRepair(others: readonly NodeId[], hasFewNeighbours: boolean): void {
    if (this.#isBusy && !hasFewNeighbours) return;
    const checksum = checksumOf(this.#digest());
    for (const to of others) this.#host.send(to, { type: 'checksum', checksum });
  }

  forget(neighbour: NodeId): void {
    this.#waitingCatchUps.delete(neighbour);
  }

  get #isBusy(): boolean {
    return this.#host.monotonic() - this.#liveEditAt < SYNC_PERIOD_MS;
  }

  #scheduleCatchUp(): void {
    this.#isCatchUpScheduled = true;
    this.#host.after(Math.max(0, this.#caughtUpAt + CATCH_UP_EVERY_MS - this.#host.monotonic()), () => {
      this.#caughtUpAt = this.#host.monotonic();
      const [to] = this.#waitingCatchUps;
      if (to !== undefined) {
        this.#waitingCatchUps.delete(to);
        this.#host.send(to, { type: 'digest', ...this.#digest(), isReply: false });
      }
      this.#isCatchUpScheduled = false;
      if (this.#waitingCatchUps.size > 0) this.#scheduleCatchUp();
    });
  }
}

/** An idle node needs the same checksum twice a second, and a hall's digest takes milliseconds to hash. */
const checksums = new WeakMap<Digest, Uint8Array>();

/** Equal at two nodes if their digests are, in whatever order. A forger can't find two digests with the same one. */
function checksumOf(digest: Digest): Uint8Array {
  if (!checksums.has(digest)) {
    const sortedChains = digest.chains.toSorted(([a, i], [b, j]) => (a === b ? i - j : a < b ? -1 : 1));
    const sortedForked = digest.forked.map(replicaKeyOf).sort();
    checksums.set(digest, sha256(encodeBody([sortedChains, sortedForked])).slice(0, HASH_BYTES));
  }
  return checksums.get(digest)!;
}
