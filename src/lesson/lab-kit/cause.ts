import type { NodeId } from '../../node/vocabulary.ts';

/**
 * In a node's trace, each event in which a lab's protocol sends a message or reports a value names the message that led
 * to it, under this key of the event's `detail`.
 */
export const CAUSE = 'caused by';

/** A message's id: its sender, and the sender's sequence number for it. Null if the node acted of its own accord. */
export type Cause = string | null;

export const causeOf = (sender: NodeId, number: number): Cause => `${sender} ${number}`;

/** The kinds of the annotations by which a receiver says that a link holds a message, and that it has let it go. */
export const HELD_KIND = 'held';
export const RELEASED_KIND = 'released';
