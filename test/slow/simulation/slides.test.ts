import { expect, test } from 'vitest';
import { FRAMES, layOutForPhone } from '#client/views/slides/layout/panels.ts';
import { CHAPTERS, TEAM_LABS } from '#src/course/contents.ts';
import type { LockFacts } from '#src/course/labs/one-lock-for-all/facts.ts';
import { tell as tellOfLock } from '#src/course/labs/one-lock-for-all/slides.ts';
import { SPLIT_LINGERS_MS } from '#src/course/labs/the-last-seat/booking.ts';
import printer from '#src/course/template/printer.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import type { ScriptStep } from '#src/lesson/lab-kit/steps.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Panel, StagePicture } from '#src/room/slides/slide.ts';
import { actorsIn, arrowsIn } from '#src/room/slides/view.ts';
import { textOf } from '#src/room/slides/words.ts';
import { faultsOf } from '../../support/simulated/drawing-faults.ts';
import { RARE_ROUNDS } from '../../support/simulated/rare-rounds.ts';
import { faultsOfRound } from '../../support/simulated/round-faults.ts';
import { servicesOf, SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';
import { castOf, tellRound, type ToldClass } from '../../support/simulated/told-rounds.ts';
import { sample } from '../../support/sample.ts';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { courseLab, pressing } from '../../support/simulated/course-lab.ts';

/** Lays out every picture of many simulated rounds. `slow/browser/stills.test.ts` measures some with the real font. */

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

function expectTruePictures(lab: TeamLab, classes: readonly ToldClass[]): void {
  const problems = new Map<string, string>();
  for (const played of classes)
    for (const [what, faults] of faultsOfRound(lab, tellRound(lab, played)))
      problems.set(what, `${faults.join('; ')} (${JSON.stringify(played)})`);
  expect([...problems].map((problem) => problem.join(': ')).join('\n')).toBe('');
}

test.for(SIMULATED_LABS)('SLIDE-2 the pictures of $name have room, and the solid ones are true', (lab) => {
  expectTruePictures(lab, [
    ...[4, 7].flatMap((nodes) => seeds(tries(1, 30)).map((seed) => ({ nodes, seed }))),
    ...Object.values(lab.variants).flatMap((changes) =>
      seeds(tries(1, 10)).map((seed) => ({ nodes: 8, seed, changes })),
    ),
  ]);
});

test('the pictures of the guide’s second example have room', () => {
  const lab = { ...printer, name: 'printer', title: '' };
  for (const changes of [{}, ...Object.values(lab.variants)])
    for (const seed of seeds(tries(1, 20))) {
      const faults = faultsOfRound(lab, tellRound(lab, { nodes: 3, seed, changes }));
      // `free-slides.test.ts` compares them with the trace, and knows that its roles have numbers.
      expect(
        faults.filter(([what]) => !what.startsWith('not in the trace')),
        `${JSON.stringify(changes)}, seed ${seed}`,
      ).toEqual([]);
    }
});

const LARGE_CLASSES = SIMULATED_LABS.flatMap((lab) =>
  [24, 28, 150].map((nodes) => ({ lab, name: lab.name, nodes })),
).filter(({ lab, nodes }) => PLAYS_ALL || nodes < 150 || lab.group.size);

test.for(sample(LARGE_CLASSES, ({ lab, nodes }) => [nodes, servicesOf(lab)]))(
  'SLIDE-2 the pictures of $name have room with $nodes students, and the solid ones are true',
  ({ lab, nodes }) => {
    const count = tries(1, nodes < 150 ? 6 : 2);
    expectTruePictures(
      lab,
      seeds(count).map((seed) => ({ nodes, seed })),
    );
  },
);

const MAX_SEEDS_TO_TRY = 100;

test.for(RARE_ROUNDS)(
  'SLIDE-2 the rare slide of $name with $shows has room, and is true',
  ({ name, shows, arranged, ...played }) => {
    const usual = SIMULATED_LABS.find((lab) => lab.name === name)!;
    const lab = { ...usual, ...arranged?.(usual) };
    for (let seed = played.seed; seed < played.seed + MAX_SEEDS_TO_TRY; seed++) {
      const round = tellRound(lab, { ...played, seed });
      if (JSON.stringify(round.teams[0]!.slides).includes(shows)) return expect(faultsOfRound(lab, round)).toEqual([]);
    }
    expect.unreachable('No round has that slide.');
  },
);

/** The sentences of the first team's slides whose pictures a phone lays out too wide. */
function tooWideOnPhone(lab: TeamLab, nodes: number, isTooWide: (width: number) => boolean): string[] {
  const { players, teams } = tellRound(lab, { nodes, seed: 1 });
  const cast = castOf(players, false);
  const tooWide = teams[0]!.slides.filter(({ panels, seenBy }) =>
    isTooWide(layOutForPhone(panels, { cast, seenBy }).width),
  );
  return tooWide.map(({ says }) => textOf(says, () => 'X'));
}

/** `class-labs.test.ts` asks the same of the merge. */
const FIRST_TEAM_LABS = TEAM_LABS.filter((lab) => CHAPTERS[0]!.labs.includes(lab));

test.for(FIRST_TEAM_LABS)('a phone shows the slides of $name in letters of 13 pixels or more', async ({ load }) => {
  expect(tooWideOnPhone(await load(), 28, (width) => width > FRAMES.questionOnPhone.width)).toEqual([]);
});

test.for(SIMULATED_LABS)('no slide of $name needs a projector’s whole width on a phone', (lab) => {
  expect(tooWideOnPhone(lab, 7, (width) => width === FRAMES.slide.width)).toEqual([]);
});

test('on a phone, words at the ends of rows of seats don’t make their picture as wide as a projector’s', () => {
  const actors = ['a', 'b', 'c', 'd'].map((id) => ({ id, sign: 'person' as const }));
  const rows = [{ left: { text: ['round 1'] }, actors, right: { text: ['2 know'] } }];
  const drawing = layOutForPhone([{ picture: { kind: 'seats', rows } }], { cast: [] });
  expect(drawing.width).toBeLessThanOrEqual(FRAMES.questionOnPhone.width);
  expect(faultsOf(drawing)).toEqual([]);
});

test('a long title or verdict takes more lines on a phone, and doesn’t shrink the picture', () => {
  const words = ['These words are far too many for one line of a phone, and yet none of them may be lost'];
  const picture: StagePicture = { kind: 'stage', rows: [[{ id: 'a' }]], arrows: [] };
  const cast = castOf(['a' as NodeId], false);
  const drawing = layOutForPhone([{ picture, title: words, verdict: { says: words, tone: 'bad' } }], { cast });
  expect(drawing.width).toBe(layOutForPhone([{ picture }], { cast }).width);
  expect(faultsOf(drawing)).toEqual([]);
  const texts = drawing.marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
  expect(texts.join(' ')).toContain(`${words[0]} ${words[0]}`);
});

/** With an odd seed, every student presses a button. */
const WILLING_SEEDS = Array.from({ length: tries(2, 30) }, (_, i) => 2 * i + 1);

async function solidPanelsOf(name: string, seed: number, changes = {}): Promise<Panel[]> {
  const { slides } = tellRound(await courseLab(name), { nodes: 7, seed, changes }).teams[0]!;
  return slides.flatMap(({ panels }) => panels.filter(({ isImagined }) => !isImagined));
}

test.for(WILLING_SEEDS)(
  'traitors shows a group of each size, whose traitor passes on the opposite (seed %i)',
  async (seed) => {
    const stages = (await solidPanelsOf('traitors', seed)).filter(({ picture }) => picture.kind === 'stage');
    expect(new Set(stages.map((panel) => actorsIn(panel).length))).toEqual(new Set([3, 4]));
    for (const panel of stages) {
      const traitor = actorsIn(panel).find(({ lies }) => lies)!.id;
      const stays = arrowsIn(panel).filter(({ carries }) => carries.sign === 'home');
      expect(stays.map(({ from }) => from)).toEqual([traitor]);
    }
  },
);

test.for([1, 2, 3, 4])(
  'if proposers take turns, the second copies the colour, and no ballot is drawn (seed %i)',
  async (seed) => {
    const panels = await solidPanelsOf('the-duel', seed);
    expect(panels.flatMap(actorsIn).filter(({ holds }) => holds?.[0]?.isGone)).toHaveLength(1);
    expect(JSON.stringify(panels)).not.toContain('#');
  },
);

test('in every team, whoever is cut off waits for Raft, although that runs on the whole class', async () => {
  const { groups } = tellRound(await courseLab('the-last-seat'), { nodes: 28, seed: 1 });
  expect(groups).toHaveLength(4);
  for (const group of groups) expect(group.at(-1)!.reported.raftWaitMs).toBeGreaterThanOrEqual(SPLIT_LINGERS_MS);
});

const RACE = { asks: 'a majority' };

test.for(WILLING_SEEDS)(
  'in the-duel, two majorities share one acceptor, which refuses a proposer, and that one gives up its colour (seed %i)',
  async (seed) => {
    const panels = await solidPanelsOf('the-duel', seed, RACE);
    expect(panels.flatMap(arrowsIn).filter(({ fate }) => fate === 'refused')).toHaveLength(1);
    const { hulls } = panels.at(-1)!.picture as StagePicture;
    expect(hulls![0]!.around.filter((id) => hulls![1]!.around.includes(id))).toHaveLength(1);
    expect(panels.flatMap(actorsIn).filter(({ holds }) => holds?.[0]?.isGone)).toHaveLength(1);
  },
);

test.for([5, 7, 8])(
  'with %i, the duel shows that the other colour would have been copied just the same',
  async (nodes) => {
    const { slides } = tellRound(await courseLab('the-duel'), { nodes, seed: 1, changes: RACE }).teams[0]!;
    const imagined = slides.flatMap(({ panels }) => panels).find(({ isImagined }) => isImagined)!;
    expect(actorsIn(imagined)[1]!.holds).toEqual([{ text: ['pink #2'], tone: 'pink' }]);
  },
);

test.for([{}, RACE])('a proposer whose bare majority has lost an acceptor asks the others (%j)', async (changes) => {
  const lab = await courseLab('the-duel');
  const [step] = lab.steps(defaultSettings(lab));
  const onStart: ScriptStep<AnyLabTypes>['onStart'] = (orders, group) => orders.pause(group[4]!.id, 60_000);
  const { groups } = tellRound({ ...lab, steps: () => [{ ...step!, onStart }] }, { nodes: 7, seed: 1, changes });
  expect(groups[0]!.filter(({ reported }) => reported.chosenColour)).toHaveLength(2);
});

test('a proposer that restarts after its rival is ready still asks its bare majority', async () => {
  const lab = pressing(await courseLab('the-duel'), 'colour', undefined);
  const restart: ScriptStep<AnyLabTypes>[] = [
    {
      label: 'The second taps',
      onStart: (orders, group) => orders.choose(group[1]!.id, 'colour', 'blue'),
      until: (group) => group[1]!.reported.wantedColour,
    },
    {
      label: 'The first crashes',
      onStart: (orders, [{ id }]) => orders.crash(id, 500, { keepDisk: true }),
      until: ([{ upAt }]) => upAt !== null,
    },
  ];
  const steps: TeamLab['steps'] = (settings) => [...restart, ...lab.steps(settings)];
  const { seen } = tellRound({ ...lab, steps }, { nodes: 7, seed: 1, changes: RACE }).teams[0]!;
  const [group] = seen.groups;
  const asked = seen.historyOf(group).messages.filter(({ from, type }) => from === group[0].id && type === 'prepare');
  expect(new Set(asked.map(({ to }) => to)).size).toBe(3);
});

test.for([
  ['stop', true],
  ['come back', false],
] as const)('if crashed nodes %s, a voter is shown as crashed for ever: %s', ([failures, isShown]) => {
  const lab = SIMULATED_LABS.find(({ name }) => name === 'pick-your-model')!;
  const slides = JSON.stringify(tellRound(lab, { nodes: 4, seed: 107, changes: { failures } }).teams[0]!.slides);
  expect(slides).toContain('Late messages threaten liveness');
  expect(slides.includes('Why not wait for ever?')).toBe(isShown);
});

test('a release that woke all but the next holder isn’t shown as the example of a herd', () => {
  const lab = SIMULATED_LABS.find(({ name }) => name === 'one-lock-for-all')!;
  const facts = lab.slides.analyse(tellRound(lab, { nodes: 7, seed: 1 }).teams[0]!.seen) as LockFacts;
  const reachesIdea = (told: LockFacts) => tellOfLock(told).some(({ idea }) => idea);
  const releases = facts.releases.map((release) => ({
    ...release,
    notified: release.notified.filter((id) => id !== release.nextHolder),
  }));
  expect(reachesIdea(facts)).toBe(true);
  expect(reachesIdea({ ...facts, releases })).toBe(false);
});
