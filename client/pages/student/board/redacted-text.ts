import { NODE_ID_LENGTH, type NodeId } from '#src/node/vocabulary.ts';
import { fieldId } from '#src/protocols/merge/edit.ts';
import type { MergeEngine } from '#src/protocols/merge/engine.ts';
import type { Hidden } from '#src/room/hidden.ts';
import { shownLetters } from '#src/room/hidden-text.ts';

/** Masks what the teacher has hidden letter by letter, so that every position stays, and typing in this text edits the right place. */
export function redactedText(hidden: Hidden, crdt: MergeEngine, key: string): string {
  const { contents, atoms } = crdt.read(fieldId({ kind: 'text', key }), 'text');
  const text = contents.join('');
  if (hidden.authors.length + hidden.words.length === 0) return text;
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
