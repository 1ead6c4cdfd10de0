/** The code has broken the contract. The message says how, and what to do. */
export class Mistake extends Error {}

/** Each place finds these in its own way, and says the same. */
export const NEVER_ENDS = 'This never ends.';
export const CANNOT_WAIT = 'Nothing can wait here. Instead of async, await and promises, use host.after and callbacks.';

/** Only code that has tampered with its stub gets this. */
export const UNREADABLE = 'It sent something that I can’t read.';
