import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { endEverywhere } from '../../../../support/simulated/ended-rounds.ts';

/** `test/long/simulation/ended-rounds.test.ts` ends every variant, in more classes and at more moments. */
const PLAN = { variant: DEFAULT_VARIANT, nodes: 4, seed: 1, endsPerStep: 1 };
const WHOLE = { ...PLAN, nobodyLeaves: true };

/** The headline of a round that is ended at its very beginning. */
const NO_RESULT = (await endEverywhere('two-generals', WHOLE)).results[0]!.result;

test('a round that has hardly begun says that it has no result', () => {
  expect(NO_RESULT).toMatchInlineSnapshot(`"Ended early, before there was a result."`);
});

test.each(TEAM_LABS)('no page throws or shows a hole, whenever a round of $name ends', async ({ name }) => {
  const { problems, results } = await endEverywhere(name, PLAN);
  expect(problems).toEqual([]);
  expect(results[0]!.result).toBe(NO_RESULT);
  expect(results.at(-1)!.isDisturbed).toBe(false);
  expect(results.at(-1)!.slides).not.toBeNull();
});

test('generals who haven’t decided yet aren’t said to have stayed at home', async () => {
  const { results } = await endEverywhere('two-generals', { ...WHOLE, nodes: 8, endsPerStep: 30 });
  const counted = results.map(({ own }) => Object.keys(own).length);
  expect(counted.some((generals) => generals > 0 && generals < 8)).toBe(true);
  expect(results.map(({ result }) => result === NO_RESULT)).toEqual(counted.map((generals) => generals === 0));
  expect(new Set(results.map(({ result }, i) => `${counted[i]! / 2} decided: ${result}`))).toMatchInlineSnapshot(`
    Set {
      "0 decided: Ended early, before there was a result.",
      "1 decided: Ended early. 0 of 1 pairs attacked together, and 1 general attacked alone.",
      "2 decided: Ended early. 0 of 2 pairs attacked together, and 2 generals attacked alone.",
      "3 decided: Ended early. 0 of 3 pairs attacked together, and 2 generals attacked alone.",
      "4 decided: 0 of 4 pairs attacked together, and 2 generals attacked alone.",
    }
  `);
});

test('a rumour that is still spreading isn’t said to have missed anybody', async () => {
  const { results } = await endEverywhere('rumours', { ...WHOLE, nodes: 7, endsPerStep: 5 });
  const texts = JSON.stringify(results.map(({ result, slides, own }) => [result, slides, own]));
  expect(new Set(results.map(({ result }) => result))).toMatchInlineSnapshot(`
    Set {
      "Ended early, before there was a result.",
      "Ended early. 2 of you knew the rumour, and 5 hadn’t heard it yet.",
      "Ended early. 4 of you knew the rumour, and 3 hadn’t heard it yet.",
      "Ended early. 5 of you knew the rumour, and 2 hadn’t heard it yet.",
      "Ended early. 6 of you knew the rumour, and 1 hadn’t heard it yet.",
      "All 7 of you knew the rumour after 5 rounds and 18 calls.",
    }
  `);
  expect(texts).not.toMatch(/never heard|and stopped/);
});

test('a team that hasn’t finished is told so, and not another team’s result', async () => {
  const { results } = await endEverywhere('the-cloakroom', { ...WHOLE, nodes: 16, inTeams: true, endsPerStep: 8 });
  const mixed = results.find(({ endings }) => endings.at(-1)?.result === NO_RESULT);
  expect(mixed?.endings).toHaveLength(2);
  expect(mixed!.result).toMatchInlineSnapshot(
    `"Ended early. The person who went home had only 9 coats, but 75 of 80 coats changed hands."`,
  );
  expect(mixed!.result).toBe(mixed!.endings[0]!.result);
});

test('a count that was ended early doesn’t say how long all boxes took', async () => {
  const { results } = await endEverywhere('many-hands', { ...WHOLE, endsPerStep: 3 });
  const early = results.filter(({ isDisturbed }) => isDisturbed);
  expect(early.at(-1)!.result).toMatchInlineSnapshot(`"Ended early. You counted 7 of 9 boxes."`);
  expect(early.flatMap(({ measures }) => measures ?? []).map(({ name }) => name)).not.toContain('seconds');
});
