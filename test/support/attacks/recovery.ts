import { expect, test } from 'vitest';
import { sample } from '../sample.ts';
import { AttackedClass, POSITIONS, type Position } from './attacked-class.ts';
import type { Extreme } from './extremes.ts';

interface Campaign {
  /** Each group meets a fresh class. Smaller groups take longer, but one lie can't hide what another does. */
  readonly groupOf: (extreme: Extreme) => string;
  /** How many of the four honest nodes hear the lies. */
  readonly victims: number;
}

/** Adds tests for every protocol of a tab, and the groups of its extreme messages. */
export function testRecovery({ groupOf, victims }: Campaign): void {
  const { liars, ids } = new AttackedClass('a follower');
  for (const liar of liars) {
    const protocol = liar.definition.name;
    // Only the store treats its nodes differently.
    const positions: readonly Position[] = protocol === 'election' ? POSITIONS : ['a follower'];
    const typeByGroup = new Map(liar.extremes(ids).map((extreme) => [groupOf(extreme), extreme.type]));
    const cases = [...typeByGroup.keys()].flatMap((group) => positions.map((position) => [group, position] as const));

    test.for(sample(cases, ([group, position]) => [typeByGroup.get(group)!, position]))(
      `a class recovers from ${protocol} (%s), sent by a node that is %s`,
      ([group, position]) => {
        const room = new AttackedClass(position);
        const extremes = room
          .liar(protocol)
          .extremes(room.ids)
          .filter((extreme) => groupOf(extreme) === group);
        room.attack(protocol, extremes, victims);
        expect(room.liar(protocol).sent, 'lies that fitted the schema').toBeGreaterThan(0);
        room.removeHostile();
        expect(room.problems(), 'after the removal').toEqual([]);
        room.reloadLeader();
        expect(room.problems(), 'after the leader has reloaded').toEqual([]);
        expect(room.playsLab(), 'a lab comes to its result').toBe(true);
      },
    );
  }
}
