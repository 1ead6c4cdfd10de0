/** Two starting points for students who write a protocol: one with a bug to find, and a nearly empty one. */
export interface Starters {
  /** One mistake in the protocol: `is` replaces `was`, which occurs only once in that file. */
  readonly bug: { readonly file: string; readonly was: string; readonly is: string };
  /**
   * For each file, the functions that students write themselves. Each has a body that runs, with two or three
   * comments about what's missing. Messages, types and constants stay.
   */
  readonly empty: { readonly [file: string]: { readonly [name: string]: string } };
}
