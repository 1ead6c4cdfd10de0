/**
 * Up to version 0.2, stored data and students' labs had other names for some fields. Each reader of old data translates
 * it with one of these tables, so that no other code has to know.
 */

/** From a field's former name to its present one. */
export type FormerNames = ReadonlyMap<string, string>;

export const FORMER_NODE_NAMES: FormerNames = new Map([['life', 'incarnation']]);

export const FORMER_BOARD_NAMES: FormerNames = new Map([...FORMER_NODE_NAMES, ['intent', 'edit'], ['deed', 'action']]);

export const FORMER_RAFT_NAMES: FormerNames = new Map([
  ...FORMER_NODE_NAMES,
  ['group', 'configuration'],
  ['turn', 'epoch'],
  ['line', 'lineage'],
  ['newLine', 'newLineage'],
  ['pace', 'slowdown'],
  ['birth', 'diskIncarnation'],
]);

/** Scripts for the console's `whatIf` may still use these: one for a field, and one for its value. */
export const FORMER_FAULT_FIELDS: FormerNames = new Map([['does', 'do']]);
export const FORMER_FAULT_NAMES: FormerNames = new Map([['reload', 'crash']]);

/** No renamed field lies deeper. The limit keeps hostile data from overflowing the stack. */
const MAX_DEPTH = 8;

/** A copy with its fields renamed, in the same order. The value may be anything, and is still unchecked afterwards. */
export function withPresentNames(value: unknown, names: FormerNames, depth = MAX_DEPTH): unknown {
  if (depth === 0 || typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  const renamed = (part: unknown) => withPresentNames(part, names, depth - 1);
  if (Array.isArray(value)) return value.map(renamed);
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [names.get(name) ?? name, renamed(part)]));
}
