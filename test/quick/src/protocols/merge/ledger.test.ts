import { describe, expect, test } from 'vitest';
import { encodeSpans } from '#src/protocols/merge/effect.ts';
import type { Atom } from '#src/protocols/merge/engine.ts';
import { editIdOf, type BoardAction, type Edit } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type ReplicaKey } from '#src/node/replica.ts';
import { effectOf, type EditRecord } from '#src/protocols/merge/comparison/ledger.ts';
import { fateSentence } from '#src/protocols/merge/comparison/sentence.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { ledgerOf } from './judge-edits.ts';
import { add, drop, erase, insert, move, plus, remove, set, type } from '../../../../support/merge/actions.ts';

const [OTTER, HERON, LYNX, OWL] = [1, 2, 3, 4].map(testNodeId) as [NodeId, NodeId, NodeId, NodeId];
const NAMES = new Map([
  [OTTER, 'Otter'],
  [HERON, 'Heron'],
  [LYNX, 'Lynx'],
]);
const nameOf = (node: NodeId) => NAMES.get(node)!;

/** 10:02:00 on a day of 1970. */
const TEN_O_TWO = (10 * 3_600 + 2 * 60) * 1_000;

/** An edit this many seconds after 10:02, by an author who had seen the edits in `after`. */
function edit(node: NodeId, second: number, action: BoardAction, ...after: readonly Edit[]): Edit {
  const seen = new Map<ReplicaKey, number>();
  for (const other of after) for (const [key, count] of other.seen) seen.set(key, count);
  const author = { node, incarnation: 1 };
  const number = (seen.get(replicaKeyOf(author)) ?? 0) + 1;
  seen.set(replicaKeyOf(author), number);
  return { author, number, seen, wallClockMs: TEN_O_TWO + second * 1_000, action };
}

const atom = (of: Edit, index = 0): Atom => ({ edit: editIdOf(of), index });

/** The effect of an edit: how many atoms it made, and which ones it removed. */
const record = (of: Edit, made: number, took: readonly Atom[] = [], wasVisible = true): EditRecord => ({
  edit: of,
  effects: [
    { engine: 'lww', operation: made === 0 ? null : new Uint8Array(), wasVisible, removedSpans: encodeSpans(took) },
  ],
});

const board = (...atoms: readonly Atom[]) => [{ atoms }];

/** The fates of these edits, if the board shows these atoms. */
function judged(records: readonly EditRecord[], ...atoms: readonly Atom[]) {
  const ledger = ledgerOf('lww', records, board(...atoms));
  const entryOf = (of: Edit) => ledger.entries.find((entry) => entry.edit === of)!;
  const fates = records.map(({ edit }) => entryOf(edit).fate);
  return { ...ledger, entryOf, fates, said: (of: Edit) => fateSentence(entryOf(of), nameOf) };
}

const red = edit(OTTER, 5, set('red'));
const blue = edit(HERON, 7, set('blue'));

describe('what becomes of an edit', () => {
  test('it is visible if all its atoms are on the board once, or nothing of what it took', () => {
    const gone = edit(HERON, 9, erase(0, 1), red);
    const { fates, counts, said } = judged([record(red, 1), record(blue, 1)], atom(red), atom(blue));
    expect(counts).toEqual({ visible: 2, superseded: 0, lost: 0, doubled: 0, resurrected: 0 });
    expect(fates).toEqual(['visible', 'visible']);
    expect(said(red)).toMatchInlineSnapshot(`"Otter’s “red” of 10:02:05 is on the board."`);
    expect(judged([record(red, 1), record(gone, 0, [atom(red)])]).fates).toEqual(['superseded', 'visible']);
  });

  test('it is superseded if an atom is gone and somebody took it knowingly', () => {
    const green = edit(HERON, 9, set('green'), red);
    const { fates, said } = judged([record(red, 1), record(green, 1, [atom(red)])], atom(green));
    expect(fates).toEqual(['superseded', 'visible']);
    expect(said(red)).toMatchInlineSnapshot(
      `"Heron’s “green” of 10:02:09 replaced Otter’s “red” of 10:02:05, which Heron had seen."`,
    );
  });

  test('LEDGER-3 it is lost if an atom is gone and nobody took it knowingly', () => {
    const { fates, said } = judged([record(red, 1), record(blue, 1)], atom(blue));
    expect(fates).toEqual(['lost', 'visible']);
    expect(said(red)).toMatchInlineSnapshot(
      `"Heron’s “blue” of 10:02:07 erased Otter’s “red” of 10:02:05, which Heron had not seen."`,
    );
    expect(judged([record(red, 1)]).said(red)).toMatchInlineSnapshot(
      `"Otter’s “red” of 10:02:05 is gone, and nobody took it away on purpose."`,
    );
  });

  test('it is doubled if an atom is there twice', () => {
    const { fates, said } = judged([record(red, 1)], atom(red), atom(red));
    expect(fates).toEqual(['doubled']);
    expect(said(red)).toMatchInlineSnapshot(
      `"Otter’s “red” of 10:02:05 is on the board twice: two people changed the same thing, neither had seen the other’s change, and both copies were kept."`,
    );
  });

  test('who took it knowingly is resurrected if it is there again', () => {
    const milk = edit(OTTER, 1, add('milk'));
    const taken = edit(OTTER, 3, remove('milk'), milk);
    const again = edit(HERON, 4, add('milk'), milk);
    const records = [record(milk, 1), record(taken, 0, [atom(milk)]), record(again, 1)];
    const { fates, said } = judged(records, atom(milk), atom(again));
    expect(fates).toEqual(['visible', 'resurrected', 'visible']);
    expect(said(taken)).toMatchInlineSnapshot(
      `"Otter’s removal of “milk” of 10:02:03 was undone: what it took away is back with Heron’s “milk” of 10:02:04, which had not seen it."`,
    );
  });

  test('the worst counts: lost, doubled, resurrected, superseded, visible', () => {
    const old = edit(LYNX, 1, set('old'));
    const typed = edit(OTTER, 5, type(0, 'abc'), old);
    const taker = edit(HERON, 6, set('x'), typed);
    const [a, b, c, d] = [atom(typed, 0), atom(typed, 1), atom(typed, 2), atom(old)];
    const fate = (taken: readonly Atom[], ...atoms: readonly Atom[]) =>
      judged([record(typed, 3, [d]), record(old, 1), record(taker, 0, taken)], ...atoms).fates[0];
    expect([fate([], b, b, c, d), fate([a], b, b, c, d), fate([a], b, c, d)]).toEqual([
      'lost',
      'doubled',
      'resurrected',
    ]);
    expect([fate([a], b, c), fate([], a, b, c)]).toEqual(['superseded', 'visible']);
  });

  test('LEDGER-7 the order in which edits came does not matter, nor those whose author lacks the engine', () => {
    const records = [record(red, 1), record(blue, 1), { edit: red, effects: [] }];
    const [one, other] = [records, records.toReversed()].map((each) => ledgerOf('lww', each, board()));
    expect(other).toEqual(one);
    expect(one!.entries).toHaveLength(2);
  });
});

describe('what two people did at the same time', () => {
  test('the same value is not lost, and shares the fate of the one that stayed', () => {
    const alsoRed = edit(HERON, 7, set('red'));
    expect(judged([record(red, 1), record(alsoRed, 1)], atom(alsoRed)).fates).toEqual(['visible', 'visible']);
    const green = edit(LYNX, 9, set('green'), red, alsoRed);
    const later = judged([record(red, 1), record(alsoRed, 1), record(green, 1, [atom(alsoRed)])], atom(green));
    expect(later.entryOf(red)).toMatchObject({ fate: 'superseded', cause: green });
    // Heron replaces its own red without knowing of Otter’s, which is then really gone.
    const grey = edit(HERON, 9, set('grey'), alsoRed);
    expect(judged([record(red, 1), record(alsoRed, 1), record(grey, 1, [atom(alsoRed)])], atom(grey)).fates[0]).toBe(
      'lost',
    );
  });

  test('nor is a value that somebody wrote again after it was gone', () => {
    const again = edit(LYNX, 9, set('red'), red, blue);
    expect(judged([record(red, 1), record(blue, 1), record(again, 1, [atom(blue)])], atom(again)).counts.lost).toBe(0);
  });

  test('equal increments are two, and so are equal letters on different boards', () => {
    const [one, other] = [edit(OTTER, 1, plus(1)), edit(HERON, 2, plus(1))];
    expect(judged([record(one, 1), record(other, 1)], atom(other)).fates).toEqual(['lost', 'visible']);
    const [typed, same, elsewhere] = [
      edit(OTTER, 6, type(0, 'l')),
      edit(HERON, 7, type(0, 'l')),
      edit(LYNX, 8, type(0, 'l'), blue),
    ];
    expect(judged([record(typed, 1), record(same, 1)], atom(same)).fates[0]).toBe('visible');
    expect(judged([record(typed, 1), record(elsewhere, 1)], atom(elsewhere)).fates[0]).toBe('lost');
  });

  const song = edit(LYNX, 1, insert(0, 'Waterloo'));
  const moved = edit(OTTER, 2, move(0, 1), song);
  const before = [record(song, 1), record(moved, 1, [atom(song)])];

  test('an item that both moved is doubled if it shows in both places', () => {
    const again = edit(OTTER, 3, move(1, 2), moved);
    const other = edit(HERON, 4, move(0, 3), song);
    const records = [...before, record(again, 1, [atom(moved)]), record(other, 1, [atom(song)])];
    const atoms = [atom(again), atom(other)];
    expect(judged(records, ...atoms).fates).toEqual(['superseded', 'superseded', 'doubled', 'doubled']);
    expect(ledgerOf('lww', records, [{ atoms, hidden: [atom(again)] }]).counts.doubled).toBe(0);
  });

  test('a removal is undone if a move keeps its item on the board', () => {
    const dropped = edit(HERON, 3, drop(0), song);
    expect(judged([...before, record(dropped, 0, [atom(song)])], atom(moved)).entryOf(dropped)).toMatchObject({
      fate: 'resurrected',
      cause: moved,
    });
  });
});

describe('LEDGER-3 who erased a lost write', () => {
  test('is found down a chain of writes that had seen both', () => {
    // Heron's blue erased red and also pink. Lynx saw all three and replaced blue, and then its own green.
    const pink = edit(OWL, 6, set('pink'));
    const green = edit(LYNX, 8, set('green'), red, pink, blue);
    const grey = edit(LYNX, 9, set('grey'), green);
    const { fates, entryOf } = judged(
      [
        record(red, 1),
        record(pink, 1),
        record(blue, 1),
        record(green, 1, [atom(blue)]),
        record(grey, 1, [atom(green)]),
      ],
      atom(grey),
    );
    expect(fates).toEqual(['lost', 'lost', 'superseded', 'superseded', 'visible']);
    expect(entryOf(red).cause).toBe(blue);
  });

  test('is of several that stand there the first that came later, by the clocks', () => {
    const lost = edit(OTTER, 5, type(0, 'b'));
    const before = edit(HERON, 3, type(0, 'a'));
    const after = edit(HERON, 7, type(0, 'c'), before);
    const last = edit(HERON, 9, type(0, 'd'), after);
    const records = [lost, before, after, last].map((each) => record(each, 1));
    const { entryOf } = judged(records, atom(before), atom(after), atom(last));
    expect(entryOf(lost)).toMatchObject({ fate: 'lost', cause: after });
  });

  test('is the write that stayed, where one was hidden at once by its own author’s slow clock', () => {
    const late = edit(OTTER, 2, set('late'), blue);
    const { entryOf, said } = judged([record(blue, 1), record(late, 1, [], false)], atom(blue));
    expect(entryOf(late)).toMatchObject({ fate: 'lost', cause: blue, wasVisible: false });
    expect(said(late)).toMatchInlineSnapshot(
      `"Otter’s “late” of 10:02:02 never showed: Heron’s “blue” of 10:02:07 counts as later, though Otter had seen it and wrote after it."`,
    );
  });

  test('is a removal that found nothing, where it hid what came after it with a slower clock', () => {
    const removal = edit(OTTER, 90, remove('milk'));
    const stands = edit(LYNX, 95, add('milk'), removal);
    const hidden = edit(HERON, 7, add('milk'), removal, stands);
    const records = [record(removal, 0), record(stands, 1), record(hidden, 1, [], false)];
    expect(judged(records, atom(stands)).entryOf(hidden)).toMatchObject({
      fate: 'lost',
      cause: removal,
    });
  });

  test('is looked for in the same item of a set', () => {
    const [eggs, milk] = [edit(LYNX, 1, add('eggs')), edit(OTTER, 3, add('milk'))];
    const removal = edit(HERON, 4, remove('milk'));
    const records = [record(eggs, 1), record(milk, 1), record(removal, 0)];
    expect(judged(records, atom(eggs)).entryOf(milk).cause).toBe(removal);
  });
});

test('what an edit did is told by its author’s board just before and after', () => {
  const green = edit(HERON, 9, set('green'), red, blue);
  const before = [atom(red), atom(red), atom(blue)];
  const bytes = new Uint8Array();
  // Atoms that are there once less don't count as removed.
  expect(effectOf(green, bytes, before, [atom(red), atom(green)])).toEqual({
    operation: bytes,
    wasVisible: true,
    removedSpans: encodeSpans([atom(blue)]),
  });
  expect(effectOf(green, bytes, before, before)).toEqual({ operation: bytes, wasVisible: false, removedSpans: [] });
});

test('a long text is told by its beginning', () => {
  const long = edit(OTTER, 5, set('🦦'.repeat(60)));
  const { said } = judged([record(long, 1)], atom(long));
  expect(said(long).replace('🦦'.repeat(40), '<40 otters>')).toMatchInlineSnapshot(
    `"Otter’s “<40 otters>…” of 10:02:05 is on the board."`,
  );
});
