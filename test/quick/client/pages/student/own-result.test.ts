import { expect, test } from 'vitest';
import { answerFeedback, teamScopeHint } from '#client/pages/student/lab/own-result.ts';
import { teamNameOf } from '#src/lesson/lab-kit/team-name.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const MORE = 'More than 6';
const answered = { chosen: MORE, rightAnswers: [MORE], outcome: MORE, answerCounts: { [MORE]: 3, '6': 2 } };

test('if the round ended early, or differently by chance, it isn’t said to confirm the answer', () => {
  const [early, byChance] = [null, 'Fewer than 6'].map((outcome) =>
    answerFeedback({ ...answered, outcome, answerCounts: null }),
  );
  expect(early).toMatchInlineSnapshot(`"You said ‘More than 6’. That’s right, although this round didn’t show it."`);
  expect(byChance).toBe(early);
});

test('a phone names its team as the projector does, unless the class plays as one or the student watches', () => {
  const groups = [[1, 2, 3].map(testNodeId), [4, 5].map(testNodeId)];
  expect([1, 5, 6].map((nth) => teamNameOf(groups, testNodeId(nth), true))).toMatchInlineSnapshot(`
    [
      "Group 1",
      "Pair 2",
      null,
    ]
  `);
  expect(teamNameOf(groups, testNodeId(5), false)).toMatchInlineSnapshot(`"Team 2"`);
  expect(teamNameOf(groups.slice(0, 1), testNodeId(1), false)).toBeNull();
});

test('a result only warns of other numbers on the projector if it counts one team', () => {
  expect(teamScopeHint({ team: 'Team 2', result: '26 goals.', isInTeam: true })).toMatchInlineSnapshot(
    `"These numbers are Team 2’s. If the projector shows another team, its numbers may differ."`,
  );
  expect(teamScopeHint({ team: 'Pair 2', result: '5 of 14 pairs agreed.', isInTeam: false })).toBeNull();
});
