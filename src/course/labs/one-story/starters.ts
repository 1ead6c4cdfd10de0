import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Everything that nobody erased counts as lost, even if it's still there.
  bug: { file: 'typing.ts', was: "fate === 'lost'", is: "fate !== 'superseded'" },
  empty: {
    'typing.ts': {
      ownLostIn: `
    // The engine's ledger has an entry for every edit on the board.
    const { entries } = board.ledger().get(engine)!;
    // 1. Only return edits whose fate is 'lost'. For now, you return all of them.
    // 2. Only return your own, where edit.author.node === self.
    // 3. The board may have other fields. The story's key, in edit.action.key, is fields.keyOf('story').
    return entries.map(({ edit }) => edit);
  `,
    },
  },
} satisfies Starters;
