import type { ProtocolCode } from './requests.ts';

/** Keeps the code that a student has written, for a lab or for a project such as ‘Build Raft’, in `localStorage`. */

/**
 * The version of labs' saved code. Raise it with every change that a student's copy of a lab wouldn't survive: in the
 * labs' messages and reports, or in what they import. It's ignored for the projects, whose APIs never change.
 */
export const LAB_CODE_FORMAT = 3;

/**
 * A student's version of one lab's protocol, or of a project's file, as it's stored. Every future format must keep
 * `changed`, so that older code can be recovered.
 */
export interface OwnCode {
  readonly format: number;
  /** Only the files that differ from the built-in ones. */
  readonly changed: ProtocolCode;
  /** Whether the student started from the version with a planted bug. */
  readonly hadBug: boolean;
  /** Whether the student's node runs this code in class, instead of the built-in protocol. */
  readonly isUsed: boolean;
}

const storageKeyOf = (lab: string) => `netsplit.code.${lab}`;

export function loadOwnCode(lab: string): OwnCode | null {
  try {
    return JSON.parse(localStorage.getItem(storageKeyOf(lab)) ?? 'null') as OwnCode | null;
  } catch {
    return null;
  }
}

/** The changed files that the student's node runs in class. Null if it runs the built-in protocol. */
export function codeInUse(lab: string): ProtocolCode | null {
  const savedCode = loadOwnCode(lab);
  return savedCode?.isUsed && savedCode.format === LAB_CODE_FORMAT ? savedCode.changed : null;
}

/** @returns false if the browser can't store it, because it's full or its settings forbid it */
export function saveOwnCode(lab: string, code: Omit<OwnCode, 'format'>): boolean {
  try {
    if (Object.keys(code.changed).length === 0) localStorage.removeItem(storageKeyOf(lab));
    else localStorage.setItem(storageKeyOf(lab), JSON.stringify({ ...code, format: LAB_CODE_FORMAT }));
    return true;
  } catch {
    return false;
  }
}
