import * as v from 'valibot';
import { ALL_ENGINES, type Atom } from './engine.ts';
import { editIdSchema, MAX_TAKEN, type EditId } from './edit.ts';

/** What an edit did in one engine of its author. It travels with the edit, so that every ledger knows. */

/** The size limit for one operation, chosen so that all engines' operations together fit into a frame. */
export const MAX_OPERATION_BYTES = 64 * 1024;

/** The most atoms that one edit may remove. When siblings are united, that can be more than its author erased. */
const MAX_ATOMS = 2 * MAX_TAKEN;

export const atMost = <Item>(item: v.GenericSchema<unknown, Item>, limit: number) =>
  v.pipe(v.array(item), v.maxLength(limit));

/** Atoms of one edit with consecutive numbers: its id, the first and the last number. */
const RUN = /^(\S+) \d{1,3} \d{1,3}$/;
const isRun = (run: unknown) => typeof run === 'string' && v.is(editIdSchema, RUN.exec(run)?.[1]);

/** Writes atoms as runs in the format of `RUN`. */
export function packed(atoms: readonly Atom[]): string[] {
  const runs: [edit: EditId, first: number, last: number][] = [];
  for (const { edit, index } of atoms) {
    const run = runs.at(-1);
    if (run?.[0] === edit && run[2] === index - 1) run[2] = index;
    else runs.push([edit, index, index]);
  }
  return runs.map((run) => run.join(' '));
}

/** Reads one of the runs that `packed` has made. */
export function runOf(run: string): { readonly edit: EditId; readonly first: number; readonly length: number } {
  const [edit, first, last] = run.split(' ');
  return { edit: edit as EditId, first: Number(first), length: Math.max(0, Number(last) - Number(first) + 1) };
}

export const effectSchema = v.object({
  engine: v.picklist(ALL_ENGINES),
  /** The engine's operation. Null if there was nothing to do. */
  bytes: v.custom<Uint8Array | null>(
    (value) => value === null || (value instanceof Uint8Array && value.length <= MAX_OPERATION_BYTES),
    'not an operation',
  ),
  /**
   * Whether its author's board showed everything that it made. With a slow clock, a write can be
   * hidden immediately.
   */
  shown: v.boolean(),
  /** The atoms that the edit removed from its author's board, as runs from `packed`. */
  took: v.pipe(
    atMost(v.custom<string>(isRun, 'not a run of atoms'), MAX_ATOMS),
    v.check((runs) => runs.reduce((sum, run) => sum + runOf(run).length, 0) <= MAX_ATOMS, 'too many atoms'),
  ),
});
/** What an edit did in one of its author's engines. */
export type Effect = v.InferOutput<typeof effectSchema>;
