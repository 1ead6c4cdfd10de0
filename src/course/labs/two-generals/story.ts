import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { type HoldingsItem, WITH_VERDICT } from '../../../room/activity/diagram.ts';
import { type LabTypes, RIDE_MS } from './generals.ts';

/** The story of a round: the picture, and up to three moments with a sentence each, that explain its result. */

/** The plan, what became of it, and what happens if only its last message is lost. */
export const story: StoryBuilder<LabTypes> = (
  pair,
  { messages, reports, nameOf },
  settings,
): Story<LabTypes> | string => {
  const { messages: lastNumber, isLate, loss } = settings;
  const [firstMessage] = messages;
  const [aDecidedAt, bDecidedAt] = pair.map(({ at }) => at.attacks);
  if (aDecidedAt === undefined || bDecidedAt === undefined)
    return 'The round ended before both generals had decided. Play it again.';
  const caughtIndex = messages.findIndex(({ arrivesAt }) => arrivesAt === null);
  // The message that the story is about: the first one that was lost, or else the plan's last.
  const keyNumber = caughtIndex < 0 ? lastNumber : caughtIndex + 1;
  // The generals take turns.
  const [sender, receiver] = lastNumber % 2 === 1 ? pair : [pair[1], pair[0]];
  const senderName = nameOf(sender.id);
  const dawnAt = Math.max(aDecidedAt, bDecidedAt);
  const attackers = pair.filter(({ reported }) => reported.attacks);
  const isLost = caughtIndex >= 0 || isLate;
  const isSafe = loss === 0 && !isLost;
  const lossWord = caughtIndex < 0 ? 'late' : 'caught';

  const beganAt = Math.min(firstMessage?.sentAt ?? reports[0]?.at ?? dawnAt, aDecidedAt, bDecidedAt);
  // A general whose student presses no button decides at dawn, by the plan. A hasty one decided before all messengers
  // had time to arrive.
  const hastyGenerals = pair.filter(({ at }) => at.attacks! < beganAt + lastNumber * RIDE_MS);
  const isLastLost = isLost && keyNumber === lastNumber && sender.reported.lastSent === lastNumber;
  /**
   * Whether the sender of a lost last message attacked alone. Then the story has one more moment, and pages show the
   * pair whose story has the most.
   */
  const showsPoint = isLastLost && attackers.length === 1 && attackers[0] === sender;

  const endText = ['Both stayed at home.', `${nameOf((attackers[0] ?? sender).id)} attacked alone.`, 'Both attacked.'][
    attackers.length
  ]!;
  const highestReceived = Math.max(...pair.map(({ reported }) => reported.lastReceived ?? 0));
  const causeText = hastyGenerals[0]
    ? `But ${nameOf(hastyGenerals[0].id)} chose to ${hastyGenerals[0].reported.attacks ? 'attack' : 'stay at home'} at once. `
    : isLost
      ? `Message ${keyNumber} was ${lossWord}${keyNumber < lastNumber ? ', so no more were sent' : ''}. `
      : highestReceived === lastNumber
        ? 'This time, every message arrived. '
        : '';
  const planText =
    lastNumber === 1
      ? 'The plan: send one message. Attack if you have sent or received it.'
      : `The plan: take turns to send ${lastNumber} messages. Attack if you have sent or received the last one.`;
  const sentAt = Math.min(dawnAt, Math.max(beganAt, sender.at.lastSent ?? dawnAt));
  const moments: Story<LabTypes>['moments'] = showsPoint
    ? [
        [pair[0].id, beganAt, planText],
        [sender.id, sentAt, `${senderName} sent the last message, but the messenger was ${lossWord}.`],
        [sender.id, dawnAt, `${senderName} couldn’t know that, and attacked alone.`],
      ]
    : [
        [pair[0].id, beganAt, planText],
        [(attackers[0] ?? receiver).id, dawnAt, `${causeText}${endText}`],
      ];

  // If the round didn't make the point, the table gets a third column: what if only the last message were lost?
  const hasWhatIfColumn = !showsPoint && !isSafe;
  const tableRow = (title: string, planned: HoldingsItem, real: HoldingsItem, ifLost: HoldingsItem, realMoment = 1) =>
    row(
      title,
      shownAt(0, planned),
      shownAt(realMoment, real),
      ...(hasWhatIfColumn ? [shownAt(WITH_VERDICT, ifLost)] : []),
    );
  const [attacks, attacksAlone, stays] = [marked('attacks'), wrong('attacks alone'), plain('stays at home')];
  const decisionCell = ({ reported }: typeof sender) =>
    reported.attacks ? (attackers.length === 1 ? attacksAlone : attacks) : stays;
  const [arrives, allArrive] = [plain('arrives'), plain(lastNumber > 2 ? 'arrive' : 'arrives')];
  const earlierCell =
    keyNumber < lastNumber
      ? wrong(`message ${keyNumber} is caught`)
      : highestReceived >= lastNumber - 1
        ? allArrive
        : missing('on the way');
  const lastCell = isLastLost
    ? wrong(`is ${lossWord}`)
    : highestReceived === lastNumber
      ? arrives
      : missing(sender.reported.lastSent === lastNumber ? 'on the way' : 'isn’t sent');
  const diagram = holdings({
    title: '',
    columns: ['The plan', 'What happened', ...(hasWhatIfColumn ? ['If only the last is caught'] : [])],
    rows: [
      ...(lastNumber > 1
        ? [tableRow(lastNumber > 2 ? `Messages 1–${lastNumber - 1}` : 'Message 1', allArrive, earlierCell, allArrive)]
        : []),
      tableRow(`Message ${lastNumber}, from ${senderName}`, arrives, lastCell, wrong('is caught')),
      tableRow(senderName, attacks, decisionCell(sender), attacksAlone, moments.length - 1),
      tableRow(nameOf(receiver.id), attacks, decisionCell(receiver), stays, moments.length - 1),
    ],
    verdict: isSafe
      ? 'No messenger can be caught, so the sender knows that a message will arrive. One is enough.'
      : showsPoint
        ? 'The sender of the last message never knows whether it arrived. One more message would have the same problem.'
        : `If only the last message is caught, ${senderName} can’t know, and attacks alone. One more message has the same problem.`,
  });

  return {
    who: [pair[0].id, pair[1].id],
    messages,
    moments,
    diagram,
    keyMessages: messages,
    shows: (id, { attacks, lastReceived, lastSent }) => {
      if (attacks !== undefined && hastyGenerals.some((general) => general.id === id))
        return attacks ? 'chose to attack' : 'chose to stay home';
      if (attacks !== undefined) return attacks ? 'attacks' : 'stays home';
      return lastReceived === lastNumber
        ? `got message ${lastNumber}`
        : lastSent === lastNumber
          ? `sent message ${lastNumber}`
          : 'waits';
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
