import type { Board } from '#src/services/board/board.ts';
import type { BoardValue } from '#src/merge/engine.ts';
import { idOf, type Intent, type IntentId } from '#src/merge/intent.ts';

/** The shared board stays outside of the sandbox. A student's code reads a copy, which crosses as JSON. */

const mapValues = <From, To>(all: object, change: (value: From) => To) =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [key, change(value as From)]));

/** What has changed for a copy that has the first `known` edits. Null if nothing has. */
export function updateOf(board: Board, known: number) {
  if (board.records.length === known) return null;
  return {
    intents: board.records.slice(Math.max(0, known)).map(({ intent }) => ({ ...intent, seen: [...intent.seen] })),
    engines: [...board.ledger()].map(([name, { counts, entries }]) => ({
      name,
      counts,
      entries: entries.map((entry) => ({ ...entry, intent: idOf(entry.intent), by: entry.by && idOf(entry.by) })),
      value: mapValues(board.engine(name)!.engine.value(), (fields: Map<string, unknown>) => [...fields]),
    })),
  };
}

type Update = NonNullable<ReturnType<typeof updateOf>>;

/** The parts of a board that show its edits, its ledger and its values. */
export function boardCopy(fetchUpdate: (known: number) => Update | null, edit: (action: unknown) => unknown) {
  const intents = new Map<IntentId, Intent>();
  let engines: Update['engines'] | null = null;
  const refreshed = (): Update['engines'] => {
    // Even a board without edits has engines to tell of.
    const update = fetchUpdate(engines === null ? -1 : intents.size);
    for (const intent of update?.intents ?? []) intents.set(idOf(intent), { ...intent, seen: new Map(intent.seen) });
    engines = update?.engines ?? engines ?? [];
    return engines;
  };
  return {
    edit,
    get records() {
      refreshed();
      return [...intents.values()].map((intent) => ({ intent }));
    },
    get engineNames() {
      return refreshed().map(({ name }) => name);
    },
    engine(name: string) {
      const found = refreshed().find((engine) => engine.name === name);
      const toMap = (fields: [string, unknown][]) => new Map(fields);
      return found && { engine: { value: () => mapValues(found.value, toMap) as unknown as BoardValue } };
    },
    ledger() {
      const withIntents = (entry: Update['engines'][number]['entries'][number]) => ({
        ...entry,
        intent: intents.get(entry.intent),
        by: entry.by && intents.get(entry.by),
      });
      return new Map(
        refreshed().map(({ name, counts, entries }) => [name, { counts, entries: entries.map(withIntents) }]),
      );
    },
  };
}
