import type { HoldingsItem, HoldingsPanel } from '../../room/lesson/diagram.ts';
import type { NodeId } from '../../vocabulary.ts';
import { marked, missing, plain, row, withBar, wrong, shownAt } from '../../lab-kit/holdings.ts';
import { shortened } from '../../lab-kit/label.ts';
import { bodyOf, type Group, type Message, type Report } from '../../lab-kit/lab.ts';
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

const PHASE_NAMES = [
  'The leader tells the others',
  'They tell everyone what they heard',
  'Everyone confirms it to everyone',
];

/** @param momentOf when each phase appears */
export function costPanel(phases: Phases, momentOf: (phase: number) => number): HoldingsPanel {
  const counts = phases.map(({ length }) => length);
  return {
    title: 'What one order costs',
    columns: ['Messages'],
    rows: counts.map((count, phase) =>
      row(PHASE_NAMES[phase]!, shownAt(momentOf(phase), withBar(marked(`${count}`), count, Math.max(...counts)))),
    ),
    verdict: `${counts.join(' + ')} = ${phases.flat().length} messages, because nobody takes the leader’s word for it.`,
  };
}

/** What the leader told each of the others once it had begun to lie, and what they told each other about it. */
export function liePanel(
  [leader, ...others]: Group<LabTypes>,
  messages: Messages,
  lied: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): HoldingsPanel {
  const proposalTo = (id: NodeId) =>
    bodyOf(
      messages.find(
        ({ type, from, to, sentAt }) => type === 'propose' && from === leader.id && to === id && sentAt >= lied.at,
      ),
      'propose',
    );
  /** An honest node passes on what it was told, unless that is no valid new order. */
  const passedOnBy = (id: NodeId): HoldingsItem => {
    const told = proposalTo(id);
    const hasPassedOn = messages.some((message) => {
      const body = bodyOf(message, 'prepare');
      return message.from === id && message.sentAt >= lied.at && body?.view === 0 && body.order === told?.order;
    });
    return told && hasPassedOn ? marked(`‘I heard ${dishOf(told.order)}’`) : missing('nothing to confirm');
  };
  const toldTo = (id: NodeId): HoldingsItem => {
    const order = proposalTo(id)?.order;
    if (order === undefined) return wrong('nothing');
    const isOwn = dishesOf([order])[0]?.by === leader.id;
    if (lied.reported.lie === 'all too late') return wrong(`${dishOf(order)}, too late`);
    if (lied.reported.lie === 'old news') return wrong('old orders, again');
    return isOwn || lied.reported.lie === 'nonsense' ? wrong(dishOf(order)) : plain(dishOf(order));
  };
  return {
    title: `When ${nameOf(leader.id)} cheats`,
    columns: ['Hears from the leader', 'Tells the others'],
    rows: others.map(({ id }) => row(nameOf(id), shownAt(1, toldTo(id)), shownAt(2, passedOnBy(id)))),
    verdict:
      'They compare what they heard. An order only counts once 3 of the 4 confirm it, and one liar can’t fake that.',
    moment: 1,
  };
}
