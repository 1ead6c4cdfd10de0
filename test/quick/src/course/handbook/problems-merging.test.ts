import { expect, test } from 'vitest';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { numbersIn, problemOf } from '../../../../support/problems.ts';

const setText = (items: string[]) => `{${[...new Set(items)].sort().join(', ')}}`;
const vectorsIn = (text: string) => text.match(/\[.*?\]/g)!.map(numbersIn);
const setsIn = (text: string) => text.match(/\{.*?\}/g)!.map((set) => set.slice(1, -1).split(', '));

test('one-list-two-sides: the highest timestamp keeps one replica’s list, and a union both', () => {
  const { given, questions, answers } = problemOf('one-list-two-sides');
  const additions = [...given.matchAll(/(\w) adds (\w+) at time (\d+)/g)];
  const listOf = (...replicas: string[]) =>
    setText([...setsIn(given)[0]!, ...additions.flatMap(([, by, thing]) => (replicas.includes(by!) ? thing! : []))]);
  const winnerIf = (skewOfB: number) => {
    const stampOf = ([, by, , time]: string[]) => Number(time) + (by === 'B' ? skewOfB : 0);
    return additions.toSorted((a, b) => stampOf(b) - stampOf(a))[0]![1]!;
  };

  expect(answers).toEqual([listOf(winnerIf(0)), listOf(winnerIf(numbersIn(questions[1]!)[0]!)), listOf('A', 'B')]);
});

test('the-sides-disagree: three kinds of set resolve one history differently', () => {
  const { given, answers } = problemOf('the-sides-disagree');
  const elements = setsIn(given)[0]!;
  const edits = [
    ...elements.map((element) => ({ replica: 'both', verb: 'adds', element, time: 0 })),
    ...[...given.matchAll(/(\w) (adds|removes) (\w) at time (\d+)/g)].map(([, replica, verb, element, time]) => ({
      replica: replica!,
      verb: verb!,
      element: element!,
      time: Number(time),
    })),
  ];
  type Edit = (typeof edits)[number];
  const survivors = (cancels: (removal: Edit, addition: Edit) => boolean) =>
    elements.filter((element) => {
      const editsThat = (verb: string) => edits.filter((edit) => edit.element === element && edit.verb === verb);
      return editsThat('adds').some((addition) => !editsThat('removes').some((removal) => cancels(removal, addition)));
    });
  const isLater = (a: Edit, b: Edit) => a.time > b.time;
  const hasSeen = (a: Edit, b: Edit) => isLater(a, b) && ['both', a.replica].includes(b.replica);

  expect(answers).toEqual([survivors(hasSeen), survivors(isLater), survivors(() => true)].map(setText));
});

test('count-the-goals: a PN-Counter survives a duplicate, but not amnesia', () => {
  const { given, questions, answers } = problemOf('count-the-goals');
  const vectors = vectorsIn(given);
  const gateA = { p: vectors[0]!, n: vectors[1]! };
  const gateB = { p: vectors[2]!, n: vectors[3]! };
  type Counter = typeof gateA;
  const highest = (a: number[], b: number[]) => a.map((count, i) => Math.max(count, b[i]!));
  const merge = (a: Counter, b: Counter) => ({ p: highest(a.p, b.p), n: highest(a.n, b.n) });
  const carsIn = ({ p, n }: Counter) => String(sumOf(p) - sumOf(n));
  const merged = merge(gateA, gateB);
  const restarted = { p: [0, numbersIn(questions[2]!)[0]!, 0], n: [0, 0, 0] };

  expect(answers).toEqual([
    `P = [${merged.p.join(', ')}], N = [${merged.n.join(', ')}]`,
    carsIn(merge(merged, gateB)),
    carsIn(merge(restarted, merged)),
  ]);
});

test('one-story: more registers mean fewer conflicts, but a popular one limits the gain', () => {
  const { given, questions, answers } = problemOf('one-story');
  const [replicaCount, rate, delay] = numbersIn(given);
  const meanConcurrentWrites = (replicaCount! - 1) * rate! * 2 * delay!;
  const conflictChance = (shares: number[]) =>
    `${Math.round(100 * sumOf(shares.map((share) => share * (1 - Math.exp(-meanConcurrentWrites * share)))))}%`;
  const evenShares = (total: number, length: number) => Array.from({ length }, () => total / length);
  const [registerCount, statusShare] = numbersIn(questions[2]!);

  expect(answers).toEqual([
    conflictChance([1]),
    conflictChance(evenShares(1, numbersIn(questions[1]!)[0]!)),
    conflictChance([statusShare!, ...evenShares(1 - statusShare!, registerCount! - 1)]),
  ]);
});

test('mend-the-typo: deleting by position diverges, and deleting by id converges on bad grammar', () => {
  const { given, answers } = problemOf('mend-the-typo');
  const text = /‘(.*?)’/.exec(given)![1]!;
  const ids = Array.from(text, (_letter, id) => id);
  const deleted = numbersIn(given);
  const quoted = (kept: number[]) => `‘${kept.map((id) => text[id]).join('')}’`;
  const afterDeleting = (positions: number[]) => positions.reduce((kept, at) => kept.toSpliced(at, 1), ids);

  expect(answers).toEqual([
    [deleted, deleted.toReversed()].map(afterDeleting).map(quoted).join(' and '),
    String(afterDeleting([deleted[0]!]).indexOf(deleted[1]!)),
    quoted(ids.filter((id) => !deleted.includes(id))),
  ]);
});

test('the-playlist: three moves make a cycle, and their order decides which is skipped', () => {
  const { given, questions, answers } = problemOf('the-playlist');
  const matches = [...given.matchAll(/(\w) into (\w) with timestamp (\d+)/g)];
  const moves = new Map(matches.map(([, child, parent, time]) => [Number(time), { child: child!, parent: parent! }]));
  const pathsBelow = (directory: string, parents: Map<string, string>): string[] =>
    [...parents.keys()]
      .filter((child) => parents.get(child) === directory)
      .flatMap((child) => [child, ...pathsBelow(child, parents)].map((path) => `${directory}/${path}`));
  const allMoved = new Map([...moves.values()].map(({ child, parent }) => [child, parent]));
  const longestPathAfter = (times: number[]) => {
    const parents = new Map([...allMoved.keys()].map((child) => [child, 'R']));
    for (const { child, parent } of times.map((time) => moves.get(time)!))
      if (!pathsBelow(child, parents).some((path) => path.endsWith(parent))) parents.set(child, parent);
    return pathsBelow('R', parents).sort((a, b) => b.length - a.length)[0];
  };

  expect(answers).toEqual([
    String(pathsBelow('R', allMoved).length),
    longestPathAfter(numbersIn(questions[1]!)),
    longestPathAfter([...moves.keys()].sort((a, b) => a - b)),
  ]);
});
