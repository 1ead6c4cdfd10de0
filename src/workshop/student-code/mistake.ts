/** A student's code has broken the contract of what it may do. The message tells the student how, and what to do. */
export class Mistake extends Error {}

/**
 * Students' code runs in three sandboxes: in their editor's page, in grading, and in a real class. Each detects these
 * mistakes in its own way, but uses the same words.
 */
export const NEVER_ENDS = 'This never ends.';
export const CANNOT_WAIT = 'Nothing can wait here. Instead of async, await and promises, use host.after and callbacks.';

/** The text for a malformed message from the sandbox, which only code that tampers with our stub there can cause. */
export const UNREADABLE = 'It sent something that I can’t read.';
