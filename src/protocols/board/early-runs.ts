import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { PushedRun, WireEdit } from './messages.ts';
import { encodedBytes } from '../../node/wire/frame.ts';

/** The edit that an early run waits for is usually a few milliseconds behind it, or a few hops in a lecture. */
export const MAX_EARLY_MS: Milliseconds = 300;

/** What one neighbour can make wait: more than thirty people type in that time. */
const MAX_EARLY = { runs: 64, bytes: 64 * 1024 };

/** For all neighbours together. Each run takes one of the node's timers. */
const MAX_HELD = 256;

/** A run that a neighbour has sent, and that hasn't been verified yet. */
export interface ReadRun {
  readonly from: NodeId;
  readonly run: PushedRun;
  readonly edits: readonly WireEdit[];
}

/**
 * A hold-back queue. Each author's runs take a path of their own, so an answer can arrive before its question. Nothing
 * in here has been verified, and anything may be dropped: its sender has it, and is asked for a repair.
 */
export class EarlyRuns {
  private readonly host: Pick<Host<never>, 'after'>;
  private readonly onDropped: (from: NodeId) => void;
  /** In order of arrival, each with its timer. */
  private readonly held = new Map<ReadRun, Cancel>();

  constructor(host: Pick<Host<never>, 'after'>, onDropped: (from: NodeId) => void) {
    this.host = host;
    this.onDropped = onDropped;
  }

  hold(early: ReadRun): void {
    const ofSender = [...this.held.keys(), early].filter(({ from }) => from === early.from);
    const bytes = ofSender.reduce((sum, { run }) => sum + encodedBytes(run), 0);
    const isFull = this.held.size === MAX_HELD || ofSender.length > MAX_EARLY.runs || bytes > MAX_EARLY.bytes;
    if (isFull) return this.onDropped(early.from);
    const drop = () => {
      this.held.delete(early);
      this.onDropped(early.from);
    };
    this.held.set(early, this.host.after(MAX_EARLY_MS, drop));
  }

  /** Offers the runs until none of those that are left is taken. */
  release(take: (early: ReadRun) => boolean): void {
    for (let before = Infinity; this.held.size < before;) {
      before = this.held.size;
      for (const [early, cancel] of this.held) {
        if (!take(early)) continue;
        cancel();
        this.held.delete(early);
      }
    }
  }

  clear(): void {
    this.release(() => true);
  }
}
