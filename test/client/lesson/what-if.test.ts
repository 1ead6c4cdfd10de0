import { expect, test } from 'vitest';
import { Experiment } from '#client/lesson/what-if.svelte.ts';
import { storySoFar } from '#client/lesson/story-so-far.ts';
import type { PlayAgain } from '#client/session/simulator.ts';
import type { MessageAction } from '#src/labs/action.ts';

const VOTE = { number: 3, from: 'Ada', to: 'Ben', type: 'vote' };

test('a round that begins with a fault offers to undo it', async () => {
  const played: (readonly MessageAction[])[] = [];
  const play: PlayAgain = (changes) => {
    played.push(changes);
    const story = { rows: [], arrows: [], moments: [] } as never;
    return Promise.resolve({ result: null, outcome: null, story, messages: [{ ...VOTE, lost: false }] });
  };
  const experiment = new Experiment(play);
  const fault: MessageAction = { message: VOTE.number, does: 'reload', node: 'receiver' };
  await experiment.begin([{ message: 1, does: 'deliver' }, fault]);
  expect(experiment.message).toMatchObject(VOTE);
  expect(experiment.ways[0]!.says).toBe('hadn’t been followed by a reload');
  await experiment.change(experiment.ways[0]!);
  expect(played.at(-1)).toEqual([{ message: 1, does: 'deliver' }]);
});

test('whoever is the network decides about one message after the other, and can go back', async () => {
  const arrow = (number: number) => ({ from: 0, to: 1, says: 'vote', sentAt: 10 * number, arrivesAt: null, number });
  const row = { id: 'a', name: 'Ada', part: null, states: [{ is: 'leads', from: 0, to: 90 }], rests: [] };
  const story = { rows: [row], splits: [], arrows: [3, 4, 5].map(arrow), moments: [{ row: 0, at: 90, says: 'end' }] };
  const play: PlayAgain = (changes) => {
    const lost = (number: number) => changes.some(({ message, does }) => message === number && does === 'lose');
    const messages = [3, 4, 5].map((number) => ({ ...VOTE, number, lost: lost(number) }));
    return Promise.resolve({ result: null, outcome: null, story: story as never, messages });
  };
  const experiment = new Experiment(play);
  await experiment.beginStepping();
  expect(experiment.chosen).toBe(3);
  await experiment.decide(null);
  await experiment.decide({ message: 4, does: 'lose' });
  expect(experiment).toMatchObject({ chosen: 5, round: { changes: [{ message: 4, does: 'lose' }] } });

  const soFar = storySoFar(experiment.round!.told.story, 5, 'It is on its way.');
  expect(soFar.arrows.map(({ number }) => number)).toEqual([3, 4, 5]);
  expect(storySoFar(soFar, 4, 'It is on its way.').arrows).toHaveLength(2);
  expect(soFar).toMatchObject({ rows: [{ states: [{ to: 50 }] }], moments: [{ at: 50, says: 'It is on its way.' }] });

  // Back, and the other way.
  experiment.step(-1);
  await experiment.decide(null);
  expect(experiment).toMatchObject({ chosen: 5, round: { changes: [] } });
  await experiment.decide(null);
  expect(experiment).toMatchObject({ chosen: null, isStepping: false });
});
