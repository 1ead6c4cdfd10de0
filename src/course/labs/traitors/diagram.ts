import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { holdings, marked, missing, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { bodyOf, type Group, type Message, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './terms.ts';

/** When loyal members' orders appear, when the traitor's do, and when the decisions do. */
export interface Moments {
  readonly truth: number;
  readonly lie: number;
  readonly decision: number;
}

/** What each loyal member of a group with one traitor has heard, and what it did. */
export function heardDiagram(
  group: Group<LabTypes>,
  traitor: PlayerView<LabTypes>,
  messages: readonly Message<LabTypes>[],
  nameOf: (id: NodeId) => string,
  isSigned: boolean,
  moments: Moments,
): Diagram {
  const [commander] = group;
  const loyal = group.filter((member) => member !== traitor);
  const isSplit = new Set(loyal.map(({ reported }) => reported.attacks)).size > 1;
  const heardFrom = (sender: PlayerView<LabTypes>, receiver: PlayerView<LabTypes>) => {
    const order = bodyOf(
      messages.find(({ from, to }) => from === sender.id && to === receiver.id),
      'order',
    );
    const says = `${nameOf(sender.id)}: ${order === undefined ? 'nothing' : order.attack ? 'attack' : 'stay'}`;
    return sender === traitor ? shownAt(moments.lie, wrong(says)) : shownAt(moments.truth, plain(says));
  };
  const rows = loyal.map((member) => {
    const heard = group.flatMap((sender) => (sender === member ? [] : heardFrom(sender, member)));
    const did = member.reported.attacks ? marked('attacks') : plain('stays');
    return row(
      nameOf(member.id),
      member === commander ? shownAt(moments.truth, missing('gave the order')) : heard,
      shownAt(moments.decision, did),
    );
  });
  const isThree = group.length === 3;
  const verdictOf = () => {
    if (isSigned) return 'Nobody can fake the commander’s signature, so a lie is found out.';
    if (!isThree) return 'Among four, two honest voices outvote the traitor’s.';
    return isSplit
      ? 'Among three, it’s one word against another: nobody can tell who is lying.'
      : 'These three agreed. But it can be one word against another, and then nobody can tell who is lying.';
  };
  return holdings({
    title: `A group of ${isThree ? 'three' : 'four'}, with ${nameOf(traitor.id)} as the traitor`,
    columns: ['Heard', 'Decision'],
    rows,
    verdict: verdictOf(),
  });
}
