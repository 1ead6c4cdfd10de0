import { expect, test } from 'vitest';
import { AlignedReplay, countLostLetters } from '#src/protocols/merge/comparison/aligned-replay.ts';
import type { BoardAction, Edit } from '#src/protocols/merge/edit.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { editsOfCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { erase, type } from '../../../../support/merge/actions.ts';

/** Dove's words are lost to Swift's. Then Swift, who sees 'big old cat sat\ndog' in the CRDT, does this. */
function after(action: BoardAction, engine: 'lww' | 'lww-paragraph') {
  const edits = editsOfCase({
    before: [type(0, 'cat\ndog')],
    apart: { Dove: [type(0, 'big old ')], Swift: [type(3, ' sat'), action] },
  });
  const last = edits.pop()!;
  const informed: Edit = { ...last, seen: new Map([...edits.flatMap(({ seen }) => [...seen]), ...last.seen]) };
  const replay = new AlignedReplay(LIGHT_ENGINES[engine]);
  for (const edit of [...edits, informed]) replay.add(edit);
  const merged = replay.read();
  return [merged.engine.value().text.get('k'), countLostLetters(merged)];
}

test.each([
  ['at the end of a paragraph', type(15, ' down'), 'cat sat down\ndog'],
  ['within lost words', type(4, 'fat '), 'fat cat sat\ndog'],
  ['that erases lost and kept letters', erase(4, 8), 'sat\ndog'],
  ['that only erases lost letters', erase(0, 4), 'cat sat\ndog'],
])('after a loss, an edit %s lands where its author meant it', (_, action, text) => {
  expect(after(action, 'lww')).toEqual([text, 'big old '.length]);
  expect(after(action, 'lww-paragraph')).toEqual([text, 'big old '.length]);
});
