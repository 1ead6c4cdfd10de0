import { expect, test } from 'vitest';
import { MAX_CONFIGURATIONS, RaftInvariants } from '#src/protocols/raft/invariants.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [A, B, C] = [testNodeId(1), testNodeId(2), testNodeId(3)];
const nameOf = (id: NodeId) => ({ [A]: 'Ant', [B]: 'Bee', [C]: 'Cat' })[id]!;

type Detail = Extract<TraceEvent, { type: 'annotation' }>['detail'];

/** An event of a node: by default in its first incarnation, as the member it became then. */
type Recorded = readonly [who: NodeId, kind: string, detail: Detail, incarnation?: number];

const stands = (who: NodeId, role: string, term: number, incarnation?: number, more?: Detail): Recorded =>
  [who, 'role', { algorithm: 'raft', role, term, leader: null, ...more }, incarnation] as Recorded;
const leads = (who: NodeId, term: number, more?: Detail) => stands(who, 'leader', term, 1, more);
const follows = (who: NodeId, term: number, incarnation?: number) => stands(who, 'follower', term, incarnation);
const votes = (who: NodeId, term: number, whom: NodeId, incarnation?: number) =>
  [who, 'vote', { term, for: whom }, incarnation] as Recorded;
const logs = (who: NodeId, from: number, to: number, term: number, digest: number, incarnation?: number) =>
  [who, 'log', { from, to, term, digest }, incarnation] as Recorded;
const commits = (who: NodeId, index: number, term: number, digest: number, incarnation?: number) =>
  [who, 'committed', { index, term, digest }, incarnation] as Recorded;
const applies = (who: NodeId, index: number, state: number) => [who, 'applied', { index, state }] as Recorded;

/** Turns the annotations into events. Each node's stay in order. */
function eventsOf(annotations: readonly Recorded[]): TraceEvent[] {
  const traced = new Map<string, TracedIncarnation>();
  return annotations.map(([who, kind, detail, incarnation = 1], at) => {
    const key = `${who} ${incarnation}`;
    const member = traced.get(key) ?? new TracedIncarnation(who, incarnation);
    traced.set(key, member);
    const said = { configuration: 'g', diskIncarnation: 1, ...detail };
    return member.did(at, { type: 'annotation', protocol: 'election', kind, detail: said });
  });
}

function foundIn(events: readonly TraceEvent[], invariants = new RaftInvariants()) {
  return events.flatMap((event) => invariants.add(event));
}

/** The sentences about broken invariants. */
const wrong = (...annotations: Recorded[]) => foundIn(eventsOf(annotations)).map(({ describe }) => describe(nameOf));

/** The sentence about the one invariant that these annotations break. */
function onlyWrong(...annotations: Recorded[]): string {
  const sentences = wrong(...annotations);
  expect(sentences).toHaveLength(1);
  return sentences[0]!;
}

test('one leader a term', () => {
  expect(onlyWrong(leads(A, 4), stands(B, 'candidate', 4), leads(B, 4), leads(C, 4))).toMatchInlineSnapshot(
    `"two leaders in term 4: Ant, Bee"`,
  );
  expect(wrong(leads(A, 4), leads(B, 5), leads(A, 4, { leader: A }))).toEqual([]);
  expect(wrong(leads(A, 4), leads(B, 4, { configuration: 'another' }))).toEqual([]);
  // A node that lost its disk is a new member.
  const reborn = stands(A, 'leader', 4, 2, { diskIncarnation: 2 });
  expect(onlyWrong(leads(A, 4), reborn)).toMatchInlineSnapshot(`"two leaders in term 4: Ant, Ant"`);
});

test('terms do not fall, in one incarnation or over a restart, unless the disk was lost', () => {
  const back = onlyWrong(follows(A, 5), follows(A, 4));
  expect(back).toMatchInlineSnapshot(`"Ant went back from term 5 to term 4"`);
  expect(wrong(follows(A, 5), follows(A, 4, 2))).toEqual([back]);
  expect(wrong(follows(A, 5), votes(A, 4, B))).toEqual([back]);
  expect(wrong(follows(A, 5), stands(A, 'learner', 0, 2, { diskIncarnation: 2 }))).toEqual([]);
});

test('one vote a term, in one incarnation or over a restart', () => {
  const twice = onlyWrong(votes(A, 4, B), votes(A, 4, C));
  expect(twice).toMatchInlineSnapshot(`"Ant voted twice in term 4"`);
  expect(wrong(votes(A, 4, B), votes(A, 4, C, 2))).toEqual([twice]);
  expect(wrong(votes(A, 4, B), votes(A, 4, B), votes(A, 5, C))).toEqual([]);
});

test('what has the same index and term stands behind the same entries', () => {
  const log = logs(A, 1, 3, 2, 777);
  const differ = onlyWrong(log, logs(B, 1, 2, 2, 55), logs(B, 3, 3, 2, 778));
  expect(differ).toMatchInlineSnapshot(`"the logs of Ant and Bee differ before entry 3 of term 2"`);
  expect(wrong(log, commits(B, 3, 2, 778))).toEqual([differ]);
  expect(wrong(log, logs(B, 1, 3, 3, 778))).toEqual([]);
});

test('nobody commits another entry in the place of one, or replaces what it said to be committed', () => {
  expect(onlyWrong(commits(A, 3, 2, 777), commits(B, 3, 3, 778))).toMatchInlineSnapshot(
    `"Ant and Bee have committed different entries up to 3"`,
  );
  const committed = [follows(A, 2), logs(A, 1, 5, 2, 777), commits(A, 4, 2, 776)];
  expect(wrong(...committed, logs(A, 5, 6, 3, 800))).toEqual([]);
  expect(onlyWrong(...committed, logs(A, 4, 4, 3, 801))).toMatchInlineSnapshot(
    `"Ant has replaced entry 4, after it had said that entry 4 is committed"`,
  );
});

test('who comes back has what it had committed, as far as its beginning was heard', () => {
  const committed = commits(A, 5, 2, 777);
  const begins: Recorded = [A, 'members', { voters: `${A} ${B} ${C}`, learners: 0, entriesBefore: 0 }, 2];
  const [kept, lost] = [logs(A, 1, 5, 2, 777, 2), logs(A, 1, 4, 2, 776, 2)];
  const isBack = follows(A, 2, 2);
  expect(wrong(committed, begins, kept, isBack)).toEqual([]);
  const without = onlyWrong(committed, begins, lost, isBack);
  expect(without).toMatchInlineSnapshot(`"Ant came back without entry 5, which it had said to be committed"`);
  expect(wrong(committed, begins, isBack)).toEqual([without]);
  const missed = eventsOf([committed, begins, lost, logs(A, 5, 5, 2, 777, 2), isBack]).toSpliced(3, 1);
  expect(foundIn(missed)).toEqual([]);
});

test('state machines agree after the same entries', () => {
  const agree = [applies(A, 3, 1), applies(B, 4, 2), applies(C, 4, 2)];
  expect(wrong(...agree)).toEqual([]);
  expect(onlyWrong(...agree, applies(C, 3, 2))).toMatchInlineSnapshot(
    `"the state machines of Ant and Cat differ after entry 3"`,
  );
});

test('a contradiction has its witnesses, whatever the order in which several nodes are heard', () => {
  const events = eventsOf([logs(A, 1, 1, 1, 11), commits(A, 1, 1, 11), logs(B, 1, 1, 2, 12), commits(B, 1, 2, 12)]);
  const [, first, , second] = events;
  const rule = 'the committed stays';
  expect(foundIn(events)).toMatchObject([{ rule, events: [first, second] }]);
  const turned = [2, 3, 0, 1].map((at) => events[at]!);
  expect(foundIn(turned)).toMatchObject([{ rule, events: [second, first] }]);
});

test('what is heard late is no step back, and what is no such annotation is passed over', () => {
  const [early, ...rest] = eventsOf([follows(A, 4), follows(A, 5), follows(A, 6, 2)]);
  expect(foundIn([early!, ...rest, early!])).toEqual([]);
  for (const detail of [{ configuration: 7 }, { term: '4' }, { role: null }, { diskIncarnation: 'x' }])
    expect(wrong(leads(A, 4), leads(B, 4, detail))).toEqual([]);
  expect(wrong(leads(A, 4), [B, 'toString', { role: 'leader', term: 4 }])).toEqual([]);
});

test('memory has an end: the oldest statements and groups are forgotten', () => {
  const applied = Array.from({ length: 11 }, (_, i) => applies(A, i + 1, 1));
  const differs = (index: number) =>
    foundIn(eventsOf([...applied, applies(B, index, 2)]), new RaftInvariants(10)).length;
  expect([differs(1), differs(11)]).toEqual([0, 1]);
  const groups = Array.from({ length: MAX_CONFIGURATIONS + 1 }, (_, i) => leads(A, 1, { configuration: `g${i}` }));
  const rivals = (configuration: string) => wrong(...groups, leads(B, 1, { configuration })).length;
  expect([rivals('g0'), rivals('g1')]).toEqual([0, 1]);
});
