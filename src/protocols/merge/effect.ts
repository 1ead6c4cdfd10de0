import * as v from 'valibot';
import { arrayUpTo } from '../../node/wire/bounds.ts';
import { ALL_ENGINES, type Atom } from './engine.ts';
import { editIdSchema, MAX_ERASED_LENGTH, type EditId } from './edit.ts';

/**
 * An effect is what an edit of the shared board did in one of its author's merge engines (ways of merging, such as last
 * write wins or Yjs). It travels with the edit, so that every node can tell a deliberate removal from a loss. An atom
 * is one letter, item, value or increment, named by the edit that added it.
 */

/** An operation is an engine's encoding of an edit, such as a Yjs update. One of each engine must fit in a message. */
export const MAX_OPERATION_BYTES = 64 * 1024;

/**
 * The most atoms that one edit may remove. That can be more than its author erased, because the `siblings` engine,
 * which keeps concurrent versions side by side, joins them when it writes.
 */
const MAX_REMOVED_ATOMS = 2 * MAX_ERASED_LENGTH;

/** A span is consecutive atoms of one edit, written as '<edit id> <first index> <last index>'. */
const SPAN_PATTERN = /^(\S+) \d{1,3} \d{1,3}$/;
const isSpan = (span: unknown) => typeof span === 'string' && v.is(editIdSchema, SPAN_PATTERN.exec(span)?.[1]);

export function encodeSpans(atoms: readonly Atom[]): string[] {
  const spans: [edit: EditId, first: number, last: number][] = [];
  for (const { edit, index } of atoms) {
    const span = spans.at(-1);
    if (span?.[0] === edit && span[2] === index - 1) span[2] = index;
    else spans.push([edit, index, index]);
  }
  return spans.map((span) => span.join(' '));
}

export function parseSpan(span: string): { readonly edit: EditId; readonly first: number; readonly length: number } {
  const [edit, first, last] = span.split(' ');
  return { edit: edit as EditId, first: Number(first), length: Math.max(0, Number(last) - Number(first) + 1) };
}

export const effectSchema = v.object({
  engine: v.picklist(ALL_ENGINES),
  /** The engine's operation. Null if there was nothing to do. */
  operation: v.custom<Uint8Array | null>(
    (value) => value === null || (value instanceof Uint8Array && value.length <= MAX_OPERATION_BYTES),
    'not an operation',
  ),
  /**
   * Whether the author's board showed all that the edit added. Under last write wins, a write with a slow clock can be
   * hidden at once.
   */
  wasVisible: v.boolean(),
  /** The atoms that the edit removed from its author's board, from `encodeSpans`. */
  removedSpans: v.pipe(
    arrayUpTo(v.custom<string>(isSpan, 'not a span of atoms'), MAX_REMOVED_ATOMS),
    v.check(
      (spans) => spans.reduce((sum, span) => sum + parseSpan(span).length, 0) <= MAX_REMOVED_ATOMS,
      'too many atoms',
    ),
  ),
});
export type EngineEffect = v.InferOutput<typeof effectSchema>;
