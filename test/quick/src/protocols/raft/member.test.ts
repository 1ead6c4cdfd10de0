import { expect, test } from 'vitest';
import { DELAY_MS } from '../../../../support/simulated/ranked-class.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

/** `raft.test.ts` shows that Raft asks for its state to be saved. This shows that a member's disk really gets it. */

test('RAFT-2 a member that has crashed after its vote gives no other candidate of that term another', () => {
  const room = new StoreClass();
  const leader = room.leader!;
  const [voter, first, second] = room.ranks.filter((rank) => rank !== leader) as [number, number, number];
  const term = room.of(leader).elections.state().term + 1;
  room.crash(leader);

  /** The voter restarts first, so it only has its disk. Undefined if it doesn't answer. */
  function isGrantedTo(candidate: number): boolean | undefined {
    room.crash(voter);
    room.restart(voter);
    let isGranted: boolean | undefined;
    const request = { what: 'vote', term, lastIndex: 1_000, lastTerm: term - 1 } as const;
    room.step(candidate, ({ elections }) => elections.rpc.ask(room.id(voter), request, ({ yes }) => (isGranted = yes)));
    room.runFor(4 * DELAY_MS);
    return isGranted;
  }

  expect([first, second, first].map(isGrantedTo)).toEqual([true, false, true]);
});
