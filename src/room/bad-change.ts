import type * as v from 'valibot';
import { nodeIdSchema, type Refusal } from '../node/wire/signaling-messages.ts';

/** Says in words why a change doesn't fit its schema. */

/** Names for the items of these lists in errors. People count from one. */
const LISTED: { readonly [list: string]: string } = {
  rules: 'rule',
  groups: 'group',
  conditions: 'condition',
};

/**
 * The refusal for a change or an act that doesn't fit its schema. Text that isn't an id counts as
 * an unknown node.
 */
export function refusalOf(issue: v.BaseIssue<unknown>): Refusal {
  const isId = issue.message === nodeIdSchema.message && typeof issue.input === 'string';
  const code = isId ? 'unknown-node' : 'bad-rule';
  return { code, message: `${whatIsWrong(issue)}. Nothing was changed.` };
}

/** The problem, with the name of the field. */
export function whatIsWrong(issue: v.BaseIssue<unknown>): string {
  const path = (issue.path ?? []).map(({ key }) => key);
  const [list, place, ...within] = path;
  const listed = LISTED[String(list)];
  return listed === undefined || typeof place !== 'number'
    ? describeIssue(issue, lastName(path))
    : `${listed} ${place + 1}: ${describeIssue(issue, lastName(within))}`;
}

function lastName(keys: readonly unknown[]): string | undefined {
  return keys.findLast((key) => typeof key === 'string');
}

/** Matches valibot's default messages, which begin with this word. Our own messages name their fields instead. */
const LIBRARY_MESSAGE = /^Invalid /;

function describeIssue(issue: v.BaseIssue<unknown>, field: string | undefined): string {
  const { message } = issue;
  if (issue.type === 'strict_object' && issue.expected === 'never') return `there is no field '${field}'`;
  if (field !== undefined && issue.received === 'undefined') return `${field} is missing`;
  const what = LIBRARY_MESSAGE.test(message) ? 'not as it should be' : message;
  return field !== undefined && what.startsWith('not ') ? `${field} is ${what}` : what;
}
