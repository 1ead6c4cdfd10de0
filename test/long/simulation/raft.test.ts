import { expect, test } from 'vitest';
import { raftScenario } from '#src/simulator/scenarios/raft.ts';
import { simulate } from '#src/simulator/scenarios/simulate.ts';

/** A crash in the middle of a command is rare, but every kind of command must have one in some seed. */
const MIN_SEEDS = 8;
const MAX_SEEDS = 32;

test('clients of a store on a log meet every command and every outcome, and all is as one machine would have it', () => {
  const met = new Set<string>();
  const recorded = new Set<string>();
  const watched: typeof raftScenario = {
    ...raftScenario,
    watch() {
      const watcher = raftScenario.watch!();
      return {
        add(event) {
          if (event.type === 'annotation' && event.protocol === 'raft') recorded.add(event.kind);
          return watcher.add(event);
        },
      };
    },
  };
  const all = ['cas', 'delete', 'read', 'write'].flatMap((kind) => [`${kind} ok`, `${kind} unknown`]);
  const wanted = [...all, 'cas fail'].sort();
  for (let seed = 0; seed < MIN_SEEDS || (seed < MAX_SEEDS && met.size < wanted.length); seed++) {
    const { history, violations } = simulate(watched, 5, seed);
    for (const { action, outcome } of history) met.add(`${action.kind} ${outcome}`);
    expect(violations).toEqual([]);
    const finals = history.filter(
      ({ action, outcome }) => action.kind === 'write' && action.value!.startsWith('final') && outcome === 'ok',
    );
    expect(finals).toHaveLength(5);
  }
  expect([...met].sort()).toEqual(wanted);
  // The members record everything that the invariants read.
  const read = ['role', 'vote', 'log', 'committed', 'loaded'];
  expect([...recorded]).toEqual(expect.arrayContaining(read));
});
