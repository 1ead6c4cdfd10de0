import { capitalised } from '#src/lesson/lab-kit/wording.ts';
import { listOf } from '../../ui/list.ts';

const MAX_LISTED_NAMES = 3;

/** 'Otter', 'Otter and Lynx', 'Otter, Lynx and 3 more'. */
export function shortNameList(names: readonly string[]): string {
  const listedNames = names.length > MAX_LISTED_NAMES ? names.slice(0, MAX_LISTED_NAMES - 1) : names;
  const restCount = names.length - listedNames.length;
  return listOf(restCount === 0 ? listedNames : [...listedNames, `${restCount} more`]);
}

/** Adds a capital letter and a full stop, and keeps numbers and their units on one line. */
export function asSentence(phrase: string): string {
  if (phrase === '') return '';
  const nonBreaking = phrase.replace(/(\d) (?=m?s\b)/g, '$1\u00a0');
  return `${capitalised(nonBreaking)}.`;
}
