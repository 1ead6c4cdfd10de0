/** What students can send with one tap, and what simulated students say. */

export const RUMOURS = ['Friday is a holiday', 'There is cake outside', 'Our teacher can juggle'] as const;

export const NOTES = ['Lunch?', 'Yes!', 'Where?', 'At noon', 'Tea?', 'Not now', 'Thanks', 'See you'] as const;
