import type { Connect } from '#src/workshop/student-code/dispatcher.ts';
import { jsonCopyOf } from '#src/workshop/student-code/json.ts';
import { type CodeEvent, type StudentProgram, Stub } from '#src/workshop/student-code/stub.ts';
import { countTurn, resetLoopGuard } from './loop-guard.ts';

/**
 * Connects a student's code to its simulated node when the page tests it (‘Try it’). The simulator runs in the same
 * worker as the code, so a call to the node is a plain function call. `Stub` is the code's end, and `dispatcher` the
 * node's.
 */
export const connectDirectly =
  (loadProgram: () => StudentProgram): Connect =>
  (dispatcher) => {
    // A simulated class begins or a node restarts, so the guard against endless loops counts from 0 again.
    resetLoopGuard();
    /**
     * The error from the first call that the node has refused. In the grader and in a live class, calls are checked
     * asynchronously, so the code can't catch that error. To behave the same, it's thrown again when the code returns.
     */
    let refusal: Error | null = null;
    const call = (name: string, args: readonly unknown[]) => {
      const copies = jsonCopyOf(args);
      try {
        return dispatcher.dispatch(name, copies);
      } catch (error) {
        throw (refusal ??= error as Error);
      }
    };
    const stub = new Stub({ call, post: call }, loadProgram());
    return (event) => {
      // Timers can go on for ever without any loop, so each event counts towards the guard against endless loops.
      countTurn(/* line */ null);
      try {
        // An event starts with its kind. 'create' carries data that other nodes share, so the code gets a copy.
        const result = stub.receive(event[0] === 'create' ? (jsonCopyOf(event) as CodeEvent) : event);
        if (refusal === null) return result;
      } catch (error) {
        if (refusal === null) throw error;
      }
      throw refusal as unknown;
    };
  };
