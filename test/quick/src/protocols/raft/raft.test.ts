import { expect, test } from 'vitest';
import raft from '#src/protocols/raft/election-and-replication.ts';
import { A, B, command, entry, RaftBench } from '../../../../support/simulated/raft-bench.ts';

const vote = (term: number, lastIndex = 0, lastTerm = 0) => ({ term, lastIndex, lastTerm });
const append = (term: number, prevIndex: number, prevTerm: number, entries = [entry(term, 1)], commit = 0) => ({
  term,
  prevIndex,
  prevTerm,
  entries,
  commit,
});

test('a higher term turns a leader into a follower, and an older one changes nothing', () => {
  const bench = new RaftBench(raft);
  bench.elect();
  const { term } = bench.persisted;
  expect(bench.ask(A, 'append', append(term! - 1, 0, 0))).toEqual([{ term, yes: false }]);
  expect(bench.leads).toBe(true);
  expect(bench.ask(A, 'append', append(term! + 1, 0, 0))).toEqual([{ term: term! + 1, yes: true }]);
  expect([bench.leads, bench.ask(B, 'command', command(1))]).toEqual([false, [{ done: false, value: '', leader: A }]]);
});

test('RAFT-3 it votes for nobody whose log is older than its own', () => {
  const bench = new RaftBench(raft, { term: 3, log: [entry(1, 1), entry(3, 2)] });
  expect(bench.ask(A, 'vote', vote(4, 9, 2))).toMatchObject([{ yes: false }]);
  expect(bench.ask(A, 'vote', vote(4, 1, 3))).toMatchObject([{ yes: false }]);
  expect(bench.ask(A, 'vote', vote(4, 2, 3))).toMatchObject([{ yes: true }]);
});

test('RAFT-4 it follows its leader’s log, and an old message takes nothing back', () => {
  const bench = new RaftBench(raft, { term: 2, log: [entry(1, 1), entry(1, 9)] });
  expect(bench.ask(A, 'append', append(3, 5, 2))).toMatchObject([{ yes: false }]);
  const all = [entry(2, 2), entry(3, 3)];
  expect(bench.ask(A, 'append', append(3, 1, 1, all, 3))).toMatchObject([{ yes: true }]);
  expect(bench.ask(A, 'append', append(3, 1, 1, [entry(2, 2)], 1))).toMatchObject([{ yes: true }]);
  expect(bench.persisted.log).toEqual([entry(1, 1), ...all]);
  expect(bench.applied).toEqual(['c/1', 'c/2', 'c/3']);
});

test('RAFT-5 a majority commits entries of the leader’s own term, and earlier ones only with them', () => {
  const bench = new RaftBench(raft, { term: 2, log: [entry(2, 1)] });
  bench.elect();
  bench.appended(B, false);
  bench.appended(B);
  expect(bench.applied).toEqual([]);
  const answers = bench.ask(A, 'command', command(2));
  expect(answers).toEqual([]);
  bench.appended(B);
  expect([answers, bench.applied]).toMatchObject([[{ done: true }], ['c/1', 'c/2']]);
});

test('RAFT-6 a retried command takes effect once', () => {
  const bench = new RaftBench(raft);
  bench.elect();
  const does = (number: number, does: 'append' | 'get') => bench.ask(A, 'command', { ...command(number), does });
  const [once, again, read] = [does(1, 'append'), does(1, 'append'), does(2, 'get')];
  // What comes while a message is under way is in the next one.
  for (let message = 0; message < 2; message++) bench.appended(A);
  expect([once, again, read].map(([answer]) => answer!.value)).toEqual(['', '', '1']);
});
