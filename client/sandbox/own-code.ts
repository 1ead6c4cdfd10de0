import type { ProtocolCode } from './protocol-code.ts';

/**
 * Raise it with every change that a student's copy of a lab wouldn't survive: in the labs' messages and reports, or in
 * what they import. It doesn't count for the projects, whose contracts stay.
 */
export const LAB_CODE_FORMAT = 1;

/** A student's version of one lab's protocol, as it's stored in their browser. Every format has `changed`. */
export interface OwnCode {
  readonly format: number;
  /** Only the files that differ from the built-in ones. */
  readonly changed: ProtocolCode;
  /** Whether the student began with a bug to find. */
  readonly hadBug: boolean;
  /** Whether the student's node runs this code in class, instead of the built-in protocol. */
  readonly isUsed: boolean;
}

const keyOf = (lab: string) => `netsplit.code.${lab}`;

export function ownCode(lab: string): OwnCode | null {
  try {
    return JSON.parse(localStorage.getItem(keyOf(lab)) ?? 'null') as OwnCode | null;
  } catch {
    return null;
  }
}

/** The changed files that the student's node runs in class. Null if it runs the built-in protocol. */
export function codeInUse(lab: string): ProtocolCode | null {
  const own = ownCode(lab);
  return own?.isUsed && own.format === LAB_CODE_FORMAT ? own.changed : null;
}

/** @returns false if the browser can't store it, because it's full or its settings forbid it */
export function saveOwnCode(lab: string, code: Omit<OwnCode, 'format'>): boolean {
  try {
    if (Object.keys(code.changed).length === 0) localStorage.removeItem(keyOf(lab));
    else localStorage.setItem(keyOf(lab), JSON.stringify({ ...code, format: LAB_CODE_FORMAT }));
    return true;
  } catch {
    return false;
  }
}
