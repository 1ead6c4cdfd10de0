import { expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { linkRulesBetween } from '#src/lesson/lab-kit/steps.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { factsOf } from '#src/lesson/lab-kit/telling.ts';

const eightFallacies = await courseLab('eight-fallacies');
const sleepingHolder = await courseLab('sleeping-holder');

test('a moment that nobody reported doesn’t stretch the picture back to 1970', () => {
  const { storyOf } = playRound(sleepingHolder, defaultSettings(sleepingHolder), 1, {
    nodes: 7,
    reportLossShare: 0,
    keepsTrace: true,
  });
  const withMomentAt = (at: number) =>
    storyOf(([{ id }]) => ({
      shownNodes: [id],
      messages: [],
      moments: [[id, at, 'It woke up.']],
      stateLabel: () => null,
    }));
  expect(withMomentAt(1_000)).not.toBeNull();
  expect(withMomentAt(null as never)).toBeNull();
});

test('a customer who had to ask the second shop isn’t timed, because that shop’s links aren’t slow', () => {
  const links: typeof eightFallacies.links = ([shop, , ...customers]) =>
    customers.flatMap(({ id }) => linkRulesBetween(shop.id, id, { blackhole: true }));
  const { groups } = playRound({ ...eightFallacies, links }, defaultSettings(eightFallacies), 1, {
    nodes: 3,
    reportLossShare: 0,
  });
  const { reported } = groups[0]![2]!;
  expect(reported).toMatchObject({ hasSwitchedShop: true, revealedCount: 3 });
  expect(reported).not.toHaveProperty('highLatencySeconds');
});

test('if the sleeper has left, the headline doesn’t say that it wrote', () => {
  const settings = defaultSettings(sleepingHolder);
  const { groups } = playRound(sleepingHolder, settings, 1, {
    nodes: 7,
    reportLossShare: 0,
    actions: [{ do: 'leave', place: -1 }],
  });
  expect(factsOf(sleepingHolder, groups as never, settings).summary).toMatchInlineSnapshot(
    `"The round ended before anybody woke up and wrote."`,
  );
});
