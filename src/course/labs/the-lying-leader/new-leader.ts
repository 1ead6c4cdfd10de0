import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabHost } from '../../../lesson/lab-kit/lab.ts';
import {
  changeText,
  listText,
  prepareText,
  type ViewChange,
  type SignedViewChange,
  type LabTypes,
} from './messages.ts';

/**
 * PBFT's quorums, and the rules of its view change: which orders a new leader inherits. Every replica works them out
 * from the same proofs, so the new leader can't cheat. An order is a client's request, and a view change's `list` is
 * its sender's log up to the stable checkpoint.
 */

/** How many nodes of this group may be Byzantine: fewer than a third. */
export const maxFaulty = ({ group }: LabHost<LabTypes>) => Math.floor((group.length - 1) / 3);

/** Any two quorums have an honest node in common. */
export const quorum = (host: LabHost<LabTypes>) => host.group.length - maxFaulty(host);

function isSignedByQuorum(host: LabHost<LabTypes>, text: string, signatures: ViewChange['signatures']): boolean {
  const signers = host.group.filter((id) => host.hasSigned(id, text, signatures[id] ?? ''));
  return signers.length >= quorum(host);
}

/** Whether `from` has signed the view change, and a quorum's signatures prove everything in it. */
export const isValidViewChange = (
  host: LabHost<LabTypes>,
  from: NodeId,
  { change, signature }: SignedViewChange,
): boolean =>
  host.hasSigned(from, changeText(change), signature) &&
  (change.list.length === 0 || isSignedByQuorum(host, listText(change.list), change.signatures)) &&
  change.prepared.every(
    (certificate) =>
      certificate.view < change.view && isSignedByQuorum(host, prepareText(certificate), certificate.signatures),
  );

/**
 * What a new view begins with: the longest proven list, and for each sequence number after it the order that was
 * prepared in the latest view. A number without one gets '', the paper's null request.
 */
export function inheritedState(changes: readonly ViewChange[]) {
  const longest = changes.reduce((a, b) => (b.list.length > a.list.length ? b : a));
  const prepared = changes
    .flatMap((change) => change.prepared)
    .filter(({ number }) => number > longest.list.length)
    .sort((a, b) => a.view - b.view);
  const lastNumber = Math.max(longest.list.length, ...prepared.map(({ number }) => number));
  const orders = new Map<number, string>();
  for (let number = longest.list.length + 1; number <= lastNumber; number++) orders.set(number, '');
  for (const { number, order } of prepared) orders.set(number, order);
  return { list: longest.list, signatures: longest.signatures, orders };
}
