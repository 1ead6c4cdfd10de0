import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL_ENGINES, type Atom, type FieldContent, type EngineName } from '#src/protocols/merge/engine.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { effectOf, LedgerKeeper, type EditRecord, type Ledger } from '#src/protocols/merge/comparison/ledger.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { MergeClass, newcomer } from '../../../../support/merge/merge-class.ts';
import { anySession, play, type Session } from '../../../../support/merge/merge-session.ts';
import { tries } from '../../../../support/tries.ts';
import { erase, type } from '../../../../support/merge/actions.ts';
import { judgeFromScratch, type OracleMarks } from './ledger-oracle.ts';

type Fields = readonly Pick<FieldContent, 'atoms' | 'hidden'>[];

/** In the order in which they were made. */
function recordsOf(name: EngineName, session: Session): EditRecord[] {
  const records: EditRecord[] = [];
  play(EVERY_ENGINE[name], session, (engine, edit) => {
    const { operation, removed, added } = engine.applyWithDifference(edit);
    records.push({ edit, effects: [{ engine: name, ...effectOf(edit, operation, removed, added) }] });
    return operation;
  });
  return records;
}

function entriesOf({ counts, entries }: Ledger) {
  return {
    counts,
    entries: entries.map(({ edit, cause, ...rest }) => ({
      edit: editIdOf(edit),
      cause: cause && editIdOf(cause),
      ...rest,
    })),
  };
}

function marksOf(marks: OracleMarks, fields: Fields): string[] {
  const atoms = [...fields.flatMap(({ atoms }) => atoms), ...marks.lostAtoms];
  return atoms.map((atom) => [atom.edit, atom.index, marks.markOf(atom), marks.originOf(atom).edit].join());
}

/**
 * Adds the records one by one, and compares the keeper with the oracle whenever `boardAfter` gives a board. The ledgers
 * are only read at the end, so later edits must have left them alone.
 */
function follow(
  name: EngineName,
  records: readonly EditRecord[],
  boardAfter: (record: EditRecord) => Fields | null,
): void {
  const keeper = new LedgerKeeper(name);
  const ledgers = records.flatMap((record, nth) => {
    keeper.add(record);
    const fields = boardAfter(record);
    if (fields === null) return [];
    const oracle = judgeFromScratch(name, records.slice(0, nth + 1), fields);
    const ledger = keeper.ledger(fields);
    expect(marksOf(keeper.marks(), fields)).toEqual(marksOf(oracle.marks, fields));
    return [{ ledger, expected: oracle.ledger }];
  });
  for (const { ledger, expected } of ledgers) expect(entriesOf(ledger)).toEqual(entriesOf(expected));
}

const anyPicks = fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity });

test.each(ALL_ENGINES)('a ledger that follows the edits of %s is the one made from scratch', async (name) => {
  const check = fc.property(anySession, anyPicks, (session, picks) => {
    const { engine } = newcomer(EVERY_ENGINE[name]);
    follow(name, recordsOf(name, session), ({ edit, effects: [effect] }) => {
      if (effect?.operation) engine.receive(edit, effect.operation);
      return picks.next().value! % 2 === 0 ? engine.fields() : null;
    });
  });
  await fc.assert(check, { numRuns: tries(8, 100) });
});

test('it is also the same for forged effects, for atoms that no edit made, and in any order', async () => {
  const check = fc.property(anySession, anyPicks, (session, picks) => {
    const below = (limit: number) => picks.next().value! % limit;
    const honest = recordsOf('crdt', session);
    fc.pre(honest.length > 0);
    const anyId = () => editIdOf(honest[below(honest.length)]!.edit);
    const anyAtoms = (length: number): Atom[] => Array.from({ length }, () => ({ edit: anyId(), index: below(2) }));
    const forged = ({ edit, effects }: EditRecord): EditRecord => ({
      edit,
      effects: Array.from({ length: below(3) }, () => ({
        ...effects[0]!,
        removedSpans: Array.from({ length: below(3) }, () => `${anyId()} ${below(3)} ${below(9)}`),
      })),
    });
    const records = honest.filter(() => below(9) > 0).map(forged);
    let atoms = anyAtoms(40);
    follow('crdt', below(2) === 0 ? records : records.reverse(), () => {
      atoms = atoms.toSpliced(below(40), 3, ...anyAtoms(2), atoms[below(40)]!);
      return below(4) === 0 ? [{ atoms, hidden: anyAtoms(3) }] : null;
    });
  });
  await fc.assert(check, { numRuns: tries(30, 500) });
});

test('a long ledger is prepared in several parts, and is the same for it', () => {
  const mesh = new MergeClass({ make: EVERY_ENGINE.lww, replicas: 2 });
  const records: EditRecord[] = [];
  for (let nth = 0; nth < 1_700; nth++) {
    mesh.pass(1);
    mesh.at(nth % 2).edit(nth % 7 === 6 ? erase(3, 1) : type(nth, 'x'), (engine, edit) => {
      const { operation, removed, added } = engine.applyWithDifference(edit);
      records.push({ edit, effects: [{ engine: 'lww', ...effectOf(edit, operation, removed, added) }] });
      return operation;
    });
    if (nth % 100 === 99) mesh.meet();
  }
  const fields = mesh.at(0).engine.fields();
  const [inParts, atOnce] = [new LedgerKeeper('lww'), new LedgerKeeper('lww')];
  for (const keeper of [inParts, atOnce]) records.forEach((record) => keeper.add(record));
  let parts = 0;
  while (!inParts.prepare(() => fields)) parts += 1;
  expect(parts).toBeGreaterThan(4);
  const ledger = inParts.ledger(fields);
  expect(ledger.counts.lost).toBeGreaterThan(0);
  expect(ledger.counts).toEqual(atOnce.ledger(fields).counts);
  expect(marksOf(inParts.marks(), fields)).toEqual(marksOf(atOnce.marks(), fields));
});
