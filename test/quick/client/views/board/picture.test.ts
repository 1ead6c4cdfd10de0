import { expect, test } from 'vitest';
import { openBoardOf } from '#client/pages/student/board/open-board.ts';
import { MAX_ITEMS_SHOWN, MAX_LEDGER_LINES } from '#client/pages/student/board/picture.ts';
import { Replays } from '#client/views/board/comparison/replays.ts';
import { verdictWords } from '#client/views/board/comparison/verdicts.ts';
import type { BoardAction } from '#src/merge/edit.ts';
import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
import { until } from '../../../../support/until.ts';
import { BoardClass } from './board-class.ts';

const type = (text: string): BoardAction => ({ do: 'type', key: 'note', position: 0, text });
const insert = (item: string): BoardAction => ({ do: 'insert', key: 'order', position: 0, item });

/** Heron's board, after Heron and then Otter wrote while there was no link between them. */
function afterSplit(heron: readonly BoardAction[], otter: readonly BoardAction[]) {
  const boards = new BoardClass(2);
  boards.edit(0, ...heron);
  boards.edit(1, ...otter);
  boards.link(0, 1);
  boards.time.runFor(5_000);
  const names = new Map(boards.members.map(({ id }, nth) => [id, nth === 0 ? 'Heron' : 'Otter']));
  return openBoardOf(boards.board(0), {
    self: boards.members[0]!.id,
    names,
    formerNameOf: () => undefined,
    replays: new Replays(() => {}),
    missingEngine: null,
  });
}

test('VIEW-2 an empty board offers the usual fields, and others follow them', () => {
  const keysOf = (heron: BoardAction[]) => afterSplit(heron, []).fields.map(({ key }) => key);
  expect(keysOf([])).toEqual(['note', 'snacks', 'goals', 'captain']);
  expect(keysOf([insert('eat'), type('Hello')])).toEqual(['note', 'snacks', 'goals', 'captain', 'order']);
});

test('VIEW-1 VIEW-7 a phone compares its own engines and replayed ones, and says whose words are lost', async () => {
  const { comparer, authorOf } = afterSplit([type('t'), type('a'), type('c')], [type('dog')]);
  const engines = new Map((['lww', 'lww-paragraph', 'crdt'] as const).map((name) => [name, LIGHT_ENGINES[name]]));
  const { fields } = await until(() => comparer!(engines, {}), { what: 'the replay' });
  const [lww, paragraphs, crdt] = fields[0]!.results;
  expect(lww!.versions[0]!.filter((part) => 'mark' in part && part.mark === 'lost')).toMatchObject([{ text: 'cat' }]);
  expect(paragraphs).toEqual(lww);
  expect(verdictWords('lww', 'text', lww!, authorOf)).toMatchObject({ word: 'Lost', whose: 'Heron’s words' });
  expect(verdictWords('crdt', 'text', crdt!, authorOf)).toMatchObject({ word: 'All kept', isHarm: false });
});

test('a long list and a long ledger show their beginning, and say how much more there is', () => {
  const view = afterSplit(
    Array.from({ length: 101 }, (_, nth) => insert(`${nth}`)),
    [insert('x')],
  );
  const { shown, hidden: more } = view.fields.at(-1)!;
  expect([shown.length, more]).toEqual([MAX_ITEMS_SHOWN, 2]);
  const { lines, moreLines } = view.ledgerOf({ engine: 'lww', fate: 'lost' })!;
  expect([lines.length, moreLines]).toEqual([MAX_LEDGER_LINES, 1]);
  expect(lines[0]).toMatchObject({ mine: true, sentence: expect.stringMatching(/^Otter’s “x” .* erased Heron’s/) });
});
