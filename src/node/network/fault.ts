import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { LinkRule } from './link-rule.ts';

/**
 * What can go wrong, in a class and in every simulator. Other types add where and when it happens: the README of this
 * folder lists them.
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

/** `Node` is how nodes are named: by id, or by index in a simulated class that doesn't exist yet. */
export type NetworkFault<Node = NodeId> =
  /** Each rule applies to one direction of a link. */
  | { readonly do: 'links'; readonly rules: readonly (Omit<LinkRule, 'from' | 'to'> & { from: Node; to: Node })[] }
  /** Separates the named nodes that share no group. */
  | { readonly do: 'partition'; readonly groups: readonly (readonly Node[])[]; readonly style: 'cut' | 'blackhole' };

/** What can happen to a message in transit. `deliver` undoes its loss. The stream lane loses and repeats nothing. */
export const ON_THE_WAY = ['lose', 'deliver', 'delay', 'repeat'] as const;

export interface MessageFault {
  readonly do: (typeof ON_THE_WAY)[number];
}
