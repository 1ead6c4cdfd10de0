import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
import type { EditRecord } from '#src/protocols/merge/comparison/ledger.ts';
import { fieldId, fieldIdOf, type Edit, type FieldKind, type Scalar } from '#src/protocols/merge/edit.ts';
import type { BoardValue, MergeEngine } from '#src/protocols/merge/engine.ts';
import { shownLetters } from '#src/room/hidden-text.ts';
import { isHidden, PLACEHOLDER, shownWords, type Hidden } from '#src/room/hidden.ts';
import { NODE_ID_LENGTH, type NodeId } from '#src/node/vocabulary.ts';
import { isCustomKey } from '../../../views/board/shown-parts.ts';

/**
 * Redacts a node's replica of the shared board for display. The teacher can hide certain words, or all that one author
 * wrote. They're then drawn as dots in a text, and as a placeholder elsewhere. The replica itself doesn't change.
 */

const hidesAnyWords = ({ authors, words }: Hidden) => authors.length + words.length > 0;

/** Masks letter by letter, so that every position stays, and typing in this text edits the right place. */
export function redactedText(hidden: Hidden, crdt: MergeEngine, key: string): string {
  const { contents, atoms } = crdt.read(fieldId({ kind: 'text', key }), 'text');
  const text = contents.join('');
  if (!hidesAnyWords(hidden)) return text;
  const authorSpans: { readonly author: NodeId; readonly start: number }[] = [];
  // Each letter's atom names the edit that typed it, and an edit's id begins with its author's id.
  atoms.forEach(({ edit }, start) => {
    if (edit === atoms[start - 1]?.edit) return;
    const author = edit.slice(0, NODE_ID_LENGTH) as NodeId;
    if (authorSpans.at(-1)?.author !== author) authorSpans.push({ author, start });
  });
  return authorSpans
    .map(({ author, start }, nth) => shownLetters(hidden, author, text.slice(start, authorSpans[nth + 1]?.start)))
    .join('');
}

/** The contents of all fields except `omittedFieldIds`, redacted. */
export function redactedBoard(
  hidden: Hidden,
  crdt: MergeEngine,
  records: readonly EditRecord[],
  omittedFieldIds: ReadonlySet<string>,
): BoardValue {
  const board = crdt.value();
  if (!hidesAnyWords(hidden)) return board;
  // An item is shown if at least one of the edits that wrote it isn't hidden.
  const allowedItems = new Set<string>();
  for (const { action, author } of records.map(({ edit }) => edit)) {
    const text =
      action.do === 'set' ? action.value : action.do === 'add' || action.do === 'insert' ? action.item : null;
    if (text !== null && !isHidden(hidden, author.node, String(text))) allowedItems.add(`${fieldIdOf(action)} ${text}`);
  }
  const redactItems = <Item extends Scalar>(id: string, items: readonly Item[]) =>
    items.map((item) => (item === null || allowedItems.has(`${id} ${item}`) ? item : PLACEHOLDER));
  function mapFields<From, To>(
    kind: FieldKind,
    fields: ReadonlyMap<string, From>,
    mapContent: (content: From, id: string, key: string) => To,
  ): Map<string, To> {
    const remaining = [...fields].filter(([key]) => !omittedFieldIds.has(fieldId({ kind, key })));
    return new Map(remaining.map(([key, content]) => [key, mapContent(content, fieldId({ kind, key }), key)]));
  }
  return {
    counter: mapFields('counter', board.counter, (count) => count),
    text: mapFields('text', board.text, (_text, _id, key) => redactedText(hidden, crdt, key)),
    list: mapFields('list', board.list, (items, id) => redactItems(id, items)),
    set: mapFields('set', board.set, (items, id) => [...new Set(redactItems(id, items))]),
    value: mapFields('value', board.value, (values, id) => redactItems<Scalar>(id, [values].flat())),
  };
}

/** The ids of the fields whose names are hidden. A student's page leaves those fields out. */
export function fieldsWithHiddenNames(hidden: Hidden, records: readonly EditRecord[]): ReadonlySet<string> {
  const firstEdits = new Map<string, Edit>();
  for (const { edit } of hidesAnyWords(hidden) ? records : [])
    if (!firstEdits.has(fieldIdOf(edit.action))) firstEdits.set(fieldIdOf(edit.action), edit);
  const hasHiddenName = ({ action, author }: Edit) => {
    const { name, tag } = splitKey(action.key);
    // Only a name that a student has made up can be hidden. A key with a tag, as in 'goals #k3x9', comes from a lab.
    return tag === '' && isCustomKey(name) && isHidden(hidden, author.node, name);
  };
  return new Set([...firstEdits].flatMap(([id, edit]) => (hasHiddenName(edit) ? id : [])));
}

/** A copy of the edit that is safe to quote. */
export function redactedEdit(hidden: Hidden, edit: Edit): Edit {
  const { action, author } = edit;
  if (action.do === 'type')
    return { ...edit, action: { ...action, text: shownLetters(hidden, author.node, action.text) } };
  if (action.do === 'set' && isHidden(hidden, author.node, String(action.value)))
    return { ...edit, action: { ...action, value: PLACEHOLDER } };
  // A removal repeats an item that somebody else may have written, so hidden words of any author count.
  const isRemovalOfHidden = action.do === 'remove' && hidden.words.some(({ text }) => action.item.includes(text));
  if (!('item' in action)) return edit;
  return {
    ...edit,
    action: { ...action, item: isRemovalOfHidden ? PLACEHOLDER : shownWords(hidden, author.node, action.item) },
  };
}
