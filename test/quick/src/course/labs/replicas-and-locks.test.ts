import { expect, test } from 'vitest';
import { analyse as analyseBakery } from '#src/course/labs/answer-or-refuse/facts.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { tellRound } from '../../../../support/simulated/told-rounds.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const bakery = await courseLab('answer-or-refuse');

const roundOf = (lab: TeamLab, changes = {}) => tellRound(lab, { nodes: 8, seed: 1, changes }).teams[0]!.seen;

test.for([
  [{}, 'not linearizable'],
  [{ counts: 'when both have it' }, 'linearizable'],
  [{ alone: 'one answers' }, 'linearizable'],
] as const)('with %j, the checker finds that the bakery’s history is %s', ([changes, verdict]) => {
  expect(analyseBakery(roundOf(bakery, changes)).verdict).toBe(verdict);
});

test('the same old prices are linearizable if the write is only confirmed after them', () => {
  const seen = roundOf(bakery);
  const { messages, reports } = seen.historyOf(seen.groups[0]);
  const delayed = messages
    .filter(({ body }) => JSON.stringify(body) !== '{"price":4}')
    .map((message) =>
      message.type === 'raise-answer' ? { ...message, arrivesAt: message.sentAt + 600_000 } : message,
    );
  expect(
    analyseBakery({ ...seen, historyOf: () => ({ messages: delayed, reports, choices: [], starts: [] }) }).verdict,
  ).toBe('linearizable');
});
