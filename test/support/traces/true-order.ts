import type { Node } from '#src/node/runtime/node.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { decodeFrame, type FrameHeader } from '#src/node/wire/frame.ts';
import { TEST_ROOM } from '../node-ids.ts';

/**
 * What truly happened before what in a simulated run, without looking at any clock. It gets the events in the
 * order in which they happen, and sees which frame a node is handling. An event comes after the previous one on
 * its node, even across a restart, and a receipt comes after the send of that very frame.
 */
export class TrueOrder {
  readonly events: TraceEvent[] = [];
  /** For each event, one bit for each event before it. */
  readonly #pasts: Uint32Array[] = [];
  /** For each event, its direct causes. */
  readonly causes: (readonly number[])[] = [];
  readonly #newest = new Map<NodeId, number>();
  readonly #sendings = new Map<string, number>();
  #handling = '';

  /** Call this before the node starts. */
  watch(node: Node): void {
    const receive = node.receive.bind(node);
    node.receive = (from, arrived) => {
      const frame = headerOf(arrived);
      this.#handling = frame ? frameKey(frame.sender, frame.incarnation, frame.message) : '';
      receive(from, arrived);
    };
  }

  readonly trace = (event: TraceEvent): void => this.take(event, this.#handling);

  /** @param frame the key of the frame that was received */
  take(event: TraceEvent, frame: string): void {
    const index = this.events.push(event) - 1;
    const { node, incarnation } = event;
    const causes: number[] = [];
    const before = this.#newest.get(node);
    if (before !== undefined) causes.push(before);
    if (event.type === 'receive') causes.push(this.#sendings.get(frame)!);
    if (event.type === 'send') {
      this.#sendings.set(frameKey(node, incarnation, event.message), index);
    }
    this.#newest.set(node, index);
    this.causes.push(causes);
    this.#pasts.push(this.#pastOf(causes, index));
  }

  isBefore(a: number, b: number): boolean {
    return a < b && (this.#pasts[b]![a >> 5]! & (1 << (a & 31))) !== 0;
  }

  order(a: number, b: number): 'before' | 'after' | 'equal' | 'concurrent' {
    if (a === b) return 'equal';
    if (this.isBefore(a, b)) return 'before';
    return this.isBefore(b, a) ? 'after' : 'concurrent';
  }

  #pastOf(causes: readonly number[], index: number): Uint32Array {
    const past = new Uint32Array((index >> 5) + 1);
    for (const cause of causes) {
      this.#pasts[cause]!.forEach((word, at) => (past[at]! |= word));
      past[cause >> 5]! |= 1 << (cause & 31);
    }
    return past;
  }
}

/** A node numbers all messages of an incarnation in one sequence, whoever gets them. */
export function frameKey(from: NodeId, incarnation: number, message: number): string {
  return `${from}/${incarnation}#${message}`;
}

function headerOf(arrived: Uint8Array): FrameHeader | undefined {
  const decoded = decodeFrame(arrived, TEST_ROOM);
  return decoded.ok ? decoded.frame : undefined;
}
