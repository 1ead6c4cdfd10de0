import { type Diagram, MAX_PANEL_ROWS } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { holdings, marked, missing, plain, row, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { bodyOf, type Message, type Past } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './paxos.ts';

/**
 * A table for the Paxos lab, which shows why two majorities overlap: the acceptors that accepted a colour, beside those
 * that promised the rival proposer its higher ballot. Undefined if the rival never got as far as proposing.
 *
 * @param accepts the messages in which the first proposer asked to accept the colour that was chosen
 * @param promisesMoment the index of the story's moment at which the rival's majority appears
 */
export function majoritiesDiagram(
  acceptors: readonly NodeId[],
  accepts: readonly Message<LabTypes>[],
  rival: NodeId,
  { messages, nameOf }: Past<LabTypes>,
  promisesMoment: number,
): Diagram | undefined {
  const chosen = bodyOf(accepts[0], 'accept');
  // The rival's first `accept` with a higher ballot.
  const rivalAccept = messages.find(
    (message) => message.from === rival && (bodyOf(message, 'accept')?.ballot ?? -1) > (chosen?.ballot ?? Infinity),
  );
  const rivalBallot = bodyOf(rivalAccept, 'accept')?.ballot;
  if (!chosen || !rivalAccept) return undefined;

  const haveAccepted = new Set(
    messages.flatMap((reply) => (bodyOf(reply, 'accept-answer')?.accepted?.ballot === chosen.ballot ? reply.from : [])),
  );
  /** What each acceptor had told the rival by the time that it proposed: a colour, or null. */
  const promises = new Map(
    messages.flatMap((reply) => {
      const state = bodyOf(reply, 'prepare-answer');
      const isInTime = reply.to === rival && reply.arrivesAt !== null && reply.arrivesAt <= rivalAccept.sentAt;
      return state && isInTime && state.promised === rivalBallot
        ? [[reply.from, state.accepted?.colour ?? null] as const]
        : [];
    }),
  );
  // An acceptor may also have the colour from another ballot.
  for (const [id, namedColour] of promises) if (namedColour === chosen.colour) haveAccepted.add(id);
  const inBoth = acceptors.filter((id) => haveAccepted.has(id) && promises.has(id));
  if (inBoth[0] === undefined) return undefined;

  // Rows are sorted: only accepted, both, only promised, neither. So the overlap is in the middle.
  const rankOf = (id: NodeId) => (haveAccepted.has(id) ? Number(promises.has(id)) : promises.has(id) ? 2 : 3);
  const inOrder = acceptors.toSorted((a, b) => rankOf(a) - rankOf(b));
  // If not all rows fit, the table begins two rows above the overlap.
  const firstRow = Math.max(0, Math.min(inOrder.indexOf(inBoth[0]) - 2, inOrder.length - MAX_PANEL_ROWS));
  const colour = shortened(chosen.colour);
  const rows = inOrder.slice(firstRow, firstRow + MAX_PANEL_ROWS).map((id) => {
    const namedColour = promises.get(id);
    return row(
      nameOf(id),
      shownAt(0, haveAccepted.has(id) ? marked(`accepts ${colour}`) : missing('hasn’t accepted')),
      shownAt(
        promisesMoment,
        namedColour === undefined
          ? missing('no reply yet')
          : namedColour === null
            ? plain('‘Nothing’')
            : (namedColour === chosen.colour ? marked : plain)(`‘I accepted ${shortened(namedColour)}’`),
      ),
    );
  });
  const totalText = (count: number, verb: string) =>
    `${count} of ${acceptors.length} ${verb}${2 * count > acceptors.length ? ': a majority' : ''}`;
  const [firstName, rivalName] = [nameOf(accepts[0]!.from), nameOf(rival)];
  return holdings({
    title: '',
    columns: [`First ${firstName}: ‘Accept ${colour}!’`, `Then ${rivalName}: ‘What have you accepted?’`],
    rows,
    totals: [totalText(haveAccepted.size, 'accepted'), totalText(promises.size, 'replied')],
    verdict: `Two majorities always have somebody in common, such as ${nameOf(inBoth[0])}. So ${rivalName} couldn’t miss ${colour}.`,
  });
}
