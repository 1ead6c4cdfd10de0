import type { Concept, PlayerView, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import { VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './terms.ts';
import { ordersDiagram, type DiagramMoments } from './diagram.ts';

/**
 * Explains a finished round of the Byzantine generals lab on the projector. A group's first player is the commander,
 * and `reportedAt.attacks` is when a player decided. The story is a time diagram with up to three captioned moments,
 * each `[node, time, caption]`, or else a sentence that says why there is none.
 */

const actionText = ({ reported }: PlayerView<LabTypes>) => (reported.attacks ? 'attacked' : 'stayed');

/** Null stands for silence, or a false signature. */
const orderWord = (attack: boolean | null) => (attack === null ? '–' : attack ? 'attack' : 'stay');
const receivedWords = ({ reported }: PlayerView<LabTypes>) => reported.receivedOrders?.map(orderWord) ?? [];

/** If a node has received more orders than this, a sentence counts them instead of listing them. */
const MAX_LISTED = 3;

export function ordersText(receivedOrders: readonly (boolean | null)[] = []): string {
  if (receivedOrders.length <= MAX_LISTED) return receivedOrders.map(orderWord).join(', ');
  const attackCount = receivedOrders.filter(Boolean).length;
  return `attack ${attackCount} times, stay ${receivedOrders.length - attackCount} times`;
}

/**
 * Shows a loyal lieutenant that heard a lie, and what it decided. Pages pick the group whose story has the most
 * moments, so groups of three get one more than groups of four.
 */
export const story: StoryBuilder<LabTypes> = (
  group,
  { messages, nameOf },
  { signed, ties, traitors },
): Story<LabTypes> | string => {
  const [commander, ...lieutenants] = group;
  const traitor = group.find(({ secret }) => secret.isTraitor);
  if (!traitor || group.some(({ reported }) => reported.attacks === undefined))
    return 'The round ended before everybody had decided. Play it again.';
  const loyal = lieutenants.filter((member) => member !== traitor);
  const [commanderName, traitorName] = [nameOf(commander.id), nameOf(traitor.id)];
  const messageBetween = (from: PlayerView<LabTypes>, to: PlayerView<LabTypes>) =>
    messages.find((message) => message.from === from.id && message.to === to.id);
  const stateLabel: Story<LabTypes>['stateLabel'] = (id, { attacks }) =>
    id === traitor.id || attacks === undefined ? null : attacks ? 'attacks' : 'stays';

  if (traitors > 1) {
    const orders = messages.filter(({ from }) => from === commander.id);
    const [firstOrder] = orders;
    const loyalMembers = group.filter(({ secret }) => !secret.isTraitor);
    const dissenters = loyalMembers.filter(({ reported }) => reported.attacks !== loyalMembers[0]!.reported.attacks);
    const [earlier, later] = [loyalMembers[0], dissenters[0] ?? loyalMembers[1]].sort(
      (a, b) => a!.reportedAt.attacks! - b!.reportedAt.attacks!,
    );
    if (!firstOrder || !earlier || !later) return 'The commander gave no order this time. Play it again.';
    const doLoyalDisagree = earlier.reported.attacks !== later.reported.attacks;
    return {
      shownNodes: [[commander.id, 'a traitor'], earlier.id, later.id],
      messages: orders,
      stateLabel,
      moments: [
        [
          commander.id,
          firstOrder.sentAt,
          `${commanderName}, a traitor, tells half of them to attack and the others to stay.`,
        ],
        [
          earlier.id,
          earlier.reportedAt.attacks!,
          `${nameOf(earlier.id)} hears from everyone what they heard: ${ordersText(earlier.reported.receivedOrders)}. So ${nameOf(earlier.id)} ${actionText(earlier)}.`,
        ],
        [
          later.id,
          later.reportedAt.attacks!,
          doLoyalDisagree
            ? `With four traitors, ${nameOf(later.id)} hears another majority, and ${actionText(later)}.`
            : `${nameOf(later.id)} comes to the same result. So do all loyal members.`,
        ],
      ],
    };
  }

  // `moments` says at which of the story's moments, by index, the table shows the true orders, the lies and the
  // decisions. `VERDICT_MOMENT` comes after them all.
  const diagramWith = (moments: DiagramMoments) => ordersDiagram(group, traitor, messages, nameOf, signed, moments);
  if (traitor === commander) {
    const order = messages.find(({ from }) => from === commander.id);
    if (!order) return 'The traitor was the commander and gave no orders, so nobody else attacked.';
    const [lastToDecide] = loyal.toSorted((a, b) => b.reportedAt.attacks! - a.reportedAt.attacks!);
    const doLoyalDisagree = loyal.some((member) => member.reported.attacks !== lastToDecide!.reported.attacks);
    const hasEquivocated = new Set(receivedWords(lastToDecide!)).size > 1;
    const decisionMoments = doLoyalDisagree
      ? loyal.map(
          (member) =>
            [
              member.id,
              member.reportedAt.attacks!,
              `${nameOf(member.id)} couldn’t tell who was lying. In a tie, ${nameOf(member.id)} obeyed, and ${actionText(member)}.`,
            ] as const,
        )
      : [
          [
            lastToDecide!.id,
            lastToDecide!.reportedAt.attacks!,
            `The others compared their orders. So all of them ${actionText(lastToDecide!)}.`,
          ] as const,
        ];
    return {
      shownNodes: [[commander.id, 'the traitor'], ...loyal.map(({ id }) => id)],
      messages,
      wrongMessages: hasEquivocated ? messages.filter(({ from }) => from === commander.id) : [],
      diagram: diagramWith({ lie: 0, truth: 1, decision: decisionMoments.length }),
      stateLabel,
      moments: [
        [
          commander.id,
          order.sentAt,
          `${commanderName}, the traitor, ${hasEquivocated ? 'gave different orders' : 'could have lied, but gave everyone the same order'}.`,
        ],
        ...decisionMoments,
      ],
    };
  }

  const [trueOrder, falseOrder] = commander.reported.attacks ? ['attack', 'stay'] : ['stay', 'attack'];
  const victim =
    loyal.find((member) => actionText(member) !== actionText(commander)) ??
    loyal.find((member) => receivedWords(member).some((word) => word !== trueOrder));
  const order = messageBetween(commander, traitor);
  if (!order) return 'The commander’s order wasn’t recorded. Play it again.';
  if (!victim)
    return {
      shownNodes: group.map(({ id }) => (id === traitor.id ? [id, 'the traitor'] : id)),
      messages,
      diagram: diagramWith({ truth: 0, lie: 0, decision: VERDICT_MOMENT }),
      stateLabel,
      moments: [
        [
          traitor.id,
          order.arrivesAt ?? order.sentAt,
          `${traitorName}, the traitor, passed on the true order this time.`,
        ],
      ],
    };
  const name = nameOf(victim.id);
  const lieMessage = messageBetween(traitor, victim);
  const isCommanderAlone = actionText(victim) !== actionText(commander);
  const decisionCaption = signed
    ? `${name} only believed what ${commanderName} had signed, and ${actionText(victim)}.`
    : group.length > 3
      ? `The majority told ${name} to ${trueOrder}. So ${name} ${actionText(victim)}, like ${commanderName}.`
      : `${lieMessage ? 'It was a tie, and either could be the liar' : `One ‘${trueOrder}’ was no majority`}, so ${name} ${ties === 'obey' ? `obeyed ${commanderName}` : actionText(victim)}. ${isCommanderAlone ? `${commanderName} ${actionText(commander)} alone.` : `Both ${actionText(victim)}.`}`;
  return {
    shownNodes: [
      [commander.id, 'the commander'],
      ...loyal.filter((member) => member !== victim).map(({ id }) => id),
      victim.id,
      [traitor.id, 'the traitor'],
    ],
    messages: messages.filter((message) => message === order || message.to === victim.id),
    wrongMessages: lieMessage ? [lieMessage] : [],
    diagram: diagramWith(group.length > 3 ? { lie: 0, truth: 1, decision: 1 } : { truth: 0, lie: 1, decision: 2 }),
    stateLabel,
    moments: [
      ...(group.length > 3
        ? []
        : [
            [
              commander.id,
              order.sentAt,
              `${commanderName}, the commander, ordered the other two to ${trueOrder}.`,
            ] as const,
          ]),
      lieMessage
        ? [
            traitor.id,
            lieMessage.sentAt,
            `${traitorName}, the traitor, passed the order on to ${name}, but lied: ‘${falseOrder}’.`,
          ]
        : [traitor.id, order.arrivesAt ?? order.sentAt, `${traitorName}, the traitor, heard it and said nothing.`],
      [victim.id, victim.reportedAt.attacks!, decisionCaption],
    ],
  };
};

export const concept = ({ signed, ties, traitors }: LabTypes['settings']): Concept => ({
  name: 'the Byzantine Generals Problem',
  ...(traitors > 1
    ? { definition: 'f traitors need 3f + 1 members' }
    : signed
      ? { definition: 'with signatures, nobody can change somebody else’s order' }
      : ties === 'obey'
        ? { definition: 'obeying helps unless the commander lies' }
        : { definition: 'loyal members must agree, although they don’t know who is lying' }),
  linkTitle: 'Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982',
  href: 'https://lamport.azurewebsites.net/pubs/byz.pdf',
});

export const labels: ArrowLabels<LabTypes> = { order: ({ attack }) => orderWord(attack) };
