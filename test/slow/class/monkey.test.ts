import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { OWN_QUESTION } from '#src/room/activity/activity.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { tries } from '../../support/tries.ts';
import { KNOWN_FAULTS } from '../../support/virtual/monkey/known-faults.ts';
import { newFaultsOf, play } from '../../support/virtual/monkey/monkey.ts';
import {
  type ActionKind,
  shrink,
  type ActionSequence,
  sequenceOf,
} from '../../support/virtual/monkey/action-sequence.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { VirtualClass } from '../../support/virtual/virtual-class.ts';

/** `npm run soak -- monkey` plays many more runs. */

type Beat = readonly [kind: ActionKind, waitMs: number, pick?: number];

/** Indexes into the first lesson. */
const [BOARD, QUESTION, DID_IT_ARRIVE] = [0, 1, 2];

function inFirstLesson(itemIndex: number, ...beats: readonly Beat[]): ActionSequence {
  const actions = beats.map(([kind, waitMs, pick = 0]) => ({ kind, pick, waitMs }));
  return { seed: 'pinned', students: 3, plan: 'first-lesson', itemIndex, actions };
}

/** From a lab's question to its result, on the projector. */
const A_ROUND: readonly Beat[] = [
  ['next', 3_000],
  ['next', 15_000],
];

describe('the known faults are still there. If one of these fails, take its fault off the list', () => {
  const RACE = 'if two windows open a step at once, the loser sets the plan back';

  const SEQUENCES: { readonly [Name in Exclude<(typeof KNOWN_FAULTS)[number]['name'], typeof RACE>]: ActionSequence } =
    {
      'a look takes the wall down': inFirstLesson(BOARD, ['next', 2_000], ['look', 1_000]),
      'Back takes a result away': inFirstLesson(DID_IT_ARRIVE, ...A_ROUND, ['back', 1_000]),
      'a second window takes simulated students for people': inFirstLesson(DID_IT_ARRIVE, ['second window', 2_000]),
      'without the server, each window leads alone': inFirstLesson(
        QUESTION,
        ['second window', 3_000],
        ['server', 1_000],
        ['next', 1_000, 1],
      ),
      'phones stay with a window that has led them alone, and closed': inFirstLesson(
        QUESTION,
        ['second window', 3_000],
        ['server', 1_000],
        ['next', 1_000, 1],
        ['second window', 1_000],
      ),
      'a reload forgets the moves that the returning server hasn’t heard of': inFirstLesson(
        QUESTION,
        ['server', 1_000],
        ['next', 20_000],
        ['server', 0],
        ['reload window', 1_000],
      ),
    };

  test.for(KNOWN_FAULTS.filter((fault) => fault.name !== RACE))('$name', async ({ name, breaks }) => {
    const run = await play(SEQUENCES[name]);
    expect([...run.broken.keys()], run.log.join('\n')).toContain(breaks[0]);
    expect(newFaultsOf(run), run.log.join('\n')).toEqual([]);
  });

  // The monkey seldom hits these few milliseconds, so here the server's replies are held back.
  test(RACE, async () => {
    const room = await openClass();
    const windows = [room.teacher, room.openWindow()];
    await windows[1]!.isInside();
    await room.teacher.order(({ plan }) =>
      plan({ title: 'A race', steps: [{ question: 'Who?', answers: ['A', 'B'] }] }),
    );
    for (const window of windows) await window.offers('step');
    for (const window of windows) window.line.hold();
    for (const window of windows) {
      await window.press('PageDown');
      await room.pass(200);
    }
    for (const window of windows) {
      window.line.deliverHeld();
      await room.pass(200);
    }
    await room.pass(10_000);
    expect([room.server.roomState.choices.lesson?.lab, room.teacher.shows.plan!.itemIndex]).toEqual([OWN_QUESTION, -1]);
  });
});

const SEED = 'ci';
const RUNS = tries(3, 200);
const hashes: string[] = [];

test.for([...Array(RUNS).keys()])(
  `run %i of the seed ‘${SEED}’ breaks no invariant, except by a known fault`,
  async (number) => {
    const run = await play(sequenceOf(`${SEED}-${number}`));
    hashes[number] = run.hash;
    const hint = `For its shortest sequence: npm run soak -- monkey --seed ${SEED} --first ${number} --runs 1`;
    expect(newFaultsOf(run), [...run.log, hint].join('\n')).toEqual([]);
  },
);

test('the command plays the last of those runs alike, in a fresh process', async () => {
  const options = ['--seed', SEED, '--first', `${RUNS - 1}`, '--runs', '1'];
  const command = ['--import', 'tsx', 'test/commands/soak.ts', 'monkey', ...options];
  const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: REPOSITORY });
  expect(stdout).toContain(`hash=${hashes[RUNS - 1]}`);
  expect(new Set(hashes).size).toBe(RUNS);
});

test('nothing keeps a class alive once the next one has run', async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  async function aLesson(): Promise<WeakRef<object>> {
    const room = await VirtualClass.open('memory');
    await room.join(2);
    await room.teacher.startLab('the-shared-board');
    await room.pass(3_000);
    room.world.end();
    return new WeakRef(room.world);
  }
  const [first] = [await aLesson(), await aLesson()];
  const isCollected = () => {
    collectGarbage();
    return first.deref() === undefined;
  };
  await expect.poll(isCollected, { timeout: 10_000 }).toBe(true);
});

test('a failing sequence shrinks to the actions that it needs, at their moments', async () => {
  const sequence = sequenceOf('shrinking');
  const needed = [sequence.actions[7]!, sequence.actions[23]!];
  const has = ({ actions }: ActionSequence) =>
    needed.every(({ kind, pick }) => actions.some((each) => each.kind === kind && each.pick === pick));
  const { actions } = await shrink(sequence, async (shorter) => has(shorter));
  const betweenMs = sequence.actions.slice(7, 23).reduce((sum, { waitMs }) => sum + waitMs, 0);
  expect(actions).toMatchObject([{ pick: needed[0]!.pick, waitMs: betweenMs }, { pick: needed[1]!.pick }]);
});
