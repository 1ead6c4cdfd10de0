import type { NodeId } from '../../node/vocabulary.ts';

/** A lab's reports and `send` events name the message that led to them, under this key of their detail. */
export const CAUSE = 'caused by';

/** A message, by its sender and the sender's own number for it. Null stands for a node's own initiative. */
export type Cause = string | null;

export const causeOf = (sender: NodeId, number: number): Cause => `${sender} ${number}`;
