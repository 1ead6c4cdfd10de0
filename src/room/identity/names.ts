import { withFewMarks } from '../../node/trace/marks.ts';
import { MAX_NAME_LENGTH } from '../../node/wire/signaling-limits.ts';

/**
 * The names of nodes. People must be able to tell them apart, in any script, and only the teacher may be called that.
 */

/** The name for somebody whose own name isn't allowed. */
const FALLBACK = 'Student';

/** Characters that are drawn as nothing. Some of them count as letters. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}/gu;
const CONTROLS = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** What most keyboards can type in place of the letters of 'teacher': Cyrillic, Greek, and digits. */
const LOOK_ALIKES = [
  ['t', /[тτ7]/g],
  ['e', /[еε3]/g],
  ['a', /[аα4]/g],
  ['c', /[сς]/g],
  ['h', /[һнη]/g],
  ['r', /г/g],
] as const;

/** Removes what joins emoji, changes the direction of the text or piles up on a letter, because no name can have it. */
export function cleanName(typed: string): string {
  return withFewMarks(typed.replace(CONTROLS, '')).trim();
}

/** @returns why a node can't have this name among these others, or null */
export function problemWithName(name: string, others: Iterable<string>): 'bad-name' | 'name-taken' | null {
  if (!/[\p{L}\p{N}]/u.test(name.replace(INVISIBLE, '')) || claimsToTeach(name)) return 'bad-name';
  if (withFewMarks(name) !== name) return 'bad-name';
  const own = comparable(name);
  for (const other of others) if (comparable(other) === own) return 'name-taken';
  return null;
}

/** The wanted name, with a number if another node has it. */
export function freeName(wanted: string, others: readonly string[]): string {
  const problem = problemWithName(wanted, others);
  if (problem === null) return wanted;
  if (problem === 'bad-name') return freeName(FALLBACK, others);
  // Shortening a name to fit its number can turn it into ‘teacher’, which isn't allowed.
  return withNumber(wanted, others) ?? withNumber(FALLBACK, others)!;
}

/**
 * The wanted name with the lowest free number. Each of the others takes one number at most, so this only fails if no
 * node may have such a name.
 */
function withNumber(wanted: string, others: readonly string[]): string | undefined {
  const taken = new Set(others.map(comparable));
  const stem = [...wanted.replace(/ \d+$/, '')];
  for (let number = 2; number <= others.length + 2; number++) {
    while (`${stem.join('')} ${number}`.length > MAX_NAME_LENGTH) stem.pop();
    const name = `${stem.join('')} ${number}`;
    if (!taken.has(comparable(name)) && problemWithName(name, []) === null) return name;
  }
  return undefined;
}

/** The same for names that look the same, whatever their case, their spaces, and the way their accents are written. */
function comparable(name: string): string {
  return name.normalize('NFKC').replace(INVISIBLE, '').replace(/\s/g, '').toLowerCase();
}

function claimsToTeach(name: string): boolean {
  let plain = name.normalize('NFKD').replace(INVISIBLE, '').replace(/\p{M}/gu, '').toLowerCase();
  for (const [letter, lookAlikes] of LOOK_ALIKES) plain = plain.replace(lookAlikes, letter);
  const words = plain.replace(/[^a-z]+/g, ' ').trim();
  return /^((the|your|our|my) )?teacher\b/.test(words) || words.replaceAll(' ', '') === 'teacher';
}
