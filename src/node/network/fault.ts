import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { LinkRule } from './link-rule.ts';

/**
 * The faults that a teacher or a simulator can inject. The field `do` names the fault. These types don't say when it
 * happens, nor to which node or message: their users add that.
 */
export type Fault = NodeFault | NetworkFault | MessageFault;

/** The faults with these names. A name that no fault has is a type error. */
export type FaultNamed<Name extends Fault['do']> = Extract<Fault, { readonly do: Name }>;

export type NodeFault =
  /** The node restarts after `forMs`, with its disk unless `keepDisk` is false. Without `forMs`, it stays down. */
  | { readonly do: 'crash'; readonly forMs?: Milliseconds | undefined; readonly keepDisk?: boolean | undefined }
  | { readonly do: 'pause'; readonly ms: Milliseconds }
  /** The node's wall clock jumps, backwards if `byMs` is negative. */
  | { readonly do: 'jump'; readonly byMs: Milliseconds }
  /** The node's clocks run fast, or slow if `ppm` is negative. */
  | { readonly do: 'drift'; readonly ppm: number; readonly forMs: Milliseconds };

/** `Node` is the type that names a node: its id, or its index in a simulation whose nodes have no ids yet. */
export type NetworkFault<Node = NodeId> =
  /** Each rule has the faults, such as latency or loss, of one direction of a link. */
  | { readonly do: 'links'; readonly rules: readonly (Omit<LinkRule, 'from' | 'to'> & { from: Node; to: Node })[] }
  /** Separates the listed nodes that share no group. `cut` closes their links, and `blackhole` drops silently. */
  | { readonly do: 'partition'; readonly groups: readonly (readonly Node[])[]; readonly style: 'cut' | 'blackhole' };

/**
 * The faults of one message in transit. `deliver` is the opposite of `lose`: the message arrives, although a link's
 * rule would have lost it. Messages on the reliable, ordered channel can't be lost or repeated in this way.
 */
export const MESSAGE_FAULTS = ['lose', 'deliver', 'delay', 'repeat'] as const;

export interface MessageFault {
  readonly do: (typeof MESSAGE_FAULTS)[number];
}
