import type { Board } from '../../../protocols/board/board.ts';
import type { BoardValue } from '../../../protocols/merge/engine.ts';
import { editIdOf, type Edit, type EditId } from '../../../protocols/merge/edit.ts';

/**
 * Lets a student's sandboxed code read the shared board, the class's replicated document, which stays outside the
 * sandbox. `boardUpdateOf` runs on the node and sends JSON, from which `boardCopy` rebuilds the board inside.
 *
 * The board merges its edits in several engines, such as last write wins and CRDTs. Its `records` are all edits. Its
 * ledger says what became of each edit in each engine: `counts` has the totals of lost edits and the like, and an
 * entry's `cause` is the edit that overwrote or undid it.
 */

const mapValues = <From, To>(record: object, change: (value: From) => To) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value as From)]));

/**
 * What has changed for a copy that has the first `knownEditCount` edits. Null if nothing has. Maps become lists of
 * pairs, and edits within the ledger become their ids.
 */
export function boardUpdateOf(board: Board, knownEditCount: number) {
  if (board.records.length === knownEditCount) return null;
  return {
    edits: board.records.slice(Math.max(0, knownEditCount)).map(({ edit }) => ({ ...edit, seen: [...edit.seen] })),
    engines: [...board.ledger()].map(([name, { counts, entries }]) => ({
      name,
      counts,
      entries: entries.map((entry) => ({
        ...entry,
        edit: editIdOf(entry.edit),
        cause: entry.cause && editIdOf(entry.cause),
      })),
      value: mapValues(board.engine(name)!.engine.value(), (fields: Map<string, unknown>) => [...fields]),
    })),
  };
}

type BoardUpdate = NonNullable<ReturnType<typeof boardUpdateOf>>;

/** Stands in for the board. Each read first fetches what has changed, and `edit` goes straight to the real board. */
export function boardCopy(
  fetchUpdate: (knownEditCount: number) => BoardUpdate | null,
  edit: (action: unknown) => unknown,
) {
  const edits = new Map<EditId, Edit>();
  let engines: BoardUpdate['engines'] | null = null;
  const refreshEngines = (): BoardUpdate['engines'] => {
    // A board without edits still has engines, so the first fetch passes -1, which always gets an update.
    const update = fetchUpdate(engines === null ? -1 : edits.size);
    for (const edit of update?.edits ?? []) edits.set(editIdOf(edit), { ...edit, seen: new Map(edit.seen) });
    engines = update?.engines ?? engines ?? [];
    return engines;
  };
  return {
    edit,
    get records() {
      refreshEngines();
      return [...edits.values()].map((edit) => ({ edit }));
    },
    engine(name: string) {
      const engineCopy = refreshEngines().find((engine) => engine.name === name);
      const toMap = (fields: [string, unknown][]) => new Map(fields);
      return engineCopy && { engine: { value: () => mapValues(engineCopy.value, toMap) as unknown as BoardValue } };
    },
    ledger() {
      const withEdits = (entry: BoardUpdate['engines'][number]['entries'][number]) => ({
        ...entry,
        edit: edits.get(entry.edit),
        cause: entry.cause && edits.get(entry.cause),
      });
      return new Map(
        refreshEngines().map(({ name, counts, entries }) => [name, { counts, entries: entries.map(withEdits) }]),
      );
    },
  };
}
