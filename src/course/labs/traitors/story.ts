import type { Concept, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import type { LabTypes } from './terms.ts';
import { heardDiagram, type Moments } from './diagram.ts';

const did = ({ reported }: PlayerView<LabTypes>) => (reported.attacks ? 'attacked' : 'stayed');

const wordOf = (attack: boolean | null) => (attack === null ? '–' : attack ? 'attack' : 'stay');
const saidTo = ({ reported }: PlayerView<LabTypes>) => reported.heard?.map(wordOf) ?? [];

/** More orders than this are only counted. */
const MAX_LISTED = 3;

export function heardText(heard: readonly (boolean | null)[] = []): string {
  if (heard.length <= MAX_LISTED) return heard.map(wordOf).join(', ');
  const attacks = heard.filter(Boolean).length;
  return `attack ${attacks} times, stay ${heard.length - attacks} times`;
}

/** A loyal lieutenant that heard a lie, and what it decided. Groups of three have the most to tell. */
export const story: StoryBuilder<LabTypes> = (
  group,
  { messages, nameOf },
  { signed, ties, traitors },
): Story<LabTypes> | string => {
  const [commander, ...lieutenants] = group;
  const traitor = group.find(({ secret }) => secret.isTraitor);
  if (!traitor || group.some(({ reported }) => reported.attacks === undefined))
    return 'The round ended before everybody had decided. Play it again.';
  const loyal = lieutenants.filter((one) => one !== traitor);
  const [commanderName, liar] = [nameOf(commander.id), nameOf(traitor.id)];
  const sent = (from: PlayerView<LabTypes>, to: PlayerView<LabTypes>) =>
    messages.find((one) => one.from === from.id && one.to === to.id);
  const shows: Story<LabTypes>['shows'] = (id, { attacks }) =>
    id === traitor.id || attacks === undefined ? null : attacks ? 'attacks' : 'stays';

  if (traitors > 1) {
    const orders = messages.filter(({ from }) => from === commander.id);
    const [first] = orders;
    const honest = group.filter(({ secret }) => !secret.isTraitor);
    const rest = honest.filter(({ reported }) => reported.attacks !== honest[0]!.reported.attacks);
    const [a, b] = [honest[0], rest[0] ?? honest[1]].sort((x, y) => x!.at.attacks! - y!.at.attacks!);
    if (!first || !a || !b) return 'The commander gave no order this time. Play it again.';
    const isSplit = a.reported.attacks !== b.reported.attacks;
    return {
      who: [[commander.id, 'a traitor'], a.id, b.id],
      messages: orders,
      shows,
      moments: [
        [
          commander.id,
          first.sentAt,
          `${commanderName}, a traitor, tells half of them to attack and the others to stay.`,
        ],
        [
          a.id,
          a.at.attacks!,
          `${nameOf(a.id)} hears from everyone what they heard: ${heardText(a.reported.heard)}. So ${nameOf(a.id)} ${did(a)}.`,
        ],
        [
          b.id,
          b.at.attacks!,
          isSplit
            ? `With four traitors, ${nameOf(b.id)} hears another majority, and ${did(b)}.`
            : `${nameOf(b.id)} comes to the same result. So do all loyal members.`,
        ],
      ],
    };
  }

  const diagramWith = (moments: Moments) => heardDiagram(group, traitor, messages, nameOf, signed, moments);
  if (traitor === commander) {
    const order = messages.find(({ from }) => from === commander.id);
    if (!order) return 'The traitor was the commander and gave no orders, so nobody else attacked.';
    const [last] = loyal.toSorted((a, b) => b.at.attacks! - a.at.attacks!);
    const isSplit = loyal.some((one) => one.reported.attacks !== last!.reported.attacks);
    const isTwoFaced = new Set(saidTo(last!)).size > 1;
    const ends = isSplit
      ? loyal.map(
          (one) =>
            [
              one.id,
              one.at.attacks!,
              `${nameOf(one.id)} couldn’t tell who was lying. In a tie, ${nameOf(one.id)} obeyed, and ${did(one)}.`,
            ] as const,
        )
      : [[last!.id, last!.at.attacks!, `The others compared their orders. So all of them ${did(last!)}.`] as const];
    return {
      who: [[commander.id, 'the traitor'], ...loyal.map(({ id }) => id)],
      messages,
      wrongMessages: isTwoFaced ? messages.filter(({ from }) => from === commander.id) : [],
      diagram: diagramWith({ lie: 0, truth: 1, decision: ends.length }),
      shows,
      moments: [
        [
          commander.id,
          order.sentAt,
          `${commanderName}, the traitor, ${isTwoFaced ? 'gave different orders' : 'could have lied, but gave everyone the same order'}.`,
        ],
        ...ends,
      ],
    };
  }

  const [truth, lie] = commander.reported.attacks ? ['attack', 'stay'] : ['stay', 'attack'];
  const victim =
    loyal.find((one) => did(one) !== did(commander)) ?? loyal.find((one) => saidTo(one).some((said) => said !== truth));
  const order = sent(commander, traitor);
  if (!order) return 'The commander’s order wasn’t recorded. Play it again.';
  if (!victim)
    return {
      who: group.map(({ id }) => (id === traitor.id ? [id, 'the traitor'] : id)),
      messages,
      diagram: diagramWith({ truth: 0, lie: 0, decision: WITH_VERDICT }),
      shows,
      moments: [
        [traitor.id, order.arrivesAt ?? order.sentAt, `${liar}, the traitor, passed on the true order this time.`],
      ],
    };
  const name = nameOf(victim.id);
  const lied = sent(traitor, victim);
  const isAlone = did(victim) !== did(commander);
  const why = signed
    ? `${name} only believed what ${commanderName} had signed, and ${did(victim)}.`
    : group.length > 3
      ? `The majority told ${name} to ${truth}. So ${name} ${did(victim)}, like ${commanderName}.`
      : `${lied ? 'It was a tie, and either could be the liar' : `One ‘${truth}’ was no majority`}, so ${name} ${ties === 'obey' ? `obeyed ${commanderName}` : did(victim)}. ${isAlone ? `${commanderName} ${did(commander)} alone.` : `Both ${did(victim)}.`}`;
  return {
    who: [
      [commander.id, 'the commander'],
      ...loyal.filter((one) => one !== victim).map(({ id }) => id),
      victim.id,
      [traitor.id, 'the traitor'],
    ],
    messages: messages.filter((one) => one === order || one.to === victim.id),
    wrongMessages: lied ? [lied] : [],
    diagram: diagramWith(group.length > 3 ? { lie: 0, truth: 1, decision: 1 } : { truth: 0, lie: 1, decision: 2 }),
    shows,
    moments: [
      ...(group.length > 3
        ? []
        : [
            [
              commander.id,
              order.sentAt,
              `${commanderName}, the commander, ordered the other two to ${truth}.`,
            ] as const,
          ]),
      lied
        ? [traitor.id, lied.sentAt, `${liar}, the traitor, passed the order on to ${name}, but lied: ‘${lie}’.`]
        : [traitor.id, order.arrivesAt ?? order.sentAt, `${liar}, the traitor, heard it and said nothing.`],
      [victim.id, victim.at.attacks!, why],
    ],
  };
};

export const concept = ({ signed, ties, traitors }: LabTypes['settings']): Concept => ({
  name: 'the Byzantine Generals Problem',
  ...(traitors > 1
    ? { more: 'f traitors need 3f + 1 members' }
    : signed
      ? { more: 'with signatures, nobody can change somebody else’s order' }
      : ties === 'obey'
        ? { more: 'obeying helps unless the commander lies' }
        : { more: 'loyal members must agree, although they don’t know who is lying' }),
  read: 'Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982',
  href: 'https://lamport.azurewebsites.net/pubs/byz.pdf',
});

export const labels: Labels<LabTypes> = { order: ({ attack }) => wordOf(attack) };
