import { hasSignedInRound, signAsDelegate } from '#src/lesson/lab-kit/signatures.ts';
import { TicketVerifier } from '#src/room/identity/tickets.ts';
import { type Signer, signedText } from '#src/node/runtime/environment.ts';
import type { CallTable } from '#src/workshop/student-code/dispatcher.ts';
import { jsonCopyOf, encode } from '#src/workshop/student-code/json.ts';
import { signingCalls } from '#src/workshop/student-code/lab/calls.ts';
import { Stub, type CallTransport } from '#src/workshop/student-code/stub.ts';
import { labLoader, sourceLocationOf, problemOf, raftLoader } from '../compile.ts';
import { resetLoopGuard } from '../loop-guard.ts';
import {
  MAX_CALLS_PER_SECOND,
  MAX_JSON_LENGTH_PER_SECOND,
  type PlayLabRequest,
  type PlayRaftRequest,
  type CodeStep,
  type NodeEventMessage,
} from '../player-messages.ts';

/**
 * Runs a student's protocol or Raft for a node of a live class, inside the sandbox's worker. Each event from the node
 * is one step, whose calls are collected and sent back together. `../port-transport.ts` is the node's end.
 */
export function playInClass(request: PlayLabRequest | PlayRaftRequest, port: MessagePort): void {
  /** The node's monotonic and wall clock at the current event. As in the simulator, they stand still in a step. */
  let clocks: NodeEventMessage['clocks'] = [0, 0];
  const calls: CodeStep['calls'] = [];
  let jsonLength = 0;
  const endStep = (problem: CodeStep['problem']) => {
    port.postMessage({ calls: calls.splice(0), problem } satisfies CodeStep);
    jsonLength = 0;
  };

  /** A port can't wait for a result, so the calls that have one are answered in the worker. */
  const localCalls: CallTable = {
    random: () => Math.random(),
    monotonic: () => clocks[0],
    wallClock: () => clocks[1],
    // 'play' starts a lab's protocol. Any other request starts a Raft, which signs nothing.
    ...(request.kind === 'play' && delegatedSigning(request)),
  };
  const transport: CallTransport = {
    post(name, args) {
      // The node stops code that exceeds a limit. The first call over it proves that, so later ones are dropped.
      if (calls.length > MAX_CALLS_PER_SECOND || jsonLength > MAX_JSON_LENGTH_PER_SECOND) return;
      const json = encode(args);
      jsonLength += json.length;
      calls.push({ name, args: json, ...sourceLocationOf(new Error()) });
    },
    // The only other calls with a result are to the shared board, and the node refuses them. Labs that use the board
    // never run students' code in a live class.
    call: (name, args) => (localCalls[name] ? localCalls[name](...jsonCopyOf(args)) : transport.post(name, args)),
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
  /** Turns the node's events into calls of the student's handlers, and the code's calls into data for `transport`. */
  let stub: Stub | undefined;
  runStep(() => {
    const load = request.kind === 'play' ? labLoader(request.lab, request.code) : raftLoader(request.code);
    stub = new Stub(transport, load());
  });
  port.onmessage = ({ data }: MessageEvent<NodeEventMessage>) => {
    ({ clocks } = data);
    runStep(() => stub?.receive(data.event));
  };
}

/**
 * The calls `sign` and `hasSigned`. The code signs with a key that its node has delegated to it for this round only.
 * Other nodes' keys are checked by their tickets: certificates that the server has signed (`issuerKey`).
 */
function delegatedSigning({ lab, keys: { delegation, room, issuerKey } }: PlayLabRequest): CallTable {
  const tickets = new TicketVerifier(issuerKey);
  const verifier: Pick<Signer, 'hasSigned'> = {
    hasSigned: (id, text, proof) => tickets.hasSigned(id, signedText(room, lab, text), proof),
  };
  return signingCalls({
    sign: (text) => signAsDelegate(delegation, text),
    hasSigned: (id, text, signature) => hasSignedInRound(verifier, delegation.round, id, text, signature),
  });
}
