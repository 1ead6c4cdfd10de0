import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type MergeResult, mergeResultOf, Replay } from '#src/protocols/merge/comparison/replay.ts';
import { type BoardAction, editIdOf, isRemoval } from '#src/protocols/merge/edit.ts';
import { type BoardEngineName, BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Board } from '#src/protocols/board/board.ts';
import { add } from '../../../../support/merge/actions.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { anyAction } from '../../../../support/merge/merge-session.ts';
import { tries } from '../../../../support/tries.ts';
import { at, indexesOf, reload, split } from '../../../../support/simulated/clusters.ts';
import { boardCluster, write } from '../../../../support/simulated/board-cluster.ts';

const NODES = 4;
const factoriesOf = (names: readonly BoardEngineName[]) => names.map((name) => EVERY_ENGINE[name]);

/** Four boards that run these engines, through a split and a restart, with clocks that are seconds and minutes apart. */
function lesson(seed: number, names: readonly BoardEngineName[], actions: readonly BoardAction[]): Board[] {
  const cluster = boardCluster(NODES, factoriesOf(names), { seed });
  const random = new Random(seed);
  const setClock = (index: number) =>
    cluster.members[index]!.wallClock.setOffset(1e9 + [0, 5e3, 59e3, 61e3, -7e3][random.below(5)]!);
  for (const index of indexesOf(cluster)) setClock(index);
  for (const [nth, action] of actions.entries()) {
    if (nth === 10) split(cluster, [0, 1], 'cut');
    if (nth === 15) setClock(random.below(NODES));
    if (nth === 20) reload(cluster, 0);
    if (nth === 30) cluster.setRules([]);
    write(cluster, random.below(NODES), action);
    cluster.time.runFor(random.below(3) * 8);
  }
  cluster.time.runFor(5_000);
  return indexesOf(cluster).map((index) => at(cluster, index));
}

function rowOf({ engine, ledgerKeeper }: MergeResult) {
  const { entries } = ledgerKeeper.ledger(engine.fields());
  const fates = entries.map(({ edit, fate, cause }) => [editIdOf(edit), fate, cause && editIdOf(cause)]);
  return { value: engine.value(), conflicts: engine.conflicts(), fates };
}

function expectReplayToEqual(board: Board, name: BoardEngineName): void {
  const running = board.engine(name)!;
  const replay = new Replay(EVERY_ENGINE[name]);
  for (const { edit, hybridTime } of board.records) replay.add(edit, hybridTime);
  expect(rowOf(replay.read())).toEqual(rowOf(mergeResultOf(running, board.records)));
  const [{ stateBytes, ...costs }, expected] = [replay.costsAt(board.self), running.costs];
  expect(expected).toMatchObject(costs);
  // Automerge saves changes in the order in which it got them, and a message's edits of texts come last.
  expect(Math.abs(stateBytes / expected.stateBytes - 1)).toBeLessThanOrEqual(name === 'automerge' ? 0.03 : 0);
  replay.dispose();
}

const seeds = Array.from({ length: tries(4, 100) }, (_, nth) => nth + 1);

test.each(seeds)('a replay of the log is what an engine does at each node, with its costs: seed %i', async (seed) => {
  const names = BOARD_ENGINES.filter((name) => name !== 'lww-hybrid');
  const boards = lesson(seed, names, await fc.sample(anyAction(), { numRuns: 40, seed }));
  for (const name of names) expectReplayToEqual(boards[seed % NODES]!, name);
});

// A board's hybrid clock also counts an edit that changes nothing, and an engine's own clock doesn't.
test.each(seeds)('so is a replay with hybrid clocks, if every edit changes something: seed %i', async (seed) => {
  const effective = anyAction().filter((action) => !isRemoval(action) && action.do !== 'move');
  const boards = lesson(seed, ['lww-hybrid'], await fc.sample(effective, { numRuns: 40, seed }));
  expectReplayToEqual(boards[seed % NODES]!, 'lww-hybrid');
});

test('an engine that a board takes up later has what the others have written in it, and can write', () => {
  const [few, more] = [factoriesOf(['lww']), factoriesOf(['lww', 'yjs'])];
  const cluster = boardCluster(2, more);
  const addItem = (index: number, item: string) => {
    write(cluster, index, add(item));
    cluster.time.runFor(200);
  };
  const late = at(cluster, 1);
  addItem(1, 'a');
  late.useEngines(few);
  addItem(0, 'b');
  expect(late.engineNames).toEqual(['lww']);
  late.useEngines(more);
  addItem(1, 'c');
  for (const index of indexesOf(cluster)) {
    const board = at(cluster, index);
    expect(board.engine('yjs')!.engine.value().set.get('k')).toEqual(['a', 'b', 'c']);
    expect(board.ledger().get('yjs')!.counts.visible).toBe(3);
  }
});
