/** Why a node can't use its disk, which is a database in IndexedDB. */
export type DiskProblem =
  /** The browser forbids storage: it's switched off, or the window is private. */
  | 'refused'
  /** The database didn't open in time. */
  | 'blocked'
  | 'full'
  /** Another version of Netsplit wrote the database, which is left untouched. */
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
