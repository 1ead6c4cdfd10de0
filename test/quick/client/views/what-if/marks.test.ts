import { afterEach, expect, test, vi } from 'vitest';
import { type Mark, Marks } from '#client/views/what-if/marks.svelte.ts';
import { Experiment } from '#client/views/what-if/what-if.svelte.ts';
import type { ResultWith } from '#client/session/loading/simulator.ts';
import { AT_A_NODE, type MessageAction } from '#src/lesson/lab-kit/action.ts';
import { ON_THE_WAY } from '#src/node/network/fault.ts';
import { labNamed } from '#src/course/contents.ts';
import { startingSettings } from '#src/lesson/lab-kit/lab.ts';
import { resultOf, whatIf } from '#src/simulator/what-if/what-if.ts';

afterEach(() => vi.useRealTimers());

/** A small round of a lab, as the page shows it after these changes. */
async function opened(name: string, changes: readonly MessageAction[] = []) {
  const lab = (await labNamed(name))!;
  const round = { settings: startingSettings(lab), nodes: 4, seed: 1 };
  const play = (some: readonly MessageAction[]) => whatIf(lab, { ...round, changes: some });
  const experiment = new Experiment((some) => Promise.resolve(play(some)));
  await experiment.begin(changes);
  const resultWith: ResultWith = (some) => Promise.resolve({ result: resultOf(lab, { ...round, changes: some }) });
  return { play, experiment, resultWith, marks: new Marks(experiment) };
}

test.each([
  ['did-it-arrive', ['message']],
  ['rumours', ['message', 'node']],
  ['undo-the-coffee', []],
])('WHATIF-10 the marks of %s are those that trying everything finds', async (name, kinds) => {
  const { play, experiment, resultWith, marks } = await opened(name);
  await marks.search(() => resultWith);

  const matters = (change: MessageAction) => play([change]).result !== experiment.round!.told.result;
  const expected = experiment.drawn.flatMap((message): [number, Mark][] => {
    if (ON_THE_WAY.some((name) => matters({ message, do: name }))) return [[message, 'message']];
    const atEnds = AT_A_NODE.flatMap((name) =>
      (['sender', 'receiver'] as const).map((node) => ({ message, do: name, node })),
    );
    return atEnds.some(matters) ? [[message, 'node']] : [];
  });
  expect(marks.byMessage).toEqual(new Map(expected));
  expect([...new Set(marks.byMessage.values())].sort()).toEqual(kinds);
  expect([marks.isSearching, marks.tried]).toEqual([false, marks.total]);
});

test('WHATIF-10 after a change, the marked ways are those that lead to another ending from there', async () => {
  const { experiment, resultWith, marks } = await opened('did-it-arrive', [{ message: 0, do: 'delay' }]);
  await marks.search(() => resultWith);
  const seen = new Set<boolean>();
  for (const number of experiment.drawn) {
    experiment.choose(number);
    for (const way of [...experiment.ways, ...experiment.nodeWays]) {
      await experiment.change(way);
      const isOther = experiment.other!.told.result !== experiment.round!.told.result;
      expect(marks.changesEnding(number, way), `${number} ${way.says}`).toBe(isOther);
      seen.add(isOther);
    }
  }
  expect(seen.size).toBe(2);
});

test('jumps go from one message that matters by itself to the next, and begin again after the last', async () => {
  const { experiment, marks } = await opened('rumours');
  const [first, second, third, fourth] = experiment.drawn as [number, number, number, number];
  const matters = ({ message, do: name }: MessageAction) =>
    name !== 'delay' || message === second || message === fourth;
  const { result } = experiment.round!.told;
  await marks.search(() => (changes) => Promise.resolve({ result: changes.some(matters) ? 'Another.' : result }));
  expect([null, first, second, fourth].map((from) => marks.next(from, 1))).toEqual([second, second, fourth, second]);
  expect([null, second, third].map((from) => marks.next(from, -1))).toEqual([fourth, fourth, second]);
});

test.each([
  ['is stopped', (marks: Marks) => marks.stop()],
  ['has taken a minute', () => vi.advanceTimersByTime(60_000)],
])('WHATIF-11 a search that %s ends its worker, and ignores a late result', async (_how, end) => {
  const { marks } = await opened('did-it-arrive');
  vi.useFakeTimers();
  let hasEnded = false;
  let answer = (_played: { result: string }) => {};
  const searching = marks.search((signal) => {
    signal.addEventListener('abort', () => (hasEnded = true));
    return () => new Promise((resolve) => (answer = resolve));
  });
  expect([marks.isSearching, hasEnded]).toEqual([true, false]);
  end(marks);
  answer({ result: 'Another.' });
  await searching;
  expect([marks.isSearching, hasEnded, marks.tried, marks.byMessage.size]).toEqual([false, true, 0, 0]);
});

test('STEER-4 a message on the stream is only offered a delay, because it can’t be lost or come twice', async () => {
  const { experiment } = await opened('rumours');
  experiment.step(1);
  expect(experiment.ways).toMatchObject([{ fault: { do: 'delay' } }]);
  expect(experiment.ways[0]!.says).toMatchInlineSnapshot(`"had come later"`);
});
