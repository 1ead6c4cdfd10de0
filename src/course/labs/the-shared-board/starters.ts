import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // An overwritten 'set' (of the captain's name) counts as a lost edit, although a register can only keep one value.
  plantedBug: {
    file: 'sharing.ts',
    original: "fate === 'lost' && edit.action.do !== 'set'",
    replacement: "fate === 'lost'",
  },
  stubBodies: {
    'sharing.ts': {
      countLosses: `
    const setupEditId = persisted.setupEditId as EditId;
    const losses: LossesByEngine = { lww: null, siblings: null, crdt: null, yjs: null, automerge: null };
    let [editCount, ownLostCount] = [0, 0];
    // The board merges in several ways at once. For each way, the ledger has a list of all edits.
    for (const [engine, { entries }] of board.ledger()) {
      // 1. Count the edits that are gone: their fate is 'lost'. For now, you count all of them.
      //    Leave out captains, where edit.action.do is 'set': to choose one of several isn't a loss.
      // 2. Leave out edits from before this round: there, hasSeenId(edit.seen, setupEditId) is false.
      if (engine in losses) losses[engine as keyof LossesByEngine] = entries.length;
      editCount = entries.length;
      // 3. For 'lww', where the last write wins, also count your own lost edits in ownLostCount. An edit
      //    is yours if edit.author.node === self.
    }
    const fingerprints = board.engineNames.map((name) => boardFingerprint(board.engine(name)!.engine.value()));
    host.report({ editCount, ownLostCount, fingerprints });
    host.report(losses);
  `,
    },
  },
} satisfies Starters;
