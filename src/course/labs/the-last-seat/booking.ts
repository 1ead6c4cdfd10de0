import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  boardMessages as messages,
  boardReports,
  playOnBoard,
  RoundFields,
  WRITE_WITHIN_MS,
} from '../../../lesson/lab-kit/board-round.ts';
import type { LabHost, LabProtocol, Messages, Player, Reported } from '../../../lesson/lab-kit/lab.ts';
import type { WithBoard, WithTree } from '../../../lesson/lab-kit/services.ts';

const reports = {
  ...boardReports,
  /** What its board says: the seats that are left, and the bookings that it knows. */
  seatsLeft: v.number(),
  sold: v.number(),
  /** Whether its board gave it the seat. It's only reported once it has asked. */
  gotFromBoard: v.boolean(),
  /** The node that has the seat according to Raft, and how long that answer took. */
  owner: v.string(),
  waitedMs: v.number(),
};

export type LabTypes = {
  settings: { apart: 'a third of you' | 'everybody' };
  choices: { book: true };
  persisted: { opening: string; hasAsked: boolean; hasAnswer: boolean; isDone: boolean };
  services: WithBoard & WithTree;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The split goes on for this long after the last tap: time for a majority to elect a leader, and to answer. */
export const STAY_APART_MS: Milliseconds = 4_000;

/** Each tap books twice: on the node's own board, and through the class's Raft. */
export const booking: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, tree, persisted } = host;
  const fields = new RoundFields(host);
  const seatsLeft = () => fields.read('crdt', 'counter', 'seats left') ?? 0;

  /** Takes the seat on this node's own board, unless that board already says that it's gone. */
  const bookOnBoard = (): void => {
    if (seatsLeft() > 0) fields.edit({ do: 'increment', key: 'seats left', by: -1 });
    host.report({ gotFromBoard: fields.ownEdits.length > 0 });
  };

  /** Raft numbers all requests in one order, and the lowest number has the seat. So asking again does no harm. */
  const bookThroughRaft = (onOwner: (owner: string) => void): void => {
    tree.create(`${self}-`, { numbered: true, lasting: true }, () =>
      tree.look('', (names) => {
        const requests = names.map((name) => name.split('-') as [node: string, number: string]);
        const [first] = requests.sort(([, a], [, b]) => Number(a) - Number(b));
        // Without any request, not even its own was stored.
        if (first) onOwner(first[0]);
        else bookThroughRaft(onOwner);
      }),
    );
  };

  const askRaft = (): void => {
    const askedAt = host.monotonic();
    bookThroughRaft((owner) => {
      host.persist({ hasAnswer: true });
      host.report({ owner, waitedMs: host.monotonic() - askedAt });
    });
  };

  /** Reports what the board has now. */
  const count = (): void => {
    host.report({ seatsLeft: seatsLeft(), sold: fields.edits.length });
    host.report({ isDone: persisted.isDone ?? false, has: fields.mark });
  };

  const finish = (): void => {
    host.persist({ isDone: true });
    count();
  };

  const waitForRaft = (): void => {
    if (!persisted.hasAnswer) askRaft();
    host.after(STAY_APART_MS, finish);
  };

  const write = (): void => {
    if (persisted.hasAsked) return waitForRaft();

    const book = (): void => {
      host.persist({ hasAsked: true });
      bookOnBoard();
      count();
      waitForRaft();
    };
    // Everybody wants the seat, so a node also books for a student who doesn't tap. Then both sides of a split do.
    host.choose('book', [true], book, { withinMs: WRITE_WITHIN_MS, otherwise: () => true });
  };

  return playOnBoard(host, {
    open: () => fields.open({ do: 'increment', key: 'seats left', by: 1 }),
    begun: () => host.report({ hasBegun: true }),
    write,
    count: fields.ifChanged(count),
  });
}
