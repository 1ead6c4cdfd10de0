import type { Connect } from '#src/workshop/student-code/dispatcher.ts';
import { copyOf } from '#src/workshop/student-code/json.ts';
import { type CodeEvent, type Program, Stub } from '#src/workshop/student-code/stub.ts';
import { countTurn, resetLoopGuard } from './loop-guard.ts';

/** The transport of the page's checks. The simulator runs in the same worker as the code, so a call is a function call. */
export const connectDirectly =
  (load: () => Program): Connect =>
  (dispatcher) => {
    // A simulated class begins or a node restarts, so the guard against endless loops counts from 0 again.
    resetLoopGuard();
    /** Elsewhere, a call is refused when the code has already gone on. So here, catching the error doesn't help either. */
    let refusal: Error | null = null;
    const call = (name: string, args: readonly unknown[]) => {
      const copies = copyOf(args);
      try {
        return dispatcher.dispatch(name, copies);
      } catch (error) {
        throw (refusal ??= error as Error);
      }
    };
    const stub = new Stub({ call, post: call }, load());
    return (event) => {
      // Timers can go on for ever without any loop.
      countTurn(null);
      try {
        // The code may change what it's given, and the host's fields are shared with other nodes.
        const result = stub.receive(event[0] === 'create' ? (copyOf(event) as CodeEvent) : event);
        if (refusal === null) return result;
      } catch (error) {
        if (refusal === null) throw error;
      }
      throw refusal as unknown;
    };
  };
