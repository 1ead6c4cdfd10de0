import fc from 'fast-check';
import { simpleDiffString } from 'lib0/diff';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { actionsOf } from '#client/views/board/text-edits.ts';
import {
  applyChange,
  type Area,
  BAR_KINDS,
  changesBetween,
  rebased,
  TextEditor,
  ValueEditor,
} from '#client/pages/student/board/editing.svelte.ts';
import { checkedAction, KINDS, type BoardAction, type Scalar } from '#src/merge/edit.ts';

test('every kind of field can be edited by the bar, with edits that a board takes', () => {
  expect(BAR_KINDS.map(({ value }) => value)).toEqual([...KINDS]);
  for (const { actions: acts, example } of BAR_KINDS)
    for (const action of Object.values(acts)) checkedAction(action(example, 'what'));
});

/** Applies an edit to a text. */
function done(text: string, action: BoardAction): string {
  const part = { index: 'position' in action ? action.position : 0, remove: 0, insert: '' };
  if (action.do === 'type') part.insert = action.text;
  if (action.do === 'erase') part.remove = action.count;
  return applyChange(text, part);
}

test('VIEW-4 what an edit did makes one text of the other, in parts that a board takes, and tears no character', () => {
  // Some of these letters share a surrogate, so a careless comparison would split them.
  const letter = fc.constantFrom('a', 'b', '🦦', '🦧', '🂡', 'é');
  const text = fc.string({ unit: letter, maxLength: 12 });
  const check = (before: string, after: string) => {
    let made = before;
    for (const action of actionsOf('k', simpleDiffString(before, after))) {
      made = done(made, checkedAction(action));
      expect(made).not.toMatch(/\p{Surrogate}/u);
    }
    expect(made).toBe(after);
  };
  const long: [string, string] = [`x${'a'.repeat(9_500)}`, `x${'🦦'.repeat(1_200)}`];
  fc.assert(fc.property(text, text, check), { examples: [long] });
});

test('VIEW-4 the changes between two texts make one of the other', () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', 'c', ' ', ' ', '\n', ',', '🦦', '🦧'), maxLength: 40 });
  fc.assert(
    fc.property(text, text, (before, after) => changesBetween(before, after).reduce(applyChange, before) === after),
  );
});

/** My edit of a text, merged with what somebody else has made of it since. */
function merged(before: string, mine: string, theirs: string): string {
  return applyChange(theirs, rebased(simpleDiffString(before, mine), simpleDiffString(before, theirs)));
}

test('VIEW-4 an edit keeps its place in a text that has changed meanwhile, and erases nothing of the other', () => {
  expect(merged('we won', 'we won big', 'today we won')).toBe('today we won big');
  expect(merged('we won', 'we won big', 'won')).toBe('won big');
  expect(merged('abcdef', 'abf', 'abXef')).toBe('abXf');
});

describe('a text that is typed into', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  /** A text area, and a board with one text that can reject edits. */
  function typing(text: string) {
    const board = { text, refuses: null as string | null };
    const setSelectionRange = (selectionStart: number, selectionEnd: number) =>
      void Object.assign(area, { selectionStart, selectionEnd });
    const area: Area = { value: text, selectionStart: 0, selectionEnd: 0, setSelectionRange };
    setSelectionRange(text.length, text.length);
    const editor = new TextEditor({
      key: 'report',
      read: () => board.text,
      edit: (actions) => {
        if (board.refuses === null) board.text = actions.reduce(done, board.text);
        return board.refuses;
      },
    });
    editor.open();
    const type = (added: string, isComposing = false) => {
      const at = area.selectionEnd;
      area.value = area.value.slice(0, at) + added + area.value.slice(at);
      setSelectionRange(at + added.length, at + added.length);
      editor.typed(area, isComposing);
    };
    return { board, area, editor, type };
  }

  test('VIEW-4 goes to the board when the hands rest, and does not wait for ever', () => {
    const { board, type } = typing('we');
    const hands = (letters: string) => {
      for (const letter of letters) {
        type(letter);
        vi.advanceTimersByTime(200);
      }
      return board.text;
    };
    expect(hands(' won')).toBe('we');
    vi.advanceTimersByTime(250);
    expect(board.text).toBe('we won');
    expect(hands('!!!!!!!!!!')).toContain('!');
  });

  test('VIEW-4 takes in what others type, with the caret where it was, but not into a letter that is composed', () => {
    const { board, area, editor, type } = typing('we won');
    type('!');
    board.text = 'today we won';
    editor.changedElsewhere(area);
    expect([area.value, area.selectionEnd]).toEqual(['today we won!', 13]);
    type('´', true);
    board.text = 'So today we won!';
    editor.changedElsewhere(area);
    expect(area.value).toBe('today we won!´');
  });

  test('VIEW-4 keeps the caret and unsent letters in their place if others type before and after them at once', () => {
    const board = { text: 'At dawn, a fox\nIn town, my\nAt sea, a whale' };
    const area: Area = {
      value: 'At dawn, a fox\nIn town, my ca\nAt sea, a whale',
      selectionStart: 29,
      selectionEnd: 29,
      setSelectionRange: (selectionStart, selectionEnd) => void Object.assign(area, { selectionStart, selectionEnd }),
    };
    const editor = new TextEditor({ key: 'story', read: () => board.text, edit: () => null });
    editor.open();
    editor.typed(area, false);

    board.text = 'At dawn, a fox sang\nIn town, my\nAt sea, a whale hid';
    editor.changedElsewhere(area);

    expect(area.value).toBe('At dawn, a fox sang\nIn town, my ca\nAt sea, a whale hid');
    expect(area.value.slice(0, area.selectionStart)).toBe('At dawn, a fox sang\nIn town, my ca');
  });

  test('VIEW-3 loses nothing to a refusal, says why, and tries again with what is typed next', () => {
    const { board, area, editor, type } = typing('we won');
    board.refuses = 'This board is full.';
    type(' 3:1');
    editor.flush();
    board.text = 'We won';
    editor.changedElsewhere(area);
    expect([area.value, editor.refused]).toEqual(['We won 3:1', board.refuses]);
    board.refuses = null;
    type('.');
    editor.flush();
    expect([board.text, editor.refused]).toEqual(['We won 3:1.', null]);
  });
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
    editor.leave();
  }
  expect(saved).toEqual([]);
  editor.open(5, true);
  editor.save();
  editor.open(5, false);
  editor.draft = 'Noor';
  editor.leave();
  expect([editor.draft, saved]).toEqual([null, [5, 'Noor']]);
  refusal = 'This board is full.';
  editor.open('Ida', false);
  editor.draft = 'Mia';
  editor.save();
  expect([editor.draft, editor.refused]).toEqual(['Mia', refusal]);
});
