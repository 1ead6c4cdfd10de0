import { type Diagram, MAX_TABLE_ROWS } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { bodyIfType, type Message, type GroupHistory } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './paxos.ts';

/**
 * A table for the Paxos lab, which shows why two majorities overlap: the acceptors that accepted a colour, beside those
 * that promised the rival proposer its higher ballot. Undefined if the rival never got as far as proposing.
 *
 * @param accepts the messages in which the first proposer asked to accept the colour that was chosen
 * @param promisesMoment the step of the projector's explanation at which the second column appears. The first
 * column appears at step 0
 */
export function majoritiesDiagram(
  acceptors: readonly NodeId[],
  accepts: readonly Message<LabTypes>[],
  rival: NodeId,
  { messages, nameOf }: GroupHistory<LabTypes>,
  promisesMoment: number,
): Diagram | undefined {
  const chosen = bodyIfType(accepts[0], 'accept');
  // The rival's first `accept` with a higher ballot.
  const rivalAccept = messages.find(
    (message) => message.from === rival && (bodyIfType(message, 'accept')?.ballot ?? -1) > (chosen?.ballot ?? Infinity),
  );
  const rivalBallot = bodyIfType(rivalAccept, 'accept')?.ballot;
  if (!chosen || !rivalAccept) return undefined;

  const acceptedIds = new Set(
    messages.flatMap((reply) =>
      bodyIfType(reply, 'accept-answer')?.accepted?.ballot === chosen.ballot ? reply.from : [],
    ),
  );
  /** The promises that the rival had when it proposed, each with the colour that its acceptor had accepted, or null. */
  const promises = new Map(
    messages.flatMap((reply) => {
      const promise = bodyIfType(reply, 'prepare-answer');
      const isInTime = reply.to === rival && reply.arrivesAt !== null && reply.arrivesAt <= rivalAccept.sentAt;
      return promise && isInTime && promise.promised === rivalBallot
        ? [[reply.from, promise.accepted?.colour ?? null] as const]
        : [];
    }),
  );
  // An acceptor may also have the colour from another ballot.
  for (const [id, namedColour] of promises) if (namedColour === chosen.colour) acceptedIds.add(id);
  const overlapIds = acceptors.filter((id) => acceptedIds.has(id) && promises.has(id));
  if (overlapIds[0] === undefined) return undefined;

  // Rows are sorted: only accepted, both, only promised, neither. So the overlap is in the middle.
  const rankOf = (id: NodeId) => (acceptedIds.has(id) ? Number(promises.has(id)) : promises.has(id) ? 2 : 3);
  const inOrder = acceptors.toSorted((a, b) => rankOf(a) - rankOf(b));
  // If not all rows fit, the table begins two rows above the overlap.
  const firstRow = Math.max(0, Math.min(inOrder.indexOf(overlapIds[0]) - 2, inOrder.length - MAX_TABLE_ROWS));
  const colour = shortened(chosen.colour);
  const rows = inOrder.slice(firstRow, firstRow + MAX_TABLE_ROWS).map((id) => {
    const namedColour = promises.get(id);
    return tableRow(
      nameOf(id),
      shownFromMoment(0, acceptedIds.has(id) ? highlightedEntry(`accepts ${colour}`) : missingEntry('hasn’t accepted')),
      shownFromMoment(
        promisesMoment,
        namedColour === undefined
          ? missingEntry('no reply yet')
          : namedColour === null
            ? plainEntry('‘Nothing’')
            : (namedColour === chosen.colour ? highlightedEntry : plainEntry)(`‘I accepted ${shortened(namedColour)}’`),
      ),
    );
  });
  const totalText = (count: number, verb: string) =>
    `${count} of ${acceptors.length} ${verb}${2 * count > acceptors.length ? ': a majority' : ''}`;
  const [firstName, rivalName] = [nameOf(accepts[0]!.from), nameOf(rival)];
  return tableDiagram({
    title: '',
    columns: [`First ${firstName}: ‘Accept ${colour}!’`, `Then ${rivalName}: ‘What have you accepted?’`],
    rows,
    totals: [totalText(acceptedIds.size, 'accepted'), totalText(promises.size, 'replied')],
    verdict: `Two majorities always have somebody in common, such as ${nameOf(overlapIds[0])}. So ${rivalName} couldn’t miss ${colour}.`,
  });
}
