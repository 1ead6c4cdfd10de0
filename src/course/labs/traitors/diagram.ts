import type { Diagram } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { bodyIfType, type PlayerGroup, type Message, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './terms.ts';

/**
 * The projector explains a result step by step. These are the steps, from 0, at which the loyal members' orders
 * (`truth`), the traitor's (`lie`), and the decisions appear.
 */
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
  group: PlayerGroup<LabTypes>,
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
    const order = bodyIfType(
      messages.find(({ from, to }) => from === sender.id && to === receiver.id),
      'order',
    );
    const text = `${nameOf(sender.id)}: ${order === undefined ? 'nothing' : order.attack ? 'attack' : 'stay'}`;
    return sender === traitor
      ? shownFromMoment(moments.lie, wrongEntry(text))
      : shownFromMoment(moments.truth, plainEntry(text));
  };
  const rows = loyal.map((member) => {
    const orderCells = group.flatMap((sender) => (sender === member ? [] : orderCell(sender, member)));
    const decisionCell = member.reported.attacks ? highlightedEntry('attacks') : plainEntry('stays');
    return tableRow(
      nameOf(member.id),
      member === commander ? shownFromMoment(moments.truth, missingEntry('gave the order')) : orderCells,
      shownFromMoment(moments.decision, decisionCell),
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
  return tableDiagram({
    title: `A group of ${isGroupOfThree ? 'three' : 'four'}, with ${nameOf(traitor.id)} as the traitor`,
    columns: ['Heard', 'Decision'],
    rows,
    verdict: verdictText(),
  });
}
