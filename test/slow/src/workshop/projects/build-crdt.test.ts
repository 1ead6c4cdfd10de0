import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkOptionsOf } from '#client/sandbox/guest/sandboxed-crdt.ts';
import { checkStep } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { REPOSITORY } from '../../../../support/repository.ts';
import { RIGHT, TIMES_AS_TEXT, UNFIT, WRONG } from '../../../../support/student-code/crdts.ts';

const STARTER = readFileSync(`${REPOSITORY}/client/pages/write/crdt/download/crdt.ts`, 'utf8');

/** Of processor time, so a busy machine fails nothing. */
const FOUND_MS = 1_000;

const findingIn = (code: string, step: number) => checkStep(CRDT_STEPS[step - 1]!, checkOptionsOf(code)).finding;

describe('a wrong solution is found within a second, with a shortest counterexample and its law', () => {
  test.each(Object.entries(WRONG))('%s', (_name, { code, step, events, law }) => {
    const began = process.cpuUsage();
    const finding = findingIn(code, step);
    expect(process.cpuUsage(began).user / 1_000).toBeLessThan(FOUND_MS);
    expect(finding).toMatchObject({ law, events: { length: events }, isShortest: true });
  });
});

test.each(Object.entries(RIGHT))('%s passes', (_name, [step, code]) => {
  expect(findingIn(code, step)).toBeNull();
});

/** Where the stack overflows, and so which line is named, differs from run to run. */
const { 'recurses for ever': RECURSES, ...OTHERS_UNFIT } = UNFIT;

test.each(Object.entries(OTHERS_UNFIT))('a counter that %s is told so', (_name, code) => {
  const finding = findingIn(code, 1);
  expect(finding).toMatchObject({ law: null });
  expect(finding!.says).toMatchSnapshot();
});

test('a counter that recurses for ever is told the function, and the engine’s error', () => {
  expect(findingIn(RECURSES!, 1)).toMatchObject({ law: null, says: expect.stringMatching(/merge.*stack/) });
});

test('a bug that needs ten writes is found in a long run, which is shrunk and not called the shortest', () => {
  const finding = findingIn(TIMES_AS_TEXT, 3);
  expect(finding).toMatchObject({ law: 'edits mean what they said', isShortest: false });
  expect(finding!.events.length).toBeLessThan(15);
});

test('the counterexample of the starter’s counter has its sentences, its states and its evidence', () => {
  const { events, says, law, evidence } = findingIn(STARTER, 1)!;
  expect(law).toBe('merging is idempotent');
  expect(events).toMatchObject([
    { nodes: [{ node: 0, shows: '1', state: '1' }] },
    {},
    { nodes: [{ node: 1, shows: '2' }] },
  ]);
  expect([...events.map((event) => event.says), says, evidence]).toMatchInlineSnapshot(`
    [
      "Dove adds 1.",
      "Swift gets Dove’s state, and merges it.",
      "Swift gets Dove’s state again, and merges it.",
      "Swift got nothing new, but went from 1 to 2.",
      "A state that shows 1, merged with itself, shows 2.",
    ]
  `);
});

test.each([
  [2, [{ text: 'milk', mark: 'resurrected' }]],
  [
    4,
    [
      { text: 'a', mark: 'lost' },
      { text: 'x', mark: 'kept' },
    ],
  ],
])('the picture of the starter’s step %i marks what went wrong', (step, parts) => {
  expect(findingIn(STARTER, step)?.results).toMatchObject([{ node: 1, result: { parts } }]);
});
