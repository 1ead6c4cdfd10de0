/** A lab of the lecturer's own, which the command has bundled into one script: see `cli/own-labs/`. */
export interface OwnLabFile {
  readonly name: string;
  readonly title: string;
  readonly teaser: string;
  /** Rejects if the script can't be downloaded. */
  readonly load: () => Promise<{ readonly default: OwnLabScript }>;
}

/** Runs the lecturer's files. Their `require` gets `netsplit/lab`, which the page has already. */
export type OwnLabScript = (require: () => object) => { readonly lab: unknown; readonly handbook?: unknown };

/** The core can't know any. The build of the pages puts `client/session/connection/own-labs.ts` in this file's place. */
export const ownLabFiles = (): readonly OwnLabFile[] => [];
