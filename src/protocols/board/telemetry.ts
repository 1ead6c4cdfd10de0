import type { VersionVector } from '../../node/replica.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import { bytesOf, MAX_MESSAGE_ITEMS, splitIntoMessages } from '../gossip/messages.ts';
import type { Arrival as GossipArrival } from '../gossip/gossip.ts';
import type { SignedBatch } from '../gossip/signatures.ts';
import type { GossipStack } from '../gossip/stack.ts';
import { type Arrival, ARRIVAL_KIND, OFFER_KIND, seenAnnotationDetail } from './annotations.ts';
import { decodeObserverSync, type ObserverSync, type WireEdit } from './messages.ts';

interface ObservedBoard {
  readonly edition: number;
  readonly isLoading: boolean;
  readonly seen: VersionVector;
  readonly gossip: GossipStack<WireEdit>;
}

/** What a board tells observers, such as the teacher's page. No node's replica depends on it. */
export class BoardTelemetry {
  /** Whether the trace says from whom each new batch came. A class that types has too many for that. */
  recordsArrivals = false;
  readonly #host: Pick<Host<never>, 'record' | 'disk'>;
  readonly #board: ObservedBoard;
  /** What the last `has` annotation has left an observer with. Null if the next one must be whole. */
  #reported: { readonly seen: VersionVector; readonly changeCount: number } | null = null;

  constructor(host: Pick<Host<never>, 'record' | 'disk'>, board: ObservedBoard) {
    this.#host = host;
    this.#board = board;
  }

  recordArrival({ batch, from, isRepair }: GossipArrival<SignedBatch>): void {
    if (!this.recordsArrivals) return;
    const { node, incarnation, first, last } = batch.wire;
    const arrival: Arrival = { edition: this.#board.edition, node, incarnation, first, last, from, isRepair };
    this.#host.record(ARRIVAL_KIND, { ...arrival });
  }

  /** Call it when the board has lost edits, which a list of changes can't say. */
  startAfresh(): void {
    this.#reported = null;
  }

  /**
   * Records in the trace which edits this node has. It only lists what has changed, until the changes add up to the
   * whole. So an observer that has missed one catches up.
   *
   * @param isWhole for an observer that has only just come
   */
  recordSeenEdits(isWhole = false): void {
    const { edition, seen, gossip } = this.#board;
    const before = isWhole ? null : this.#reported;
    const changes = new Map([...seen].filter(([key, count]) => count !== before?.seen.get(key)));
    const changeCount = (before?.changeCount ?? Infinity) + changes.size;
    const isPartial = changeCount < seen.size;
    this.#reported = { seen: new Map(seen), changeCount: isPartial ? changeCount : 0 };
    const detail = seenAnnotationDetail(edition, isPartial ? changes : seen, gossip.forks.count);
    this.#host.record('has', { ...detail, ...(isPartial && { isPartial }) });
  }

  /**
   * Answers the digest of a teacher's page with the first batches that it lacks. It only sends what is on the disk, as
   * to any node. Evidence of a fork is all that it takes from the page.
   */
  answerObserver(observer: NodeId, frame: Uint8Array, reply: (frame: Uint8Array) => void): void {
    const question = decodeObserverSync(frame);
    if (question?.edition !== this.#board.edition) return;
    if (!this.#board.isLoading) this.#board.gossip.receiveEvidence(observer, question.heads);
    // A new fork has given the board another stack.
    const { edition, gossip, isLoading } = this.#board;
    if (isLoading) return;
    const [batches = []] = splitIntoMessages(gossip.missingFrom(question).slice(0, MAX_MESSAGE_ITEMS), bytesOf);
    const answer: ObserverSync = { edition, ...gossip.digest(), heads: gossip.forks.evidenceFor(question), batches };
    this.#host.disk.whenDurable(() => reply(encodeBody(answer)));
  }

  /** Sends the teacher's page the source of a CRDT that this node's student has written. Null withdraws it. */
  recordOffer(code: string | null): void {
    this.#host.record(OFFER_KIND, { code });
  }
}
