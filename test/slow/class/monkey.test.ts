import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../support/repository.ts';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { play } from '../../support/virtual/monkey/monkey.ts';
import {
  type ActionKind,
  shrink,
  type ActionSequence,
  sequenceOf,
} from '../../support/virtual/monkey/action-sequence.ts';
import { VirtualClass } from '../../support/virtual/virtual-class.ts';

/** `npm run soak -- monkey` plays many more runs. */

type Beat = readonly [kind: ActionKind, waitMs: number, pick?: number];

type PlanItem = Pick<ActionSequence, 'plan' | 'itemIndex'>;

const BOARD: PlanItem = { plan: 'merging', itemIndex: 0 };
const QUESTION: PlanItem = { plan: 'merging', itemIndex: 6 };
const DID_IT_ARRIVE: PlanItem = { plan: 'failures', itemIndex: 1 };

function startingAt(item: PlanItem, ...beats: readonly Beat[]): ActionSequence {
  const actions = beats.map(([kind, waitMs, pick = 0]) => ({ kind, pick, waitMs }));
  return { seed: 'pinned', students: 3, ...item, actions };
}

/** From a lab's question to its result, on the projector. */
const A_ROUND: readonly Beat[] = [
  ['next', 3_000],
  ['next', 15_000],
];

/** From a class lab's question, through its votes. */
const TO_THE_WALL = Array<Beat>(2).fill(['next', 3_000]);

/** Each is the shortest sequence with which the monkey has once found a fault. */
const SEQUENCES: { readonly [story: string]: ActionSequence } = {
  'a look at another view during a split': startingAt(BOARD, ['tap', 2_000], ...TO_THE_WALL, ['look', 5_000]),
  '‘Back’ after leaving a split': startingAt(
    BOARD,
    ['wake', 2_000],
    ...TO_THE_WALL,
    ['go to step', 2_000, QUESTION.itemIndex],
    ['back', 6_000],
  ),
  '‘Back’ at a result': startingAt(DID_IT_ARRIVE, ['wake', 2_000], ...A_ROUND, ['back', 1_000]),
  'a second window that presses without the server, and closes': startingAt(
    QUESTION,
    ['second window', 3_000],
    ['server', 1_000],
    ['next', 1_000, 1],
    ['second window', 1_000],
  ),
  'a reload before the returning server has heard of a move': startingAt(
    QUESTION,
    ['server', 2_000],
    ['next', 20_000],
    ['server', 0],
    ['reload window', 1_000],
  ),
};

test('lists and texts that follow each other, across a split and a reload, break no invariant', async () => {
  const [list, text] = [0, 7];
  const taps = [0, 1, 2].map((student): Beat => ['tap', 300, student]);
  const { broken, log } = await play(
    startingAt(
      QUESTION,
      ['wake', 2_000],
      ...[text, list, text].flatMap((shares): Beat[] => [
        ['list or text', 3_000, shares],
        ...taps,
        ['next', 2_000],
        ...taps,
      ]),
      ['reload phone', 2_000],
    ),
  );
  expect([...broken.keys()], log.join('\n')).toEqual([]);
  expect(log.join('\n')).toMatch(/edits the text.*edits the list.*edits the text/s);
});

test.for(Object.keys(SEQUENCES))('%s breaks no invariant', async (story) => {
  const { broken, log } = await play(SEQUENCES[story]!);
  expect([...broken.keys()], log.join('\n')).toEqual([]);
});

const SEED = 'ci';
const RUNS = tries(2, 100);
const hashes: string[] = [];

test.for([...Array(RUNS).keys()])(`run %i of the seed ‘${SEED}’ breaks no invariant`, async (number) => {
  const run = await play(sequenceOf(`${SEED}-${number}`));
  hashes[number] = run.hash;
  const hint = `For its shortest sequence: npm run soak -- monkey --seed ${SEED} --first ${number} --runs 1`;
  expect([...run.broken.keys()], [...run.log, hint].join('\n')).toEqual([]);
});

// It plays a whole run again, which takes too long for CI.
if (PLAYS_ALL)
  test('the command plays the last of those runs alike, in a fresh process', async () => {
    const options = ['--seed', SEED, '--first', `${RUNS - 1}`, '--runs', '1'];
    const command = ['test/commands/soak.ts', 'monkey', ...options];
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
    await room.teacher.startLab('count-the-goals');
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
