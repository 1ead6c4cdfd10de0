import type { Cancel } from '../../../node/runtime/host.ts';
import type { Host, Messages } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/** Long enough for an answer from a busy node. */
const RETRY_AFTER_MS: Milliseconds = 500;

/**
 * The host of a student's Raft: timers, messages and a disk, as for the built-in Raft, plus a helper for collecting a
 * quorum of answers. `Messages[M]` is a pair: a request's body, and its answer's.
 */
export interface StudentHost extends Host {
  /**
   * Asks all nodes in `to`, and every half second asks again those that haven't answered. It calls `onEnd` once
   * `isEnough` returns true, which may never happen.
   */
  callUntil<M extends 'vote' | 'append'>(
    isEnough: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => boolean,
    to: readonly NodeId[],
    type: M,
    body: Messages[M][0],
    onEnd: (answers: ReadonlyMap<NodeId, Messages[M][1]>) => void,
  ): Cancel;
}

export const studentHost = (host: Host): StudentHost => ({
  ...host,
  callUntil(isEnough, to, type, body, onEnd) {
    const answers = new Map<NodeId, never>();
    let isOver = false;
    let cancelRetry: Cancel = () => {};
    const stop = () => {
      isOver = true;
      cancelRetry();
    };
    const askAll = () => {
      cancelRetry = host.after(RETRY_AFTER_MS, askAll);
      for (const id of to)
        if (!answers.has(id))
          host.ask(id, type, body, (answer) => {
            if (isOver) return;
            answers.set(id, answer as never);
            if (!isEnough(answers)) return;
            stop();
            onEnd(answers);
          });
    };
    askAll();
    return stop;
  },
});
