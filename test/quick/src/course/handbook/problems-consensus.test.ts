import { expect, test } from 'vitest';
import { numbersIn, problemOf, range, subsetsOf, yesOrNo } from '../../../../support/problems.ts';

const namesIn = (text: string): string[] => text.match(/\b[A-E]\b/g) ?? [];

/** By symmetry, one quorum can be the first nodes. */
function smallestOverlap(count: number, size: number, otherSize: number): number {
  const quorums = subsetsOf(range(count)).filter(({ length }) => length === size);
  return Math.min(...quorums.map((quorum) => quorum.filter((node) => node < otherSize).length));
}

test('one-decision: a quorum is counted among all servers', () => {
  const { given, questions, answers } = problemOf('one-decision');
  const [count, withLeader] = numbersIn(given) as [number, number];
  const quorumOf = (servers: number) => range(servers + 1).find((size) => smallestOverlap(servers, size, size) > 0)!;
  const [larger] = numbersIn(questions[2]!) as [number];

  expect(answers).toEqual([
    `${quorumOf(count)}`,
    yesOrNo(withLeader + 1 >= quorumOf(count)),
    `${larger - quorumOf(larger)}`,
  ]);
});

test('two-kings: both serve unless the timeout outlasts the lease', () => {
  const { given, questions, answers } = problemOf('two-kings');
  const [leaseMs, givenTimeoutMs] = numbersIn(given);
  const overlapMs = (timeoutMs: number, delayMs: number, drift: number) =>
    leaseMs! / (1 - drift) - (delayMs + timeoutMs / (1 + drift));
  const maxDrift = numbersIn(questions[1]!)[0]! / 100;

  expect(answers.slice(0, 2).flatMap(numbersIn)).toEqual([
    overlapMs(givenTimeoutMs!, numbersIn(questions[0]!)[0]!, 0),
    range(2 * leaseMs!).find((timeoutMs) => overlapMs(timeoutMs, 0, maxDrift) <= 0),
  ]);
});

test('the-duel: ballots decide what is chosen and what is copied', () => {
  const { given, questions, answers } = problemOf('the-duel');
  const count = numbersIn(given)[0]!;
  const accepted = [...given.matchAll(/(\w) \((\d+), (\w)\)/g)].map(([, name, ballot, value]) => ({
    name: name!,
    ballot: Number(ballot),
    value,
  }));
  const isChosen = accepted.some(({ ballot }) => 2 * accepted.filter((each) => each.ballot === ballot).length > count);
  const replies = accepted.filter(({ name }) => namesIn(questions[1]!).includes(name));
  const [highest] = replies.toSorted((a, b) => b.ballot - a.ballot);
  const promises = range(count + 1).find((size) => smallestOverlap(count, size, numbersIn(questions[2]!)[0]!) > 0);

  expect(answers).toEqual([yesOrNo(isChosen), highest!.value, String(promises)]);
});

test('traitors: one round of relaying stands one traitor, but not two', () => {
  const { questions, answers } = problemOf('traitors');
  const median = (values: number[]) => values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)];
  const readings = numbersIn(questions[0]!.split(':')[1]!);
  const correctCount = numbersIn(questions[1]!)[0]! - 1;
  const alwaysAgree = subsetsOf(range(correctCount))
    .map((toldOne) => range(correctCount).map((node) => Number(toldOne.includes(node))))
    .every((relayed) => median([...relayed, 0]) === median([...relayed, 1]));
  const messages = (receivers: number, depth: number): number =>
    depth === 0 ? receivers : receivers * (1 + messages(receivers - 1, depth - 1));
  const [controllers, relayRounds] = numbersIn(questions[2]!);

  expect(answers).toEqual([median(readings), yesOrNo(alwaysAgree), messages(controllers!, relayRounds!)].map(String));
});

test('the-lying-leader: quorums must share an honest replica, and need no liar', () => {
  const { given, questions, answers } = problemOf('the-lying-leader');
  const [count, givenLiars] = numbersIn(given);
  const workingSizes = (liars: number) =>
    range(count! - liars + 1).filter((size) => smallestOverlap(count!, size, size) > liars);
  const sizes = workingSizes(givenLiars!);
  const standsMore = workingSizes(numbersIn(questions[2]!)[0]!).length > 0;

  expect(answers).toEqual([sizes[0], sizes.at(-1), yesOrNo(standsMore)].map(String));
});

test('pick-your-model: deciding early breaks agreement, and synchronous rounds restore it', () => {
  const { given, answers } = problemOf('pick-your-model');
  const inputs = numbersIn(given);
  const nodes = range(inputs.length);
  const earlyDecisions = inputs.flatMap((own, node) => inputs.toSpliced(node, 1).map((heard) => Math.min(own, heard)));
  const survivorsAgree = (rounds: number, crashRound: number, crashed: number, reached: number[]) => {
    const arrives = (round: number, from: number, to: number) =>
      from !== crashed || round < crashRound || (round === crashRound && reached.includes(to));
    const play = (values: number[], round: number) =>
      nodes.map((to) => Math.min(...values.filter((_, from) => arrives(round, from, to))));
    return new Set(range(rounds).reduce(play, inputs).toSpliced(crashed, 1)).size === 1;
  };
  const isEnough = (rounds: number) =>
    range(rounds + 1).every((crashRound) =>
      nodes.every((crashed) =>
        subsetsOf(nodes).every((reached) => survivorsAgree(rounds, crashRound, crashed, reached)),
      ),
    );

  expect(answers.slice(1)).toEqual([
    [...new Set(earlyDecisions)].join(' and '),
    String(range(nodes.length + 1).find(isEnough)),
  ]);
});
