import type { Diagram } from '../../room/lesson/diagram.ts';
import type { NodeId } from '../../vocabulary.ts';
import { holdings, marked, missing, plain, row, wrong } from '../../lab-kit/holdings.ts';
import { bodyOf, type Group, type Message, type PlayerView } from '../../lab-kit/lab.ts';
import type { LabTypes } from './terms.ts';

/** What each loyal member of a group with one traitor has heard, and what it did. */
export function heardDiagram(
  group: Group<LabTypes>,
  traitor: PlayerView<LabTypes>,
  messages: readonly Message<LabTypes>[],
  nameOf: (id: NodeId) => string,
  isSigned: boolean,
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
    return sender === traitor ? wrong(says) : plain(says);
  };
  const rows = loyal.map((member) => {
    const heard = group.flatMap((sender) => (sender === member ? [] : heardFrom(sender, member)));
    const did = (isSplit ? wrong : marked)(member.reported.attacks ? 'attacks' : 'stays');
    return row(nameOf(member.id), member === commander ? missing('gave the order') : heard, did);
  });
  const isThree = group.length === 3;
  const verdictOf = () => {
    if (isSigned) return 'Nobody can fake the commander’s signature, so a lie is found out.';
    if (!isThree) return 'Of three voices, only one can be the traitor’s. The majority is the same for all.';
    return isSplit
      ? 'One word against another: nobody can tell who is lying.'
      : 'They were lucky. If a traitor passes on a false order, it’s one word against another, and they can’t tell who is lying.';
  };
  return holdings({
    title: `${isThree ? 'Three' : 'Four'}, and ${nameOf(traitor.id)}${traitor === commander ? ', who gives the order,' : ''} is the traitor`,
    columns: ['Heard', 'So it'],
    rows,
    verdict: verdictOf(),
  });
}
