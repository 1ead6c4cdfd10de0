import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { signedText } from '#src/node/runtime/environment.ts';
import { isBoardReport } from '#src/protocols/board/annotations.ts';
import { BoardReader } from '#src/protocols/board/reader.ts';
import { addRecordedText, recordedTextsOf } from '#src/protocols/board/recorded.ts';
import { freeName } from '#src/room/identity/names.ts';
import { speedUpSignatures } from '../../platform/wasm/speed-up-signatures.ts';
import type { BoardReading, Observer } from '../observer/observer.ts';

/** Lets the teacher's page fetch the shared board's signed edits, for its views and for its recording. */
export function startBoardReading(observer: Observer): BoardReading {
  const { roomConnection, collector, recording, room } = observer;
  const { mesh, timers, identityHolder } = roomConnection;
  const boards = boardsOf(collector.traceIndex);
  const board = () => boards.edition(observer.roomState.choices.boardEdition);
  const reader = new BoardReader({
    board,
    now: () => timers.now(),
    after: (ms, callback) => timers.after(ms, callback),
    send: (to, frame) => mesh.link(to)?.send(frame, 'stream') === 'sent',
    hasSigned: (author, text, proof) => identityHolder.hasSigned(author, signedText(room, 'board', text), proof),
    onNews(edition, news) {
      for (const text of recordedTextsOf(edition, news)) recording?.addBoardText(text);
    },
  });
  collector.traceIndex.follow((event) => {
    if (event.type !== 'annotation' || !isBoardReport(event)) return;
    speedUpSignatures();
    reader.consider(event.node);
  });
  return {
    receive: (from, frame) => reader.receive(from, frame),
    considerAll() {
      for (const node of observer.linkedNodes()) reader.consider(node);
    },
    async restore() {
      for await (const text of recording?.storedBoardTexts() ?? []) addRecordedText(boards, text);
      for (const node of mesh.banned) boards.forget(node);
    },
    forget: (node) => boards.forget(node),
    authorNameOf(node) {
      const claimed = board().log.edits.names.get(node);
      return (
        claimed &&
        freeName(
          claimed,
          mesh.members().map(({ name }) => name),
        )
      );
    },
    recordedTexts: () => boards.editions.flatMap(({ edition, log }) => recordedTextsOf(edition, log.content)),
  };
}
