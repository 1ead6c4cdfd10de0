/** What is wrong with a node's disk, which is a database in IndexedDB. Except for 'format', the node can't use it. */
export type DiskProblem =
  /** The browser forbids storage: it's switched off, or the window is private. */
  | 'refused'
  /** The database didn't open in time. */
  | 'blocked'
  | 'full'
  /** Another version of Netsplit wrote the database, so it was replaced by an empty one. */
  | 'format'
  /** A read or write failed, and opening the database again didn't help. */
  | 'broken';

export class DiskFailure extends Error {
  readonly problem: DiskProblem;

  constructor(problem: DiskProblem) {
    super(`the node's disk: ${problem}`);
    this.problem = problem;
  }
}

export function diskProblemOf(error: unknown, fallback: DiskProblem = 'broken'): DiskProblem {
  if (error instanceof DiskFailure) return error.problem;
  return error instanceof Error && error.name === 'QuotaExceededError' ? 'full' : fallback;
}
