import { expect, test } from 'vitest';
import { compileLab } from '#client/sandbox/compile.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { tries } from '../../../support/tries.ts';
import { changed, EXERCISES } from '../../../support/student-code/exercises.ts';

/** Classes whose first node reloads at a random moment of the round, and the steps that never ended. */
function stuckIn(lab: TeamLab, nodes: number): readonly string[] {
  const conditions = { nodes, reportLossShare: 0, actions: [{ do: 'crash', place: 0 }] } as const;
  return Object.entries({ [DEFAULT_VARIANT]: {}, ...lab.variants }).flatMap(([round, some]) =>
    Array.from({ length: tries(4, 12) }, (_, seed) => seed).flatMap((seed) => {
      const { stuckStep } = playRound(lab, { ...defaultSettings(lab), ...some }, seed, conditions);
      return stuckStep === null ? [] : `${round}, seed ${seed}: ${stuckStep}`;
    }),
  );
}

test('undo-the-coffee: an order goes on if the front desk reloads', async () => {
  expect(stuckIn((await labToSimulate('undo-the-coffee'))!, 4)).toEqual([]);
});

test('all-or-nothing: a commit ends if the coordinator reloads, with the lab’s protocol and with the sample solution', async () => {
  const name = 'all-or-nothing';
  const { solution } = EXERCISES.find(({ lab }) => lab === name)!;
  const solved = compileLab((await labToSimulate(name))!, changed(Object.fromEntries(await sourcesOf(name)), solution));
  expect(stuckIn((await labToSimulate(name))!, 4)).toEqual([]);
  expect(stuckIn(solved, 4)).toEqual([]);
});

test.each(['the-playlist', 'eight-fallacies'])(
  '%s ends if a node reloads right after it has sent or received one of the first messages',
  async (name) => {
    const lab = (await labToSimulate(name))!;
    const stuck = Array.from({ length: tries(4, 9) }, (_, message) => message).flatMap((message) =>
      (['sender', 'receiver'] as const).flatMap((node) => {
        const faults = [{ message, do: 'crash', node }] as const;
        const conditions = { nodes: 3, reportLossShare: 0, isBrief: true, actions: faults };
        const { stuckStep } = playRound(lab, defaultSettings(lab), 1, conditions);
        return stuckStep === null ? [] : `${node} of message ${message}: ${stuckStep}`;
      }),
    );
    expect(stuck).toEqual([]);
  },
);

test('one-story ends if a node reloads just when it has said that it has the opening', async () => {
  const lab = (await labToSimulate('one-story'))!;
  const calm = { nodes: 2, reportLossShare: 0, isBrief: true };
  const stuck = Array.from({ length: tries(32, 96) }, (_, seed) => seed).filter((seed) => {
    const { messages } = playRound(lab, defaultSettings(lab), seed, calm);
    const { number } = messages.find(({ type }) => type === 'begin-answer')!;
    const actions = [{ message: number, do: 'crash', node: 'sender' }] as const;
    return playRound(lab, defaultSettings(lab), seed, { ...calm, actions }).stuckStep !== null;
  });
  expect(stuck).toEqual([]);
});

test.for([
  [10_000, [1, 1]],
  [60_000, [1]],
] as const)('if one team gets its lock %i ms late, the round ends, and holders %j sleep', async ([lateMs, tokens]) => {
  const lab = (await labToSimulate('sleeping-holder'))!;
  let late: string | undefined;
  const create: TeamLab['create'] = (host) => {
    const player = lab.create(host);
    late ??= host.group[0];
    return { ...player, start: () => void host.after(late === host.group[0] ? lateMs : 0, () => player.start?.()) };
  };
  const conditions = { nodes: 12, inTeams: true, reportLossShare: 0, isBrief: true };
  const slow = { ...lab, create };
  const { stuckStep, groups } = playRound(slow, defaultSettings(lab), 1, conditions);
  const sleepers = groups.flat().filter(({ downAt }) => downAt !== null);
  expect([stuckStep, sleepers.map(({ reported }) => reported['token'])]).toEqual([null, tokens]);
});
