/**
 * Ready-made texts that students can send with one tap, and that simulated students use. A rumour is spread in the
 * demonstration of gossip, and a note is a message in that of logical clocks.
 */

export const RUMOURS = ['Friday is a holiday', 'There is cake outside', 'Our teacher can juggle'] as const;

export const NOTES = ['Lunch?', 'Yes!', 'Where?', 'At noon', 'Tea?', 'Not now', 'Thanks', 'See you'] as const;
