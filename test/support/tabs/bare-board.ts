import type { RoomConnection } from '#client/session/connection/room-connection.ts';
import { reportKnownEdits } from '#client/session/student/board/tab-board.ts';
import { Node } from '#src/node/runtime/node.ts';
import type { EventBody } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { type Board, boardProtocolOf } from '#src/protocols/board/board.ts';
import type { WireBatch } from '#src/protocols/gossip/messages.ts';
import { actionOf } from '#src/protocols/list/moves.ts';
import { SharedList } from '#src/protocols/list/shared-list.ts';
import { YjsList } from '#src/protocols/list/yjs-list.ts';

/**
 * A bare peer's real board in the live class, so the teacher's page gets real reports and signed edits. To spare the
 * machine, it's handed the others' batches, checks no signature, and only runs its engines for its own edit.
 */
export class BareBoard {
  readonly #connection: RoomConnection;
  readonly #node: Node;
  readonly #board: Board;

  constructor(connection: RoomConnection, record: (happening: EventBody) => void) {
    const { mesh, identityHolder, timers, code, roomState } = connection;
    this.#connection = connection;
    this.#node = new Node({
      transport: { self: mesh.self, neighbours: () => [], send: () => 'no-link' },
      incarnation: 1,
      room: code,
      signer: {
        sign: (text) => identityHolder.sign(text),
        hasSigned: () => true,
        authenticate: () => new Uint8Array(),
        hasAuthenticated: () => false,
      },
      monotonic: () => timers.now(),
      wallClock: Date.now,
      trueTime: Date.now,
      random: Math.random,
      wakeAt: (moment) => void (moment !== null && timers.after(moment - timers.now(), () => this.#node.wake())),
      // The peer stamps its events itself.
      trace: ({ sequence: _sequence, lamport: _lamport, vector: _vector, ...happening }) => record(happening),
    });
    this.#board = this.#node.add(boardProtocolOf([]));
    this.#board.telemetry.recordsArrivals = true;
    this.#board.advanceToEdition(roomState.choices.boardEdition);
    this.#node.start();
    reportKnownEdits(this.#board, this.#node, connection);
  }

  add(): WireBatch {
    const board = this.#board;
    const list = new SharedList(board.records, board.self);
    list.useLibraries((name) => (name === 'yjs' ? (self) => new YjsList(self) : undefined));
    while (!list.catchUp());
    this.#node.step(() => board.edit(actionOf({ kind: 'on', name: 'tent' }), undefined, (edit) => list.write(edit)));
    return board.gossip.log.at(-1)!.wire;
  }

  hear(batch: WireBatch): void {
    this.#node.step(() =>
      this.#board.receive(batch.node, { type: 'push', edition: this.#board.edition, batches: [batch] }),
    );
  }

  answer(observer: NodeId, frame: Uint8Array): void {
    const reply = (answer: Uint8Array) => this.#connection.mesh.link(observer)?.send(answer, 'stream');
    this.#node.step(() => this.#board.telemetry.answerObserver(observer, frame, reply));
  }
}
