import { expect, test } from 'vitest';
import { TOTAL_TAPS } from '#src/course/labs/count-the-goals/goals.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { measuredForTheory } from '#src/lesson/lab-kit/measure.ts';
import { differsFromTheory } from '#src/simulator/rounds/lab-statistics.ts';
import { NOTHING_IMAGINED, slidesOf, factsOf } from '#src/lesson/lab-kit/telling.ts';
import { playRound, DISRUPTIONS } from '#src/simulator/rounds/lab-round.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';
import { playsOverOverlay } from '#src/lesson/lab-kit/group-size.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';

const board = await courseLab('count-the-goals');

const NODES = 150;

test.for(SIMULATED_LABS)(
  'a lecture plays $name in teams while students leave and reload, and its numbers fit the theory',
  { timeout: 600_000 },
  (lab) => {
    const settings = defaultSettings(lab);
    const played = DISRUPTIONS.slice(0, 3).map((surprise, seed) =>
      playRound(lab, settings, seed + 1, {
        nodes: NODES,
        inTeams: true,
        reportLossShare: 0.1,
        ...surprise,
        keepsTrace: seed === 0,
      }),
    );
    expect(played.map(({ stuckStep }) => stuckStep)).toEqual([null, null, null]);
    expect(slidesOf(lab, played[0]!.seenOf([played[0]!.groups[0]!]), NOTHING_IMAGINED)).not.toBeNull();
    expect(played[0]!.groups.flat().length).toBeGreaterThan(0.95 * NODES);
    const teams = played.flatMap(({ groups }) => groups);
    for (const team of teams) {
      expect(team.length).toBeLessThanOrEqual(playsOverOverlay(lab) ? NODES : 12);
      expect(factsOf(lab, [team], settings).summary).toMatch(/\p{L}/u);
    }
    for (const [name, measure] of Object.entries(lab.measures)) {
      const found = measuredForTheory(measure, settings, teams);
      if (found !== null)
        expect(differsFromTheory(measure, found), `${name}: ${found.value}, not ${found.theory}`).toBe(false);
    }
  },
);

test('in count-the-goals, each team has a board of its own', () => {
  const conditions = { nodes: 16, inTeams: true, reportLossShare: 0 };
  const { groups } = playRound(board, defaultSettings(board), 1, conditions);
  expect(groups.map(({ length }) => length)).toEqual([8, 8]);
  for (const group of groups) for (const { reported } of group) expect(reported.tapCount).toBe(TOTAL_TAPS);
});
