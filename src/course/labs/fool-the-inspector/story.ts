import type { NodeId } from '../../../node/vocabulary.ts';
import {
  type Concept,
  type Group,
  type Story,
  type StoryBuilder,
  type Labels,
  type Message,
  type Report,
  isComplete,
} from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { type LabTypes, CASH } from './snapshot.ts';

export const sumOf = (all: Group<LabTypes>, field: 'twice' | 'onTheWay') =>
  all.reduce((sum, { reported }) => sum + (reported[field] ?? 0), 0);

export const moneyOf = (all: Group<LabTypes>) => CASH * all[0].group.length;
export const totalOf = ([inspector]: Group<LabTypes>) => inspector.reported.total ?? 0;
/** Students' own protocols may not report every euro that is counted twice. */
export const twiceBy = (all: Group<LabTypes>) => Math.max(sumOf(all, 'twice'), totalOf(all) - moneyOf(all));
export const missedBy = (all: Group<LabTypes>) => moneyOf(all) + twiceBy(all) - totalOf(all);

const CUT_LABEL = 'when each was counted';

const shows: NonNullable<Story<LabTypes>['shows']> = (_id, { counted }) =>
  counted === undefined ? null : 'count is done';

/** A euro that was counted twice and one that was missed, or else the one kind that there was. */
export const story: StoryBuilder<LabTypes> = (all, past, { count }): Story<LabTypes> | string => {
  const [{ id: inspector, group, reported }] = all;
  const { messages, reports, nameOf } = past;
  const countOf = (id: NodeId) => reports.find((one) => one.id === id && one.reported.counted !== undefined);
  const cases = messages.flatMap((euro) => {
    const { type, from, to, sentAt, arrivesAt } = euro;
    if (type !== 'euro' || arrivesAt === null) return [];
    const [payer, payee] = [countOf(from), countOf(to)];
    if (!payer || !payee) return [];
    const isTwice = payer.at < sentAt && arrivesAt < payee.at;
    const isLate = sentAt < payer.at && payee.at < arrivesAt;
    // It's easiest to see if little time passes, and the euro travels in the middle of it.
    const spreadMs = Math.abs(payer.at - payee.at) + Math.abs(payer.at + payee.at - sentAt - arrivesAt);
    return isTwice || isLate ? [{ euro, arrivesAt, payer, payee, isTwice, spreadMs }] : [];
  });
  const surplus = (reported.total ?? 0) - CASH * group.length;
  const both = count === 'one by one' && bothWays(all, cases, nameOf);
  if (both) return both;
  const isMostlyTwice = cases.some(({ isTwice }) => isTwice) && (surplus > 0 || cases.every(({ isTwice }) => isTwice));
  const [shown] = cases.filter(({ isTwice }) => isTwice === isMostlyTwice).sort((a, b) => a.spreadMs - b.spreadMs);
  if (!shown) return 'No euro was on its way while you were counted. Play it again.';

  const { euro, arrivesAt, payer, payee, isTwice } = shown;
  const { from, to, sentAt } = euro;
  const [name, other] = [nameOf(from), nameOf(to)];
  const hasMarks = count === 'with marks';
  /** Marks are repeated until they're answered. The first one is enough. */
  const mark = messages.find((one) => one.type === 'mark' && one.from === from && one.to === to);

  const paid = [from, sentAt, `${name} paid ${other} €1.`] as const;
  const counted = [to, payee.at, `${other} was counted, with €${payee.reported.counted}.`] as const;
  const moments = (): Story<LabTypes>['moments'] => {
    if (isTwice)
      return [
        [from, payer.at, `${name} was counted, with €${payer.reported.counted}.`],
        [from, sentAt, `Then ${name} paid ${other} €1.`],
        [to, payee.at, `Later, ${other} was counted, with that same euro. So it’s in the sum twice.`],
      ];
    if (hasMarks)
      return [
        [from, sentAt, `${name} hadn’t been counted yet, and paid ${other} €1.`],
        counted,
        [to, arrivesAt, `The euro arrived ahead of ${name}’s mark, so ${other} added it to the sum.`],
      ];
    return payee.at < sentAt
      ? [
          counted,
          [from, sentAt, `Then ${name} paid ${other} €1.`],
          [from, payer.at, `Later, ${name} was counted, without that euro. So it’s in nobody’s sum.`],
        ]
      : [
          paid,
          [
            to,
            payee.at,
            `${other} was counted before the euro arrived, and ${name} after paying it. So nobody’s sum has it.`,
          ],
        ];
  };
  return {
    who: [from, to].map((id) => (id === inspector ? [id, 'the inspector'] : id)),
    messages: mark ? [euro, mark] : [euro],
    keyMessages: [euro],
    wrongMessages: hasMarks ? [] : [euro],
    cut: {
      says: CUT_LABEL,
      at: [
        [from, payer.at],
        [to, payee.at],
      ],
    },
    shows,
    moments: moments(),
  };
};

interface Crossing {
  readonly euro: Message<LabTypes>;
  readonly payer: Report<LabTypes>;
  readonly payee: Report<LabTypes>;
  readonly isTwice: boolean;
}

/** Two euros that were paid between two counts: one is in the sum twice, and the other not at all. */
function bothWays(
  all: Group<LabTypes>,
  crossings: readonly Crossing[],
  nameOf: (id: NodeId) => string,
): Story<LabTypes> | null {
  const misses = crossings.filter(({ euro, payee, isTwice }) => !isTwice && payee.at < euro.sentAt);
  const doubles = crossings.filter(({ isTwice }) => isTwice);
  const wayBack = ({ euro: { from, to } }: Crossing) => misses.find(({ euro }) => euro.from === to && euro.to === from);
  // Two names are easier to follow than four.
  const twice = doubles.find(wayBack) ?? doubles[0];
  const missed = twice && (wayBack(twice) ?? misses[0]);
  if (!twice || !missed) return null;
  const both = [twice, missed].sort((a, b) => a.euro.sentAt - b.euro.sentAt);
  const counts = [...new Set(both.flatMap(({ payer, payee }) => [payer, payee]))].sort((a, b) => a.at - b.at);
  const [from, to] = [counts[0]!.at, counts.at(-1)!.at];
  const margin = (to - from) / 5;
  const rows = both.map(({ euro, isTwice }, moment) => {
    const [payer, payee] = [nameOf(euro.from), nameOf(euro.to)];
    const counted = (name: string) => plain(`${name} is counted ${isTwice ? 'with' : 'without'} it`);
    const cells = [
      counted(isTwice ? payer : payee),
      marked(`${payer} pays it to ${payee}`),
      counted(isTwice ? payee : payer),
      wrong(isTwice ? 'counted twice' : 'missed'),
    ];
    return row(moment === 0 ? 'One euro' : 'Another', ...cells.map((cell) => shownAt(moment, cell)));
  });
  const sum = ` In all, €${moneyOf(all)} − €${missedBy(all)} missed + €${twiceBy(all)} counted twice = €${totalOf(all)}.`;
  return {
    who: counts.map(({ id }) => (id === all[0].id ? [id, 'the inspector'] : id)),
    messages: both.map(({ euro }) => euro),
    wrongMessages: both.map(({ euro }) => euro),
    cut: { says: CUT_LABEL, at: counts.map(({ id, at }) => [id, at]) },
    span: { from: from - margin, to: to + margin },
    diagram: holdings({
      title: '',
      columns: ['First', 'Then', 'Later', 'So it’s'],
      rows,
      verdict: `Money moved while the inspector counted.${isComplete(all) ? sum : ''}`,
    }),
    shows,
    moments: both.map(({ euro, isTwice }) => {
      const [payer, payee] = [nameOf(euro.from), nameOf(euro.to)];
      return [
        euro.from,
        euro.sentAt,
        isTwice
          ? `${payer} was counted, and then paid €1 to ${payee}, who was counted later. That euro is in the sum twice.`
          : `${payee} was counted, and then got €1 from ${payer}, who was counted later. That euro was missed.`,
      ];
    }),
  };
}

const READ = {
  read: 'Chandy and Lamport, Distributed Snapshots, 1985',
  href: 'https://lamport.azurewebsites.net/pubs/chandy.pdf',
};

export const concept = ({ count }: LabTypes['settings']): Concept =>
  count === 'with marks'
    ? { name: 'a consistent snapshot', ...READ }
    : {
        name: 'an inconsistent cut',
        more: 'the answers don’t fit together, so their sum describes a state that never existed',
        ...READ,
      };

export const labels: Labels<LabTypes> = { euro: '€1', count: 'how much?', sum: ({ euros }) => `I have €${euros}` };
