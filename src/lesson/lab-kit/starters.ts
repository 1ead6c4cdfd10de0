/** Two starting points for students who write a protocol: one with a bug to find, and a nearly empty one. */
export interface Starters {
  /**
   * Plants one mistake in the lab's protocol: the text `is` replaces the text `was`, which occurs only once in `file`.
   */
  readonly bug: { readonly file: string; readonly was: string; readonly is: string };
  /**
   * By file and function name, the bodies that replace those that students are to write themselves. Each body runs, and
   * has two or three comments about what's missing. Messages, types and constants stay.
   */
  readonly empty: { readonly [file: string]: { readonly [name: string]: string } };
}
