/** Two starting points for students who write a protocol: one with a bug to find, and a nearly empty one. */
export interface Starters {
  /** Plants one mistake in the lab's protocol. The text `original` must occur exactly once in `file`. */
  readonly plantedBug: { readonly file: string; readonly original: string; readonly replacement: string };
  /**
   * The nearly empty start: by file and function name, a stub for each function body that students are to write. Each
   * stub is valid code, with two or three comments about what's missing. The rest of the file stays as it is.
   * With these stubs, the protocol must run, but break a property or never finish.
   */
  readonly stubBodies: { readonly [file: string]: { readonly [name: string]: string } };
}
