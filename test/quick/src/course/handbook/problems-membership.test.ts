import { expect, test } from 'vitest';
import { numbersIn, percent, problemOf, range, yesOrNo } from '../../../../support/problems.ts';

test('spread-the-news: pull repairs more replicas than push, and a larger fanout misses fewer', () => {
  const { given, questions, answers } = problemOf('spread-the-news');
  const [stale = NaN, size = NaN] = numbersIn(given);
  const toleratedShare = numbersIn(questions[2]!).at(-1)! / 100;
  const nearestTen = (count: number) => 10 * Math.round(count / 10);
  const missedShare = (fanout: number) => range(100).reduce((share) => Math.exp(-fanout * (1 - share)), 0);

  expect(answers.map(Number)).toEqual([
    nearestTen((stale * (stale - 1)) / (size - 1)),
    nearestTen(stale * (1 - 1 / (size - 1)) ** (size - stale)),
    range(20).find((fanout) => missedShare(fanout) < toleratedShare),
  ]);
});

test('rumours: a lossy tree seldom reaches all, and a round of push may fill the gap', () => {
  const { given, answers } = problemOf('rumours');
  const [size = NaN, rounds = NaN, lossPercent = NaN] = numbersIn(given);
  const arrivalChance = 1 - lossPercent / 100;
  const chanceByServer = range(rounds).reduce(
    (chances) => chances.flatMap((chance) => [chance, chance * arrivalChance]),
    [1],
  );

  expect(chanceByServer).toHaveLength(size);
  expect(answers).toEqual([
    percent(arrivalChance ** (size - 1)),
    chanceByServer.reduce((sum, chance) => sum + chance).toFixed(0),
    percent(1 - (1 - arrivalChance / (size - 1)) ** (size - 1)),
  ]);
});

test('how-long: bounds on delay give a timeout, which doubles after each false alarm', () => {
  const { given, questions, answers } = problemOf('how-long');
  const [interval = NaN, ...delays] = numbersIn(given);
  const timeout = Math.max(...delays.flatMap((first) => delays.map((second) => interval + second - first)));
  let falseAlarms = 0;
  for (const gap of numbersIn(questions[2]!)) if (gap > timeout * 2 ** falseAlarms) falseAlarms++;

  expect(answers.flatMap(numbersIn)).toEqual([timeout, Math.max(...delays) + timeout, falseAlarms]);
});

test('who-is-there: one-way links leave a leader that is neither deposed nor able to commit', () => {
  const { given, answers } = problemOf('who-is-there');
  const nodes = [...new Set(given.match(/\b[A-Z]\b/g))];
  const leader = /(\w) leads/.exec(given)![1]!;
  const lostLinks = new Set(given.match(/\b[A-Z] to [A-Z]\b/g));
  const reaches = (from: string, to: string) => !lostLinks.has(`${from} to ${to}`);
  const isMajority = (some: string[]) => some.length > nodes.length / 2;
  const canCommit = (node: string) => isMajority(nodes.filter((peer) => reaches(node, peer) && reaches(peer, node)));

  expect(answers).toEqual([
    yesOrNo(isMajority(nodes.filter((node) => !reaches(leader, node)))),
    yesOrNo(canCommit(leader)),
    nodes.filter(canCommit).join(', '),
  ]);
});

test('sleeping-holder: fencing rejects overtaken writes, but not every expired one', () => {
  const { given, questions, answers } = problemOf('sleeping-holder');
  const validToken = Math.max(...numbersIn(given));
  const tokens = numbersIn(questions[0]!);
  const passes = (token: number, earlier: number[]) => token >= Math.max(...earlier);
  const isAccepted = tokens.map((token, i) => passes(token, tokens.slice(0, i)));
  const [balance = NaN, firstToken = NaN, firstSum = NaN, lastToken = NaN, lastSum = NaN] = numbersIn(questions[2]!);

  expect(answers.map(numbersIn)).toEqual([
    tokens.flatMap((_, i) => (isAccepted[i] ? [] : [i + 1])),
    [tokens.filter((token, i) => isAccepted[i] && token !== validToken).length],
    [balance + (passes(lastToken, [firstToken]) ? lastSum : firstSum)],
  ]);
});

test('one-lock-for-all: a read-write lock only notifies the watchers of the released entry', () => {
  const { given, questions, answers } = problemOf('one-lock-for-all');
  const clientsIn = (text: string): string[] => text.match(/[RW]\d/g) ?? [];
  let queue = clientsIn(given);
  const watchedBy = (client: string) =>
    queue.slice(0, queue.indexOf(client)).findLast((earlier) => client.startsWith('W') || earlier.startsWith('W'));
  const release = (holder: string) => {
    expect(watchedBy(holder)).toBeUndefined();
    const notified = queue.filter((client) => watchedBy(client) === holder);
    queue = queue.filter((client) => client !== holder);
    return notified;
  };
  const [first = '', second = '', waiter = ''] = questions.flatMap(clientsIn);

  const notifiedFirst = release(first);
  const notifiedSecond = release(second);
  const hasLock = watchedBy(waiter) === undefined;
  const allNotified = [...notifiedFirst, ...notifiedSecond, ...queue.flatMap(release)];

  expect(answers).toEqual([notifiedFirst.join(', '), yesOrNo(hasLock), `${allNotified.length}`]);
});

test('the-cloakroom: a join moves one range of a ring, but most keys under a remainder', () => {
  const { given, questions, answers } = problemOf('the-cloakroom');
  const [, lastPosition = NaN, ...after] = numbersIn(given);
  const before = after.slice(0, -1);
  const ringSize = lastPosition + 1;
  const serverC = Number(/C at (\d+)/.exec(given)![1]);
  const distance = (from: number, to: number) => (to - from + ringSize) % ringSize;
  const replicasOf = (hash: number, servers: number[]) =>
    servers.toSorted((a, b) => distance(hash, a) - distance(hash, b)).slice(0, 2);
  const changesOwner = (hash: number) => replicasOf(hash, before)[0] !== replicasOf(hash, after)[0];
  const shareOf = (count: number, isCounted: (hash: number) => boolean) =>
    percent(range(count).filter(isCounted).length / count);
  const shareOnC = (servers: number[]) => shareOf(ringSize, (hash) => replicasOf(hash, servers).includes(serverC));
  const [oldSize = NaN, newSize = NaN] = numbersIn(questions[2]!);

  expect(answers).toEqual([
    numbersIn(questions[0]!).filter(changesOwner).join(' and '),
    [before, after].map(shareOnC).join(' and '),
    shareOf(oldSize * newSize, (hash) => hash % oldSize !== hash % newSize),
  ]);
});
