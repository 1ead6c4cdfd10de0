import fc from 'fast-check';
import { simpleDiffString } from 'lib0/diff';
import { expect, test } from 'vitest';
import { diffToActions } from '#client/views/board/text-edits.ts';
import { EDIT_BAR_KINDS, ValueEditor } from '#client/pages/student/board/editing.svelte.ts';
import { checkedAction, FIELD_KINDS, type BoardAction, type Scalar } from '#src/protocols/merge/edit.ts';

test('every kind of field can be edited by the bar, with edits that a board takes', () => {
  expect(EDIT_BAR_KINDS.map(({ value }) => value)).toEqual([...FIELD_KINDS]);
  for (const { actions: acts, exampleKey } of EDIT_BAR_KINDS)
    for (const action of Object.values(acts)) checkedAction(action(exampleKey, 'what'));
});

/** Applies an edit to a text. */
function done(text: string, action: BoardAction): string {
  if (action.do === 'type') return text.slice(0, action.position) + action.text + text.slice(action.position);
  return action.do === 'erase' ? text.slice(0, action.position) + text.slice(action.position + action.count) : text;
}

test('VIEW-4 what an edit did makes one text of the other, in parts that a board takes, and tears no character', () => {
  // Some of these letters share a surrogate, so a careless comparison would split them.
  const letter = fc.constantFrom('a', 'b', '🦦', '🦧', '🂡', 'é');
  const text = fc.string({ unit: letter, maxLength: 12 });
  const check = (before: string, after: string) => {
    let made = before;
    for (const action of diffToActions('k', simpleDiffString(before, after))) {
      made = done(made, checkedAction(action));
      expect(made).not.toMatch(/\p{Surrogate}/u);
    }
    expect(made).toBe(after);
  };
  const long: [string, string] = [`x${'a'.repeat(9_500)}`, `x${'🦦'.repeat(1_200)}`];
  fc.assert(fc.property(text, text, check), { examples: [long] });
});

test('VIEW-3 a value is written when it is left changed, or chosen among others as it is; what is refused stays', () => {
  const saved: Scalar[] = [];
  let refusal: string | null = null;
  const editor = new ValueEditor((value) => {
    saved.push(value);
    return refusal;
  });
  for (const choosing of [false, true]) {
    editor.open(5, choosing);
    editor.onBlur();
  }
  expect(saved).toEqual([]);
  editor.open(5, true);
  editor.save();
  editor.open(5, false);
  editor.draft = 'Noor';
  editor.onBlur();
  expect([editor.draft, saved]).toEqual([null, [5, 'Noor']]);
  refusal = 'This board is full.';
  editor.open('Ida', false);
  editor.draft = 'Mia';
  editor.save();
  expect([editor.draft, editor.refusal]).toEqual(['Mia', refusal]);
});
