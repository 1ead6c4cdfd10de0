import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL_ENGINES, BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import { copyEdits } from '../../../../support/merge/copy-edits.ts';
import { anyWords, KNOWN_WORDS, writingOf } from '../../../../support/merge/any-text.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { tries } from '../../../../support/tries.ts';
import { at, indexesOf, reload } from '../../../../support/simulated/clusters.ts';
import { boardCluster, write } from '../../../../support/simulated/board-cluster.ts';

test('any string reaches a classmate, the disk and an observer as it was written, in all nine engines', async () => {
  const engines = BOARD_ENGINES.map((name) => EVERY_ENGINE[name]);
  await fc.assert(
    fc.property(anyWords, (words) => {
      const { actions, board } = writingOf(words);
      const cluster = boardCluster(2, engines);
      for (const [nth, action] of actions.entries()) {
        write(cluster, nth % 2, action);
        cluster.time.runFor(500);
      }
      reload(cluster, 0);
      for (const index of indexesOf(cluster))
        for (const name of BOARD_ENGINES) expect(at(cluster, index).engine(name)!.engine.value(), name).toEqual(board);

      const watched = new WatchedBoards();
      copyEdits([at(cluster, 0)], watched);
      for (const name of ALL_ENGINES) {
        const played = replay(EVERY_ENGINE[name], watched.edition(0).edits);
        expect(played.read().engine.value(), name).toEqual(board);
        played.dispose();
      }
    }),
    { numRuns: KNOWN_WORDS.length + tries(4, 200), examples: KNOWN_WORDS.map((words) => [words]) },
  );
});
