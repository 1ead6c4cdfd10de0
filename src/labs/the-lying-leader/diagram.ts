import type { HoldingsItem, HoldingsPanel } from '../../room/lesson/diagram.ts';
import type { NodeId } from '../../vocabulary.ts';
import { marked, missing, plain, row, withBar, wrong } from '../../lab-kit/holdings.ts';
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

export function costPanel(phases: Phases): HoldingsPanel {
  const counts = phases.map(({ length }) => length);
  return {
    title: 'What one order costs',
    columns: ['Messages'],
    rows: counts.map((count, phase) =>
      row(PHASE_NAMES[phase]!, withBar(marked(`${count}`), count, Math.max(...counts))),
    ),
    verdict: `${counts.join(' + ')} = ${phases.flat().length} messages, because nobody takes the leader’s word for it.`,
  };
}

/** What the leader told each of the others once it had begun to lie, and how their lists ended. */
export function liePanel(
  [leader, ...others]: Group<LabTypes>,
  messages: Messages,
  lied: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): HoldingsPanel {
  const toldTo = (id: NodeId): HoldingsItem => {
    const proposal = messages.find(
      ({ type, from, to, sentAt }) => type === 'propose' && from === leader.id && to === id && sentAt >= lied.at,
    );
    const order = bodyOf(proposal, 'propose')?.order;
    if (order === undefined) return wrong('nothing');
    const isOwn = dishesOf([order])[0]?.by === leader.id;
    if (lied.reported.lie === 'all too late') return wrong(`${dishOf(order)}, too late`);
    if (lied.reported.lie === 'old news') return wrong('old orders, again');
    return isOwn || lied.reported.lie === 'nonsense' ? wrong(dishOf(order)) : plain(dishOf(order));
  };
  return {
    title: `When ${nameOf(leader.id)} cheats`,
    columns: ['Was told', 'List in the end'],
    rows: others.map(({ id, reported: { list = [] } }) => {
      const dishes = list.slice(0, MAX_DISHES).map(({ dish }) => shortened(dish));
      return row(nameOf(id), toldTo(id), dishes.length > 0 ? marked(dishes.join(', ')) : missing('empty'));
    }),
    verdict: 'An order only counts once 3 of the 4 confirm the same one. One liar can’t fake that.',
  };
}

/** One for each of the four, and two that the leader has slipped in. */
const MAX_DISHES = 6;
