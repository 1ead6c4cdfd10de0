import { describe, expect, test } from 'vitest';
import { checkCausalDelivery, type CheckedBroadcast } from '#src/simulator/checkers/causal-delivery.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

describe('causal delivery', () => {
  const [a, b, c] = [testNodeId(1), testNodeId(2), testNodeId(3)];
  /** `a` asks; `b` has received that and answers; `c` has received neither; then `a` broadcasts again. */
  const broadcasts: CheckedBroadcast[] = [
    { id: 'ask', from: a, vector: new Map([[a, 1]]) },
    { id: 'answer', from: b, vector: new Map().set(a, 1).set(b, 2) },
    { id: 'aside', from: c, vector: new Map([[c, 1]]) },
    { id: 'more', from: a, vector: new Map([[a, 5]]) },
  ];
  const check = (...ids: string[]) => checkCausalDelivery({ broadcasts, deliveries: new Map([[c, ids]]) });

  test.each([[['ask', 'answer', 'aside']], [['aside', 'ask', 'answer']], [['ask']], [[]]])(
    'causes first, what is concurrent anywhere: %j',
    (ids) => expect(check(...ids)).toEqual([]),
  );

  test('an effect before its cause or without it, a message twice or from nobody', () => {
    const early = { violation: 'effect before cause', node: c, cause: 'ask' };
    expect(check('answer', 'ask')).toEqual([{ ...early, message: 'answer' }]);
    expect(check('more', 'ask')).toEqual([{ ...early, message: 'more' }]);
    expect(check('aside', 'answer')).toMatchObject([{ violation: 'effect without cause' }]);
    expect(check('ask', 'ask', 'ghost')).toEqual([
      { violation: 'delivered twice', node: c, message: 'ask' },
      { violation: 'delivered but never sent', node: c, message: 'ghost' },
    ]);
  });
});
