import { expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { reproduceRound, whatIf } from '#src/simulator/what-if/what-if.ts';
import { recordRound } from '../../../support/simulated/record-round.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

const allOrNothing = await courseLab('all-or-nothing');
const didItArrive = await courseLab('did-it-arrive');
const inspector = await courseLab('fool-the-inspector');
const howLong = await courseLab('how-long');
const rumours = await courseLab('rumours');

test('a recorded round ends in the same way again, and one message changes it', () => {
  const recorded = recordRound(didItArrive, { ...defaultSettings(didItArrive), loss: 0.5 }, 1)!;
  const { round, replay: again } = reproduceRound(didItArrive, JSON.parse(JSON.stringify(recorded)))!;
  expect(again.result).toBe(recorded.result);
  expect(again.messages[0]!.from).toMatch('Student ');
  const endings = again.messages.map(
    ({ number, lost }) =>
      whatIf(didItArrive, { ...round, changes: [{ message: number, do: lost ? 'deliver' : 'lose' }] }).result,
  );
  expect(new Set(endings).size).toBeGreaterThan(1);
});

test.for<TeamLab>([howLong, inspector])('$name can be repeated although its timers were late', (lab) => {
  const recorded = recordRound(lab, defaultSettings(lab), 1, {}, (event) => ({ ...event, at: 1.005 * event.at }))!;
  expect(reproduceRound(lab, recorded)?.replay.result).toBe(recorded.result);
});

test('a round with many messages can be repeated although its recording hides when timers fired', () => {
  const recorded = recordRound(inspector, defaultSettings(inspector), 0)!;
  expect(reproduceRound(inspector, recorded)?.replay.result).toBe(recorded.result);
});

test('a choice that took longer than usual is repeated if the teacher had given more time', () => {
  const recorded = recordRound(rumours, defaultSettings(rumours), 1, {}, (event) =>
    event.type === 'annotation' && event.kind === 'chose'
      ? { ...event, detail: { ...event.detail, afterMs: 15_000, choiceTime: 'double' } }
      : event,
  )!;
  const { groups } = playRound(rumours, recorded.settings, 1, { nodes: 5, reportLossShare: 0, recorded });
  expect(groups[0]![0].nodeChoices).toEqual({});
});

test('a round that would end in another way can’t be repeated', () => {
  const recorded = recordRound(didItArrive, defaultSettings(didItArrive), 1)!;
  expect(reproduceRound(didItArrive, { ...recorded, result: 'The shop sold 40.' })).toBeNull();
});

test.each([
  ['no JSON', { choice: '{' }],
  ['too long', { choice: JSON.stringify('x'.repeat(3_000)) }],
  ['at no time', { afterMs: Infinity }],
  ['no text', { question: 7 }],
])('a choice that somebody reports wrongly is left out: %s', (_what, wrong) => {
  const choicesIn = (some: object) =>
    Object.values(
      recordRound(allOrNothing, defaultSettings(allOrNothing), 1, {}, (event) =>
        event.type === 'annotation' && event.kind === 'chose'
          ? { ...event, detail: { ...event.detail, ...some } }
          : event,
      )!.nodes,
    ).flatMap(({ incarnations }) => incarnations.flatMap(({ choices }) => choices));
  expect(choicesIn({})).not.toEqual([]);
  expect(choicesIn(wrong)).toEqual([]);
});
