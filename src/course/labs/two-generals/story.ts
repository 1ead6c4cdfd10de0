import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { type HoldingsItem, WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import { type LabTypes, RIDE_MS } from './generals.ts';

/** The plan, what became of it, and what happens if only its last message is lost. */
export const story: StoryBuilder<LabTypes> = (
  pair,
  { messages, reports, nameOf },
  settings,
): Story<LabTypes> | string => {
  const { messages: last, isLate, loss } = settings;
  const [first] = messages;
  const [a, b] = pair.map(({ at }) => at.attacks);
  if (a === undefined || b === undefined) return 'The round ended before both generals had decided. Play it again.';
  const caught = messages.findIndex(({ arrivesAt }) => arrivesAt === null);
  const number = caught < 0 ? last : caught + 1;
  // The generals take turns.
  const [sender, receiver] = last % 2 === 1 ? pair : [pair[1], pair[0]];
  const name = nameOf(sender.id);
  const dawn = Math.max(a, b);
  const attackers = pair.filter(({ reported }) => reported.attacks);
  const isLost = caught >= 0 || isLate;
  const isSafe = loss === 0 && !isLost;
  const fate = caught < 0 ? 'late' : 'caught';

  const began = Math.min(first?.sentAt ?? reports[0]?.at ?? dawn, a, b);
  // Without a tap, a general decides at dawn, by the plan. By then, all messengers have had time to arrive.
  const hasty = pair.filter(({ at }) => at.attacks! < began + last * RIDE_MS);
  const isLastLost = isLost && number === last && sender.reported.sent === last;
  /** If so, the round makes the point by itself. It gets one more moment, so this pair is the one that's shown. */
  const showsPoint = isLastLost && attackers.length === 1 && attackers[0] === sender;

  const end = ['Both stayed at home.', `${nameOf((attackers[0] ?? sender).id)} attacked alone.`, 'Both attacked.'][
    attackers.length
  ]!;
  const arrived = Math.max(...pair.map(({ reported }) => reported.came ?? 0));
  const cause = hasty[0]
    ? `But ${nameOf(hasty[0].id)} chose to ${hasty[0].reported.attacks ? 'attack' : 'stay at home'} at once. `
    : isLost
      ? `Message ${number} was ${fate}${number < last ? ', so no more were sent' : ''}. `
      : arrived === last
        ? 'This time, every message arrived. '
        : '';
  const plan =
    last === 1
      ? 'The plan: send one message. Attack if you have sent or received it.'
      : `The plan: take turns to send ${last} messages. Attack if you have sent or received the last one.`;
  const sentAt = Math.min(dawn, Math.max(began, sender.at.sent ?? dawn));
  const moments: Story<LabTypes>['moments'] = showsPoint
    ? [
        [pair[0].id, began, plan],
        [sender.id, sentAt, `${name} sent the last message, but the messenger was ${fate}.`],
        [sender.id, dawn, `${name} couldn’t know that, and attacked alone.`],
      ]
    : [
        [pair[0].id, began, plan],
        [(attackers[0] ?? receiver).id, dawn, `${cause}${end}`],
      ];

  const hasIf = !showsPoint && !isSafe;
  const cases = (title: string, planned: HoldingsItem, real: HoldingsItem, ifLost: HoldingsItem, at = 1) =>
    row(title, shownAt(0, planned), shownAt(at, real), ...(hasIf ? [shownAt(WITH_VERDICT, ifLost)] : []));
  const [attacks, attacksAlone, stays] = [marked('attacks'), wrong('attacks alone'), plain('stays at home')];
  const deed = ({ reported }: typeof sender) =>
    reported.attacks ? (attackers.length === 1 ? attacksAlone : attacks) : stays;
  const [arrives, allArrive] = [plain('arrives'), plain(last > 2 ? 'arrive' : 'arrives')];
  const earlier =
    number < last ? wrong(`message ${number} is caught`) : arrived >= last - 1 ? allArrive : missing('on the way');
  const final = isLastLost
    ? wrong(`is ${fate}`)
    : arrived === last
      ? arrives
      : missing(sender.reported.sent === last ? 'on the way' : 'isn’t sent');
  const diagram = holdings({
    title: '',
    columns: ['The plan', 'What happened', ...(hasIf ? ['If only the last is caught'] : [])],
    rows: [
      ...(last > 1 ? [cases(last > 2 ? `Messages 1–${last - 1}` : 'Message 1', allArrive, earlier, allArrive)] : []),
      cases(`Message ${last}, from ${name}`, arrives, final, wrong('is caught')),
      cases(name, attacks, deed(sender), attacksAlone, moments.length - 1),
      cases(nameOf(receiver.id), attacks, deed(receiver), stays, moments.length - 1),
    ],
    verdict: isSafe
      ? 'No messenger can be caught, so the sender knows that a message will arrive. One is enough.'
      : showsPoint
        ? 'The sender of the last message never knows whether it arrived. One more message would have the same problem.'
        : `If only the last message is caught, ${name} can’t know, and attacks alone. One more message has the same problem.`,
  });

  return {
    who: [pair[0].id, pair[1].id],
    messages,
    moments,
    diagram,
    keyMessages: messages,
    shows: (id, { attacks, came, sent }) => {
      if (attacks !== undefined && hasty.some((one) => one.id === id))
        return attacks ? 'chose to attack' : 'chose to stay home';
      if (attacks !== undefined) return attacks ? 'attacks' : 'stays home';
      return came === last ? `got message ${last}` : sent === last ? `sent message ${last}` : 'waits';
    },
  };
};

export const concept = ({ loss, isLate }: LabTypes['settings']): Concept => ({
  name: 'the Two Generals’ Problem',
  more:
    loss === 0 && !isLate
      ? 'it only has a solution if no message can be lost'
      : 'if messages can get lost, two sides can never both be sure that they agree',
  read: 'Two Generals’ Problem',
  href: 'https://en.wikipedia.org/wiki/Two_Generals%27_Problem',
  source: 'Gray, Notes on Data Base Operating Systems, 1978',
});

export const labels: Labels<LabTypes> = { plan: ({ number }) => `message ${number}` };
