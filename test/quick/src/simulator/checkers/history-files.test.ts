import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { History } from '#src/simulator/checkers/history.ts';
import { checkLinearizability } from '#src/simulator/checkers/linearizability.ts';
import type { CellAction } from '#src/simulator/checkers/models.ts';
import { tries } from '../../../../support/tries.ts';
import { anyHistory, KEY_VALUE, parsed, REGISTER, type CellOperation } from './histories.ts';

const OPEN = { outcome: 'unknown', returnedAt: Infinity } as const;

describe('what is read', () => {
  test('columns of a Jepsen log: a read has what it returned, a timeout stays open', () => {
    const text = [
      'INFO  jepsen.util - 0\t:invoke\t:read\tnil',
      'INFO  jepsen.util - 3   :invoke :cas    [1 2]',
      'INFO  jepsen.util - 0\t:ok\t:read\t4',
      'INFO  jepsen.util - 3\t:info\t:cas\t:timed-out',
      '0 :invoke :write 7',
    ].join('\n');
    const told = { outcome: 'ok', calledAt: 1, returnedAt: 3 };
    expect(parsed(REGISTER, text)).toEqual([
      { process: '0', action: { kind: 'read', key: '', value: '4' }, ...told },
      { process: '3', action: { kind: 'cas', key: '', from: '1', to: '2' }, calledAt: 2, ...OPEN },
      { process: '0', action: { kind: 'write', key: '', value: '7' }, calledAt: 5, ...OPEN },
    ]);
  });

  test('maps, in any order, with more in them than is needed', () => {
    const text = String.raw`
      ; a comment
      {:index 0, :f :append, :type :invoke, :process "fox", :key "a", :value "say \"hi\"\n\u00e9"}
      {:process "fox", :type :ok, :f :append, :key "a", :value "say \"hi\"\n\u00e9", :time 12}
      {:process :nemesis, :type :info, :f :partition, :value [1 {:a nil}]}
      {:process 1 :type :invoke :f :get :key 9 :value nil}
      {:process 1 :type :ok :f :get :key 9 :value nil}`;
    expect(parsed(KEY_VALUE, text)).toMatchObject([
      { process: 'fox', action: { kind: 'append', key: 'a', value: 'say "hi"\né' } },
      { process: '1', action: { kind: 'read', key: '9', value: '' } },
    ]);
  });

  test('what a store was asked is a history of registers, too, each by its key', () => {
    const put = { ...writes('k', '1', 1), outcome: 'ok', returnedAt: 2 } as const;
    const isFine = (key: string) => {
      const read = { ...put, process: 'r', action: { kind: 'read', key, value: '' }, calledAt: 5 } as const;
      const history = parsed(REGISTER, KEY_VALUE.write([put, { ...read, returnedAt: 9 }]));
      return checkLinearizability(history, REGISTER.model).verdict === 'linearizable';
    };
    expect([isFine('other'), isFine('k')]).toEqual([true, false]);
  });

  test('a compare-and-set that failed is kept only if it saw another value', () => {
    const failed = ['1 :invoke :cas [1 2]', '1 :fail :cas [1 2]'];
    const refused = ['1 :invoke :cas [1 2]', '1 :fail :cas :timed-out'];
    const silent = ['1 :invoke :read nil', '1 :fail :read :timed-out'];
    const history = parsed(REGISTER, [...failed, ...refused, ...silent].join('\n'));
    expect(history).toMatchObject([{ outcome: 'fail', calledAt: 1, returnedAt: 2 }]);
  });

  const WRITE = '0 :invoke :write 1';
  test.each([
    ['an operation of another model', ['0 :invoke :append 1'], 1, 'no :append'],
    ['two at once', [WRITE, '', '0 :invoke :read nil'], 3, 'in line 1'],
    ['an answer to another operation', [WRITE, '0 :ok :read 1'], 2, 'asked for :write'],
    ['an answer with another value', [WRITE, '0 :ok :write 2'], 2, 'another value'],
    ['a :cas without two values', ['0 :invoke :cas 1'], 1, '[from to]'],
    ['an open map', ['{:process 0'], 1, 'The line ends'],
    ['brackets that never end', ['['.repeat(99_999)], 1, '16 deep'],
  ])('%s: the line is named, and what is wrong with it', (_, lines, line, problem) => {
    const refusal = { ok: false, line, problem: expect.stringContaining(problem) as string };
    expect(REGISTER.parse(lines.join('\n'))).toEqual(refusal);
  });
});

const writes = (process: string, value: string, calledAt: number): CellOperation => ({
  process,
  action: { kind: 'write', key: 'k', value },
  calledAt,
  ...OPEN,
});

/** Everything that a checker uses: the operations, their outcomes and their order. */
function asked(history: History<CellAction>): string[] {
  const names = history.map(({ action, outcome }) => JSON.stringify([Object.entries(action).sort(), outcome]));
  const pairs = history.flatMap((a, i) =>
    history.map((b, j) => (a.returnedAt < b.calledAt ? `${names[i]} before ${names[j]}` : '')),
  );
  return [...names, ...pairs].sort();
}

describe('what is written', () => {
  test.each([
    ['registers', REGISTER],
    ['keys', KEY_VALUE],
  ])('any history of %s comes back, but for failures that say nothing', async (_name, service) => {
    await fc.assert(
      fc.property(anyHistory(service, 8), (history) => {
        const telling = history.filter(({ outcome, action }) => outcome !== 'fail' || action.kind === 'cas');
        fc.pre(telling.length > 0);
        expect(asked(parsed(service, service.write(history)))).toEqual(asked(telling));
      }),
      { numRuns: tries(200, 5_000) },
    );
  });

  test('whoever asks while it waits goes on under another name, and so does a nemesis', () => {
    const history = [writes('fox', '1', 1), writes('fox', '2', 2), writes('fox/2', '3', 3)];
    const back = parsed(KEY_VALUE, KEY_VALUE.write([...history, writes('nemesis', '4', 4)]));
    const names = back.map(({ process }) => process);
    expect(names).toEqual(['fox', 'fox/3', 'fox/2', 'nemesis/2']);
  });
});
