import * as fc from 'fast-check';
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
import { MAX_MARKS_SHOWN } from '#src/node/trace/combining-marks.ts';
import type { ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
import { OUR_ENGINES, type EngineFactory } from '#src/protocols/merge/engines.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { MAX_OPERATION_BYTES } from '#src/protocols/merge/effect.ts';
import { anyWords } from '../../../../support/merge/any-text.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { FATAL_KEY, throwingEngine, WAYS_TO_THROW } from '../../../../support/merge/throwing-engine.ts';
import { FakeBoard, FakeTextarea } from './fake-textarea.ts';
import { at, idOf } from '../../../../support/simulated/clusters.ts';
import { boardCluster, write } from '../../../../support/simulated/board-cluster.ts';

const type = (text: string): BoardAction => ({ do: 'type', key: 'note', position: 0, text });
const count = (key: string): BoardAction => ({ do: 'increment', key, by: 1 });

describe('an engine that fails', () => {
  const oversized: EngineFactory = (world) =>
    new (class extends YjsEngine {
      override apply = () => new Uint8Array(MAX_OPERATION_BYTES + 1);
    })(world);

  test.each([
    ...WAYS_TO_THROW.map((moment) => [moment, throwingEngine(moment)] as const),
    ['sending', oversized] as const,
  ])('GUARD-1 while %s stops with its reason, and leaves the others in step', (moment, failing) => {
    const cluster = boardCluster(2, [...OUR_ENGINES, failing]);
    for (const action of [count(FATAL_KEY), type('a')])
      for (const index of [1, 0]) {
        write(cluster, index, action);
        cluster.time.runFor(500);
      }
    for (const index of [0, 1])
      for (const name of ['lww', 'siblings', 'crdt'] as const) {
        const { text, counter } = at(cluster, index).engine(name)!.engine.value();
        expect([text.get('note'), counter.get(FATAL_KEY)]).toEqual(['aa', 2]);
      }
    expect(at(cluster, 0).engine('yjs')!.engine.failure).toBe(
      moment === 'sending' ? 'Its operation is too large to send.' : 'out of order',
    );
  });
});

describe('a phone’s limits', () => {
  test.each([
    ['a pile of marks', `a${'\u0301'.repeat(50)} b`, 53, 100_000],
    ['a text that is cut', 'x '.repeat(MAX_LETTERS_SHOWN), MAX_LETTERS_SHOWN, MAX_LETTERS_SHOWN],
  ])('VIEW-10 typing behind %s sends only what was typed', (_, text, length, position) => {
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
    'ordinary writing stays as it is: %#',
    (text) => expect(safeToDraw(text)).toBe(text),
  );

  test.each(['\u0301', '\u0e49', '\u0e33', '\u200d', '🏽'])('marks that are too many become dots: %#', (mark) => {
    const kept = `a${mark.repeat(MAX_MARKS_SHOWN)}`;
    expect(safeToDraw(`${kept}${mark}b`)).toBe(`${kept}${'·'.repeat(mark.length)}b`);
  });

  test('any string keeps its length, and has no endless word', async () => {
    await fc.assert(
      fc.property(anyWords, ({ content }) => {
        const drawn = safeToDraw(content.repeat(3));
        expect(drawn).toHaveLength(3 * content.length);
        expect(drawn).not.toMatch(new RegExp(`(^| )[^ \\n\\p{Script=Han}]{${MAX_WORD_LENGTH + 1}}`, 'u'));
      }),
      { examples: [[{ key: 'k', content: 'AV\u00a0'.repeat(300) }]] },
    );
  });

  test('a pile of marks that several parts share is one pile', () => {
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

test('an author’s latest name reaches a node that never met them', () => {
  const cluster = boardCluster(2);
  for (const name of ['Otter', 'Vole']) {
    at(cluster, 1).ownName = () => name;
    write(cluster, 1, type('a'), type('b'));
    cluster.time.runFor(10);
  }
  cluster.time.runFor(3_000);
  expect(at(cluster, 0).authorNames.get(idOf(cluster, 1))).toBe('Vole');
});
