import { hasSignedInRound, signAsDelegate } from '#src/lesson/lab-kit/signatures.ts';
import { TicketVerifier } from '#src/room/identity/tickets.ts';
import { type Signer, signedText } from '#src/node/runtime/environment.ts';
import type { Calls } from '#src/workshop/student-code/dispatcher.ts';
import { copyOf, encode } from '#src/workshop/student-code/json.ts';
import { signingCalls } from '#src/workshop/student-code/lab/calls.ts';
import { Stub, type CallTransport } from '#src/workshop/student-code/stub.ts';
import { labLoader, placeOf, problemOf, raftLoader } from '../compile.ts';
import { resetLoopGuard } from '../loop-guard.ts';
import {
  MAX_CALLS_PER_SECOND,
  MAX_JSON_PER_SECOND,
  type PlayRequest,
  type RaftPlayRequest,
  type Step,
  type ToPlayer,
} from '../player-messages.ts';

/** The transport of a live class, at the code's end. `../port-transport.ts` is the node's end. */
export function playInClass(order: PlayRequest | RaftPlayRequest, port: MessagePort): void {
  /** The node's clocks when it sent the current event. As in the simulator, they stand still during a step. */
  let clocks: ToPlayer['clocks'] = [0, 0];
  const calls: Step['calls'] = [];
  let jsonLength = 0;
  const endStep = (problem: Step['problem']) => {
    port.postMessage({ calls: calls.splice(0), problem } satisfies Step);
    jsonLength = 0;
  };

  /** A port can't wait for a result, so the calls that have one are answered on this side. */
  const localCalls: Calls = {
    random: () => Math.random(),
    monotonic: () => clocks[0],
    wallClock: () => clocks[1],
    ...(order.does === 'play' && delegatedSigning(order)),
  };
  const transport: CallTransport = {
    post(name, args) {
      // One call too many is enough for the node to stop the code.
      if (calls.length > MAX_CALLS_PER_SECOND || jsonLength > MAX_JSON_PER_SECOND) return;
      const json = encode(args);
      jsonLength += json.length;
      calls.push({ name, args: json, ...placeOf(new Error()) });
    },
    // What is left is the board, which the node refuses: labs that have one never run students' code in class.
    call: (name, args) => (localCalls[name] ? localCalls[name](...copyOf(args)) : transport.post(name, args)),
  };

  const runStep = (step: () => void) => {
    resetLoopGuard();
    try {
      step();
      endStep(null);
    } catch (error) {
      endStep(problemOf(error));
    }
  };
  let stub: Stub | undefined;
  runStep(() => {
    const load = order.does === 'play' ? labLoader(order.lab, order.code) : raftLoader(order.code);
    stub = new Stub(transport, load());
  });
  port.onmessage = ({ data }: MessageEvent<ToPlayer>) => {
    ({ clocks } = data);
    runStep(() => stub?.receive(data.event));
  };
}

function delegatedSigning({ lab, keys: { delegation, room, issuerKey } }: PlayRequest): Calls {
  const tickets = new TicketVerifier(issuerKey);
  const verifier: Pick<Signer, 'hasSigned'> = {
    hasSigned: (id, text, proof) => tickets.hasSigned(id, signedText(room, lab, text), proof),
  };
  return signingCalls({
    sign: (text) => signAsDelegate(delegation, text),
    hasSigned: (id, text, signature) => hasSignedInRound(verifier, delegation.round, id, text, signature),
  });
}
