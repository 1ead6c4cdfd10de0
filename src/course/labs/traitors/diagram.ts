import type { Diagram } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { holdings, marked, missing, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { bodyOf, type Group, type Message, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './terms.ts';

/** The indices of the story's moments at which the loyal members' orders, the traitor's, and the decisions appear. */
export interface DiagramMoments {
  readonly truth: number;
  readonly lie: number;
  readonly decision: number;
}

/**
 * A table for the Byzantine generals lab, for a group with one traitor: which orders each loyal member has received,
 * and what it did. The group's first player is the commander.
 */
export function ordersDiagram(
  group: Group<LabTypes>,
  traitor: PlayerView<LabTypes>,
  messages: readonly Message<LabTypes>[],
  nameOf: (id: NodeId) => string,
  isSigned: boolean,
  moments: DiagramMoments,
): Diagram {
  const [commander] = group;
  const loyal = group.filter((member) => member !== traitor);
  const doLoyalDisagree = new Set(loyal.map(({ reported }) => reported.attacks)).size > 1;
  const orderCell = (sender: PlayerView<LabTypes>, receiver: PlayerView<LabTypes>) => {
    const order = bodyOf(
      messages.find(({ from, to }) => from === sender.id && to === receiver.id),
      'order',
    );
    const text = `${nameOf(sender.id)}: ${order === undefined ? 'nothing' : order.attack ? 'attack' : 'stay'}`;
    return sender === traitor ? shownAt(moments.lie, wrong(text)) : shownAt(moments.truth, plain(text));
  };
  const rows = loyal.map((member) => {
    const orderCells = group.flatMap((sender) => (sender === member ? [] : orderCell(sender, member)));
    const decisionCell = member.reported.attacks ? marked('attacks') : plain('stays');
    return row(
      nameOf(member.id),
      member === commander ? shownAt(moments.truth, missing('gave the order')) : orderCells,
      shownAt(moments.decision, decisionCell),
    );
  });
  const isGroupOfThree = group.length === 3;
  const verdictText = () => {
    if (isSigned) return 'Nobody can fake the commander’s signature, so a lie is found out.';
    if (!isGroupOfThree) return 'Among four, two honest voices outvote the traitor’s.';
    return doLoyalDisagree
      ? 'Among three, it’s one word against another: nobody can tell who is lying.'
      : 'These three agreed. But it can be one word against another, and then nobody can tell who is lying.';
  };
  return holdings({
    title: `A group of ${isGroupOfThree ? 'three' : 'four'}, with ${nameOf(traitor.id)} as the traitor`,
    columns: ['Heard', 'Decision'],
    rows,
    verdict: verdictText(),
  });
}
