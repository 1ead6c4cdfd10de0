import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import { signedTextOf } from '../gossip/signatures.ts';
import { decodeObserverSync, type LogPart, type ObserverSync } from './messages.ts';
import type { BatchHead } from '../gossip/messages.ts';
import type { WatchedBoard } from './watched.ts';

/**
 * Fetches the shared board's signed edits for the teacher's page, by anti-entropy. It asks whichever node says that it
 * has something new, so an edit arrives even if its author has left. It never gives a node an edit.
 *
 *     page                                         node
 *       | <-------- which edits it has ---------- |  an annotation in its trace
 *       | -- the page's digest -----------------> |
 *       | <-- what that lacks, and its digest --- |  in causal order
 */

/**
 * The next node is asked after this long, whether or not the last has answered, so no node can hold up the others. The
 * page draws no more often, and one answer brings all that a typing class has written meanwhile.
 */
export const ASK_EVERY_MS: Milliseconds = 250;

/** How long a node isn't asked again, by what came of the last time. */
export const REST_MS = { news: 0, nothingNew: 400, noAnswer: 2_000, invalid: 30_000 };

export interface ReaderEnvironment {
  /** The edition that the teacher has set. */
  board(): WatchedBoard;
  now(): Milliseconds;
  after(ms: Milliseconds, callback: () => void): void;
  /** Returns false if there's no link to that node. */
  send(to: NodeId, frame: Uint8Array): boolean;
  /** As a board's `host.hasSigned`. */
  hasSigned(author: NodeId, text: string, proof: Uint8Array): boolean;
  onNews(edition: number, news: LogPart): void;
}

interface Partner {
  restsUntil: Milliseconds;
  /** Only one answer to each question is read. */
  isAsked: boolean;
  /** The heads that contradict its last digest. They go with the next question, so that both ends find the fork. */
  evidence: { readonly edition: number; readonly heads: BatchHead[] } | null;
}

export class BoardReader {
  readonly #page: ReaderEnvironment;
  /** The nodes that may be worth asking, in the order of their turns. A node leaves once it isn't, and has rested. */
  readonly #partners = new Map<NodeId, Partner>();
  #isTakingTurns = false;

  constructor(page: ReaderEnvironment) {
    this.#page = page;
  }

  /** Call it when a node has reported an edit, or which edits it has. */
  consider(node: NodeId): void {
    if (this.#partners.has(node) || !this.#page.board().isWorthAsking(node)) return;
    this.#partners.set(node, { restsUntil: -Infinity, isAsked: false, evidence: null });
    if (!this.#isTakingTurns) this.#askInTurn();
  }

  receive(from: NodeId, frame: Uint8Array): void {
    const partner = this.#partners.get(from);
    if (!partner?.isAsked) return;
    partner.isAsked = false;
    const outcome = this.#read(from, partner, decodeObserverSync(frame));
    partner.restsUntil = this.#page.now() + REST_MS[outcome];
    // After a reload, or with many teams, one answer doesn't bring everything.
    this.#askFirst((node) => this.#page.board().isAhead(node));
  }

  #read(from: NodeId, partner: Partner, answer: ObserverSync | null): keyof typeof REST_MS {
    if (answer === null) return 'invalid';
    const { edition, log, syncedNodes } = this.#page.board();
    if (answer.edition !== edition) return 'nothingNew';
    const isSigned = (head: BatchHead) => this.#page.hasSigned(head.node, signedTextOf(head, edition), head.proof);
    const { news, isValid } = log.add(answer, from, isSigned);
    if (news.heads.length + news.batches.length > 0) this.#page.onNews(edition, news);
    syncedNodes.add(from);
    if (!isValid) return 'invalid';
    log.noteWitness(from, answer);
    partner.evidence = { edition, heads: log.forks.evidenceFor(answer) };
    return news.batches.length > 0 ? 'news' : 'nothingNew';
  }

  #askInTurn(): void {
    this.#askFirst(() => true);
    this.#isTakingTurns = this.#partners.size > 0;
    if (this.#isTakingTurns) this.#page.after(ASK_EVERY_MS, () => this.#askInTurn());
  }

  #askFirst(isWanted: (node: NodeId) => boolean): void {
    const [board, now] = [this.#page.board(), this.#page.now()];
    for (const [node, partner] of this.#partners) {
      if (now < partner.restsUntil || !isWanted(node)) continue;
      this.#partners.delete(node);
      if (!board.isWorthAsking(node) || !this.#page.send(node, questionFor(board, partner))) continue;
      this.#partners.set(node, { ...partner, restsUntil: now + REST_MS.noAnswer, isAsked: true });
      return;
    }
  }
}

function questionFor({ edition, log }: WatchedBoard, { evidence }: Partner): Uint8Array {
  const heads = evidence?.edition === edition ? evidence.heads : [];
  return encodeBody({ edition, ...log.forks.digestOf(log.edits.seen), heads, batches: [] } satisfies ObserverSync);
}
