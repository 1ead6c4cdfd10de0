import { CRDT_PROJECT, CRDT_TYPES } from '#src/workshop/student-code/crdt/contract.ts';
import { tokensOf } from './similarity.ts';

/** Tells which of the two programming projects a student's file is for: a Raft, or a set of CRDTs. */

export const RAFT_PROJECT = 'build-raft';

export type ProjectName = typeof RAFT_PROJECT | typeof CRDT_PROJECT;

const ANY_CRDT_NAME = `(${CRDT_TYPES.join('|')})`;

/**
 * These two patterns match code whose tokens are joined by single spaces. The search inside `export { … }` is limited
 * to 200 characters, so that a huge file is still quick.
 */
const EXPORTS_CRDT = new RegExp(`\\bexport ((const|let|var) |\\{[^}]{0,200} )${ANY_CRDT_NAME} `);
const EXPORTS_DEFAULT = /\bexport (default|\{[^}]{0,200} default) /;

/** Which project a file is for, by what it exports, or else by its name. Null if neither tells. No code is run. */
export function projectOf(fileName: string, text: string): ProjectName | null {
  const tokens = tokensOf(text).filter((token) => !/^['"`]/.test(token));
  const code = tokens.join(' ');
  const [isCrdt, isRaft] = [EXPORTS_CRDT.test(code), EXPORTS_DEFAULT.test(code)];
  // A Raft may export a helper called `set`, and CRDTs may be exported once more as the default. Only a Raft has votes.
  if (isCrdt && isRaft) return tokens.includes('vote') ? RAFT_PROJECT : CRDT_PROJECT;
  if (isCrdt || /^crdt\.[jt]s$/.test(fileName)) return CRDT_PROJECT;
  return isRaft || /^raft\.[jt]s$/.test(fileName) ? RAFT_PROJECT : null;
}
