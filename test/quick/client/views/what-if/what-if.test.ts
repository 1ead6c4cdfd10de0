import { expect, onTestFinished, test, vi } from 'vitest';
import { Experiment } from '#client/views/what-if/what-if.svelte.ts';
import type { PlayAgain } from '#client/session/loading/simulator.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';

const VOTE = { number: 3, from: 'Ada', to: 'Ben', type: 'vote' };

test('a round that begins with a fault offers to undo it', async () => {
  const played: (readonly MessageAction[])[] = [];
  const play: PlayAgain = (changes) => {
    played.push(changes);
    const story = { rows: [], arrows: [], moments: [] } as never;
    return Promise.resolve({ result: null, outcome: null, story, messages: [{ ...VOTE, lost: false }] });
  };
  const experiment = new Experiment(play);
  const fault: MessageAction = { message: VOTE.number, do: 'crash', node: 'receiver' };
  await experiment.showRound([{ message: 1, do: 'deliver' }, fault]);
  expect(experiment.selectedMessage).toMatchObject(VOTE);
  expect(experiment.messageAlternatives[0]!.label).toMatchInlineSnapshot(`"hadn’t been followed by a reload"`);
  await experiment.tryAlternative(experiment.messageAlternatives[0]!);
  expect(played.at(-1)).toEqual([{ message: 1, do: 'deliver' }]);
});

test('an experiment whose simulator throws says so, and is no longer busy', async () => {
  vi.stubGlobal('reportError', vi.fn());
  onTestFinished(() => void vi.unstubAllGlobals());
  const error = new Error('planted');
  const experiment = new Experiment(() => Promise.reject(error));
  await experiment.showRound();
  expect([experiment.hasSimulatorFailed, experiment.isBusy]).toEqual([true, false]);
  expect(reportError).toHaveBeenCalledWith(error);
});
