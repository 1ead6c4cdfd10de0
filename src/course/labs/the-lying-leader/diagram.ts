import type { HoldingsItem, HoldingsPanel } from '../../../room/lesson/diagram.ts';
import { marked, row, withBar, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { shortened } from '../../../lesson/lab-kit/label.ts';
import { bodyOf, type Message } from '../../../lesson/lab-kit/lab.ts';
import { dishesOf, type LabTypes } from './messages.ts';

type Messages = readonly Message<LabTypes>[];
type Phases = readonly [proposed: Messages, prepared: Messages, committed: Messages];

export const dishOf = (order: string) => shortened(dishesOf([order])[0]?.dish || 'nonsense');

/** The messages for the first order, which is agreed while everybody is still honest. */
export function phasesOf(messages: Messages): Phases {
  const order = bodyOf(
    messages.find(({ type }) => type === 'propose'),
    'propose',
  )?.order;
  const ofFirstOrder = (phase: 'propose' | 'prepare' | 'commit') => {
    // Later, a liar may send nonsense with the same view and number, or repeat these messages.
    const all = messages.filter((message) => {
      const body = bodyOf(message, phase);
      return body?.view === 0 && body.number === 1 && body.order === order;
    });
    return all.filter((message) => message === all.find(({ from, to }) => from === message.from && to === message.to));
  };
  return [ofFirstOrder('propose'), ofFirstOrder('prepare'), ofFirstOrder('commit')];
}

/** In each phase, this many nodes send a message to the three others. */
const SENDERS = [1, 3, 4];

const countsOf = (phases: Phases) =>
  phases.map(({ length }, phase) =>
    phase > 0 && length === 3 * SENDERS[phase]! ? `${SENDERS[phase]} × 3 = ${length}` : `${length}`,
  );

const sumTextOf = (phases: Phases) =>
  `${phases.map(({ length }) => length).join(' + ')} = ${phases.flat().length} messages`;

const phaseNames = (leader: string) => [
  `${leader} tells the other 3`,
  'These 3 tell everyone what they heard',
  'All 4 confirm to each other',
];

export function costPanel(phases: Phases): HoldingsPanel {
  const largest = Math.max(...phases.map(({ length }) => length));
  return {
    title: 'What one order costs',
    columns: ['Messages'],
    rows: countsOf(phases).map((count, phase) =>
      row(phaseNames('The leader')[phase]!, shownAt(phase, withBar(marked(count), phases[phase]!.length, largest))),
    ),
    verdict: `${sumTextOf(phases)}, because nobody takes the leader’s word for it.`,
  };
}

/** How each honest node fared in each phase once the leader lied, above what the phases normally cost. */
export function liePanel(
  leader: string,
  phases: Phases,
  nodes: readonly (readonly [string, ...HoldingsItem[]])[],
): HoldingsPanel {
  return {
    title: '',
    columns: phaseNames(leader),
    rows: nodes.map(([name, ...items]) => row(name, ...items.map((item, phase) => shownAt(phase, item)))),
    totals: countsOf(phases).map((count, phase) => (phase === 0 ? `Normally ${count} messages` : `and ${count}`)),
    verdict: `Every order is checked in these three steps, even if nobody lies. That costs ${sumTextOf(phases)}.`,
  };
}
