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

/**
 * The protocol of the lab ‘The last seat’. While the class is split, everybody books one seat in two ways: on the
 * board, which is a CRDT of which each node has a copy, and through `host.tree`, a list of names that Raft replicates.
 */

const reports = {
  ...boardReports,
  /** What this node's board says: the seats that are left, and how many bookings it knows. */
  seatsLeft: v.number(),
  bookingCount: v.number(),
  /** Whether this node's board gave it the seat. It's only reported once the node has tried to book. */
  gotSeatFromBoard: v.boolean(),
  /** The node that has the seat according to Raft, and how long that answer took. */
  owner: v.string(),
  raftWaitMs: v.number(),
};

export type LabTypes = {
  settings: { apart: 'a third of you' | 'everybody' };
  choices: { book: true };
  /** `opening` is the id of the edit that opened the round. `isDone` means that this node won't edit any more. */
  persisted: { opening: string; hasTriedBooking: boolean; hasRaftAnswer: boolean; isDone: boolean };
  services: WithBoard & WithTree;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The split goes on for this long after the last tap: time for a majority to elect a leader, and to answer. */
export const SPLIT_LINGERS_MS: Milliseconds = 4_000;

export const booking: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, tree, persisted } = host;
  const fields = new RoundFields(host);
  const seatsLeft = () => fields.read('crdt', 'counter', 'seats left') ?? 0;

  /** Takes the seat on this node's own board, unless that board already says that it's gone. */
  const bookOnBoard = (): void => {
    if (seatsLeft() > 0) fields.edit({ do: 'increment', key: 'seats left', by: -1 });
    host.report({ gotSeatFromBoard: fields.ownEdits.length > 0 });
  };

  /** Raft numbers all requests in one order, and the lowest number has the seat. So asking again does no harm. */
  const bookThroughRaft = (onOwner: (owner: string) => void): void => {
    tree.create(`${self}-`, { numbered: true, lasting: true }, () =>
      tree.look('', (names) => {
        const requests = names.map((name) => name.split('-') as [node: string, number: string]);
        const [earliest] = requests.sort(([, a], [, b]) => Number(a) - Number(b));
        // If the list is empty, even this node's own request wasn't stored, so it tries again.
        if (earliest) onOwner(earliest[0]);
        else bookThroughRaft(onOwner);
      }),
    );
  };

  const askRaft = (): void => {
    const askedAt = host.monotonic();
    bookThroughRaft((owner) => {
      host.persist({ hasRaftAnswer: true });
      host.report({ owner, raftWaitMs: host.monotonic() - askedAt });
    });
  };

  /** Reports what the board has now. */
  const reportBoard = (): void => {
    host.report({ seatsLeft: seatsLeft(), bookingCount: fields.edits.length });
    host.report({ isDone: persisted.isDone ?? false, fingerprint: fields.fingerprint });
  };

  const finish = (): void => {
    host.persist({ isDone: true });
    reportBoard();
  };

  const waitForRaft = (): void => {
    if (!persisted.hasRaftAnswer) askRaft();
    host.after(SPLIT_LINGERS_MS, finish);
  };

  /** Lets the student book. After a restart, it goes on from where the node was. */
  const write = (): void => {
    if (persisted.hasTriedBooking) return waitForRaft();

    const book = (): void => {
      host.persist({ hasTriedBooking: true });
      bookOnBoard();
      reportBoard();
      waitForRaft();
    };
    // A node also books for a student who doesn't tap, so that both sides of a split always book.
    host.choose('book', [true], book, { withinMs: WRITE_WITHIN_MS, otherwise: () => true });
  };

  return playOnBoard(host, {
    open: () => fields.open({ do: 'increment', key: 'seats left', by: 1 }),
    onBegun: () => host.report({ hasBegun: true }),
    write,
    count: fields.ifChanged(reportBoard),
  });
}
