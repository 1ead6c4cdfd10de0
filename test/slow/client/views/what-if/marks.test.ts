import { afterEach, expect, test, vi } from 'vitest';
import { type EndingMark, MarkSearch } from '#client/views/what-if/marks.svelte.ts';
import { Experiment } from '#client/views/what-if/what-if.svelte.ts';
import type { ResultWith } from '#client/session/loading/simulator.ts';
import { NODE_FAULTS, type MessageAction } from '#src/lesson/lab-kit/action.ts';
import { MESSAGE_FAULTS } from '#src/node/network/fault.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { resultSentence, whatIf } from '#src/simulator/what-if/what-if.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

afterEach(() => vi.useRealTimers());

/** A small round of a lab, as the page shows it after these changes. */
async function opened(name: string, changes: readonly MessageAction[] = []) {
  const lab = await courseLab(name);
  const round = { settings: defaultSettings(lab), nodes: 4, seed: 1 };
  const play = (some: readonly MessageAction[]) => whatIf(lab, { ...round, changes: some });
  const experiment = new Experiment((some) => Promise.resolve(play(some)));
  await experiment.showRound(changes);
  const resultWith: ResultWith = (some) =>
    Promise.resolve({ result: resultSentence(lab, { ...round, changes: some }) });
  return { play, experiment, resultWith, marks: new MarkSearch(experiment) };
}

test.each([
  ['did-it-arrive', ['message', 'node']],
  ['rumours', ['message', 'node']],
  ['undo-the-coffee', []],
])('the marks of %s are those that trying everything finds', async (name, kinds) => {
  const { play, experiment, resultWith, marks } = await opened(name);
  await marks.run(() => resultWith);

  const matters = (change: MessageAction) => play([change]).result !== experiment.round!.simulation.result;
  const expected = experiment.drawnNumbers.flatMap((message): [number, EndingMark][] => {
    if (MESSAGE_FAULTS.some((name) => matters({ message, do: name }))) return [[message, 'message']];
    const atEnds = NODE_FAULTS.flatMap((name) =>
      (['sender', 'receiver'] as const).map((node) => ({ message, do: name, node })),
    );
    return atEnds.some(matters) ? [[message, 'node']] : [];
  });
  expect(marks.marksByMessage).toEqual(new Map(expected));
  expect([...new Set(marks.marksByMessage.values())].sort()).toEqual(kinds);
  expect([marks.isSearching, marks.triedCount]).toEqual([false, marks.trialCount]);
});

test('after a change, the marked ways are those that lead to another ending from there', async () => {
  const { experiment, resultWith, marks } = await opened('did-it-arrive', [{ message: 0, do: 'delay' }]);
  await marks.run(() => resultWith);
  const seen = new Set<boolean>();
  for (const number of experiment.drawnNumbers) {
    experiment.select(number);
    for (const alternative of [...experiment.messageAlternatives, ...experiment.nodeAlternatives]) {
      await experiment.tryAlternative(alternative);
      const isOther = experiment.changedRound!.simulation.result !== experiment.round!.simulation.result;
      expect(marks.changesEnding(number, alternative), `${number} ${alternative.label}`).toBe(isOther);
      seen.add(isOther);
    }
  }
  expect(seen.size).toBe(2);
});

test('jumps go from one message that matters by itself to the next, and begin again after the last', async () => {
  const { experiment, marks } = await opened('rumours');
  const [first, second, third, fourth] = experiment.drawnNumbers as [number, number, number, number];
  const matters = ({ message, do: name }: MessageAction) =>
    name !== 'delay' || message === second || message === fourth;
  const { result } = experiment.round!.simulation;
  await marks.run(() => (changes) => Promise.resolve({ result: changes.some(matters) ? 'Another.' : result }));
  expect([null, first, second, fourth].map((from) => marks.nextMarked(from, 1))).toEqual([
    second,
    second,
    fourth,
    second,
  ]);
  expect([null, second, third].map((from) => marks.nextMarked(from, -1))).toEqual([fourth, fourth, second]);
});

test.each([
  ['is stopped', (marks: MarkSearch) => marks.stop()],
  ['has taken a minute', () => vi.advanceTimersByTime(60_000)],
])('a search that %s ends its worker, and ignores a late result', async (_how, end) => {
  const { marks } = await opened('did-it-arrive');
  vi.useFakeTimers();
  let hasEnded = false;
  let answer = (_played: { result: string }) => {};
  const searching = marks.run((signal) => {
    signal.addEventListener('abort', () => (hasEnded = true));
    return () => new Promise((resolve) => (answer = resolve));
  });
  expect([marks.isSearching, hasEnded]).toEqual([true, false]);
  end(marks);
  answer({ result: 'Another.' });
  await searching;
  expect([marks.isSearching, hasEnded, marks.triedCount, marks.marksByMessage.size]).toEqual([false, true, 0, 0]);
});

test('a message on the stream is only offered a delay, because it can’t be lost or come twice', async () => {
  const { experiment } = await opened('rumours');
  experiment.stepToMessage(1);
  expect(experiment.messageAlternatives).toMatchObject([{ fault: { do: 'delay' } }]);
  expect(experiment.messageAlternatives[0]!.label).toMatchInlineSnapshot(`"had come later"`);
});
