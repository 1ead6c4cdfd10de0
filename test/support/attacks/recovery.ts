import { expect, test } from 'vitest';
import { sample } from '../sample.ts';
import {
  attack,
  attackedCluster,
  extremesFor,
  liarsOf,
  playsLab,
  POSITIONS,
  type Position,
  problemsOf,
  reloadLeader,
  removeHostile,
} from './attacked-cluster.ts';
import type { Extreme } from './extremes.ts';

interface Campaign {
  /** Each group meets a fresh class. Smaller groups take longer, but one lie can't hide what another does. */
  readonly groupOf: (extreme: Extreme) => string;
  /** How many of the four honest nodes hear the lies. */
  readonly victims: number;
}

/** Adds tests for every protocol of a tab, and the groups of its extreme messages. */
export function testRecovery({ groupOf, victims }: Campaign): void {
  const example = attackedCluster('a follower');
  for (const [nth, exampleLiar] of liarsOf(example).entries()) {
    const protocol = exampleLiar.definition.name;
    // Only the store treats its nodes differently.
    const positions: readonly Position[] = protocol === 'raft' ? POSITIONS : ['a follower'];
    const typeByGroup = new Map(extremesFor(example, exampleLiar).map((extreme) => [groupOf(extreme), extreme.type]));
    const cases = [...typeByGroup.keys()].flatMap((group) => positions.map((position) => [group, position] as const));

    test.for(sample(cases, ([group, position]) => [typeByGroup.get(group)!, position]))(
      `a class recovers from ${protocol} (%s), sent by a node that is %s`,
      ([group, position]) => {
        const cluster = attackedCluster(position);
        const liar = liarsOf(cluster)[nth]!;
        const extremes = extremesFor(cluster, liar).filter((extreme) => groupOf(extreme) === group);
        attack(cluster, liar, extremes, victims);
        expect(liar.sent, 'lies that fitted the schema').toBeGreaterThan(0);
        removeHostile(cluster);
        expect(problemsOf(cluster), 'after the removal').toEqual([]);
        reloadLeader(cluster);
        expect(problemsOf(cluster), 'after the leader has reloaded').toEqual([]);
        expect(playsLab(cluster), 'a lab comes to its result').toBe(true);
      },
    );
  }
}
