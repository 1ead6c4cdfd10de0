import type { Board } from '../../../protocols/board/board.ts';
import type { BoardValue } from '../../../protocols/merge/engine.ts';
import { idOf, type Edit, type EditId } from '../../../protocols/merge/edit.ts';

/** The shared board stays outside of the sandbox. A student's code reads a copy, which crosses as JSON. */

const mapValues = <From, To>(record: object, change: (value: From) => To) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value as From)]));

/** What has changed for a copy that has the first `knownEdits` edits. Null if nothing has. */
export function boardUpdateOf(board: Board, knownEdits: number) {
  if (board.records.length === knownEdits) return null;
  return {
    edits: board.records.slice(Math.max(0, knownEdits)).map(({ edit }) => ({ ...edit, seen: [...edit.seen] })),
    engines: [...board.ledger()].map(([name, { counts, entries }]) => ({
      name,
      counts,
      entries: entries.map((entry) => ({ ...entry, edit: idOf(entry.edit), by: entry.by && idOf(entry.by) })),
      value: mapValues(board.engine(name)!.engine.value(), (fields: Map<string, unknown>) => [...fields]),
    })),
  };
}

type Update = NonNullable<ReturnType<typeof boardUpdateOf>>;

/** The parts of a board that show its edits, its ledger and its values. */
export function boardCopy(fetchUpdate: (knownEdits: number) => Update | null, edit: (action: unknown) => unknown) {
  const edits = new Map<EditId, Edit>();
  let engines: Update['engines'] | null = null;
  const refreshed = (): Update['engines'] => {
    // A board without edits still has engines, so the first fetch asks for an update regardless.
    const update = fetchUpdate(engines === null ? -1 : edits.size);
    for (const edit of update?.edits ?? []) edits.set(idOf(edit), { ...edit, seen: new Map(edit.seen) });
    engines = update?.engines ?? engines ?? [];
    return engines;
  };
  return {
    edit,
    get records() {
      refreshed();
      return [...edits.values()].map((edit) => ({ edit }));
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
      const withEdits = (entry: Update['engines'][number]['entries'][number]) => ({
        ...entry,
        edit: edits.get(entry.edit),
        by: entry.by && edits.get(entry.by),
      });
      return new Map(
        refreshed().map(({ name, counts, entries }) => [name, { counts, entries: entries.map(withEdits) }]),
      );
    },
  };
}
