import * as v from 'valibot';
import { boardMessages as messages, playOnBoard, WRITE_WITHIN_MS } from '../../../lesson/lab-kit/board-round.ts';
import type { LabHost, LabProtocol, Messages, Player, Reported } from '../../../lesson/lab-kit/lab.ts';
import { type BoardAction, type EditId, knowsId, MAX_POSITION } from '../../../protocols/merge/edit.ts';
import { stateMark } from '../../../protocols/board/tally.ts';
import type { WithBoard } from '../../../lesson/lab-kit/services.ts';

/** How many edits one engine has lost. Null if this board doesn’t have the engine. */
const lost = v.nullable(v.number());
const lostBy = { lww: lost, siblings: lost, crdt: lost, yjs: lost, automerge: lost };
type LostBy = Reported<typeof lostBy>;

const SNACKS = ['apples', 'bread', 'cake', 'dates', 'grapes', 'nuts'];

const reports = {
  hasBegun: v.boolean(),
  /** Of the three edits that it was asked for: how many it has made or let pass, and how many it has made. */
  written: v.number(),
  made: v.number(),
  /** The edits of this round that its board knows, and a fingerprint of what each engine shows. */
  edits: v.number(),
  shows: v.array(v.string()),
  /** How many of its own edits are lost if the last write wins. */
  ownLost: v.number(),
  /** The snack that it added, if any, and whether that is one of them. */
  snack: v.nullable(v.picklist(SNACKS)),
  isSnackLost: v.boolean(),
  ...lostBy,
};

export type LabTypes = {
  settings: { apart: 'two sides' | 'everybody' };
  /** Null if the student lets it pass. */
  choices: { captain: string | null; snack: string | null; goal: true | null };
  persisted: { opening: string; wrote: readonly string[]; made: number };
  services: WithBoard;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** Each student gets two options, which fit on a phone. Neighbours get different ones, so they disagree. */
const CAPTAINS = ['Ada', 'Ben', 'Leo', 'Mia', 'Noor', 'Tom'];
const offered = (all: readonly string[], place: number) => [0, 1].map((i) => all[(2 * place + i) % all.length]!);

/** Everyone edits one board, which spreads edits by itself. This protocol says when to write, and counts. */
export const sharing: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  recovers: true,

  create,
};

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { board, self, group, persisted } = host;
  const [captains, snacks] = [CAPTAINS, SNACKS].map((all) => offered(all, group.indexOf(self)));

  /** Asks for each of the three edits once, even if the page is reloaded in between. */
  const write = (): void => {
    const choose = <Q extends keyof LabTypes['choices']>(
      question: Q,
      from: readonly LabTypes['choices'][Q][],
      edit: (choice: NonNullable<LabTypes['choices'][Q]>) => BoardAction,
    ): void => {
      if (persisted.wrote?.includes(question)) return;
      const done = (choice: LabTypes['choices'][Q]): void => {
        if (choice !== null) board.edit(edit(choice));
        const made = (persisted.made ?? 0) + (choice === null ? 0 : 1);
        const wrote = [...(persisted.wrote ?? []), question];
        host.persist({ wrote, made });
        host.report({ written: wrote.length, made });
      };
      host.choose(question, from, done, { withinMs: WRITE_WITHIN_MS, otherwise: () => null });
    };
    choose('captain', captains!, (value) => ({ do: 'set', key: 'captain', value }));
    choose('snack', snacks!, (item) => ({ do: 'insert', key: 'snacks', position: MAX_POSITION, item }));
    choose('goal', [true], () => ({ do: 'increment', key: 'goals', by: 1 }));
  };

  const count = (): void => {
    const opening = persisted.opening as EditId;
    const lost: LostBy = { lww: null, siblings: null, crdt: null, yjs: null, automerge: null };
    let [edits, ownLost] = [0, 0];
    let snack: string | null = null;
    let isSnackLost = false;
    for (const [engine, { entries }] of board.ledger()) {
      const ofRound = entries.filter(({ edit }) => knowsId(edit.seen, opening));
      // Of two captains, a register has to choose one. That isn't counted as a loss.
      const gone = ofRound.filter(({ fate, edit }) => fate === 'lost' && edit.action.do !== 'set');
      if (engine in lost) lost[engine as keyof LostBy] = gone.length;
      edits = ofRound.length;
      if (engine !== 'lww') continue;
      ownLost = gone.filter(({ edit }) => edit.author.node === self).length;
      for (const { edit, fate } of ofRound) {
        const { author, action } = edit;
        if (author.node !== self || action.do !== 'insert' || action.key !== 'snacks') continue;
        const name = SNACKS.find((each) => each === action.item);
        if (name) [snack, isSnackLost] = [name, fate === 'lost'];
      }
    }
    const shows = board.engineNames.map((name) => stateMark(board.engine(name)!.engine.value()));
    const { lww, siblings, crdt, yjs, automerge } = lost;
    host.report({ edits, ownLost, snack, isSnackLost, shows });
    host.report({ lww, siblings, crdt, yjs, automerge });
  };

  return playOnBoard(host, {
    // Later edits only count if their authors had seen this one.
    open: () => board.edit({ do: 'set', key: 'captain', value: 'nobody yet' }).edit,
    begun: () => host.report({ hasBegun: true }),
    write,
    count,
  });
}
