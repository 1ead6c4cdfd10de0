import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import { type LabTypes, RIDE_MS } from './generals.ts';

/** The messenger that was caught or late, if there was one, and what the pair did at dawn. */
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
  const [sender, partner] = number % 2 === 1 ? pair : [pair[1], pair[0]];
  const name = nameOf(sender.id);
  const dawn = Math.max(a, b);
  const attackers = pair.filter(({ reported }) => reported.attacks);
  const isLost = caught >= 0 || isLate;

  const moments: Story<LabTypes>['moments'][number][] = [];
  // Without a tap, a general decides at dawn, by the plan. By then, all messengers have had time to arrive.
  const plannedAt = (first?.sentAt ?? reports[0]?.at ?? 0) + last * RIDE_MS;
  const hasty = pair.filter(({ at }) => at.attacks! < plannedAt);
  if (hasty[0]) {
    const choice = hasty[0].reported.attacks ? 'attack' : 'stay at home';
    moments.push([
      hasty[0].id,
      hasty[0].at.attacks!,
      `The plan: attack after message ${last}. But ${nameOf(hasty[0].id)} chose to ${choice} at once.`,
    ]);
  } else if (first && number > 1 && (attackers.length === 1 || !isLost))
    moments.push([pair[0].id, first.sentAt, `The plan: exchange ${last} messages, then attack.`]);
  const sentAt = messages[number - 1]?.sentAt ?? sender.at.sent;
  if (isLost && sentAt !== undefined) {
    const fate = caught < 0 ? 'was late' : 'was caught';
    moments.push([sender.id, sentAt, `${name} sent message ${number}, but the messenger ${fate}.`]);
  }
  const unknown = isLost
    ? ''
    : loss === 0
      ? ' No messenger could be caught.'
      : ` But ${name} couldn’t know that message ${number} had arrived.`;
  const says = {
    0:
      isLost && hasty.length === 0
        ? `Without message ${last}, both stayed at home. Had only that one been caught, its sender would have attacked alone.`
        : 'Both stayed at home.',
    1:
      attackers[0] === sender && isLost && (number === last || !hasty.includes(sender))
        ? `${name} couldn’t know that, and attacked alone. With any number of messages, one is the last.`
        : `${nameOf(attackers[0]?.id ?? sender.id)} attacked alone. Waiting wouldn’t be safe either: the last message can always get lost.`,
    2: `Both attacked, and won.${unknown}`,
  }[attackers.length]!;
  moments.push([(attackers[0] ?? partner).id, dawn, says]);

  return {
    who: [pair[0].id, pair[1].id],
    messages,
    moments,
    keyMessages: messages,
    shows: (id, { attacks, came, sent }) => {
      if (attacks !== undefined && hasty.some((one) => one.id === id))
        return attacks ? 'chose to attack' : 'chose to stay home';
      if (attacks !== undefined) return attacks ? 'attacks' : 'stays home';
      return came === last ? `got message ${last}` : sent === last ? `sent message ${last}` : `no message ${last} yet`;
    },
  };
};

export const concept = ({ loss, isLate }: LabTypes['settings']): Concept => ({
  name: 'the Two Generals’ Problem',
  ...(loss === 0 && !isLate && { more: 'it only has a solution if no message can be lost' }),
  read: 'Two Generals’ Problem',
  href: 'https://en.wikipedia.org/wiki/Two_Generals%27_Problem',
  source: 'Gray, Notes on Data Base Operating Systems, 1978',
});

export const labels: Labels<LabTypes> = { plan: ({ number }) => `message ${number}` };
