import type { NoteDetail } from '../../trace/state-notes.ts';
import { crc32, encodeBody } from '../../wire/frame.ts';
import type { BoardValue, EngineName } from '../../merge/engine.ts';
import { fieldId, type Kind, KINDS } from '../../merge/intent.ts';

/** A fingerprint, so that a class sees at a glance whether it agrees. */
export function stateMark(board: BoardValue): string {
  return crc32(encodeBody(KINDS.map((kind) => [...board[kind]]))).toString(16);
}

/** As many as fit on a page. */
export const MAX_TOLD_FIELDS = 12;

/** The first characters of a field. A fingerprint shows whether the rest is equal. */
export const TOLD_CHARACTERS = 40;

/**
 * Reports what a board shows, field by field, for pages that watch the whole class. Only sends
 * changes, about 200 bytes per field.
 */
export class ShownFields {
  private readonly told = new Map<string, string>();

  /** The fields that have changed since the last call. */
  changed(boards: ReadonlyMap<EngineName, BoardValue>): NoteDetail[] {
    const fields = new Set([...boards.values()].flatMap(fieldsOf));
    return [...fields].flatMap((field) => {
      const known = this.told.get(field);
      if (known === undefined && this.told.size >= MAX_TOLD_FIELDS) return [];
      const shown = Object.assign({}, ...Array.from(boards, (one) => shownBy(...one, field))) as NoteDetail;
      const all = JSON.stringify(shown);
      if (all === known) return [];
      this.told.set(field, all);
      return [{ field, fields: fields.size, ...shown }];
    });
  }
}

function fieldsOf(board: BoardValue): string[] {
  return KINDS.flatMap((kind) => Array.from(board[kind].keys(), (key) => fieldId({ kind, key })));
}

/** Null if the engine has no such field. */
function shownBy(engine: EngineName, board: BoardValue, field: string): NoteDetail {
  const at = field.indexOf(' ');
  const content = board[field.slice(0, at) as Kind].get(field.slice(at + 1));
  if (content === undefined) return { [engine]: null };
  const text = [content].flat().join(', ');
  if (text.length <= TOLD_CHARACTERS) return { [engine]: text };
  const rest = crc32(encodeBody(text)).toString(16);
  // Characters of two units stay whole.
  const letters = Array.from(text.slice(0, 2 * TOLD_CHARACTERS));
  return { [engine]: letters.slice(0, TOLD_CHARACTERS).join(''), [restOf(engine)]: rest };
}

export function restOf(engine: EngineName): string {
  return `${engine} rest`;
}
