import { describe, expect, test } from 'vitest';
import type { EnginePicture } from '#client/labs/the-shared-board/picture.ts';
import {
  compared,
  MAX_ITEMS_SHOWN,
  MAX_LEDGER_LINES,
  MAX_LOST_SHOWN,
  pictureOf,
} from '#client/labs/the-shared-board/picture-of.ts';
import type { EngineName } from '#src/merge/engine.ts';
import type { BoardAction } from '#src/merge/intent.ts';
import { BoardClass } from './board-class.ts';

const set = (value: string, key = 'captain'): BoardAction => ({ do: 'set', key, value });
const type = (position: number, text: string): BoardAction => {
  return { do: 'type', key: 'report', position, text };
};
const count = (by: number): BoardAction => ({ do: 'increment', key: 'goals', by });
const add = (item: string): BoardAction => ({ do: 'add', key: 'fruit', item });
const insert = (item: string): BoardAction => ({ do: 'insert', key: 'order', position: 0, item });

/** What Heron and Otter wrote while there was no link between them. They've synced since. */
function afterSplit(heron: readonly BoardAction[], otter: readonly BoardAction[] = []) {
  const boards = new BoardClass(2);
  boards.edit(0, ...heron);
  boards.edit(1, ...otter);
  boards.link(0, 1);
  boards.time.runFor(5_000);
  return { boards, ...drawn(boards) };
}

function drawn(boards: BoardClass) {
  const [{ id: self }, board] = [boards.members[0]!, boards.board(0)];
  const sources = board.engineNames.map((name) => board.engine(name)!);
  const making = pictureOf(sources, {
    ...{ records: board.records, self, timeOf: String, focus: { engine: 'lww', fate: 'lost' } },
    nameOf: (id) => (id === self ? 'Heron' : 'Otter'),
    clockOff: () => null,
  });
  let step = making.next();
  while (step.done !== true) step = making.next();
  const picture = step.value;
  const field = (engine: EngineName, key: string) =>
    picture.engines.find(({ name }) => name === engine)!.fields.find((each) => each.key === key)!;
  return { picture, field };
}

describe('a picture of the board', () => {
  test('VIEW-1 shows as plain data what each engine kept of a split, what it lost, and by whom', () => {
    const { picture, field } = afterSplit([set('Noor')], [set('Mia')]);
    const lost = [{ text: 'Noor', author: 'Heron', by: 'Otter' }];
    expect(field('lww', 'captain')).toMatchObject({ shown: ['Mia'], lost });
    expect(field('siblings', 'captain')).toMatchObject({ shown: ['Mia', 'Noor'], lost: [] });
    expect(picture.lines).toMatchObject([{ key: 'captain', mine: true }]);
    expect(picture.lines[0]!.sentence).toMatch(/^Otter’s “Mia” .* erased Heron’s “Noor”/);
    expect(JSON.parse(JSON.stringify(picture))).toEqual(picture);
  });

  test('VIEW-2 has the same fields in the same order everywhere, by kind and then by name', () => {
    const { engines } = afterSplit([type(0, 'x'), set('Noor'), set('none', 'anthem')]).picture;
    for (const { fields } of engines) expect(fields.map(({ key }) => key)).toEqual(['anthem', 'captain', 'report']);
  });

  test('VIEW-7 takes letters that one hand typed in a row, and all that it counted, for one piece', () => {
    const letters = [...'we won'].map((letter, position) => type(position, letter));
    const { field } = afterSplit([...letters, count(3), count(-1)], [type(0, 'rain'), count(5)]);
    expect(field('lww', 'report').lost.map(({ text }) => text)).toEqual(['we won']);
    expect(field('lww', 'goals').lost.map(({ text }) => text)).toEqual(['+\u20092']);
  });

  test('does not strike through what another has put back into a set', () => {
    const remove: BoardAction = { do: 'remove', key: 'fruit', item: 'kiwi' };
    const { boards, field } = afterSplit([add('kiwi')], [add('kiwi'), remove]);
    expect(field('lww', 'fruit').lost).toMatchObject([{ text: 'kiwi' }]);
    boards.edit(1, add('kiwi'));
    expect(drawn(boards).field('lww', 'fruit')).toMatchObject({ shown: ['kiwi'], lost: [] });
  });

  test('tells of much only the beginning, and how much there is', () => {
    const many = Array.from({ length: 101 }, (_, n) => `${n}`);
    const { picture, field } = afterSplit([...many.map(add), ...many.map(insert)], [insert('x')]);
    const [fruit, order] = [field('lww', 'fruit'), field('lww', 'order')];
    expect([fruit.shown!.length, fruit.more]).toEqual([MAX_ITEMS_SHOWN, 1]);
    expect([order.lost.length, order.moreLost]).toEqual([MAX_LOST_SHOWN, 101 - MAX_LOST_SHOWN]);
    expect([picture.lines.length, picture.moreLines]).toEqual([MAX_LEDGER_LINES, 1]);
  });
});

test.each([
  ['what is not what most show', [['a'], ['a'], ['b']], [false, false, true]],
  ['all of it, where nothing has a majority', [['a'], ['b']], [true, true]],
  ['what an engine knows nothing of', [['a'], [], ['a']], [false, true, false]],
])('VIEW-2 lit is %s', (_, shown, apart) => {
  const engines = shown.map((values) => {
    return {
      fields: values.map((value) => ({ kind: 'value', key: 'k', shown: [value], more: 0 })),
    };
  }) as unknown as EnginePicture[];
  expect(compared(engines).map(({ fields }) => fields[0]!.apart)).toEqual(apart);
});
