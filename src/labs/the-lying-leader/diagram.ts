import type { HoldingsItem, HoldingsPanel } from '../../room/lesson/diagram.ts';
import type { NodeId } from '../../vocabulary.ts';
import { marked, plain, row, withBar, wrong, shownAt } from '../../lab-kit/holdings.ts';
import { shortened } from '../../lab-kit/label.ts';
import { bodyOf, type Group, type Message, type Report } from '../../lab-kit/lab.ts';
import { dishesOf, type LabTypes } from './messages.ts';

type Messages = readonly Message<LabTypes>[];
type Phases = readonly [proposed: Messages, prepared: Messages, committed: Messages];

/** More than a round has. Reported lists can have any length. */
const MAX_DISHES = 6;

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

/** What the leader told each of the others once it had begun to lie, and the lists that they ended with. */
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
  const toldTo = (id: NodeId): HoldingsItem => {
    const order = proposalTo(id)?.order;
    if (order === undefined) return wrong('nothing');
    const isOwn = dishesOf([order])[0]?.by === leader.id;
    if (lied.reported.lie === 'all too late') return wrong(`${dishOf(order)}, too late`);
    if (lied.reported.lie === 'old news') return wrong('old orders, again');
    if (lied.reported.lie === 'nonsense') return wrong('a fake order');
    return (isOwn ? wrong : plain)(dishOf(order));
  };
  return {
    title: `When ${nameOf(leader.id)} cheats`,
    columns: [`Hears from ${nameOf(leader.id)}`, 'List in the end'],
    rows: others.map(({ id, reported: { list = [] } }) =>
      row(
        nameOf(id),
        shownAt(1, toldTo(id)),
        shownAt(
          2,
          marked(
            list
              .slice(0, MAX_DISHES)
              .map(({ dish }) => shortened(dish))
              .join(', ') || 'empty',
          ),
        ),
      ),
    ),
    verdict: 'An order only goes on the list once 3 of the 4 confirm it. One liar can’t fake that.',
    moment: 1,
  };
}
