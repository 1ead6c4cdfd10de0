import type { NodeId } from '../../../node/vocabulary.ts';
import type { Concept, Report, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { holdings, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { ACCOUNT_EUROS, WITHDRAWAL_EUROS, type LabTypes } from './account.ts';

/**
 * Explains a finished round of ‘Two cash machines’ on the projector. A group's first two players are the machines. A
 * moment is a node, a time and a sentence, and the number in `shownAt` is the moment at which a cell of the table
 * appears.
 */

/** The reply that led to a report can seem to arrive this much later, because nodes' clocks aren't known exactly. */
const CLOCK_ERROR_MS = 5;

/** Shows two machines that spent the same money, or a customer that both turned down although some was left. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { limit },
): Story<LabTypes> | string => {
  const machines = players.slice(0, 2).map(({ id }) => id);
  const balanceReport = reports.find(({ reported }) => reported.balance !== undefined);
  if (!balanceReport) return 'The round ended before the machines were connected again. Play it again.';
  const finalBalance = balanceReport.reported.balance ?? 0;
  // The reports in which each machine reached its limit, the earlier first.
  const [first, second] = machines
    .flatMap(
      (id) =>
        reports.find((report) => report.id === id && (report.reported.paid ?? -Infinity) + WITHDRAWAL_EUROS > limit) ??
        [],
    )
    .sort((a, b) => a.at - b.at);
  const shows = (id: NodeId, { balance, paid = 0, receivedEuros }: Report<LabTypes>['reported']) => {
    if (!machines.includes(id)) return receivedEuros ? `has €${receivedEuros}` : null;
    const money = balance ?? ACCOUNT_EUROS - paid;
    return money < 0 ? `−€${-money}` : `€${money} left`;
  };
  const arrived = messages.filter(
    ({ arrivesAt }) => arrivesAt !== null && arrivesAt <= balanceReport.at + CLOCK_ERROR_MS,
  );
  if (finalBalance < 0 && first && second) {
    const [firstName, secondName] = [nameOf(first.id), nameOf(second.id)];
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
              ...[ACCOUNT_EUROS, paid, ACCOUNT_EUROS - paid].map((euros) => shownAt(moment, plain(`€${euros}`))),
            ),
          ),
          row(
            'The truth',
            ...[plain(`€${ACCOUNT_EUROS}`), wrong(`€${ACCOUNT_EUROS - finalBalance}`), wrong(`−€${-finalBalance}`)].map(
              (item) => shownAt(2, item),
            ),
          ),
        ],
        verdict: 'Both machines kept paying while they were cut off, so both spent the same money.',
      }),
      moments: [
        [first.id, first.at, `${firstName}, one of the two cash machines, pays out €${first.reported.paid}.`],
        [
          second.id,
          second.at,
          `${secondName}, the other one, can’t hear what ${firstName} paid. It pays out €${second.reported.paid}, too.`,
        ],
        [
          balanceReport.id,
          balanceReport.at,
          `They’re connected again. Together, they paid out €${ACCOUNT_EUROS - finalBalance} of €${ACCOUNT_EUROS}.`,
        ],
      ],
    };
  }

  const customer = reports.findLast(({ reported }) => reported.isDone && (reported.refusedCount ?? 0) > 0);
  const requests = arrived.filter(({ from, type }) => from === customer?.id && type === 'withdraw');
  const [firstRequest, secondRequest] = requests.slice(-2);
  if (!customer || !firstRequest || !secondRequest) return 'The money was enough for everyone this time.';
  const [firstName, secondName] = [nameOf(firstRequest.to), nameOf(secondRequest.to)];
  const paid = WITHDRAWAL_EUROS * Math.floor(limit / WITHDRAWAL_EUROS);
  return {
    who: [
      [firstRequest.to, 'a cash machine'],
      [customer.id, 'a customer'],
      [secondRequest.to, 'a cash machine'],
    ],
    messages: arrived.filter(({ type, sentAt }) => type.startsWith('withdraw') && sentAt >= firstRequest.sentAt),
    shows,
    moments: [
      [
        firstRequest.to,
        firstRequest.arrivesAt!,
        `${nameOf(customer.id)} wants €${WITHDRAWAL_EUROS}. ${paid > 0 ? `${firstName} has paid out €${paid}, and its limit is €${limit}` : `${firstName} can’t reach ${secondName}, so it pays nothing`}.`,
      ],
      [
        secondRequest.to,
        secondRequest.arrivesAt!,
        paid > 0 ? `${secondName} has reached its limit, too.` : `${secondName} says no as well.`,
      ],
      [balanceReport.id, balanceReport.at, `They’re connected again. There was €${finalBalance} left all the time.`],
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
  withdraw: `€${WITHDRAWAL_EUROS}?`,
  'withdraw-answer': ({ pays }) => (pays ? `€${WITHDRAWAL_EUROS}` : 'no'),
  compare: 'what did you pay?',
  'compare-answer': ({ paid }) => `I paid €${paid}`,
};
