import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A captain counts as lost, although the register has only chosen another.
  bug: { file: 'sharing.ts', was: "fate === 'lost' && edit.action.do !== 'set'", is: "fate === 'lost'" },
  empty: {
    'sharing.ts': {
      count: `
    const opening = persisted.opening as EditId;
    const lost: LostBy = { lww: null, siblings: null, crdt: null, yjs: null, automerge: null };
    let [edits, ownLost] = [0, 0];
    // The board merges in several ways at once. For each way, the ledger has a list of all edits.
    for (const [engine, { entries }] of board.ledger()) {
      // 1. Count the edits that are gone: their fate is 'lost'. For now, you count all of them.
      //    Leave out captains, where edit.action.do is 'set': a register that keeps one has only chosen.
      // 2. Leave out edits from before this round: there, knowsId(edit.seen, opening) is false.
      if (engine in lost) lost[engine as keyof LostBy] = entries.length;
      edits = entries.length;
      // 3. For 'lww', where the last write wins, also count your own lost edits in ownLost. An edit
      //    is yours if edit.author.node === self.
    }
    const shows = board.engineNames.map((name) => stateMark(board.engine(name)!.engine.value()));
    host.report({ edits, ownLost, shows });
    host.report(lost);
  `,
    },
  },
} satisfies Starters;
