import { expect, test } from 'vitest';
import { whyNoWhatIf } from '#src/course/contents.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import { type RealRound, roundToChange } from '#src/simulator/what-if/round-to-change.ts';
import { whatIf } from '#src/simulator/what-if/what-if.ts';
import { recordRound } from '../../../support/simulated/record-round.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';
import { SIMULATED_LABS } from '../../../support/simulated/lab-variants.ts';

const didItArrive = await courseLab('did-it-arrive');
const twoGenerals = await courseLab('two-generals');
const rumours = await courseLab('rumours');

const NAMES = ['Otter', 'Lynx', 'Heron', 'Mole', 'Wren'];
const PLAYED: RealRound = { settings: defaultSettings(didItArrive), names: NAMES, outcome: null, recorded: null };
const RECORDED = recordRound(didItArrive, PLAYED.settings, 1)!;

const storyOf = (played: RealRound) => whatIf(didItArrive, roundToChange(didItArrive, played)!.round);

test('a round that can be repeated is the one to change', () => {
  const played = { ...PLAYED, recorded: RECORDED };
  expect(roundToChange(didItArrive, played)!.isSimulated).toBe(false);
  expect(storyOf(played).result).toBe(RECORDED.result);
});

test.each([
  ['was not recorded', null],
  ['has a headline in other words', { ...RECORDED, result: 'The shop has sold 5.' }],
  ['is nonsense', { groups: 7 } as unknown as RecordedRound],
])('a round that %s is replaced by one with its settings, size and names', (_why, recorded) => {
  const played = { ...PLAYED, settings: { ...PLAYED.settings, loss: 0 }, recorded };
  expect(roundToChange(didItArrive, played)!.isSimulated).toBe(true);
  const { result, messages } = storyOf(played);
  expect(result).toMatchSnapshot();
  const orders = messages.filter(({ type }) => type === 'buy');
  expect(orders.map(({ from, to }) => `${from} ${to}`).sort()).toEqual(
    NAMES.slice(1)
      .map((buyer) => `${buyer} Otter`)
      .sort(),
  );
});

test('the simulated round has the class’s outcome, or says that it hasn’t', () => {
  // This lab leaves its outcome to chance.
  const played = { ...PLAYED, settings: { way: 'tell twice', loss: 0 } };
  const outcomes = [0, 1, 2, 3, 4, 5, 6, 7].map(
    (seed) => whatIf(rumours, { settings: played.settings, nodes: NAMES.length, seed, changes: [] }).outcome,
  );
  expect(new Set(outcomes).size).toBeGreaterThan(1);
  for (const outcome of new Set(outcomes)) {
    expect(roundToChange(rumours, { ...played, outcome })!.hasOtherOutcome).toBe(false);
    expect(whatIf(rumours, roundToChange(rumours, { ...played, outcome })!.round).outcome).toBe(outcome);
  }
  expect(roundToChange(rumours, { ...played, outcome: 'A million' })!.hasOtherOutcome).toBe(true);
});

test('a class that is too large or too small, or has unknown settings, still gets a round', () => {
  const roundOf = (size: number) =>
    roundToChange(twoGenerals, { ...PLAYED, settings: { messages: 1e9 }, names: Array(size).fill('Otter') })!.round;
  expect([roundOf(0).nodes, roundOf(160).nodes]).toEqual([2, 24]);
  expect(roundOf(2).settings).toEqual(defaultSettings(twoGenerals));
  const { from, to } = whatIf(twoGenerals, roundOf(2)).messages[0]!;
  expect(from).not.toBe(to);
});

test.each(SIMULATED_LABS)('pages say that $name has no ‘What if?’ only if it has no messages', (lab) => {
  expect(whyNoWhatIf(lab.name) !== undefined).toBe(Object.keys(lab.messages).length === 0);
});
