import { expect, test } from 'vitest';
import { aboutAnswer, withYou } from '#client/pages/student/lab/own-result.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const MORE = 'More than 6';
const answered = { chosen: MORE, right: [MORE], outcome: MORE, shown: { [MORE]: 3, '6': 2 } };

test('if the round ended early, or differently by chance, it isn’t said to confirm the answer', () => {
  for (const outcome of [null, 'Fewer than 6'])
    expect(aboutAnswer({ ...answered, outcome, shown: null })).toBe(
      'You said ‘More than 6’. That’s right, although this round didn’t show it.',
    );
});

test('students find their own row in the picture', () => {
  const rows = [1, 2].map((i) => ({ id: testNodeId(i), name: `Node ${i}`, part: null, states: [], rests: [] }));
  const story = { lastsMs: 1, rows, arrows: [], splits: [], moments: [], others: 0 };
  expect(withYou(story, testNodeId(2)).rows.map(({ name }) => name)).toEqual(['Node 1', 'Node 2 (you)']);
});
