import * as v from 'valibot';
import type { Command, Entry, Messages } from '../../services/raft/contract.ts';
import { commandSchema, entrySchema } from '../../services/raft/messages.ts';

/**
 * Checks the messages of a student's Raft. All students' nodes must understand each other, so a message of the wrong
 * shape throws an error that explains the mistake.
 */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const QUESTIONS = {
  vote: v.object({ term: count, lastIndex: count, lastTerm: count }),
  append: v.object({ term: count, prevIndex: count, prevTerm: count, entries: v.array(v.any()), commit: count }),
  command: commandSchema,
};

const yesOrNo = v.object({ term: count, yes: v.boolean() });
const ANSWERS = {
  vote: yesOrNo,
  append: yesOrNo,
  command: v.object({ done: v.boolean(), value: v.string(), leader: v.nullable(v.string()) }),
};

export function checkedQuestion<M extends keyof Messages>(type: M, body: Messages[M][0]): Messages[M][0] {
  if (!Object.hasOwn(QUESTIONS, type)) throw new Error(`There’s no message ‘${type}’, only vote, append and command.`);
  const checked = parseOrThrow(
    `‘${type}’ can’t be asked like this.`,
    QUESTIONS[type] as v.GenericSchema,
    body,
  ) as object;
  return (
    'entries' in checked ? { ...checked, entries: (checked.entries as Entry[]).map(checkedEntry) } : checked
  ) as never;
}

export const checkedAnswer = <M extends keyof Messages>(type: M, body: Messages[M][1]): Messages[M][1] =>
  parseOrThrow(`‘${type}’ can’t be answered like this.`, ANSWERS[type] as v.GenericSchema, body) as never;

/** Caches the checked copy of each entry, because a log is saved again and again with mostly the same entries. */
const known = new WeakMap<Entry, Entry>();

/**
 * Checks a log that arrives as a fresh copy each time. For entries that haven't changed, it reuses the objects in
 * `before`.
 */
export const checkedLog = (log: readonly Entry[], before: readonly Entry[]): readonly Entry[] =>
  log.map((entry, i) => {
    const last = before[i];
    return last && last.term === entry.term && isSame(last.command, entry.command) ? last : checkedEntry(entry);
  });

/** A copy of an entry as it is now: its owner may change it later. */
export function checkedEntry(entry: Entry): Entry {
  const before = known.get(entry);
  if (before && before.term === entry.term && isSame(before.command, entry.command)) return before;
  const copy = parseOrThrow('This is no entry of a log.', entrySchema, entry) as Entry;
  known.set(entry, copy);
  return copy;
}

const isSame = (a: Command, b: Command) =>
  a.number === b.number && a.client === b.client && a.key === b.key && a.value === b.value && a.does === b.does;

function parseOrThrow(problem: string, schema: v.GenericSchema, value: unknown): unknown {
  const { success, output, issues } = v.safeParse(schema, value);
  if (success) return output;
  const [issue] = issues;
  throw new Error(`${problem} ${v.getDotPath(issue) ?? 'It'}: ${issue.message}`);
}
