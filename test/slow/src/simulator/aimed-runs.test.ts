import { expect, test } from 'vitest';
import { compileLab } from '#client/sandbox/compile.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { isChoice } from '#src/lesson/lab-kit/action.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { changed } from '../../../support/student-code/exercises.ts';
import { ABORT_IS_NOT_FINAL } from '../../../support/student-code/subtle-mistakes.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

const allOrNothing = await courseLab('all-or-nothing');
const twoGenerals = await courseLab('two-generals');

test('the lane and `recovers` say which faults are fair', () => {
  const kindsIn = (lab: typeof allOrNothing | typeof twoGenerals) =>
    [
      ...new Set(
        new CounterexampleSearch(lab, lab).aimed.runs.flatMap(({ actions }) => actions.map((action) => action.do)),
      ),
    ].sort();
  expect(kindsIn(allOrNothing)).toEqual(['crash', 'decide', 'delay', 'pause']);
  expect(kindsIn(twoGenerals)).toEqual(['decide', 'delay', 'lose', 'pause', 'repeat']);
});

test('the search plays people: it finds a bug that takes a reload and a second press of a button', async () => {
  const builtIn = Object.fromEntries(await sourcesOf('all-or-nothing'));
  const search = new CounterexampleSearch(compileLab(allOrNothing, changed(builtIn, ABORT_IS_NOT_FINAL)), allOrNothing);
  for (const [number, { actions }] of search.aimed.runs.entries()) if (actions.some(isChoice)) search.playAimed(number);
  const found = search.shortest(() => null);
  expect(found).toMatchObject({ builtInFailsToo: false });
  expect([found!.property, ...found!.actions]).toMatchInlineSnapshot(`
    [
      "All pay, or nobody does",
      "Dan pressed ‘Ask everyone to pay’ as soon as it was offered, each time.",
      "Dan reloaded the page after receiving ‘prepare-answer’.",
    ]
  `);
  expect(found!.actions.length).toBeLessThanOrEqual(3);
});

test('nobody presses a button that breaks the protocol’s rules', () => {
  const choices = new CounterexampleSearch(allOrNothing, allOrNothing).calmRuns().flatMap((run) => run.choices);
  expect([...new Set(choices.map(({ question }) => question))]).toEqual(['begin', 'vote']);
});
