import { type Edit, fieldId, fieldIdOf } from '../merge/edit.ts';

/** The text that the live class can keep on the board instead of its list. Students see and edit Yjs's version of it. */

export const TEXT_KEY = 'note';
export const TEXT_FIELD_ID = fieldId({ kind: 'text', key: TEXT_KEY });

export const isTextEdit = ({ action }: Edit): boolean => fieldIdOf(action) === TEXT_FIELD_ID;
