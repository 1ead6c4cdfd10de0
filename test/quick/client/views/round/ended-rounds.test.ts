import { expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { endEverywhere } from '../../../../support/simulated/ended-rounds.ts';

/** `test/slow/simulation/ended-rounds.test.ts` ends every variant, in more classes and at more moments. */
const PLAN = { variant: 'As it is', nodes: 4, seed: 1, endsPerStep: 1 };
const WHOLE = { ...PLAN, nobodyLeaves: true };

test.each(LABS)('LAB-14 no page throws or shows a hole, whenever a round of $name ends', async ({ name }) => {
  const { problems, results } = await endEverywhere(name, PLAN);
  expect(problems).toEqual([]);
  expect(results[0]!.result).toBe('Ended early, before there was a result.');
  expect(results.at(-1)!.result).not.toMatch('Ended early');
});

test('LAB-15 generals who haven’t decided yet aren’t said to have stayed at home', async () => {
  const { results } = await endEverywhere('two-generals', { ...WHOLE, nodes: 8, endsPerStep: 30 });
  const counted = results.map(({ own }) => Object.keys(own).length);
  expect(counted.some((generals) => generals > 0 && generals < 8)).toBe(true);
  for (const [i, { result }] of results.entries())
    expect(result).toMatch(counted[i] === 0 ? 'before there was a result' : ` of ${counted[i]! / 2} pairs`);
});

test('LAB-15 a rumour that is still spreading isn’t said to have missed anybody', async () => {
  const { results } = await endEverywhere('rumours', { ...WHOLE, nodes: 7, endsPerStep: 5 });
  const texts = JSON.stringify(results.map(({ result, story, own }) => [result, story, own]));
  expect(texts).toMatch(/Ended early\. \d of you knew the rumour, and \d hadn’t heard it yet/);
  expect(texts).not.toMatch(/never heard|and stopped/);
});

test('LAB-15 a team that hasn’t finished is told so, and not another team’s result', async () => {
  const { results } = await endEverywhere('the-cloakroom', { ...WHOLE, nodes: 16, inTeams: true, endsPerStep: 8 });
  const mixed = results.find(({ endings }) => endings.at(-1)?.result?.includes('before there was a result'));
  expect(mixed?.endings).toMatchObject([{ result: expect.stringContaining('coats changed hands') }, {}]);
  expect(mixed!.result).toBe(mixed!.endings[0]!.result);
});

test('LAB-15 a count that was ended early doesn’t say how long all boxes took', async () => {
  const { results } = await endEverywhere('many-hands', { ...WHOLE, endsPerStep: 3 });
  const early = results.filter(({ isDisturbed }) => isDisturbed);
  expect(early.at(-1)).toMatchObject({ result: expect.stringMatching(/You counted \d+ of 9 boxes/) });
  expect(early.flatMap(({ measures }) => measures ?? []).map(({ name }) => name)).not.toContain('seconds');
});
