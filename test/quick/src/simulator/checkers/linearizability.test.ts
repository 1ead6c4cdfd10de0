import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { OperationOutcome } from '#src/simulator/checkers/history.ts';
import { checkLinearizability } from '#src/simulator/checkers/linearizability.ts';
import { keyValueModel, registerModel, type CellValue, type CellAction } from '#src/simulator/checkers/models.ts';
import { tries } from '../../../../support/tries.ts';
import { anyHistory, isLinearizable, KEY_VALUE, knownAt, REGISTER, type CellOperation } from './histories.ts';

const SERVICES = [
  ['a register', REGISTER],
  ['a key', KEY_VALUE],
] as const;

/** Few enough to try all sets of operations. */
const FEW = 8;

describe.each(SERVICES)('of any history of %s', (_name, service) => {
  test('LIN-1 the verdict is that of trying every order', async () => {
    const verdicts = { yes: 0, no: 0 };
    await fc.assert(
      fc.property(anyHistory(service, FEW), (history) => {
        const expected = isLinearizable(history, service);
        verdicts[expected ? 'yes' : 'no'] += 1;
        const { verdict } = checkLinearizability(history, service.model);
        expect(verdict).toBe(expected ? 'linearizable' : 'not linearizable');
      }),
      { numRuns: tries(500, 10_000) },
    );
    // If one verdict were rare, a checker that always gives the other would nearly pass.
    expect(Math.min(verdicts.yes, verdicts.no)).toBeGreaterThan(50);
  });

  test('the witness ends the shortest prefix that is not, with an order of the rest', async () => {
    await fc.assert(
      fc.property(anyHistory(service, FEW), (history) => {
        const result = checkLinearizability(history, service.model);
        if (result.verdict !== 'not linearizable') return;
        const { breaksAt, unexplained, order, state } = result.witness;
        const ends = history.map(({ returnedAt }) => returnedAt).sort((a, b) => a - b);
        const shortest = ends.find((end) => !isLinearizable(knownAt(history, end), service));
        expect(breaksAt.returnedAt).toBe(shortest);

        const known = knownAt(history, shortest!);
        for (const [i, each] of order.entries()) {
          expect(known).toContainEqual(each);
          expect(order.slice(i).some(({ returnedAt }) => returnedAt < each.calledAt)).toBe(false);
        }
        const left = order.reduce<CellValue>((now, each) => service.model.step(now, each)!, service.model.initial);
        expect(left).toBe(state);
        const before = history.filter(({ returnedAt }) => returnedAt < unexplained.returnedAt);
        expect(order).toEqual(expect.arrayContaining(before));
      }),
      { numRuns: tries(300, 5_000) },
    );
  });
});

function operation(
  action: CellAction,
  calledAt: number,
  returnedAt = Infinity,
  outcome: OperationOutcome = returnedAt === Infinity ? 'unknown' : 'ok',
): CellOperation {
  return { process: `p${calledAt}`, action, calledAt, returnedAt, outcome };
}
const read = (value: CellValue, at: number, key = '') => operation({ key, kind: 'read', value }, at, at + 1);
const write = (value: CellValue): CellAction => ({ key: '', kind: 'write', value });
const cas = (from: CellValue, to: CellValue): CellAction => ({ key: '', kind: 'cas', from, to });

describe('by hand', () => {
  const isFine = (...history: CellOperation[]) =>
    checkLinearizability(history, registerModel).verdict === 'linearizable';

  test('LIN-2 what nobody was told of may take effect at any later time, once, or never', () => {
    const lost = operation(cas(null, '1'), 0);
    expect(isFine(lost, read(null, 10), read('1', 20))).toBe(true);
    expect(isFine(lost, read('1', 20), read(null, 22))).toBe(false);
    const again = operation(write(null), 21, 22);
    expect(isFine(lost, read('1', 10), again, read('1', 30))).toBe(false);
  });

  test('a read that begins after a write has returned sees it; at one instant neither is first', () => {
    expect(isFine(operation(write('1'), 0, 1), read(null, 2))).toBe(false);
    expect(isFine(operation(write('1'), 0, 2), read(null, 2))).toBe(true);
  });

  test('LIN-4 a refused compare-and-set has seen another value; what else failed says nothing', () => {
    const refused = operation(cas('1', '2'), 2, 3, 'fail');
    expect(isFine(operation(write('1'), 0, 1), refused)).toBe(false);
    expect(isFine(refused, read(null, 4))).toBe(true);
    expect(isFine(refused, read('2', 4))).toBe(false);
    const failed = [operation(write('1'), 0, 1, 'fail'), { ...read('9', 0), outcome: 'fail' } as const];
    expect(isFine(...failed, read(null, 2))).toBe(true);
  });

  test('a deleted key holds the empty text again', () => {
    const history = [operation(write('1'), 0, 1), operation({ key: '', kind: 'delete' }, 2, 3), read('', 4)];
    expect(checkLinearizability(history, keyValueModel).verdict).toBe('linearizable');
  });

  test('each key stands by itself, and the earliest break of all is the witness', () => {
    const history = [read('x', 8, 'late'), read('', 0, 'fine'), read('x', 4, 'early')];
    const witness = { partition: 'early', breaksAt: { calledAt: 4 } };
    expect(checkLinearizability(history, keyValueModel)).toMatchObject({ witness });
  });
});

describe('work', () => {
  const MEGABYTE = 1024 * 1024;

  test('what outgrows the memory is undecided, unless a break was found elsewhere', () => {
    // Too many concurrent appends to try all their orders, and the read fits none.
    const crowd = Array.from({ length: 24 }, (_, i) =>
      operation({ key: '', kind: 'append', value: `${i}` }, i, 100 + i),
    );
    const history = [...crowd, read('nobody wrote this', 200)];
    const undecided = { verdict: 'undecided', partition: '' };
    expect(checkLinearizability(history, registerModel, MEGABYTE)).toEqual(undecided);
    const broken = checkLinearizability([...history, read('1', 300, 'x')], registerModel, MEGABYTE);
    expect(broken).toMatchObject({ verdict: 'not linearizable', witness: { partition: 'x' } });
  });

  test('of writes that nobody reads there may be any number', () => {
    const writes = Array.from({ length: 200 }, (_, i) => operation(write(`${i}`), i, 1_000 + i));
    const open = Array.from({ length: 200 }, (_, i) => operation(write(`open ${i}`), i));
    const last = read('nobody wrote this', 2_000);
    const result = checkLinearizability([...writes, ...open, last], registerModel, MEGABYTE);
    expect(result).toMatchObject({ witness: { breaksAt: last } });
  });
});
