import { expect, test } from 'vitest';
import { numbersIn, oneTo, percent, problemOf } from '../../../../support/problems.ts';

const firstNumberIn = (text = '') => numbersIn(text)[0] ?? NaN;

test('did-it-arrive: the final value depends on how many request ids the server remembers', () => {
  const { given, questions, answers } = problemOf('did-it-arrive');
  const arrivals = /in the order (.+)\./.exec(given)![1]!.split(', ');
  const valueRemembering = (capacity: number) => {
    let value = firstNumberIn(given);
    let remembered: string[] = [];
    for (const id of arrivals) {
      if (remembered.includes(id)) continue;
      const [, operation, amount] = new RegExp(`${id} is ‘(set|add) (\\d+)’`).exec(given)!;
      value = (operation === 'add' ? value : 0) + Number(amount);
      remembered = [id, ...remembered].slice(0, capacity);
    }
    return String(value);
  };
  expect(answers).toEqual([0, Infinity, firstNumberIn(questions[2])].map(valueRemembering));
});

test('two-generals: over all patterns of loss, acknowledgements make disagreement likelier', () => {
  const { given, answers } = problemOf('two-generals');
  const [copies = NaN, loss = NaN] = numbersIn(given);
  const disagreement = (copiesLeft: number, aSwitches: boolean, bSwitches: boolean): number => {
    if (copiesLeft === 0) return Number(aSwitches !== bSwitches);
    const ifRequestLost = disagreement(copiesLeft - 1, aSwitches, bSwitches);
    const ifReplyLost = disagreement(copiesLeft - 1, aSwitches, true);
    const ifBothArrive = disagreement(copiesLeft - 1, true, true);
    return loss * ifRequestLost + (1 - loss) * (loss * ifReplyLost + (1 - loss) * ifBothArrive);
  };
  const risks = [true, false].map((switchesRegardless) => disagreement(copies, switchesRegardless, false));
  expect(answers).toEqual(risks.map((risk) => percent(risk, 1)));
});

test('slow-server: spare capacity sets the response time, and retries divide the capacity', () => {
  const { given, questions, answers } = problemOf('slow-server');
  const [capacity = NaN, arrivalRate = NaN] = numbersIn(given.replace('M/M/1', ''));
  const responseMs = (rate: number) => 1_000 / (capacity - rate);
  const acceptableRates = oneTo(capacity).filter((rate) => responseMs(rate) <= firstNumberIn(questions[1]));
  expect(answers).toEqual([
    `${responseMs(arrivalRate)} ms`,
    `${Math.max(...acceptableRates)} a second`,
    `${capacity / firstNumberIn(questions[2])} a second`,
  ]);
});

test('cash-only: Little’s law gives the threads, the timeout and the rejected share', () => {
  const { given, questions, answers } = problemOf('cash-only');
  const [threads = NaN, pageRate = NaN, searchRate = NaN, holdingSeconds = NaN] = numbersIn(given);
  const timeoutSeconds = firstNumberIn(questions[0]);
  const pageThreads = pageRate * holdingSeconds;
  const admittedRate = firstNumberIn(questions[2]) / timeoutSeconds;
  expect(answers).toEqual([
    `${pageThreads + searchRate * timeoutSeconds}`,
    `${(threads - pageThreads) / searchRate} seconds`,
    percent(1 - admittedRate / searchRate),
  ]);
});

test('one-slow-in-twenty: partial results and hedging make fewer searches late', () => {
  const { given, questions, answers } = problemOf('one-slow-in-twenty');
  const [shards = NaN, slowMs = NaN, slowChance = NaN, quickMs = NaN, deadlineMs = NaN] = numbersIn(given);
  const missChance = (sentAtMs: number) =>
    slowChance * Number(sentAtMs + slowMs > deadlineMs) + (1 - slowChance) * Number(sentAtMs + quickMs > deadlineMs);
  const lateChance = (left: number, needed: number, miss: number): number => {
    if (needed > left) return 1;
    if (needed === 0) return 0;
    return miss * lateChance(left - 1, needed, miss) + (1 - miss) * lateChance(left - 1, needed - 1, miss);
  };
  expect(answers).toEqual([
    percent(lateChance(shards, shards, missChance(0))),
    percent(lateChance(shards, firstNumberIn(questions[1]), missChance(0))),
    percent(lateChance(shards, shards, missChance(0) * missChance(firstNumberIn(questions[2])))),
  ]);
});

test('many-hands: a backup makes up for a slow worker, but not for an oversized task', () => {
  const { given, questions, answers } = problemOf('many-hands');
  const [taskCount = NaN, ...paces] = numbersIn(given);
  const duration = ({ hasBackup = false, lastSize = 1 }) => {
    const workers = paces.map((minutesPerTask) => ({ minutesPerTask, freeAt: 0 }));
    const runOnNextFree = (size: number) => {
      const worker = workers.toSorted((a, b) => a.freeAt - b.freeAt)[0]!;
      worker.freeAt += size * worker.minutesPerTask;
      return worker.freeAt;
    };
    const earlierEnds = oneTo(taskCount - 1).map(() => runOnNextFree(1));
    const lastTaskEnds = oneTo(hasBackup ? 2 : 1).map(() => runOnNextFree(lastSize));
    return `${Math.max(...earlierEnds, Math.min(...lastTaskEnds))} minutes`;
  };
  expect(answers).toEqual([
    duration({}),
    duration({ hasBackup: true }),
    duration({ hasBackup: true, lastSize: firstNumberIn(questions[2]) }),
  ]);
});

test('eight-fallacies: bandwidth hardly helps, but a window of requests fills the link', () => {
  const { given, questions, answers } = problemOf('eight-fallacies');
  const [blocks = NaN, blockKB = NaN, roundTripMs = NaN, kBPerSecond = NaN] = numbersIn(given);
  const totalMs = (windowSize: number, bandwidth = kBPerSecond) => {
    const arrivals: number[] = [];
    while (arrivals.length < blocks) {
      const askedAt = arrivals.at(-windowSize) ?? 0;
      arrivals.push(Math.max(askedAt + roundTripMs, arrivals.at(-1) ?? 0) + (1_000 * blockKB) / bandwidth);
    }
    return Math.max(...arrivals);
  };
  expect(answers).toEqual([
    `${totalMs(1) / 1_000} seconds`,
    `${totalMs(1, kBPerSecond * firstNumberIn(questions[1])) / 1_000} seconds`,
    String(oneTo(blocks).find((windowSize) => totalMs(windowSize) === totalMs(blocks))),
  ]);
});

test('pass-it-on: every node that gets the message sends it to all others, once', () => {
  const { given, questions, answers } = problemOf('pass-it-on');
  const nodes = oneTo(firstNumberIn(given));
  const messageCount = (sendersLimit: number) => {
    const informed = new Set([1]);
    let count = 0;
    for (const node of informed)
      for (const to of nodes.filter((other) => other !== node).slice(0, node === 1 ? sendersLimit : Infinity)) {
        informed.add(to);
        count += 1;
      }
    return String(count);
  };
  expect(answers).toEqual([Infinity, firstNumberIn(questions[1])].map(messageCount));
});
