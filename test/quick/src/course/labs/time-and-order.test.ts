import { expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { linkRulesBetween } from '#src/lesson/lab-kit/steps.ts';
import { ownResultsOf, factsOf } from '#src/lesson/lab-kit/telling.ts';
import type { Slide } from '#src/room/slides/slide.ts';
import { tellRound } from '../../../../support/simulated/told-rounds.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const inspector = await courseLab('fool-the-inspector');
const whatCameFirst = await courseLab('what-came-first');
const whoIsThere = await courseLab('who-is-there');
const whoWantsCake = await courseLab('who-wants-cake');

function play(lab: TeamLab, changes = {}, nodes = 7) {
  const { seen, slides } = tellRound(lab, { nodes, seed: 1, changes }).teams[0]!;
  return { ...seen, slides, headline: factsOf(lab, seen.groups, seen.settings).summary };
}

const solidPanelsOf = (slides: readonly Slide[]) =>
  slides.flatMap(({ panels }) => panels).filter(({ isImagined }) => !isImagined);

/** How much earlier the answer's timestamp is drawn than the question's. */
function reversalMsIn(slides: readonly Slide[]): number {
  const [question, answer] = JSON.stringify(solidPanelsOf(slides))
    .match(/(?<=stamp )[\d.]+/g)!
    .map(Number);
  return Math.round(1_000 * (question! - answer!));
}

/** On a busy machine, a question can take longer than the fast clock is ahead. Then only its retries seem quick. */
test.each([
  [100, 6],
  [700, 6],
  [1_200, 0],
])('with %i ms of latency, headline and slides agree that %i answers came first', (latencyMs, count) => {
  const lab: TeamLab = {
    ...whatCameFirst,
    links: (all) => all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => linkRulesBetween(a.id, b.id, { latencyMs }))),
  };
  const { headline, slides } = play(lab);
  expect(headline).toContain(`${count} of 42 answers`);
  if (count === 0) return expect(solidPanelsOf(slides)).toEqual([]);
  // The clock is a second fast, and the timestamps lose what the question took.
  expect(Math.abs(reversalMsIn(slides) - (1_000 - latencyMs))).toBeLessThanOrEqual(100);
});

test('if a device’s own clock is wrong, the slides don’t say that the clocks agreed', () => {
  const lab: TeamLab = {
    ...whatCameFirst,
    create: (host) => {
      const wallClock = () => host.wallClock() + (host.self === host.group[0] ? 3_000 : 0);
      return whatCameFirst.create({ ...host, wallClock });
    },
  };
  const { headline, slides } = play(lab, { clocks: 'all right' });
  expect(headline).toBe('By timestamp, 6 of 42 answers came before their questions.');
  expect(reversalMsIn(slides)).toBe(3_000);
  expect(JSON.stringify(slides)).not.toMatch(/right/);
});

test('a log has misplaced answers just if it was sorted by timestamp', () => {
  for (const { reported } of play(whatCameFirst).groups[0])
    expect(reported['misplacedCount'] > 0).toBe(reported['sortKey'] === 'wallClockMs');
});

test('the phone that sends somebody to clean up names the one whom it sent', () => {
  const { groups, settings } = play(whoWantsCake);
  const { id, reported } = groups[0].find((player) => player.reported['cleaner'])!;
  expect(ownResultsOf(whoWantsCake, groups, settings).get(id)).toContainEqual({ node: reported['cleaner'] });
});

test('a cut that only misses euros in flight is never called inconsistent', () => {
  const { slides } = play(inspector, { count: 'all at once' });
  expect(slides.at(-1)!.idea!.name).toBe('channel state');
  expect(JSON.stringify(slides)).not.toContain('inconsistent');
});

test('exactly half of all nodes can’t depose the leader, although they are most of its followers', () => {
  expect(play(whoIsThere, { deaf: 'half' }, 6).headline).toMatch(/^3 of 6 .* stayed the leader/);
});
