import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  drawnItem,
  drawnParts,
  safeToDraw,
  MAX_ITEM_LETTERS_SHOWN,
  MAX_LETTERS_SHOWN,
  MAX_PARTS_SHOWN,
  MAX_WORD_LENGTH,
} from '#client/views/board/drawn-text.ts';
import { snapshotBoard, type BoardContext } from '#client/pages/student/board/open-board.ts';
import { MAX_FIELDS_PER_AUTHOR, MAX_FIELDS_SHOWN } from '#client/pages/student/board/view-model.ts';
import { MAX_MARKS_SHOWN } from '#src/node/trace/combining-marks.ts';
import type { ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
import { OUR_ENGINES, type EngineFactory } from '#src/protocols/merge/engines.ts';
import { MAX_TYPED_LENGTH, type BoardAction } from '#src/protocols/merge/edit.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { MAX_OPERATION_BYTES } from '#src/protocols/merge/effect.ts';
import { COMPARISONS_IN_THREAD } from '../../../../support/merge/comparisons-in-thread.ts';
import { anyWords } from '../../../../support/merge/any-text.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { FATAL_KEY, throwingEngine, WAYS_TO_THROW } from '../../../../support/merge/throwing-engine.ts';
import { until } from '../../../../support/until.ts';
import { BoardClass } from './board-class.ts';
import { FakeBoard, FakeTextarea } from './fake-textarea.ts';

const type = (text: string): BoardAction => ({ do: 'type', key: 'note', position: 0, text });
const count = (key: string): BoardAction => ({ do: 'increment', key, by: 1 });
const counters = (prefix: string, length: number) => Array.from({ length }, (_, nth) => count(`${prefix}${nth}`));

/** Every node is linked to the first. */
function linkedClass(nodes: number, engines = OUR_ENGINES): BoardClass {
  const boards = new BoardClass(nodes, undefined, engines);
  for (let index = 1; index < nodes; index++) boards.link(0, index);
  return boards;
}

/** The page of the first node, which is called Heron and is alone in the room, once all edits have arrived. */
function phoneOf(boards: BoardClass, formerNameOf: BoardContext['formerNameOf'] = () => undefined) {
  boards.time.runFor(3_000);
  const self = boards.members[0]!.id;
  const names = new Map([[self, 'Heron']]);
  return snapshotBoard(boards.board(0), {
    self,
    names,
    formerNameOf,
    comparisons: COMPARISONS_IN_THREAD,
    missingEngines: [],
  });
}

describe('an engine that fails', () => {
  const oversized: EngineFactory = (world) =>
    new (class extends YjsEngine {
      override apply = () => new Uint8Array(MAX_OPERATION_BYTES + 1);
    })(world);

  test.each([
    ...WAYS_TO_THROW.map((moment) => [moment, throwingEngine(moment)] as const),
    ['sending', oversized] as const,
  ])('GUARD-1 BOARD-20 VIEW-13 while %s leaves the others in step, and the phone says so', (_, failing) => {
    const boards = linkedClass(2, [...OUR_ENGINES, failing]);
    for (const action of [count(FATAL_KEY), type('a')])
      for (const index of [1, 0]) {
        boards.edit(index, action);
        boards.time.runFor(500);
      }
    for (const index of [0, 1])
      for (const name of ['lww', 'siblings', 'crdt'] as const) {
        const { text, counter } = boards.board(index).engine(name)!.engine.value();
        expect([text.get('note'), counter.get(FATAL_KEY)]).toEqual(['aa', 2]);
      }
    const { engineProblems } = phoneOf(boards);
    expect(engineProblems).toHaveLength(1);
    expect(engineProblems[0]).toMatchSnapshot();
  });
});

describe('a phone’s limits', () => {
  test('VIEW-10 a flood of fields pushes none out, leaves room for later ones, and is counted', async () => {
    const boards = linkedClass(2);
    boards.edit(0, count('z before'));
    boards.edit(1, ...counters('flood', 200));
    boards.time.runFor(1_000);
    boards.edit(0, count('z after'));
    const { fields, omittedFieldCount, comparer } = phoneOf(boards);
    const others = fields.map(({ key }) => key).filter((key) => !key.startsWith('flood'));
    expect(others).toEqual(['note', 'snacks', 'goals', 'captain', 'z after', 'z before']);
    expect([fields.length - others.length, omittedFieldCount]).toEqual([
      MAX_FIELDS_PER_AUTHOR,
      200 - MAX_FIELDS_PER_AUTHOR,
    ]);
    const comparison = await until(() => comparer!(['lww'], {}), { what: 'the ledger' });
    expect(comparison.fields).toHaveLength(MAX_FIELDS_PER_AUTHOR + 2);
  });

  test('VIEW-10 many authors together can’t exceed the limit either', () => {
    const authors = MAX_FIELDS_SHOWN / MAX_FIELDS_PER_AUTHOR + 1;
    const boards = linkedClass(authors);
    for (let index = 0; index < authors; index++) boards.edit(index, ...counters(`${index}:`, MAX_FIELDS_PER_AUTHOR));
    const { fields, omittedFieldCount } = phoneOf(boards);
    expect([fields.length, omittedFieldCount]).toEqual([4 + MAX_FIELDS_SHOWN, MAX_FIELDS_PER_AUTHOR]);
  });

  test('VIEW-10 a long text shows its beginning, and says how much more there is', () => {
    const boards = linkedClass(1, [LIGHT_ENGINES.crdt]);
    const page = type('word '.repeat(MAX_TYPED_LENGTH / 5));
    boards.edit(0, ...new Array<BoardAction>(MAX_LETTERS_SHOWN / MAX_TYPED_LENGTH).fill(page), type('Hello '));
    const { values, omittedCount } = phoneOf(boards).fields[0]!;
    expect([String(values[0]).length, omittedCount]).toEqual([MAX_LETTERS_SHOWN, 6]);
  });

  test.each([
    ['a pile of marks', `a${'\u0301'.repeat(50)} b`, 53, 100_000],
    ['a text that is cut', 'x '.repeat(MAX_LETTERS_SHOWN), MAX_LETTERS_SHOWN, MAX_LETTERS_SHOWN],
  ])('VIEW-10 VIEW-11 typing behind %s sends only what was typed', (_, text, length, position) => {
    const board = new FakeBoard(text);
    const area = new FakeTextarea(board);
    expect(area.value).toBe(safeToDraw(text).slice(0, length));
    area.type('!');
    area.editor.onBlur();
    area.editor.close();
    expect(board.sent).toEqual([{ do: 'type', key: 'note', position, text: '!' }]);
  });
});

describe('what is drawn of a string', () => {
  const part = (text: string): ComparedPart => ({ text, author: testNodeId(0), mark: 'kept', isBeforeSplit: false });

  test.each(['Việt Nam', 'ที่นี่ น้ำ', 'ကြော်', 'བསྒྲུབས', '👩🏽‍❤️‍👨🏿', '🏴󠁧󠁢󠁳󠁣󠁴󠁿', '漢字、'.repeat(MAX_WORD_LENGTH)])(
    'VIEW-11 ordinary writing stays as it is: %#',
    (text) => expect(safeToDraw(text)).toBe(text),
  );

  test.each(['\u0301', '\u0e49', '\u0e33', '\u200d', '🏽'])(
    'VIEW-11 marks that are too many become dots: %#',
    (mark) => {
      const kept = `a${mark.repeat(MAX_MARKS_SHOWN)}`;
      expect(safeToDraw(`${kept}${mark}b`)).toBe(`${kept}${'·'.repeat(mark.length)}b`);
    },
  );

  test('VIEW-11 any string keeps its length, and has no endless word', () => {
    fc.assert(
      fc.property(anyWords, ({ content }) => {
        const drawn = safeToDraw(content.repeat(3));
        expect(drawn).toHaveLength(3 * content.length);
        expect(drawn).not.toMatch(new RegExp(`(^| )[^ \\n\\p{Script=Han}]{${MAX_WORD_LENGTH + 1}}`, 'u'));
      }),
      { examples: [[{ key: 'k', content: 'AV\u00a0'.repeat(300) }]] },
    );
  });

  test('VIEW-11 a pile of marks that several parts share is one pile', () => {
    const marks = '\u0301'.repeat(MAX_MARKS_SHOWN);
    expect(drawnParts('text', [part(`a${marks}`), part('\u0301b')])).toEqual([part(`a${marks}`), part('·b')]);
  });

  test('VIEW-10 a long item is cut between two characters', () => {
    expect(drawnItem(`a${'😀'.repeat(MAX_ITEM_LETTERS_SHOWN)}`)).toBe(
      `a${'😀'.repeat(MAX_ITEM_LETTERS_SHOWN / 2 - 1)}…`,
    );
  });

  test('VIEW-10 a result with too many items or letters ends in a fold that counts the rest', () => {
    const items = new Array<ComparedPart>(MAX_PARTS_SHOWN + 3).fill(part('milk'));
    expect(drawnParts('list', items)).toEqual([...items.slice(3), { count: 3 }]);
    const page = 'x '.repeat(MAX_LETTERS_SHOWN / 2);
    expect(drawnParts('text', [part(`${page}y`), { count: 5 }, part('z')])).toEqual([part(page), { count: 7 }]);
  });
});

describe('an author who has left', () => {
  function wroteAs(...names: string[]) {
    const boards = linkedClass(2);
    for (const name of names) {
      boards.board(1).ownName = () => name;
      boards.edit(1, type('a'), type('b'));
    }
    return { boards, id: boards.members[1]!.id };
  }

  test('BOARD-21 VIEW-12 has their latest name on a phone that never met them', () => {
    const { boards, id } = wroteAs('Otter', 'Vole');
    expect(phoneOf(boards).authorOf(id)).toMatchObject({ name: 'Vole' });
  });

  test.each([
    ['Heron', 'Heron 2'],
    ['Teacher', 'Student'],
    ['\u202eOtter', 'somebody'],
  ])('VIEW-12 can’t claim the name %j, but their words arrive', (claimed, name) => {
    const { boards, id } = wroteAs(claimed);
    const { authorOf, fields } = phoneOf(boards);
    expect([authorOf(id)!.name, fields[0]!.values]).toEqual([name, ['ba']]);
  });

  test('VIEW-12 keeps the name by which a phone knew them, whatever their edits claim', () => {
    const { boards, id } = wroteAs('Otter');
    expect(phoneOf(boards, () => 'Vole').authorOf(id)).toMatchObject({ name: 'Vole' });
  });
});
