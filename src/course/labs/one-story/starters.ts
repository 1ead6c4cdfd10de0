import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the counting of lost edits themselves. */
export default {
  // Everything that nobody erased counts as lost, even if it's still there.
  plantedBug: { file: 'typing.ts', original: "fate === 'lost'", replacement: "fate !== 'superseded'" },
  stubBodies: {
    'typing.ts': {
      ownLostIn: `
    // An engine is one way to merge the board's edits. Its ledger says what became of each edit.
    const { entries } = board.ledger().get(engine)!;
    // 1. Only return edits whose fate is 'lost'. For now, you return all of them.
    // 2. Only return your own, where edit.author.node === self.
    // 3. The board may have other fields. The story's key, in edit.action.key, is roundBoard.keyOf('story').
    return entries.map(({ edit }) => edit);
  `,
    },
  },
} satisfies Starters;
