import { encodeEdit, type SignedRun, type WireEdit } from '#src/protocols/board/messages.ts';
import { RunLog, signedTextOf } from '#src/protocols/board/runs.ts';
import { ROOM } from '#src/simulator/machine.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/**
 * Makes a run of each list of edits, as a board in the simulator does. Each author's first list begins its chain.
 *
 * @param signer the node that signs all of them; by default, each one's author
 */
export function signedRuns(lists: readonly (readonly WireEdit[])[], signer?: NodeId): SignedRun[] {
  const log = new RunLog(new Map());
  return lists.map((list) => {
    const { node, incarnation, number: first } = list[0]!;
    const edits = list.map(encodeEdit);
    const head = {
      node,
      incarnation,
      first,
      last: first + list.length - 1,
      hash: log.nextHash({ node, incarnation }, edits),
    };
    const run = {
      ...head,
      proof: simulatedSigner(signer ?? node).sign(`${ROOM}/board ${signedTextOf(head, 0)}`),
      edits,
    };
    log.add(run);
    return run;
  });
}
