import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write the counting of lost edits themselves. `bug` plants one mistake in `typing.ts`
 * by replacing a piece of its text. `empty` replaces the bodies of the named functions with stubs.
 */
export default {
  // Everything that nobody erased counts as lost, even if it's still there.
  bug: { file: 'typing.ts', was: "fate === 'lost'", is: "fate !== 'superseded'" },
  empty: {
    'typing.ts': {
      ownLostIn: `
    // An engine is one way to merge the board's edits. Its ledger says what became of each edit.
    const { entries } = board.ledger().get(engine)!;
    // 1. Only return edits whose fate is 'lost'. For now, you return all of them.
    // 2. Only return your own, where edit.author.node === self.
    // 3. The board may have other fields. The story's key, in edit.action.key, is fields.keyOf('story').
    return entries.map(({ edit }) => edit);
  `,
    },
  },
} satisfies Starters;
