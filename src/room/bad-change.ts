import type * as v from 'valibot';
import { nodeIdSchema, type Refusal } from '../node/wire/signaling-messages.ts';

/** Turns a valibot issue into a sentence that tells the teacher what is wrong with a change of the room's state. */

/** What an error calls one item of each of these lists, as in ‘rule 3’. */
const ITEM_NOUNS: { readonly [list: string]: string } = {
  rules: 'rule',
  groups: 'group',
  conditions: 'condition',
};

/**
 * The server's refusal of a room change, or of an order to a node, that doesn't fit its schema. A malformed node id is
 * reported as an unknown node.
 */
export function refusalOf(issue: v.BaseIssue<unknown>): Refusal {
  const isMalformedId = issue.message === nodeIdSchema.message && typeof issue.input === 'string';
  const code = isMalformedId ? 'unknown-node' : 'bad-rule';
  return { code, message: `${whatIsWrong(issue)}. Nothing was changed.` };
}

/** The problem in words, with the name of the field and, in a list, the item's number from 1. */
export function whatIsWrong(issue: v.BaseIssue<unknown>): string {
  const path = (issue.path ?? []).map(({ key }) => key);
  const [list, index, ...innerPath] = path;
  const itemNoun = ITEM_NOUNS[String(list)];
  return itemNoun === undefined || typeof index !== 'number'
    ? describeIssue(issue, lastFieldName(path))
    : `${itemNoun} ${index + 1}: ${describeIssue(issue, lastFieldName(innerPath))}`;
}

function lastFieldName(keys: readonly unknown[]): string | undefined {
  return keys.findLast((key) => typeof key === 'string');
}

/** Matches valibot's default messages, which begin with this word. Our own messages name their fields instead. */
const LIBRARY_MESSAGE = /^Invalid /;

function describeIssue(issue: v.BaseIssue<unknown>, field: string | undefined): string {
  const { message } = issue;
  if (issue.type === 'strict_object' && issue.expected === 'never') return `there is no field '${field}'`;
  if (field !== undefined && issue.received === 'undefined') return `${field} is missing`;
  const problem = LIBRARY_MESSAGE.test(message) ? 'not as it should be' : message;
  return field !== undefined && problem.startsWith('not ') ? `${field} is ${problem}` : problem;
}
