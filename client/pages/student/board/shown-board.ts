import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
import type { EditRecord } from '#src/protocols/merge/comparison/ledger.ts';
import { fieldId, fieldOf, type Edit, type FieldKind, type Scalar } from '#src/protocols/merge/edit.ts';
import type { BoardValue, MergeEngine } from '#src/protocols/merge/engine.ts';
import { shownLetters } from '#src/room/hidden-text.ts';
import { isHidden, PLACEHOLDER, shownWords, type Hidden } from '#src/room/hidden.ts';
import { NODE_ID_LENGTH, type NodeId } from '#src/node/vocabulary.ts';
import { isStudentsKey } from '../../../views/board/shown-parts.ts';

/** A node's own board without what the teacher has hidden. README.md in `views/board/` has VIEW-19. */

const hidesWords = ({ authors, words }: Hidden) => authors.length + words.length > 0;

/** Every letter keeps its position, so typing in this text edits the right place. */
export function shownText(hidden: Hidden, crdt: MergeEngine, key: string): string {
  const { contents, atoms } = crdt.read(fieldId({ kind: 'text', key }), 'text');
  const text = contents.join('');
  if (!hidesWords(hidden)) return text;
  const runs: { readonly by: NodeId; readonly start: number }[] = [];
  atoms.forEach(({ edit }, start) => {
    if (edit === atoms[start - 1]?.edit) return;
    const by = edit.slice(0, NODE_ID_LENGTH) as NodeId;
    if (runs.at(-1)?.by !== by) runs.push({ by, start });
  });
  return runs.map(({ by, start }, nth) => shownLetters(hidden, by, text.slice(start, runs[nth + 1]?.start))).join('');
}

/** @param leftOut the ids of fields to leave out */
export function shownValue(
  hidden: Hidden,
  crdt: MergeEngine,
  records: readonly EditRecord[],
  leftOut: ReadonlySet<string>,
): BoardValue {
  const board = crdt.value();
  if (!hidesWords(hidden)) return board;
  // An item stays if somebody has written it whose words aren't hidden.
  const allowed = new Set<string>();
  for (const { action, author } of records.map(({ edit }) => edit)) {
    const text =
      action.do === 'set' ? action.value : action.do === 'add' || action.do === 'insert' ? action.item : null;
    if (text !== null && !isHidden(hidden, author.node, String(text))) allowed.add(`${fieldOf(action)} ${text}`);
  }
  const shown = <Item extends Scalar>(field: string, items: readonly Item[]) =>
    items.map((item) => (item === null || allowed.has(`${field} ${item}`) ? item : PLACEHOLDER));
  function mapped<From, To>(
    kind: FieldKind,
    fields: ReadonlyMap<string, From>,
    change: (content: From, field: string, key: string) => To,
  ): Map<string, To> {
    const kept = [...fields].filter(([key]) => !leftOut.has(fieldId({ kind, key })));
    return new Map(kept.map(([key, content]) => [key, change(content, fieldId({ kind, key }), key)]));
  }
  return {
    counter: mapped('counter', board.counter, (count) => count),
    text: mapped('text', board.text, (_text, _field, key) => shownText(hidden, crdt, key)),
    list: mapped('list', board.list, (items, field) => shown(field, items)),
    set: mapped('set', board.set, (items, field) => [...new Set(shown(field, items))]),
    value: mapped('value', board.value, (values, field) => shown<Scalar>(field, [values].flat())),
  };
}

/** The ids of the fields whose names are hidden. A phone leaves them out. */
export function fieldsWithHiddenNames(hidden: Hidden, records: readonly EditRecord[]): ReadonlySet<string> {
  const firstEdits = new Map<string, Edit>();
  for (const { edit } of hidesWords(hidden) ? records : [])
    if (!firstEdits.has(fieldOf(edit.action))) firstEdits.set(fieldOf(edit.action), edit);
  const hasHiddenName = ({ action, author }: Edit) => {
    const { name, tag } = splitKey(action.key);
    // The first player of a lab's round begins its fields, but hasn't named them.
    return tag === '' && isStudentsKey(name) && isHidden(hidden, author.node, name);
  };
  return new Set([...firstEdits].flatMap(([field, edit]) => (hasHiddenName(edit) ? field : [])));
}

/** An edit as a sentence may quote it. */
export function shownEdit(hidden: Hidden, edit: Edit): Edit {
  const { action, author } = edit;
  if (action.do === 'type')
    return { ...edit, action: { ...action, text: shownLetters(hidden, author.node, action.text) } };
  if (action.do === 'set' && isHidden(hidden, author.node, String(action.value)))
    return { ...edit, action: { ...action, value: PLACEHOLDER } };
  // A removal quotes what somebody else may have written.
  const isRemovalOfHidden = action.do === 'remove' && hidden.words.some(({ text }) => action.item.includes(text));
  if (!('item' in action)) return edit;
  return {
    ...edit,
    action: { ...action, item: isRemovalOfHidden ? PLACEHOLDER : shownWords(hidden, author.node, action.item) },
  };
}
