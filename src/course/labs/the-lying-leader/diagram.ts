import type { CellEntry, DiagramTable } from '../../../room/activity/diagram.ts';
import { highlightedEntry, tableRow, withBar, shownFromMoment } from '../../../lesson/lab-kit/table-diagram.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { bodyIfType, type Message } from '../../../lesson/lab-kit/lab.ts';
import { dishesOf, type LabTypes } from './messages.ts';

/**
 * The tables of the PBFT lab, for a group of four: what an order of food costs in each of the three phases, and what
 * happened in them when the leader lied. The projector explains one phase at each step, and `shownFromMoment` says at
 * which step a cell appears.
 */

type MessageList = readonly Message<LabTypes>[];
type MessagesByPhase = readonly [proposed: MessageList, prepared: MessageList, committed: MessageList];

/** The dish in a signed order, short enough to be drawn. An order that can't be read is called nonsense. */
export const dishOf = (order: string) => shortened(dishesOf([order])[0]?.dish || 'nonsense');

/** The messages for the first order, which is agreed while everybody is still honest. */
export function firstOrderPhases(messages: MessageList): MessagesByPhase {
  const order = bodyIfType(
    messages.find(({ type }) => type === 'propose'),
    'propose',
  )?.order;
  const firstOrderMessages = (phase: 'propose' | 'prepare' | 'commit') => {
    // Later, a liar may send nonsense with the same view and sequence number, or repeat these messages.
    const matching = messages.filter((message) => {
      const body = bodyIfType(message, phase);
      return body?.view === 0 && body.number === 1 && body.order === order;
    });
    // Only the first message between each two nodes counts.
    return matching.filter(
      (message) => message === matching.find(({ from, to }) => from === message.from && to === message.to),
    );
  };
  return [firstOrderMessages('propose'), firstOrderMessages('prepare'), firstOrderMessages('commit')];
}

/** In the phases propose, prepare and commit, this many nodes send a message to the three others. */
const SENDERS_PER_PHASE = [1, 3, 4];

/** The number of messages in each phase, as a product such as ‘3 × 3 = 9’ if none is missing. */
const countTextsOf = (phases: MessagesByPhase) =>
  phases.map(({ length }, phase) =>
    phase > 0 && length === 3 * SENDERS_PER_PHASE[phase]! ? `${SENDERS_PER_PHASE[phase]} × 3 = ${length}` : `${length}`,
  );

const sumTextOf = (phases: MessagesByPhase) =>
  `${phases.map(({ length }) => length).join(' + ')} = ${phases.flat().length} messages`;

const phaseNames = (leader: string) => [
  `${leader} tells the other 3`,
  'These 3 tell everyone what they heard',
  'All 4 confirm to each other',
];

export function costTable(phases: MessagesByPhase): DiagramTable {
  const largest = Math.max(...phases.map(({ length }) => length));
  return {
    title: 'What one order costs',
    columns: ['Messages'],
    rows: countTextsOf(phases).map((count, phase) =>
      tableRow(
        phaseNames('The leader')[phase]!,
        shownFromMoment(phase, withBar(highlightedEntry(count), phases[phase]!.length, largest)),
      ),
    ),
    verdict: `${sumTextOf(phases)}, because nobody takes the leader’s word for it.`,
  };
}

/** A row for each honest node, with what it saw in each phase once the leader lied, above the phases' normal costs. */
export function lieTable(
  leader: string,
  phases: MessagesByPhase,
  honestRows: readonly (readonly [string, ...CellEntry[]])[],
): DiagramTable {
  return {
    title: '',
    columns: phaseNames(leader),
    rows: honestRows.map(([name, ...cells]) =>
      tableRow(name, ...cells.map((cell, phase) => shownFromMoment(phase, cell))),
    ),
    totals: countTextsOf(phases).map((count, phase) => (phase === 0 ? `Normally ${count} messages` : `and ${count}`)),
    verdict: `Every order is checked in these three steps, even if nobody lies. That costs ${sumTextOf(phases)}.`,
  };
}
