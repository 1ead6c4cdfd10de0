import { expect, test } from 'vitest';
import { snapshotBoard } from '#client/pages/student/board/open-board.ts';
import { MAX_ITEMS_SHOWN, MAX_LEDGER_LINES, teammatesSentence } from '#client/pages/student/board/view-model.ts';
import { verdictWords } from '#client/views/board/comparison/verdicts.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { COMPARISONS_IN_THREAD } from '../../../../support/merge/comparisons-in-thread.ts';
import { until } from '../../../../support/until.ts';
import { BoardClass } from './board-class.ts';

const type = (text: string): BoardAction => ({ do: 'type', key: 'note', position: 0, text });
const insert = (item: string): BoardAction => ({ do: 'insert', key: 'order', position: 0, item });

/** Heron's board, after Heron and then Otter wrote while there was no link between them. */
function afterSplit(heron: readonly BoardAction[], otter: readonly BoardAction[], heronAfterwards: BoardAction[] = []) {
  const boards = new BoardClass(2);
  boards.edit(0, ...heron);
  boards.edit(1, ...otter);
  boards.link(0, 1);
  boards.time.runFor(5_000);
  boards.edit(0, ...heronAfterwards);
  const names = new Map(boards.members.map(({ id }, nth) => [id, nth === 0 ? 'Heron' : 'Otter']));
  return snapshotBoard(boards.board(0), {
    self: boards.members[0]!.id,
    names,
    formerNameOf: () => undefined,
    comparisons: COMPARISONS_IN_THREAD,
    missingEngines: [],
  });
}

test('an empty board offers the usual fields, and others follow them', () => {
  const keysOf = (heron: BoardAction[]) => afterSplit(heron, []).fields.map(({ key }) => key);
  expect(keysOf([])).toEqual(['note', 'snacks', 'goals', 'captain']);
  expect(keysOf([insert('eat'), type('Hello')])).toEqual(['note', 'snacks', 'goals', 'captain', 'order']);
});

test('a phone compares its own engines and replayed ones, and says whose words are lost', async () => {
  const { comparer, authorOf } = afterSplit([type('t'), type('a'), type('c')], [type('dog')]);
  const engines = ['lww', 'lww-paragraph', 'crdt'] as const;
  const { fields } = await until(() => comparer!(engines, {}), { what: 'the replay' });
  const [lww, paragraphs, crdt] = fields[0]!.results;
  expect(lww!.versions[0]!.filter((part) => 'mark' in part && part.mark === 'lost')).toMatchObject([{ text: 'cat' }]);
  expect(paragraphs).toEqual(lww);
  const [lost, kept] = [verdictWords('lww', 'text', lww!, authorOf), verdictWords('crdt', 'text', crdt!, authorOf)];
  expect([lost.isHarmful, kept.isHarmful]).toEqual([true, false]);
  expect([lost.word, lost.affected, kept.word]).toMatchInlineSnapshot(`
    [
      "Lost",
      "Heron’s words",
      "All kept",
    ]
  `);
});

test('erasing one’s own lost sentence leaves the other’s words in the row of last write wins', async () => {
  // Heron's edit has the lower id, so it comes first in the CRDT's text.
  const view = afterSplit(
    [type('Mine. ')],
    [type('Otter was here. ')],
    [{ do: 'erase', key: 'note', position: 0, count: 6 }],
  );
  expect(view.fields[0]!.values).toEqual(['Otter was here. ']);
  const { fields } = await until(() => view.comparer!(['lww'], {}), {
    what: 'the replay',
  });
  const kept = fields[0]!.results[0]!.versions[0]!.filter((part) => 'mark' in part && part.mark === 'kept');
  expect(kept).toMatchObject([{ text: 'Otter was here. ' }]);
  const { lines } = await until(() => view.ledgerOf({ engine: 'lww', fate: 'superseded' }), { what: 'the ledger' });
  expect(lines.filter(({ isOwnEdit }) => !isOwnEdit)).toEqual([]);
});

test('VIEW-17 a phone offers and compares only its team’s text, says who shares it, and keeps it once it has begun', async () => {
  const boards = new BoardClass(12);
  const ids = boards.members.map(({ id }) => id).sort();
  const [reader, first, second] = [5, 1, 2].map((nth) => boards.members.findIndex(({ id }) => id === ids[nth])) as [
    number,
    number,
    number,
  ];
  for (const writer of [first, second]) boards.link(reader, writer);
  boards.edit(first, type('first team'));
  boards.edit(second, { do: 'type', key: 'note 2', position: 0, text: 'second team' });
  boards.time.runFor(3_000);
  const phoneAmong = (size: number, startedTextKey?: string) =>
    snapshotBoard(boards.board(reader), {
      self: ids[5]!,
      names: new Map(ids.slice(0, size).map((id, nth) => [id, `S${nth}`])),
      startedTextKey,
      formerNameOf: () => undefined,
      comparisons: COMPARISONS_IN_THREAD,
      missingEngines: [],
    });

  const { fields, omittedFieldCount, team, comparer } = phoneAmong(12);
  expect([fields.map(({ key }) => key), omittedFieldCount]).toEqual([['note 2', 'snacks', 'goals', 'captain'], 0]);
  expect(teammatesSentence(team!)).toMatchInlineSnapshot(`"You share this text with S2, S6 and S7."`);
  const comparison = await until(() => comparer!(['lww'], {}), { what: 'the replay' });
  expect(comparison.fields.map(({ key }) => key)).toEqual(['note 2']);
  expect([phoneAmong(9), phoneAmong(9, 'note 2')].map(({ fields }) => fields[0]!.key)).toEqual(['note', 'note 2']);
});

test('a long list and a long ledger show their beginning, and say how much more there is', async () => {
  const view = afterSplit(
    Array.from({ length: 101 }, (_, nth) => insert(`${nth}`)),
    [insert('x')],
  );
  const { values, omittedCount: more } = view.fields.at(-1)!;
  expect([values.length, more]).toEqual([MAX_ITEMS_SHOWN, 2]);
  const { lines, omittedCount } = await until(() => view.ledgerOf({ engine: 'lww', fate: 'lost' }), {
    what: 'the ledger',
  });
  expect([lines.length, omittedCount]).toEqual([MAX_LEDGER_LINES, 1]);
  expect(lines[0]).toMatchObject({ isOwnEdit: true });
  expect(lines[0]!.sentence).toMatchInlineSnapshot(
    `"Otter’s “x” of 00:00:00 erased Heron’s “98” of 00:00:00, which Otter had not seen."`,
  );
});
