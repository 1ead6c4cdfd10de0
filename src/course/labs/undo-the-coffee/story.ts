import type {
  Concept,
  PlayerGroup,
  Report,
  Story,
  StoryBuilder,
  ArrowLabels,
  Message,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { LabTypes } from './saga.ts';

/**
 * Explains a finished round of the saga lab with a timeline, a table, and three `moments`: each a node, a time and a
 * sentence. The projector shows the moments one by one. `reports` is the history of the states of the four steps.
 */

const ROLES = ['the front desk', 'the barista', 'the till', 'the courier'];
/** For each step, the label on its node's row in the timeline. Labels that begin with ‘no’ are drawn grey. */
const TIMELINE_LABELS = [
  { done: 'order taken', refused: 'no order: refused', undone: 'no order: cancelled' },
  { done: 'coffee made', refused: 'no coffee: no beans', undone: 'no coffee: poured away' },
  { done: 'card charged', refused: 'no payment: card refused', undone: 'no payment: refunded' },
  { done: 'delivered', refused: 'not delivered', undone: 'not delivered' },
];

/** For each step, its row in the table. */
const TABLE_ROWS = [
  { name: 'Order', done: 'taken', refused: 'refused', undone: 'cancelled' },
  { name: 'Coffee', done: 'made', refused: 'no beans', undone: 'poured away' },
  { name: 'Card', done: 'charged', refused: 'refused', undone: 'refunded' },
  { name: 'Delivery', done: 'delivered', refused: 'failed', undone: 'taken back' },
];
const CELL_STYLES = { done: highlightedEntry, refused: wrongEntry, undone: plainEntry };

/** A table of the four steps: their states at each of the two given times, and in the end. */
function stepsDiagram(
  team: PlayerGroup<LabTypes>,
  reports: readonly Report<LabTypes>[],
  times: readonly Milliseconds[],
): Diagram {
  const columns = [...times, Infinity].map((time) =>
    team.map(({ id }) => reports.findLast((report) => report.id === id && report.at <= time)?.reported.state),
  );
  return tableDiagram({
    title: '',
    columns: ['At first', 'Then', 'In the end'],
    rows: TABLE_ROWS.map((step, stepIndex) =>
      tableRow(
        step.name,
        ...columns.map((states, moment) => {
          const state = states[stepIndex];
          return shownFromMoment(moment, state ? CELL_STYLES[state](step[state]) : missingEntry('–'));
        }),
      ),
    ),
    totals: columns.map((states) => {
      const doneCount = states.filter((state) => state === 'done').length;
      return doneCount === 0 ? 'no order' : doneCount === TABLE_ROWS.length ? 'a whole order' : 'half an order';
    }),
    verdict: 'No step waits to see if the later ones will work. So for a while, the order is really half done.',
  });
}

/** Of a retried message, the timeline shows the first copy that arrived, and the first that was lost. */
const isFirstOfItsKind = (message: Message<LabTypes>, messages: readonly Message<LabTypes>[]) =>
  messages.find(
    ({ type, from, to, arrivesAt }) =>
      type === message.type &&
      from === message.from &&
      to === message.to &&
      (arrivesAt === null) === (message.arrivesAt === null),
  ) === message;

/** Shows what a customer could see halfway, and how the order ended. */
export const story: StoryBuilder<LabTypes> = (
  team,
  { messages, reports, nameOf },
  { undoing },
): Story<LabTypes> | string => {
  const [desk, barista, till, courier] = team.map(({ id }) => id);
  const firstReportOf = (id: string | undefined, state: string) =>
    reports.find((report) => report.id === id && report.reported.state === state);
  const coffeeMade = firstReportOf(barista, 'done');
  const [cardCharged, delivered] = [firstReportOf(till, 'done'), firstReportOf(courier, 'done')];
  const [cardRefused, coffeeUndone] = [firstReportOf(till, 'refused'), firstReportOf(barista, 'undone')];
  const [tillReport, finalReport] = cardCharged ? [cardCharged, delivered] : [cardRefused, coffeeUndone];

  const timelineAt = (customerLooksAt: Milliseconds): Omit<Story<LabTypes>, 'moments'> => ({
    shownNodes: team.map(({ id }, i) => [id, ROLES[i]!]),
    messages: messages.filter((message) => /^(un)?do$/.test(message.type) && isFirstOfItsKind(message, messages)),
    // A line through all rows, at the time when a customer would see half an order.
    cut: { label: 'a customer looks', at: team.map(({ id }) => [id, customerLooksAt]) },
    stateLabel: (id, { state }) => {
      const labelByState = TIMELINE_LABELS[team.findIndex((node) => node.id === id)];
      return Object.entries(labelByState ?? {}).find(([name]) => name === state)?.[1] ?? null;
    },
  });
  if (!coffeeMade || !tillReport || !finalReport) {
    // Unless the round ended early, a student has refused a step other than the card's.
    const refusal = reports.find(({ reported }) => reported.state === 'refused');
    const [orderTaken, orderCancelled] = [firstReportOf(desk, 'done'), firstReportOf(desk, 'undone')];
    if (!refusal || !orderTaken || !orderCancelled) return 'The round ended before the order did. Play it again.';
    const lastDone = coffeeMade ?? orderTaken;
    return {
      ...timelineAt((lastDone.at + refusal.at) / 2),
      diagram: stepsDiagram(team, reports, [lastDone.at, refusal.at]),
      moments: [
        [
          lastDone.id,
          lastDone.at,
          `${coffeeMade ? 'The coffee was made, but not delivered' : 'The order was taken, but there was no coffee'}: half an order.`,
        ],
        [
          refusal.id,
          refusal.at,
          `${nameOf(refusal.id)}, ${ROLES[team.findIndex(({ id }) => id === refusal.id)]}, couldn’t do the next step.`,
        ],
        [orderCancelled.id, orderCancelled.at, 'So every earlier step was undone, and the order was cancelled.'],
      ],
    };
  }
  const [tillName, baristaName] = [till!, barista!].map(nameOf);
  const undoText = {
    works: 'The earlier steps are undone: the coffee is poured away, and the order is cancelled.',
    'comes twice': `${baristaName} is told twice to undo the coffee, but pours it away once. The order is cancelled.`,
    'fails at first': 'Undoing the coffee fails once, then works. The order is cancelled.',
  }[undoing];
  return {
    ...timelineAt((coffeeMade.at + tillReport.at) / 2),
    diagram: stepsDiagram(team, reports, [coffeeMade.at, tillReport.at]),
    moments: [
      [
        coffeeMade.id,
        coffeeMade.at,
        'The coffee is made, but not paid for. A customer who checks now sees half an order.',
      ],
      [
        tillReport.id,
        tillReport.at,
        cardCharged ? `${tillName} charges the card.` : 'The card is refused, but the coffee is already made.',
      ],
      [
        finalReport.id,
        finalReport.at,
        cardCharged ? `${nameOf(finalReport.id)} delivers the coffee. Now the order is complete.` : undoText,
      ],
    ],
  };
};

export const concept = ({ conductor }: LabTypes['settings']): Concept => ({
  name: 'a saga',
  definition: `it’s a chain of steps${conductor ? ', led by one node' : ''}: if one fails, the earlier ones are undone`,
  linkTitle: 'Garcia-Molina and Salem, Sagas, 1987',
  href: 'https://www.cs.cornell.edu/andru/cs711/2002fa/reading/sagas.pdf',
});

export const labels: ArrowLabels<LabTypes> = { do: 'your turn', undo: 'undo it' };
