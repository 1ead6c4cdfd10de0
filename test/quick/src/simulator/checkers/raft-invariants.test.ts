import { expect, test } from 'vitest';
import type { Detail } from '#src/node/runtime/host.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { RaftInvariants } from '#src/simulator/checkers/raft-invariants.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';

const [A, B, C] = [testNodeId(1), testNodeId(2), testNodeId(3)];

type Recorded = readonly [who: NodeId, kind: string, detail: Detail];

const hasRole = (who: NodeId, role: string, term: number): Recorded => [who, 'role', { role, term, leader: null }];
const leads = (who: NodeId, term: number) => hasRole(who, 'leader', term);
const follows = (who: NodeId, term: number) => hasRole(who, 'follower', term);
const votes = (who: NodeId, term: number, whom: NodeId): Recorded => [who, 'vote', { term, for: whom }];
const loads = (who: NodeId, logLength: number): Recorded => [who, 'loaded', { logLength }];
const logs = (who: NodeId, from: number, to: number, term: number, digest: number): Recorded => [
  who,
  'log',
  { from, to, term, digest },
];
const commits = (who: NodeId, index: number, term: number, digest: number, state = 0): Recorded => [
  who,
  'committed',
  { index, term, digest, state },
];

/** The rules that these annotations break. */
function broken(...annotations: Recorded[]): string[] {
  const invariants = new RaftInvariants();
  return annotations
    .flatMap(([who, kind, detail], at) =>
      invariants.add(new TracedIncarnation(who).did(at, { type: 'annotation', protocol: 'raft', kind, detail })),
    )
    .map(({ rule }) => rule);
}

test('one leader a term', () => {
  expect(broken(leads(A, 4), hasRole(B, 'candidate', 4), leads(B, 4), leads(C, 4))).toEqual(['one leader a term']);
  expect(broken(leads(A, 4), leads(B, 5), leads(A, 4))).toEqual([]);
});

test('terms do not fall, in one incarnation or over a restart', () => {
  expect(broken(follows(A, 5), follows(A, 4))).toEqual(['terms do not fall']);
  expect(broken(follows(A, 5), loads(A, 0), follows(A, 4))).toEqual(['terms do not fall']);
  expect(broken(follows(A, 5), votes(A, 4, B))).toEqual(['terms do not fall']);
});

test('one vote a term, in one incarnation or over a restart', () => {
  expect(broken(votes(A, 4, B), votes(A, 4, C))).toEqual(['one vote a term']);
  expect(broken(votes(A, 4, B), loads(A, 0), votes(A, 4, C))).toEqual(['one vote a term']);
  expect(broken(votes(A, 4, B), votes(A, 4, B), votes(A, 5, C))).toEqual([]);
});

test('entries with the same index and term follow the same entries', () => {
  const log = logs(A, 1, 3, 2, 777);
  expect(broken(log, logs(B, 1, 2, 2, 55), logs(B, 3, 3, 2, 778))).toEqual(['logs match']);
  expect(broken(log, commits(B, 3, 2, 778))).toEqual(['logs match']);
  expect(broken(log, logs(B, 1, 3, 3, 778))).toEqual([]);
});

test('no member commits another entry at the same index, or replaces one that it has committed', () => {
  expect(broken(commits(A, 3, 2, 777), commits(B, 3, 3, 778))).toEqual(['the committed stays']);
  const committed = [follows(A, 2), logs(A, 1, 5, 2, 777), commits(A, 4, 2, 776)];
  expect(broken(...committed, logs(A, 5, 6, 3, 800))).toEqual([]);
  expect(broken(...committed, logs(A, 4, 4, 3, 801))).toEqual(['the committed stays']);
});

test('a member that restarts still has what it had committed', () => {
  const committed = commits(A, 5, 2, 777);
  expect(broken(committed, loads(A, 5), logs(A, 1, 5, 2, 777), follows(A, 2))).toEqual([]);
  expect(broken(committed, loads(A, 4), logs(A, 1, 4, 2, 776), follows(A, 2))).toEqual(['the committed stays']);
});

test('state machines agree after the same entries', () => {
  const agree = [commits(A, 3, 1, 30, 1), commits(B, 4, 1, 40, 2), commits(C, 4, 1, 40, 2)];
  expect(broken(...agree)).toEqual([]);
  expect(broken(...agree, commits(C, 3, 1, 30, 2))).toEqual(['state machines agree']);
});
