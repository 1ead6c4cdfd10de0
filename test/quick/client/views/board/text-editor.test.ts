import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { MAX_RECEIVE_DELAY_MS } from '#client/pages/student/board/text-editor.svelte.ts';
import { MAX_ERASED_LENGTH } from '#src/protocols/merge/edit.ts';
import { Random } from '#src/node/runtime/random.ts';
import { typeAtRandom, type TypingStage } from '../../../../support/merge/random-typing.ts';
import { tries } from '../../../../support/tries.ts';
import { FakeBoard, FakeTextarea } from './fake-textarea.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function typingIn(text: string) {
  const board = new FakeBoard(text);
  const area = new FakeTextarea(board);
  return { board, area, editor: area.editor };
}

describe('typing', () => {
  test('goes to the board when the hands rest, and does not wait for ever', () => {
    const { board, area } = typingIn('we');
    const hands = (letters: string) => {
      for (const letter of letters) {
        area.type(letter);
        vi.advanceTimersByTime(200);
      }
      return board.read();
    };
    expect(hands(' won')).toBe('we');
    vi.advanceTimersByTime(250);
    expect(board.read()).toBe('we won');
    expect(hands('!!!!!!!!!!')).toContain('!');
  });

  test('keeps the caret and unsent letters in their place if others type before, at and after them', () => {
    const { board, area, editor } = typingIn('a fox\nmy\na whale');
    area.select(8);
    area.type(' ca');
    board.classmateTypes(16, ' hid');
    board.classmateTypes(8, ' dog');
    board.classmateTypes(5, ' sang');
    editor.receive();
    expect(area.picture).toBe('a fox sang\nmy ca| dog\na whale hid');
  });

  test('replaces only what was selected, also if others have typed at both of its ends', () => {
    const { board, area, editor } = typingIn('a cat.');
    area.select(2, 5);
    board.classmateTypes(5, 's');
    board.classmateTypes(2, 'few ');
    editor.receive();
    area.type('dog');
    vi.runAllTimers();
    expect(board.read()).toBe('a few dogs.');
  });

  test('erases the one of several equal letters that was at the caret', () => {
    const { board, area } = typingIn('aaa');
    area.select(1);
    area.backspace();
    vi.runAllTimers();
    expect(board.sent).toEqual([{ do: 'erase', key: 'note', position: 0, count: 1 }]);
  });

  test('is sent in parts if it’s too long for one edit', () => {
    const { board, area } = typingIn('a '.repeat(MAX_ERASED_LENGTH));
    area.select(0, area.value.length);
    area.paste('x🦦 '.repeat(700));
    vi.runAllTimers();
    expect(board.read()).toBe('x🦦 '.repeat(700));
  });

  test('is kept if it’s refused, and is sent once the student has made room', () => {
    const { board, area, editor } = typingIn('we won, I think');
    board.refusalOf = (action) => (action.do === 'type' && board.read().includes('k') ? 'This board is full.' : null);
    area.select(6);
    area.type(' 3:1');
    vi.runAllTimers();
    board.classmateTypes(0, 'So ');
    editor.receive();
    expect([area.value, editor.refusal]).toEqual(['So we won 3:1, I think', 'This board is full.']);
    area.select(13, area.value.length);
    area.paste('');
    vi.runAllTimers();
    expect([board.read(), editor.refusal]).toEqual(['So we won 3:1', null]);
  });
});

describe('in a long text, others’ words', () => {
  function interrupted() {
    const { board, area, editor } = typingIn('word '.repeat(4_000));
    area.type('a');
    board.classmateTypes(0, 'News ');
    editor.receive();
    return { board, area, hasNews: () => area.value.startsWith('News ') };
  }

  test('wait for a pause in the typing', () => {
    const { area, hasNews } = interrupted();
    expect(hasNews()).toBe(false);
    vi.advanceTimersByTime(500);
    expect([hasNews(), area.picture.slice(-7)]).toEqual([true, 'word a|']);
  });

  test('come in after the word that is being composed when their time is up', () => {
    const { area, hasNews } = interrupted();
    for (let nth = 0; nth < 21; nth++) {
      area.compose('b');
      area.editor.receive();
      vi.advanceTimersByTime(MAX_RECEIVE_DELAY_MS / 20);
    }
    area.commit();
    vi.advanceTimersByTime(1);
    expect(hasNews()).toBe(true);
  });

  test('come in without one after five seconds, and typing lands in its place meanwhile', () => {
    const { board, area, hasNews } = interrupted();
    const keys = 20;
    for (let nth = 0; nth < keys; nth++) {
      expect(hasNews()).toBe(false);
      area.type('b');
      vi.advanceTimersByTime(MAX_RECEIVE_DELAY_MS / keys);
    }
    expect(hasNews()).toBe(true);
    vi.runAllTimers();
    expect(board.read()).toBe(`News ${'word '.repeat(4_000)}a${'b'.repeat(keys)}`);
  });
});

describe('a composed word', () => {
  test('reaches the board before it’s committed, and only once', () => {
    const { board, area } = typingIn('the ');
    area.compose('qiuck');
    vi.runAllTimers();
    expect([board.read(), area.word]).toEqual(['the qiuck', 'qiuck']);
    area.commit('quick');
    vi.runAllTimers();
    expect(board.read()).toBe('the quick');
  });

  test('stays whole, and others’ words come in when it’s committed', () => {
    const { board, area, editor } = typingIn('');
    area.compose('qu');
    vi.runAllTimers();
    board.classmateTypes(2, '!');
    board.classmateTypes(0, 'Hi ');
    editor.receive();
    area.compose('ick');
    expect(area.picture).toBe('quick|');
    area.commit();
    vi.advanceTimersByTime(1);
    expect(area.picture).toBe('Hi quick|!');
  });

  test.each([
    [true, 'News high|'],
    [false, 'high|'],
  ])(
    'that is left open keeps others’ words out only for a moment, if the keyboard is a touch one: %s',
    (isTouch, shown) => {
      const { board, area, editor } = typingIn('');
      area.hasTouchKeyboard = isTouch;
      area.compose('high');
      vi.runAllTimers();
      board.classmateTypes(0, 'News ');
      editor.receive();
      vi.runAllTimers();
      expect(area.picture).toBe(shown);
    },
  );
});

describe('VIEW-15 undo', () => {
  test('takes back one’s own words one by one, and leaves what others typed in and around them', () => {
    const { board, area, editor } = typingIn('');
    area.type('red fox');
    vi.runAllTimers();
    board.classmateTypes(5, 'X');
    board.classmateTypes(0, 'red ');
    editor.undo();
    expect(area.picture).toBe('red red X|');
    editor.undo();
    expect([area.picture, board.read(), editor.canUndo]).toEqual(['red |X', 'red X', false]);
    editor.redo();
    editor.redo();
    expect(board.read()).toBe('red red fXox');
  });

  test('puts erased letters back in their order', () => {
    const { board, area, editor } = typingIn('abc');
    for (const caret of [1, 2, 1]) {
      area.select(caret);
      area.backspace();
      area.type(' ');
      area.backspace();
      vi.runAllTimers();
    }
    while (editor.canUndo) editor.undo();
    expect(board.read()).toBe('abc');
  });

  test('passes over a word that somebody else has erased, and redo doesn’t bring it back', () => {
    const { board, area, editor } = typingIn('');
    area.type('kind rude');
    vi.runAllTimers();
    board.classmateErases('rude');
    editor.undo();
    expect(board.read()).toBe('');
    editor.redo();
    editor.redo();
    expect(board.read()).toBe('kind ');
  });
});

/** After each move, a random time passes, and the page may or may not have drawn the board. */
function fakeStage(random: Random): TypingStage {
  const { board, area, editor } = typingIn('');
  const move =
    <Given extends unknown[]>(act: (...given: Given) => void) =>
    async (...given: Given) => {
      act(...given);
      if (random.below(2) === 0) editor.receive();
      vi.advanceTimersByTime([0, 0, 100, 100, 100, 500, 500, 3_000][random.below(8)]!);
    };
  return {
    look: async () => ({ value: area.value, caret: area.selection.end, word: area.word }),
    compose: move((letter) => area.compose(letter)),
    commit: move((word) => area.commit(word)),
    type: move((letter) => area.type(letter)),
    backspace: move(() => area.backspace()),
    moveCaret: move((share) => area.select(Math.round(share * area.value.length))),
    revert: move((direction) => editor[direction]()),
    canUndo: async () => editor.canUndo,
    classmateText: async () => board.read(),
    classmateTypes: move((position, letter) => board.classmateTypes(position, letter)),
    classmateErases: move((letter) => board.classmateErases(letter)),
    eventually(check) {
      editor.receive();
      vi.runAllTimers();
      return check();
    },
  };
}

test('VIEW-15 composing, autocorrect, undo and others’ edits double and lose no letter', async () => {
  for (let seed = 1; seed <= tries(150, 1_500); seed++)
    await typeAtRandom(fakeStage(new Random(`time ${seed}`)), seed, 60);
});
