import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabHost } from '../../../lesson/lab-kit/lab.ts';
import { changeText, listText, prepareText, type Change, type SignedChange, type LabTypes } from './messages.ts';

/** The orders that a new leader inherits. Everyone works them out from the same proofs, so it can't cheat. */

/** How many nodes of this group may be Byzantine: fewer than a third. */
export const faulty = ({ group }: LabHost<LabTypes>) => Math.floor((group.length - 1) / 3);

/** Any two quorums have an honest node in common. */
export const quorum = (host: LabHost<LabTypes>) => host.group.length - faulty(host);

function isProven(host: LabHost<LabTypes>, text: string, by: Change['signatures']): boolean {
  const signers = host.group.filter((id) => host.hasSigned(id, text, by[id] ?? ''));
  return signers.length >= quorum(host);
}

/** Whether `from` has signed the change, and a quorum's signatures prove everything in it. */
export const isSound = (host: LabHost<LabTypes>, from: NodeId, { change, signature }: SignedChange): boolean =>
  host.hasSigned(from, changeText(change), signature) &&
  (change.list.length === 0 || isProven(host, listText(change.list), change.signatures)) &&
  change.prepared.every((one) => one.view < change.view && isProven(host, prepareText(one), one.signatures));

/** The longest proven list, and the order that was last prepared for each number after it, or ''. */
export function inherited(changes: readonly Change[]) {
  const longest = changes.reduce((a, b) => (b.list.length > a.list.length ? b : a));
  const prepared = changes
    .flatMap((change) => change.prepared)
    .filter(({ number }) => number > longest.list.length)
    .sort((a, b) => a.view - b.view);
  const last = Math.max(longest.list.length, ...prepared.map(({ number }) => number));
  const orders = new Map<number, string>();
  for (let number = longest.list.length + 1; number <= last; number++) orders.set(number, '');
  for (const { number, order } of prepared) orders.set(number, order);
  return { list: longest.list, signatures: longest.signatures, orders };
}
