import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL_ENGINES, BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import { copyEdits } from '../../../../support/merge/copy-edits.ts';
import { anyWords, KNOWN_WORDS, writingOf } from '../../../../support/merge/any-text.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { RankedClass } from '../../../../support/simulated/ranked-class.ts';
import { tries } from '../../../../support/tries.ts';

test('BOARD-19 any string reaches a classmate, the disk and an observer as it was written, in all nine engines', async () => {
  const definition = boardProtocolOf(BOARD_ENGINES.map((name) => EVERY_ENGINE[name]));
  await fc.assert(
    fc.property(anyWords, (words) => {
      const { actions, board } = writingOf(words);
      const mesh = new RankedClass<Board>({ nodes: 2, protocols: (node) => node.add(definition) });
      for (const [nth, action] of actions.entries()) {
        mesh.step(nth % 2, (own) => own.edit(action));
        mesh.runFor(500);
      }
      mesh.crash(0);
      mesh.restart(0);
      for (const rank of mesh.ranks)
        for (const name of BOARD_ENGINES)
          expect(mesh.machine(rank).protocols.engine(name)!.engine.value(), name).toEqual(board);

      const watched = new WatchedBoards();
      copyEdits([mesh.machine(0).protocols], watched);
      for (const name of ALL_ENGINES) {
        const played = replay(EVERY_ENGINE[name], watched.edition(0).edits);
        expect(played.read().engine.value(), name).toEqual(board);
        played.dispose();
      }
    }),
    { numRuns: KNOWN_WORDS.length + tries(4, 200), examples: KNOWN_WORDS.map((words) => [words]) },
  );
});
