import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { type CellEntry, VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import { type LabTypes, RIDE_MS } from './generals.ts';

/**
 * Explains a finished round of ‘Two generals’ on the projector. The generals' plan is to take turns to send some
 * messages, and to attack at dawn if they have sent or received the last. A lost message is a ‘caught’ messenger. The
 * story is a time diagram with up to three captioned moments, each `[node, time, caption]`, or else a sentence that
 * says why there is none. A table’s cell appears at the moment whose index `shownFromMoment` gives.
 */

/** Shows the plan, what became of it, and what happens if only its last message is lost. */
export const story: StoryBuilder<LabTypes> = (
  pair,
  { messages, reports, nameOf },
  settings,
): Story<LabTypes> | string => {
  const { messages: lastNumber, isLate: isLastLate, loss } = settings;
  const [firstMessage] = messages;
  const [aDecidedAt, bDecidedAt] = pair.map(({ reportedAt }) => reportedAt.attacks);
  if (aDecidedAt === undefined || bDecidedAt === undefined)
    return 'The round ended before both generals had decided. Play it again.';
  const caughtIndex = messages.findIndex(({ arrivesAt }) => arrivesAt === null);
  // The message that the story is about: the first one that was lost, or else the plan's last.
  const keyNumber = caughtIndex < 0 ? lastNumber : caughtIndex + 1;
  // The sender and the receiver of the plan's last message.
  const [sender, receiver] = lastNumber % 2 === 1 ? pair : [pair[1], pair[0]];
  const senderName = nameOf(sender.id);
  const dawnAt = Math.max(aDecidedAt, bDecidedAt);
  const attackers = pair.filter(({ reported }) => reported.attacks);
  const isLost = caughtIndex >= 0 || isLastLate;
  const isLossImpossible = loss === 0 && !isLost;
  const lossWord = caughtIndex < 0 ? 'late' : 'caught';

  const beganAt = Math.min(firstMessage?.sentAt ?? reports[0]?.at ?? dawnAt, aDecidedAt, bDecidedAt);
  // A general whose student presses no button decides at dawn, by the plan. A hasty one decided before all messengers
  // had time to arrive: its student chose to, or the teacher went on without waiting.
  const hastyGenerals = pair.filter(({ reportedAt }) => reportedAt.attacks! < beganAt + lastNumber * RIDE_MS);
  const impatientGenerals = hastyGenerals.filter(({ nodeChoices }) => nodeChoices.attack === undefined);
  const isLastLost = isLost && keyNumber === lastNumber && sender.reported.lastSent === lastNumber;
  /** This case gives the story one more moment, and pages show the pair whose story has the most. */
  const didSenderAttackAlone = isLastLost && attackers.length === 1 && attackers[0] === sender;

  const endText = ['Both stayed at home.', `${nameOf((attackers[0] ?? sender).id)} attacked alone.`, 'Both attacked.'][
    attackers.length
  ]!;
  const highestReceived = Math.max(...pair.map(({ reported }) => reported.lastReceived ?? 0));
  const hastyText = impatientGenerals[0]
    ? `But ${nameOf(impatientGenerals[0].id)} chose to ${impatientGenerals[0].reported.attacks ? 'attack' : 'stay at home'} at once. `
    : 'But the generals had to decide before dawn. ';
  const causeText = hastyGenerals[0]
    ? hastyText
    : isLost
      ? `Message ${keyNumber} was ${lossWord}${keyNumber < lastNumber ? ', so no more were sent' : ''}. `
      : highestReceived === lastNumber
        ? 'This time, every message arrived. '
        : '';
  const planText =
    lastNumber === 1
      ? 'The plan: send one message. Attack if you have sent or received it.'
      : `The plan: take turns to send ${lastNumber} messages. Attack if you have sent or received the last one.`;
  const sentAt = Math.min(dawnAt, Math.max(beganAt, sender.reportedAt.lastSent ?? dawnAt));
  const moments: Story<LabTypes>['moments'] = didSenderAttackAlone
    ? [
        [pair[0].id, beganAt, planText],
        [sender.id, sentAt, `${senderName} sent the last message, but the messenger was ${lossWord}.`],
        [sender.id, dawnAt, `${senderName} couldn’t know that, and attacked alone.`],
      ]
    : [
        [pair[0].id, beganAt, planText],
        [(attackers[0] ?? receiver).id, dawnAt, `${causeText}${endText}`],
      ];

  // The table's third column asks: what if only the last message were lost?
  const hasWhatIfColumn = !didSenderAttackAlone && !isLossImpossible;
  const generalRow = (title: string, planned: CellEntry, real: CellEntry, ifLost: CellEntry, realMoment = 1) =>
    tableRow(
      title,
      shownFromMoment(0, planned),
      shownFromMoment(realMoment, real),
      ...(hasWhatIfColumn ? [shownFromMoment(VERDICT_MOMENT, ifLost)] : []),
    );
  const [attacks, attacksAlone, stays] = [
    highlightedEntry('attacks'),
    wrongEntry('attacks alone'),
    plainEntry('stays at home'),
  ];
  const decisionCell = ({ reported }: typeof sender) =>
    reported.attacks ? (attackers.length === 1 ? attacksAlone : attacks) : stays;
  const [arrives, allArrive] = [plainEntry('arrives'), plainEntry(lastNumber > 2 ? 'arrive' : 'arrives')];
  const earlierCell =
    keyNumber < lastNumber
      ? wrongEntry(`message ${keyNumber} is caught`)
      : highestReceived >= lastNumber - 1
        ? allArrive
        : missingEntry('on the way');
  const lastCell = isLastLost
    ? wrongEntry(`is ${lossWord}`)
    : highestReceived === lastNumber
      ? arrives
      : missingEntry(sender.reported.lastSent === lastNumber ? 'on the way' : 'isn’t sent');
  const diagram = tableDiagram({
    title: '',
    columns: ['The plan', 'What happened', ...(hasWhatIfColumn ? ['If only the last is caught'] : [])],
    rows: [
      ...(lastNumber > 1
        ? [generalRow(lastNumber > 2 ? `Messages 1–${lastNumber - 1}` : 'Message 1', allArrive, earlierCell, allArrive)]
        : []),
      generalRow(`Message ${lastNumber}, from ${senderName}`, arrives, lastCell, wrongEntry('is caught')),
      generalRow(senderName, attacks, decisionCell(sender), attacksAlone, moments.length - 1),
      generalRow(nameOf(receiver.id), attacks, decisionCell(receiver), stays, moments.length - 1),
    ],
    verdict: isLossImpossible
      ? 'No messenger can be caught, so the sender knows that a message will arrive. One is enough.'
      : didSenderAttackAlone
        ? 'The sender of the last message never knows whether it arrived. One more message would have the same problem.'
        : `If only the last message is caught, ${senderName} can’t know, and attacks alone. One more message has the same problem.`,
  });

  return {
    shownNodes: [pair[0].id, pair[1].id],
    messages,
    moments,
    diagram,
    // All messages are drawn bold.
    keyMessages: messages,
    stateLabel: (id, { attacks, lastReceived, lastSent }) => {
      if (attacks !== undefined && impatientGenerals.some((general) => general.id === id))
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
  definition:
    loss === 0 && !isLate
      ? 'it only has a solution if no message can be lost'
      : 'if messages can get lost, two sides can never both be sure that they agree',
  linkTitle: 'Two Generals’ Problem',
  href: 'https://en.wikipedia.org/wiki/Two_Generals%27_Problem',
  citation: 'Gray, Notes on Data Base Operating Systems, 1978',
});

export const labels: ArrowLabels<LabTypes> = { plan: ({ number }) => `message ${number}` };
