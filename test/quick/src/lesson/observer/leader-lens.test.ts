import { expect, test } from 'vitest';
import { leaderLens } from '#src/lesson/observer/live/leader-lens.ts';
import type { LiveFacts } from '#src/lesson/observer/live/live-facts.ts';
import type { ElectionPanel, Winner } from '#src/lesson/observer/live/live-view.ts';
import type { Standing } from '#src/protocols/raft/grid/standing.ts';
import { textOf } from '#src/room/slides/words.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

/** The moments of an election that are too rare to wait for in a virtual class. */

const [A, B] = [testNodeId(0), testNodeId(1)];

/** The nodes are A, B, C and so on, partition by partition. */
function lensOf(partitions: readonly Partial<Standing>[][], winners: readonly Partial<Winner>[] = []) {
  const usual = { epoch: 0, voterCount: 5, role: 'follower', term: 2, leader: null, votedFor: null, via: null };
  const standings = new Map(partitions.flat().map((each, seat) => [testNodeId(seat), each]));
  const ids = [...standings.keys()];
  const facts = {
    now: 0,
    activity: { seats: [], election: { hopMs: 450, crossingMs: 900 } },
    partitions: partitions.map((members) => ids.filter((id) => members.includes(standings.get(id)!))),
    winners,
    standingOf: (id: typeof A) => ({
      at: 0,
      standing: { ...usual, voteCount: 0, timeoutMs: 9_000, ...standings.get(id) },
    }),
  } as unknown as LiveFacts;
  const { says, panel } = leaderLens(facts);
  return { sentence: textOf(says, (id) => 'ABCDE'[ids.indexOf(id)]!), ...(panel as ElectionPanel) };
}

const candidate = (votedFor: typeof A) => ({ role: 'candidate', votedFor, voteCount: 1 }) as const;

test('a vote is only split once no candidate can get a quorum', () => {
  const rivals = [candidate(A), candidate(B), { votedFor: A }];
  expect(lensOf([[...rivals, {}]]).sentence).toMatch('2 candidates timed out at about the same time');
  expect(lensOf([[...rivals, { votedFor: B, timeoutMs: 3_000 }]])).toMatchObject({
    sentence: 'A split vote: no candidate of term 2 can get a quorum of 3. D’s election timeout runs out next.',
    camps: [{ tone: 'blue' }, { tone: 'pink' }],
  });
});

test('a candidate only has the votes that have reached it', () => {
  expect(
    lensOf([[{ ...candidate(A), voteCount: 2 }, { votedFor: A }, { votedFor: A }, { votedFor: A }]]),
  ).toMatchObject({
    sentence: 'A timed out, and asks for votes in term 2. It has 2, and needs a quorum of 3.',
    camps: [{ count: 4, arrivedCount: 2 }],
  });
});

test('if the sides count different voters, the lens says so, and no number passes for everybody’s', () => {
  const later = () => ({ epoch: 1, voterCount: 6 });
  expect(
    lensOf([
      [later(), later(), later()],
      [{}, {}],
    ]),
  ).toMatchObject({
    sentence: 'No partition has a quorum of its voters, so nobody can be elected.',
    note: 'different voters',
  });
});

test('the lens says why the same leader has a higher term', () => {
  const following = Array.from({ length: 4 }, () => ({ leader: A }));
  const noteAfter = (epoch: number) =>
    lensOf(
      [[{ role: 'leader', leader: A }, ...following]],
      [
        { id: A, epoch: 0, term: 1 },
        { id: A, epoch, term: 2 },
      ],
    ).note;
  expect([noteAfter(0), noteAfter(1)]).toEqual(['elected again', 'voters changed']);
});

test('learners who are about to hear of their vote aren’t taken for sleepers', () => {
  const learner = () => ({ role: 'learner', voterCount: 2 }) as const;
  expect(lensOf([[{ epoch: 1 }, { epoch: 1 }, learner(), learner(), learner()]]).sentence).not.toMatch('Nobody');
});

test('of two leaders who are cut off, the lens names the later one', () => {
  const first = [
    { role: 'leader', leader: A, term: 1, voterCount: 7 },
    { leader: A, term: 1, voterCount: 7 },
  ] as const;
  const rest = Array.from({ length: 4 }, () => ({ voterCount: 7 }));
  expect(lensOf([[...first], [{ role: 'leader', voterCount: 7 }], rest]).sentence).toMatch('cut off C, the leader');
});
