import type { ProtocolCode } from './protocol-code.ts';

/** A student's version of one lab's protocol, as it's stored in their browser. */
export interface OwnCode {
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

/** @returns false if the browser can't store it, because it's full or its settings forbid it */
export function saveOwnCode(lab: string, code: OwnCode): boolean {
  try {
    if (Object.keys(code.changed).length === 0) localStorage.removeItem(keyOf(lab));
    else localStorage.setItem(keyOf(lab), JSON.stringify(code));
    return true;
  } catch {
    return false;
  }
}
