import { type Diagram, MAX_HOLDERS } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { holdings, marked, missing, plain, row, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { bodyOf, type Message, type Past } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './paxos.ts';

/**
 * The majority that accepted a colour, beside the one that the rival asked before it proposed. Undefined if the rival
 * never got that far.
 *
 * @param accepts the messages in which the first proposer asked to accept the colour that was chosen
 * @param askedAt the moment at which the rival's majority appears
 */
export function majoritiesDiagram(
  acceptors: readonly NodeId[],
  accepts: readonly Message<LabTypes>[],
  rival: NodeId,
  { messages, nameOf }: Past<LabTypes>,
  askedAt: number,
): Diagram | undefined {
  const chosen = bodyOf(accepts[0], 'accept');
  const adoption = messages.find(
    (message) => message.from === rival && (bodyOf(message, 'accept')?.ballot ?? -1) > (chosen?.ballot ?? Infinity),
  );
  const ballot = bodyOf(adoption, 'accept')?.ballot;
  if (!chosen || !adoption) return undefined;

  const haveAccepted = new Set(
    messages.flatMap((reply) => (bodyOf(reply, 'accept-answer')?.accepted?.ballot === chosen.ballot ? reply.from : [])),
  );
  /** What each acceptor had told the rival by the time that it proposed: a colour, or null. */
  const promises = new Map(
    messages.flatMap((reply) => {
      const state = bodyOf(reply, 'prepare-answer');
      const isInTime = reply.to === rival && reply.arrivesAt !== null && reply.arrivesAt <= adoption.sentAt;
      return state && isInTime && state.promised === ballot
        ? [[reply.from, state.accepted?.colour ?? null] as const]
        : [];
    }),
  );
  // An acceptor may also have the colour from another ballot.
  for (const [id, told] of promises) if (told === chosen.colour) haveAccepted.add(id);
  const inBoth = acceptors.filter((id) => haveAccepted.has(id) && promises.has(id));
  if (inBoth[0] === undefined) return undefined;

  // Both majorities stand together, with the acceptors that they share in the middle.
  const rankOf = (id: NodeId) => (haveAccepted.has(id) ? Number(promises.has(id)) : promises.has(id) ? 2 : 3);
  const inOrder = acceptors.toSorted((a, b) => rankOf(a) - rankOf(b));
  const first = Math.max(0, Math.min(inOrder.indexOf(inBoth[0]) - 2, inOrder.length - MAX_HOLDERS));
  const colour = shortened(chosen.colour);
  const rows = inOrder.slice(first, first + MAX_HOLDERS).map((id) => {
    const told = promises.get(id);
    return row(
      nameOf(id),
      shownAt(0, haveAccepted.has(id) ? marked(`accepts ${colour}`) : missing('hasn’t accepted')),
      shownAt(
        askedAt,
        told === undefined
          ? missing('no reply yet')
          : told === null
            ? plain('‘Nothing’')
            : (told === chosen.colour ? marked : plain)(`‘I accepted ${shortened(told)}’`),
      ),
    );
  });
  const totalOf = (count: number, did: string) =>
    `${count} of ${acceptors.length} ${did}${2 * count > acceptors.length ? ': a majority' : ''}`;
  const [name, other] = [nameOf(accepts[0]!.from), nameOf(rival)];
  return holdings({
    title: '',
    columns: [`First ${name}: ‘Accept ${colour}!’`, `Then ${other}: ‘What have you accepted?’`],
    rows,
    totals: [totalOf(haveAccepted.size, 'accepted'), totalOf(promises.size, 'replied')],
    verdict: `Two majorities always have somebody in common, such as ${nameOf(inBoth[0])}. So ${other} couldn’t miss ${colour}.`,
  });
}
