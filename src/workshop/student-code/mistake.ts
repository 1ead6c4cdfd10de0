/** A student's code has broken the contract of what it may do. The message tells the student how, and what to do. */
export class Mistake extends Error {}

/**
 * The page's checks, the grader and a live class each detect these mistakes in their own way, but use the same words.
 */
export const NEVER_ENDS = 'This never ends.';
export const CANNOT_WAIT = 'Nothing can wait here. Instead of async, await and promises, use host.after and callbacks.';

/** For a malformed message from the sandbox. Only code that has tampered with our code beside it can cause one. */
export const UNREADABLE = 'It sent something that I can’t read.';
