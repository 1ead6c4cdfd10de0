import { encodeEdit, type WireEdit } from '#src/protocols/board/messages.ts';
import type { WireBatch } from '#src/protocols/gossip/messages.ts';
import { HashChains, signedTextOf } from '#src/protocols/gossip/signatures.ts';
import { ROOM } from '#src/simulator/machine.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/**
 * Makes a batch of each list of edits, as a board in the simulator does. Each author's first list begins its chain.
 *
 * @param signer the node that signs all of them; by default, each one's author
 */
export function signedBatches(lists: readonly (readonly WireEdit[])[], signer?: NodeId): WireBatch[] {
  const chains = new HashChains();
  return lists.map((list) => {
    const { node, incarnation, number: first } = list[0]!;
    const edits = list.map(encodeEdit);
    const head = { ...chains.nextHead({ node, incarnation }, edits), first, last: first + list.length - 1 };
    const batch = {
      ...head,
      proof: simulatedSigner(signer ?? node).sign(`${ROOM}/board ${signedTextOf(head, 0)}`),
      edits,
    };
    chains.add(batch);
    return batch;
  });
}
