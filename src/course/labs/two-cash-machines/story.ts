import type { NodeId } from '../../../node/vocabulary.ts';
import type { Concept, Report, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { holdings, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { ACCOUNT, WANTED, type LabTypes } from './account.ts';

/** Two machines that spent the same money, or a customer that both turned down although some was left. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { limit },
): Story<LabTypes> | string => {
  const machines = all.slice(0, 2).map(({ id }) => id);
  const end = reports.find(({ reported }) => reported.balance !== undefined);
  if (!end) return 'The round ended before the machines were connected again. Play it again.';
  const left = end.reported.balance ?? 0;
  const [first, second] = machines
    .flatMap((id) => reports.find((one) => one.id === id && (one.reported.paid ?? -Infinity) + WANTED > limit) ?? [])
    .sort((a, b) => a.at - b.at);
  const shows = (id: NodeId, { balance, paid = 0, got }: Report<LabTypes>['reported']) => {
    if (!machines.includes(id)) return got ? `has €${got}` : null;
    const money = balance ?? ACCOUNT - paid;
    return money < 0 ? `−€${-money}` : `€${money} left`;
  };
  const arrived = messages.filter(({ arrivesAt }) => arrivesAt !== null && arrivesAt <= end.at + 5);
  if (left < 0 && first && second) {
    const [a, b] = [nameOf(first.id), nameOf(second.id)];
    return {
      who: machines.map((id) => [id, 'a cash machine']),
      messages: arrived.filter(({ type }) => type.startsWith('compare')),
      shows,
      diagram: holdings({
        title: '',
        columns: ['In the account at first', 'Paid out', 'Left'],
        rows: [
          ...[first, second].map(({ id, reported: { paid = 0 } }, moment) =>
            row(
              `What ${nameOf(id)} knows`,
              ...[ACCOUNT, paid, ACCOUNT - paid].map((euros) => shownAt(moment, plain(`€${euros}`))),
            ),
          ),
          row(
            'The truth',
            ...[plain(`€${ACCOUNT}`), wrong(`€${ACCOUNT - left}`), wrong(`−€${-left}`)].map((item) => shownAt(2, item)),
          ),
        ],
        verdict: 'Both machines kept paying while they were cut off, so both spent the same money.',
      }),
      moments: [
        [first.id, first.at, `${a}, one of the two cash machines, pays out €${first.reported.paid}.`],
        [
          second.id,
          second.at,
          `${b}, the other one, can’t hear what ${a} paid. It pays out €${second.reported.paid}, too.`,
        ],
        [end.id, end.at, `They’re connected again. Together, they paid out €${ACCOUNT - left} of €${ACCOUNT}.`],
      ],
    };
  }

  const customer = reports.findLast(({ reported }) => reported.isDone && (reported.refused ?? 0) > 0);
  const asks = arrived.filter(({ from, type }) => from === customer?.id && type === 'withdraw');
  const [one, other] = asks.slice(-2);
  if (!customer || !one || !other) return 'The money was enough for everyone this time.';
  const [a, b] = [nameOf(one.to), nameOf(other.to)];
  const paid = WANTED * Math.floor(limit / WANTED);
  return {
    who: [
      [one.to, 'a cash machine'],
      [customer.id, 'a customer'],
      [other.to, 'a cash machine'],
    ],
    messages: arrived.filter(({ type, sentAt }) => type.startsWith('withdraw') && sentAt >= one.sentAt),
    shows,
    moments: [
      [
        one.to,
        one.arrivesAt!,
        `${nameOf(customer.id)} wants €${WANTED}. ${paid > 0 ? `${a} has paid out €${paid}, and its limit is €${limit}` : `${a} can’t reach ${b}, so it pays nothing`}.`,
      ],
      [other.to, other.arrivesAt!, paid > 0 ? `${b} has reached its limit, too.` : `${b} says no as well.`],
      [end.id, end.at, `They’re connected again. There was €${left} left all the time.`],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'the CAP theorem',
  more: 'while machines are cut off from each other, they can’t both always serve you and always be right',
  read: 'CAP theorem',
  href: 'https://en.wikipedia.org/wiki/CAP_theorem',
  source: ddiaChapter(9),
});

export const labels: Labels<LabTypes> = {
  withdraw: `€${WANTED}?`,
  'withdraw-answer': ({ pays }) => (pays ? `€${WANTED}` : 'no'),
  compare: 'what did you pay?',
  'compare-answer': ({ paid }) => `I paid €${paid}`,
};
