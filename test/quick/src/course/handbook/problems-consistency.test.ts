import { expect, test } from 'vitest';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import type { Operation } from '#src/simulator/checkers/history.ts';
import { checkLinearizability } from '#src/simulator/checkers/linearizability.ts';
import { registerModel, type CellAction } from '#src/simulator/checkers/models.ts';
import { numbersIn, oneTo, problemOf, range, subsetsOf, yesOrNo } from '../../../../support/problems.ts';

const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
const matchesIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([match]) => match);

function ordersOf<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => ordersOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest]));
}

test('all-or-nothing: a shard only decides if all runs that fit what it knows have the same outcome', () => {
  const { given, questions, answers } = problemOf('all-or-nothing');
  const shards = new Set(matchesIn(given, /P\d/g));
  const safeMoveIn = (question: string) => {
    const knownYes = matchesIn(question, /P\d(?=.* have voted yes)/g);
    const unknown = matchesIn(question, /P\d(?= is out of reach)/g);
    const timelyYesVotes = subsetsOf([...knownYes, ...unknown]);
    const outcomes = new Set(timelyYesVotes.map(({ length }) => (length === shards.size ? 'Commit' : 'Abort')));
    return outcomes.size === 1 ? [...outcomes][0] : 'Wait';
  };

  expect(answers).toEqual(questions.map(safeMoveIn));
});

test('undo-the-coffee: the order of steps sets the cost, and restoring a count loses a booking', () => {
  const { given, questions, answers } = problemOf('undo-the-coffee');
  const steps = [...given.matchAll(/(\w+) \((.+?)\)/g)].map(([, name, details]) => {
    const [percent, fee] = numbersIn(details!);
    return { name: name!, risk: percent! / 100, fee: fee! };
  });
  const costOf = ([step, ...rest]: typeof steps, fees = 0): number =>
    step ? step.risk * fees + (1 - step.risk) * costOf(rest, fees + step.fee) : 0;
  const cheapest = ordersOf(steps).toSorted((a, b) => costOf(a) - costOf(b))[0]!;
  const [restoredCount, ...taken] = numbersIn(questions[2]!);
  const rightCount = restoredCount! - sumOf(taken) + taken[0]!;

  expect(answers).toEqual([
    `€${costOf(steps).toFixed(2)}`,
    capitalised(cheapest.map(({ name }) => name).join(', ')),
    `${restoredCount! - rightCount}`,
  ]);
});

test('the-vanished-write: wall clocks, Lamport clocks and version vectors keep different writes', () => {
  const { given, answers } = problemOf('the-vanished-write');
  const offsets = numbersIn(given);
  const events = [...given.matchAll(/(\w) writes (\w+) at (\d+)/g)];
  const writes: { value: string; wall: number; lamport: number; vector: number[] }[] = [];
  for (const [place, [, replica, value, time]] of events.entries()) {
    const seen = writes.find((write) => given.includes(`${replica!} has seen ${write.value}`));
    const vector = events.map((_, i) => (seen?.vector[i] ?? 0) + Number(i === place));
    writes.push({ value: value!, wall: Number(time) + offsets[place]!, lamport: (seen?.lamport ?? 0) + 1, vector });
  }
  const winnerBy = (clock: 'wall' | 'lamport') => writes.toSorted((a, b) => b[clock] - a[clock])[0]!.value;
  const siblings = writes
    .filter((write) => writes.every((other) => other === write || write.vector.some((n, i) => n > other.vector[i]!)))
    .map(({ value, vector }) => `${value} [${vector.join(', ')}]`);

  expect(answers).toEqual([winnerBy('wall'), winnerBy('lamport'), siblings.join(' and ')].map(capitalised));
});

test('where-is-my-post: every read quorum meets a completed write, but not one in progress', () => {
  const { given, questions, answers } = problemOf('where-is-my-post');
  const [n = 0, w = 0] = numbersIn(given);
  const staleShare = (askedCount: number, holderCount: number) => {
    const reads = subsetsOf(oneTo(n)).filter(({ length }) => length === askedCount);
    return reads.filter((read) => read.every((replica) => replica > holderCount)).length / reads.length;
  };
  const r = oneTo(n).find((askedCount) => staleShare(askedCount, w) === 0)!;
  const duringWrite = staleShare(r, numbersIn(questions[2]!)[0]!);

  expect(answers).toEqual([
    `${Math.round(100 * staleShare(numbersIn(questions[0]!)[0]!, w))}%`,
    `${n - Math.max(r, w)}`,
    yesOrNo(duringWrite > 0 && duringWrite < 1),
  ]);
});

test('two-cash-machines: escrow refuses orders, and a transfer is only safe if it subtracts first', () => {
  const { given, questions, answers } = problemOf('two-cash-machines');
  const [stock, ...shares] = numbersIn(given);
  const refused = numbersIn(questions[0]!).map((orders, site) => Math.max(0, orders - shares[site]!));
  const amount = numbersIn(questions[1]!)[0]!;
  // A lost message can end the transfer after either change.
  const totalsAfter = (changes: number[]) => changes.map((_, i) => sumOf([...shares, ...changes.slice(0, i + 1)]));

  expect(sumOf(shares)).toBe(stock);
  expect(answers).toEqual([
    `${sumOf(refused)}`,
    `${Math.max(...totalsAfter([amount, -amount]))}`,
    totalsAfter([-amount, amount]).join(' or '),
  ]);
});

test('answer-or-refuse: the checker judges both histories, and no side writes if both can read', () => {
  const { given, questions, answers } = problemOf('answer-or-refuse');
  const operationOf = (text: string): Operation<CellAction> => {
    const [value = 0, calledAt = 0, returnedAt = 0] = numbersIn(text);
    const action: CellAction = { key: '', kind: text.includes('reads') ? 'read' : 'write', value: `${value}` };
    return { process: text.charAt(0), action, outcome: 'ok', calledAt, returnedAt };
  };
  const register = { ...registerModel, initial: `${numbersIn(given)[0]!}` };
  const verdicts = questions.slice(0, 2).map((question) => {
    const history = matchesIn(`${given} ${question}`, /\w (reads|writes) \d+ during \[.+?\]/g).map(operationOf);
    return yesOrNo(checkLinearizability(history, register).verdict === 'linearizable');
  });
  const sides = numbersIn(questions[2]!);
  const smallestWriteQuorum = sumOf(sides) - Math.min(...sides) + 1;

  expect(answers).toEqual([...verdicts, `${sides.filter((size) => size >= smallestWriteQuorum).length}`]);
});

test('the-last-seat: an invariant needs no coordination if all reachable sets merge into valid ones', () => {
  const { given, questions, answers } = problemOf('the-last-seat');
  const namesIn = (text: string) => matchesIn(text, /\b(Ann|Bo|Cy)\b/g);
  const holds = (invariant: string, members: string[]) => {
    const [limit] = numbersIn(invariant);
    if (limit !== undefined) return new Set(members).size <= limit;
    const [hasPremise, hasConclusion] = invariant
      .split(',')
      .map((clause) => namesIn(clause).every((name) => members.includes(name)));
    return !hasPremise || hasConclusion === true;
  };
  const isConfluent = (invariant: string) => {
    const reachable = subsetsOf(namesIn(given))
      .flatMap((members) => ordersOf(members))
      .filter((additions) => additions.every((_, i) => holds(invariant, additions.slice(0, i + 1))));
    return reachable.every((mine) => reachable.every((theirs) => holds(invariant, [...mine, ...theirs])));
  };

  expect(answers).toEqual(questions.map(isConfluent).map(yesOrNo));
});

test('read-it-twice: over all quorums, how often reads meet an unfinished write', () => {
  const { given, answers } = problemOf('read-it-twice');
  const [replicaCount = NaN, reachedCount = NaN, askedCount = NaN] = numbersIn(given);
  const replicas = range(replicaCount);
  const reads = subsetsOf(replicas)
    .filter(({ length }) => length === askedCount)
    .map((asked) => asked.some((replica) => replica < reachedCount));
  const pairs = reads.flatMap((first) => reads.map((second) => first && !second));
  expect(answers).toEqual([reads, pairs].map((all) => `${(100 * all.filter(Boolean).length) / all.length}%`));
});

test('same-steps: over all orders of the commands, how many values there are', () => {
  const { given, questions, answers } = problemOf('same-steps');
  const commandsIn = (text = '') => [...text.matchAll(/(add|multiply by) (\d+)/g)];
  const valueCount = (commands: ReturnType<typeof commandsIn>) => {
    const run = (value: number, [, does, amount]: RegExpExecArray) =>
      does === 'add' ? value + Number(amount) : value * Number(amount);
    return String(new Set(ordersOf(commands).map((order) => order.reduce(run, numbersIn(given)[0]!))).size);
  };
  const commands = commandsIn(given);
  expect(answers).toEqual([commands, [...commands.slice(0, 2), ...commandsIn(questions[1])]].map(valueCount));
});
