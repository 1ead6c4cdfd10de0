import type { NodeId } from '../../../node/vocabulary.ts';
import {
  type Concept,
  type PlayerGroup,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  type Message,
  type Report,
  hasAllMembers,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { type LabTypes, INITIAL_CASH } from './snapshot.ts';

/**
 * Explains on the projector why an inspector's sum of moving money was wrong, or right with marks (the markers of
 * Chandy and Lamport). The first player is the inspector. A story is a timeline with up to three `moments`, numbered
 * from 0, each [node, time, caption]. Its `cut` is a line through the times at which the nodes were counted.
 */

export const sumOfField = (players: PlayerGroup<LabTypes>, field: 'doubleCountedEuros' | 'inFlightEuros') =>
  players.reduce((sum, { reported }) => sum + (reported[field] ?? 0), 0);

export const trueTotalOf = (players: PlayerGroup<LabTypes>) => INITIAL_CASH * players[0].group.length;
export const countedTotalOf = ([inspector]: PlayerGroup<LabTypes>) => inspector.reported.total ?? 0;
/** At least the surplus in the inspector's total, because a student's protocol may not report every such euro. */
export const eurosCountedTwice = (players: PlayerGroup<LabTypes>) =>
  Math.max(sumOfField(players, 'doubleCountedEuros'), countedTotalOf(players) - trueTotalOf(players));
export const eurosMissed = (players: PlayerGroup<LabTypes>) =>
  trueTotalOf(players) + eurosCountedTwice(players) - countedTotalOf(players);

const CUT_LABEL = 'when each was counted';

const stateLabel: NonNullable<Story<LabTypes>['stateLabel']> = (_id, { recordedCash }) =>
  recordedCash === undefined ? null : 'count is done';

/** Shows a euro that was counted twice and one that was missed, or else the one kind that there was. */
export const story: StoryBuilder<LabTypes> = (players, history, { count }): Story<LabTypes> | string => {
  const [{ id: inspector, group, reported }] = players;
  const { messages, reports, nameOf } = history;
  const countReportOf = (id: NodeId) =>
    reports.find((each) => each.id === id && each.reported.recordedCash !== undefined);
  // The euros that crossed the cut, in either direction.
  const crossings = messages.flatMap((euro) => {
    const { type, from, to, sentAt, arrivesAt } = euro;
    if (type !== 'euro' || arrivesAt === null) return [];
    // `payer.at` and `payee.at` are the times at which the two were counted.
    const [payer, payee] = [countReportOf(from), countReportOf(to)];
    if (!payer || !payee) return [];
    const isCountedTwice = payer.at < sentAt && arrivesAt < payee.at;
    const isMissed = sentAt < payer.at && payee.at < arrivesAt;
    // The lower this is, the clearer the timeline: the two counts are close, and the euro travels midway between them.
    const spreadMs = Math.abs(payer.at - payee.at) + Math.abs(payer.at + payee.at - sentAt - arrivesAt);
    return isCountedTwice || isMissed ? [{ euro, arrivesAt, payer, payee, isCountedTwice, spreadMs }] : [];
  });
  const surplus = (reported.total ?? 0) - INITIAL_CASH * group.length;
  const storyOfBoth = count === 'one by one' && missAndDoubleStory(players, crossings, nameOf);
  if (storyOfBoth) return storyOfBoth;
  const showsDoubleCount =
    crossings.some(({ isCountedTwice }) => isCountedTwice) &&
    (surplus > 0 || crossings.every(({ isCountedTwice }) => isCountedTwice));
  const [clearest] = crossings
    .filter(({ isCountedTwice }) => isCountedTwice === showsDoubleCount)
    .sort((a, b) => a.spreadMs - b.spreadMs);
  if (!clearest) return 'No euro was on its way while you were counted. Play it again.';

  const { euro, arrivesAt, payer, payee, isCountedTwice } = clearest;
  const { from, to, sentAt } = euro;
  const [payerName, payeeName] = [nameOf(from), nameOf(to)];
  const hasMarks = count === 'with marks';
  /** Marks are repeated until they're answered. The first one is enough. */
  const mark = messages.find((each) => each.type === 'mark' && each.from === from && each.to === to);

  const paymentMoment = [from, sentAt, `${payerName} paid ${payeeName} €1.`] as const;
  const payeeCountedMoment = [to, payee.at, `${payeeName} was counted, with €${payee.reported.recordedCash}.`] as const;
  const moments = (): Story<LabTypes>['moments'] => {
    if (isCountedTwice)
      return [
        [from, payer.at, `${payerName} was counted, with €${payer.reported.recordedCash}.`],
        [from, sentAt, `Then ${payerName} paid ${payeeName} €1.`],
        [to, payee.at, `Later, ${payeeName} was counted, with that same euro. So it’s in the sum twice.`],
      ];
    if (hasMarks)
      return [
        [from, sentAt, `${payerName} hadn’t been counted yet, and paid ${payeeName} €1.`],
        payeeCountedMoment,
        [to, arrivesAt, `The euro arrived ahead of ${payerName}’s mark, so ${payeeName} added it to the sum.`],
      ];
    return payee.at < sentAt
      ? [
          payeeCountedMoment,
          [from, sentAt, `Then ${payerName} paid ${payeeName} €1.`],
          [from, payer.at, `Later, ${payerName} was counted, without that euro. So it’s in nobody’s sum.`],
        ]
      : [
          paymentMoment,
          [
            to,
            payee.at,
            `${payeeName} was counted before the euro arrived, and ${payerName} after paying it. So nobody’s sum has it.`,
          ],
        ];
  };
  return {
    shownNodes: [from, to].map((id) => (id === inspector ? [id, 'the inspector'] : id)),
    messages: mark ? [euro, mark] : [euro],
    // The euro is drawn bold and, without marks, as the message that did the harm.
    keyMessages: [euro],
    wrongMessages: hasMarks ? [] : [euro],
    cut: {
      label: CUT_LABEL,
      at: [
        [from, payer.at],
        [to, payee.at],
      ],
    },
    stateLabel,
    moments: moments(),
  };
};

/** A payment that crossed the cut, and the reports in which its payer and its payee were counted. */
interface Crossing {
  readonly euro: Message<LabTypes>;
  readonly payer: Report<LabTypes>;
  readonly payee: Report<LabTypes>;
  readonly isCountedTwice: boolean;
}

/** Two euros that were paid between two counts: one is in the sum twice, and the other not at all. */
function missAndDoubleStory(
  players: PlayerGroup<LabTypes>,
  crossings: readonly Crossing[],
  nameOf: (id: NodeId) => string,
): Story<LabTypes> | null {
  const misses = crossings.filter(({ euro, payee, isCountedTwice }) => !isCountedTwice && payee.at < euro.sentAt);
  const doubles = crossings.filter(({ isCountedTwice }) => isCountedTwice);
  const oppositeMiss = ({ euro: { from, to } }: Crossing) =>
    misses.find(({ euro }) => euro.from === to && euro.to === from);
  // Two names are easier to follow than four.
  const doubled = doubles.find(oppositeMiss) ?? doubles[0];
  const missed = doubled && (oppositeMiss(doubled) ?? misses[0]);
  if (!doubled || !missed) return null;
  const examples = [doubled, missed].sort((a, b) => a.euro.sentAt - b.euro.sentAt);
  const countReports = [...new Set(examples.flatMap(({ payer, payee }) => [payer, payee]))].sort((a, b) => a.at - b.at);
  const [from, to] = [countReports[0]!.at, countReports.at(-1)!.at];
  const marginMs = (to - from) / 5;
  const rows = examples.map(({ euro, isCountedTwice }, moment) => {
    const [payer, payee] = [nameOf(euro.from), nameOf(euro.to)];
    const countedCell = (name: string) => plainEntry(`${name} is counted ${isCountedTwice ? 'with' : 'without'} it`);
    const cells = [
      countedCell(isCountedTwice ? payer : payee),
      highlightedEntry(`${payer} pays it to ${payee}`),
      countedCell(isCountedTwice ? payee : payer),
      wrongEntry(isCountedTwice ? 'counted twice' : 'missed'),
    ];
    return tableRow(moment === 0 ? 'One euro' : 'Another', ...cells.map((cell) => shownFromMoment(moment, cell)));
  });
  const sumText = ` In all, €${trueTotalOf(players)} − €${eurosMissed(players)} missed + €${eurosCountedTwice(players)} counted twice = €${countedTotalOf(players)}.`;
  return {
    shownNodes: countReports.map(({ id }) => (id === players[0].id ? [id, 'the inspector'] : id)),
    messages: examples.map(({ euro }) => euro),
    wrongMessages: examples.map(({ euro }) => euro),
    cut: { label: CUT_LABEL, at: countReports.map(({ id, at }) => [id, at]) },
    timeRange: { from: from - marginMs, to: to + marginMs },
    diagram: tableDiagram({
      title: '',
      columns: ['First', 'Then', 'Later', 'So it’s'],
      rows,
      verdict: `Money moved while the inspector counted.${hasAllMembers(players) ? sumText : ''}`,
    }),
    stateLabel,
    moments: examples.map(({ euro, isCountedTwice }) => {
      const [payer, payee] = [nameOf(euro.from), nameOf(euro.to)];
      return [
        euro.from,
        euro.sentAt,
        isCountedTwice
          ? `${payer} was counted, and then paid €1 to ${payee}, who was counted later. That euro is in the sum twice.`
          : `${payee} was counted, and then got €1 from ${payer}, who was counted later. That euro was missed.`,
      ];
    }),
  };
}

const FURTHER_READING = {
  linkTitle: 'Chandy and Lamport, Distributed Snapshots, 1985',
  href: 'https://lamport.azurewebsites.net/pubs/chandy.pdf',
};

export const concept = ({ count }: LabTypes['settings']): Concept =>
  count === 'with marks'
    ? { name: 'a consistent snapshot', ...FURTHER_READING }
    : {
        name: 'an inconsistent cut',
        definition: 'the answers don’t fit together, so their sum describes a state that never existed',
        ...FURTHER_READING,
      };

export const labels: ArrowLabels<LabTypes> = { euro: '€1', count: 'how much?', sum: ({ euros }) => `I have €${euros}` };
