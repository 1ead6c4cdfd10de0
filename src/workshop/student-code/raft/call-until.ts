import type { Cancel } from '../../../node/runtime/host.ts';
import type { Host, Messages } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/** Long enough for an answer from a busy node. */
const RETRY_AFTER_MS: Milliseconds = 500;

/** What students get besides the class's own Raft. */
export interface StudentHost extends Host {
  /** Retries every half second, until `enough` returns true or it's cancelled. That may never happen. */
  callUntil<M extends 'vote' | 'append'>(
    enough: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => boolean,
    to: readonly NodeId[],
    type: M,
    body: Messages[M][0],
    onEnd: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => void,
  ): Cancel;
}

export const studentHost = (host: Host): StudentHost => ({
  ...host,
  callUntil(enough, to, type, body, onEnd) {
    const answers = new Map<NodeId, never>();
    let isOver = false;
    let stopWaiting: Cancel = () => {};
    const stop = () => {
      isOver = true;
      stopWaiting();
    };
    const askAll = () => {
      stopWaiting = host.after(RETRY_AFTER_MS, askAll);
      for (const id of to)
        if (!answers.has(id))
          host.ask(id, type, body, (answer) => {
            if (isOver) return;
            answers.set(id, answer as never);
            if (!enough(answers)) return;
            stop();
            onEnd(answers);
          });
    };
    askAll();
    return stop;
  },
});
