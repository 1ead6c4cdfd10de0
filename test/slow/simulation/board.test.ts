import { expect, test } from 'vitest';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { boardScenario } from '#src/simulator/scenarios/board.ts';
import { simulate } from '#src/simulator/scenarios/simulate.ts';

test('acknowledged edits are lost by last write wins, by whichever clock, and by no other rule', () => {
  const lost = new Map<EngineName, number>();
  const counting: typeof boardScenario = {
    ...boardScenario,
    liveness(run) {
      const { board } = run.cluster.members[0]!.protocols;
      for (const [name, { counts }] of board.ledger()) lost.set(name, (lost.get(name) ?? 0) + counts.lost);
      return boardScenario.liveness(run);
    },
  };
  for (let seed = 1; seed <= 6; seed++) expect(simulate(counting, 5, seed).violations, `seed ${seed}`).toEqual([]);

  expect(lost.get('lww')).toBeGreaterThan(0);
  expect(lost.get('lww-hybrid')).toBeGreaterThan(0);
  expect([lost.get('siblings'), lost.get('crdt')]).toEqual([0, 0]);
});
