import * as fc from 'fast-check';
import { simpleDiffString } from 'lib0/diff';
import { expect, test } from 'vitest';
import { diffToActions } from '#client/views/board/text-edits.ts';
import { checkedAction, type BoardAction } from '#src/protocols/merge/edit.ts';

/** Applies an edit to a text. */
function done(text: string, action: BoardAction): string {
  if (action.do === 'type') return text.slice(0, action.position) + action.text + text.slice(action.position);
  return action.do === 'erase' ? text.slice(0, action.position) + text.slice(action.position + action.count) : text;
}

test('what an edit did makes one text of the other, in parts that a board takes, and tears no character', async () => {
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
  await fc.assert(fc.property(text, text, check), { examples: [long] });
});
