import type { NodeId } from '../../node/vocabulary.ts';

/**
 * In a node's trace, each report and each `send` of a lab names the message that led to it, under this key of `detail`.
 */
export const CAUSE = 'caused by';

/** A message's id: its sender, and the sender's sequence number for it. Null if the node acted of its own accord. */
export type Cause = string | null;

export const causeOf = (sender: NodeId, number: number): Cause => `${sender} ${number}`;
