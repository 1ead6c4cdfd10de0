import type { NodeId } from '../../vocabulary.ts';
import type { Concept, Story, StoryBuilder, Labels, Message, Report } from '../../lab-kit/lab.ts';
import { type LabTypes, CASH } from './snapshot.ts';

const CUT_LABEL = 'when each was counted';

const shows: NonNullable<Story<LabTypes>['shows']> = (_id, { counted }) => (counted === undefined ? null : 'counted');

/** A euro that was counted twice, missed, or found on its way: whatever happened most. */
export const story: StoryBuilder<LabTypes> = (
  [{ id: inspector, group, reported }],
  past,
  { count },
): Story<LabTypes> | string => {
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
  // Two errors that cancel out only explain a sum that is right by luck.
  const surplus = (reported.total ?? 0) - CASH * group.length;
  const both = count === 'one by one' && surplus === 0 && bothWays(cases, inspector, nameOf);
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

/** Two nodes that paid each other between their counts: one euro is in the sum twice, and the other not at all. */
function bothWays(
  crossings: readonly Crossing[],
  inspector: NodeId,
  nameOf: (id: NodeId) => string,
): Story<LabTypes> | null {
  const pairs = crossings.flatMap((twice) => {
    const isBack = ({ euro, isTwice }: Crossing) =>
      !isTwice && euro.from === twice.euro.to && euro.to === twice.euro.from && euro.sentAt > twice.payer.at;
    const missed = twice.isTwice && crossings.find(isBack);
    return missed ? { twice, missed, apartMs: Math.abs(twice.euro.sentAt - missed.euro.sentAt) } : [];
  });
  // Arrows that are far apart are the easiest to read.
  const [best] = pairs.sort((a, b) => b.apartMs - a.apartMs);
  if (!best) return null;
  const { twice, missed } = best;
  const [early, late] = [twice.payer, twice.payee];
  const [a, b] = [nameOf(early.id), nameOf(late.id)];
  const margin = (late.at - early.at) / 5;
  return {
    who: [early.id, late.id].map((id) => (id === inspector ? [id, 'the inspector'] : id)),
    messages: [twice.euro, missed.euro],
    wrongMessages: [twice.euro, missed.euro],
    cut: { says: CUT_LABEL, at: [early, late].map(({ id, at }) => [id, at]) },
    span: { from: early.at - margin, to: late.at + margin },
    shows,
    moments: [
      [
        early.id,
        early.at,
        `${a}’s money is counted now, and ${b}’s only ${Math.round((late.at - early.at) / 1_000)} seconds later.`,
      ],
      [early.id, twice.euro.sentAt, `${a} pays ${b} €1. It was counted with ${a}, and is counted again with ${b}.`],
      [
        late.id,
        missed.euro.sentAt,
        `${b} pays ${a} €1. It leaves before ${b}’s count, and comes after ${a}’s: it’s missed.`,
      ],
    ],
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
        more: 'a consistent snapshot counts each euro exactly once, even those on the way',
        ...READ,
      };

export const labels: Labels<LabTypes> = { euro: '€1', count: 'how much?', sum: ({ euros }) => `I have €${euros}` };
