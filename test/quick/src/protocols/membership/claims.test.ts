import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { Beliefs, retransmitLimit, MIN_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import {
  MAX_HEARD_MS,
  MAX_REFUTATIONS,
  outranks,
  type MemberClaim,
  MAX_ROSTER_CLAIMS,
  membershipSchema,
  UNSIGNED,
  claimToRow,
} from '#src/protocols/membership/messages.ts';
import { MAX_KNOWN_NODES } from '#src/node/room-size.ts';
import { OwnStatus } from '#src/protocols/membership/peer.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_DATAGRAM_BYTES } from '#src/node/wire/lane.ts';
import { encodedBytes } from '#src/node/wire/frame.ts';
import { MAX_PROOF_BYTES } from '#src/node/wire/schema.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [SELF, PEER, OTHER] = [testNodeId(0), testNodeId(1), testNodeId(2)];

const SIGNED = new Uint8Array(MAX_PROOF_BYTES);

function claim(change: Partial<MemberClaim> = {}): MemberClaim {
  return { id: PEER, state: 'alive', incarnation: 1, refutations: 0, proof: UNSIGNED, by: [], heardMs: 0, ...change };
}

/** One node's beliefs, with a clock that the test controls. */
function believer() {
  const clock = { now: 0 };
  const beliefs: Beliefs = new Beliefs(
    SELF,
    new OwnStatus(1, () => SIGNED),
    () => clock.now,
    () => {},
    // The suspected node never replies.
    (member) => beliefs.acceptAccusation(member),
  );
  const state = (id = PEER) => beliefs.roster.get(id)?.state;
  return { beliefs, clock, state };
}

describe('the order of claims', () => {
  test('SWIM-5 a later incarnation, then more refutations, then the worse news', () => {
    const rising = [
      claim({ incarnation: 1, refutations: 0 }),
      claim({ incarnation: 1, refutations: 0, state: 'suspect' }),
      claim({ incarnation: 1, refutations: 0, state: 'dead' }),
      claim({ incarnation: 1, refutations: 0, state: 'left' }),
      claim({ incarnation: 1, refutations: 1 }),
      claim({ incarnation: 1, refutations: 1, state: 'dead' }),
      claim({ incarnation: 2, refutations: 0 }),
      claim({ incarnation: 1, refutations: 0, proof: SIGNED }),
      claim({ incarnation: 1, refutations: 0, proof: SIGNED, state: 'dead' }),
      claim({ incarnation: 1, refutations: 1, proof: SIGNED }),
    ];
    for (const [i, a] of rising.entries()) {
      for (const [j, b] of rising.entries()) expect(outranks(a, b)).toBe(i > j);
    }
  });

  test('SWIM-5 whoever has heard the same claims holds the same, in whichever order and how often', async () => {
    const anyClaim = fc.record({
      state: fc.constantFrom('alive', 'suspect', 'dead', 'left'),
      incarnation: fc.integer({ min: 0, max: 3 }),
      refutations: fc.integer({ min: 0, max: 3 }),
    });
    const heardTwice = fc
      .array(anyClaim, { minLength: 1, maxLength: 8 })
      .chain((claims) =>
        fc.tuple(fc.constant(claims), fc.shuffledSubarray([...claims, ...claims], { minLength: 2 * claims.length })),
      );
    await fc.assert(
      fc.property(heardTwice, (orders) => {
        const [one, two] = orders.map((heard) => {
          const { beliefs } = believer();
          beliefs.linkOpened(PEER);
          for (const each of heard) beliefs.learn(claim(each), OTHER);
          const { state, incarnation, refutations } = beliefs.roster.get(PEER)!;
          return { state, incarnation, refutations };
        });
        expect(one).toEqual(two);
      }),
    );
  });
});

test('SWIM-6 a node contradicts what is bad news of its present incarnation, by a refutation that outranks it', () => {
  const own = new OwnStatus(2, () => SIGNED);
  for (const [refutations, state] of (['suspect', 'dead', 'left'] as const).entries()) {
    const accusation = claim({ state, incarnation: 2, refutations });
    expect(own.refute(accusation)).toBe(true);
    expect(outranks(own, accusation)).toBe(true);
    // The same accusation again, from a node that doesn't know about the refutation yet.
    expect(own.refute(accusation)).toBe(false);
  }
  expect(own.refute(claim({ state: 'dead', incarnation: 1, refutations: 9 }))).toBe(false);
  expect(own.refute(claim({ state: 'alive', incarnation: 2, refutations: 3 }))).toBe(false);
  expect(own.proof).toEqual(UNSIGNED);
  // A forged number doesn't raise its own.
  const forged = claim({ state: 'dead', incarnation: 2, refutations: MAX_REFUTATIONS });
  expect([own.refute(forged), outranks(own, forged), own.refutations]).toEqual([true, true, 3]);
  own.state = 'left';
  expect(own.refute(claim({ state: 'dead', incarnation: 2, refutations: 3, proof: SIGNED }))).toBe(false);
});

describe('what a node makes of a claim', () => {
  test('a suspicion after more refutations is a new one', () => {
    const { beliefs, clock, state } = believer();
    const at = (now: number) => {
      clock.now = now;
      beliefs.checkTimeouts();
      return state();
    };
    beliefs.linkOpened(PEER);
    beliefs.learn(claim({ state: 'suspect', by: [PEER] }), PEER);
    expect(at(MIN_SUSPICION_MS - 1)).toBe('suspect');
    // Its refutation of the first suspicion got lost.
    beliefs.learn(claim({ state: 'suspect', refutations: 1, by: [PEER] }), PEER);
    expect(at(2 * MIN_SUSPICION_MS - 2)).toBe('suspect');
    expect(at(2 * MIN_SUSPICION_MS)).toBe('dead');
  });

  test.each([{ refutations: 1 }, { incarnation: 2 }])(
    'who said %o since then is not buried by an old word of the server',
    (rise) => {
      const { beliefs, state } = believer();
      const member = beliefs.linkOpened(PEER);
      beliefs.learn(claim(), PEER);
      member.serverSawDisconnectAt = 0;
      beliefs.learn(claim(rise), OTHER);
      beliefs.noteSilence(member, 'silent for a while');
      expect(state()).toBe('suspect');
    },
  );

  test.each([
    // In a quiet class, nobody says when a node was last heard.
    ['alive', MAX_HEARD_MS, 'alive'],
    ['dead', MAX_HEARD_MS, 'dead'],
    ['left', MAX_HEARD_MS, 'left'],
  ] as const)('that an unknown node was %s, heard %i ms ago: it is %s', (said, heardMs, held) => {
    const { beliefs, state } = believer();
    beliefs.learn(claim({ state: said, heardMs }), OTHER);
    expect(state()).toBe(held);
  });

  test('in a full roster the dead whom nobody heard for longest make room, and nobody who lives', () => {
    const { beliefs, clock, state } = believer();
    const ids = Array.from({ length: MAX_KNOWN_NODES + 4 }, (_, i) => testNodeId(i + 1));
    const [linked, first, second, third, ...others] = ids as [NodeId, NodeId, NodeId, NodeId];
    const learn = (id: NodeId, change: Partial<MemberClaim> = {}) => {
      beliefs.learn(claim({ id, ...change }), OTHER);
      return state(id);
    };
    beliefs.linkOpened(linked);
    clock.now = 1_000;
    learn(first, { state: 'dead', heardMs: 200 });
    learn(second, { state: 'dead', heardMs: 100 });
    learn(third);
    const late = others.splice(-4);
    for (const id of others) learn(id);
    expect(learn(late[0]!, { heardMs: 300 })).toBeUndefined();
    expect([learn(late[0]!), state(first), state(second)]).toEqual(['alive', undefined, 'dead']);
    expect([learn(late[1]!), learn(late[2]!)]).toEqual(['alive', undefined]);
    // A node with a link displaces one without.
    beliefs.linkOpened(late[3]!);
    expect([state(late[3]), state(linked), state(third)]).toEqual(['alive', 'alive', undefined]);
    expect(beliefs.roster.size).toBe(MAX_KNOWN_NODES);
  });
});

describe('updates', () => {
  test('the accused hears of it with every message, the others a few times', () => {
    const { beliefs } = believer();
    beliefs.linkOpened(PEER);
    beliefs.learn(claim({ state: 'suspect', by: [OTHER] }), OTHER);
    for (let i = 0; i < 50; i++) expect(beliefs.claimsFor(PEER, [])[0]).toMatchObject({ id: PEER, state: 'suspect' });
    for (let i = 0; i < retransmitLimit(2); i++)
      expect(beliefs.claimsFor(OTHER, beliefs.takeUpdates())).toHaveLength(1);
    expect(beliefs.claimsFor(OTHER, beliefs.takeUpdates())).toEqual([]);
  });
});

describe('messages', () => {
  const longest = claim({
    state: 'suspect',
    incarnation: 9_000_000,
    refutations: MAX_REFUTATIONS,
    proof: SIGNED,
    by: [1, 2, 3, 4].map(testNodeId),
    heardMs: 86_399_999.5,
  });
  const ofItself = { incarnation: 9_000_000, refutations: MAX_REFUTATIONS, proof: SIGNED };
  const roster = (claims: readonly MemberClaim[]) => ({
    type: 'roster',
    answer: true,
    ...ofItself,
    claims: claims.map(claimToRow),
  });

  test('a full part of a roster fits a datagram beside the largest vector clock', () => {
    const message = roster(Array(MAX_ROSTER_CLAIMS).fill(longest));
    expect(v.is(membershipSchema, message)).toBe(true);
    // A full vector clock, and the header of a frame.
    expect(encodedBytes(message) + 256 * 17 + 64).toBeLessThan(MAX_DATAGRAM_BYTES);
  });
});
