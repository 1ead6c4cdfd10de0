import type { Concept, Group, Report, Story, StoryBuilder, Labels, Message } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { LabTypes } from './saga.ts';

const PARTS = ['the front desk', 'the barista', 'the till', 'the courier'];
const STEPS = [
  { done: 'order taken', refused: 'no order: refused', undone: 'no order: cancelled' },
  { done: 'coffee made', refused: 'no coffee: no beans', undone: 'no coffee: poured away' },
  { done: 'card charged', refused: 'no payment: card refused', undone: 'no payment: refunded' },
  { done: 'delivered', refused: 'not delivered', undone: 'not delivered' },
];

const CELLS = [
  { name: 'Order', done: 'taken', refused: 'refused', undone: 'cancelled' },
  { name: 'Coffee', done: 'made', refused: 'no beans', undone: 'poured away' },
  { name: 'Card', done: 'charged', refused: 'refused', undone: 'refunded' },
  { name: 'Delivery', done: 'delivered', refused: 'failed', undone: 'taken back' },
];
const LOOKS = { done: marked, refused: wrong, undone: plain };

/** The four steps at two times, and in the end. */
function stepsDiagram(
  team: Group<LabTypes>,
  reports: readonly Report<LabTypes>[],
  times: readonly Milliseconds[],
): Diagram {
  const columns = [...times, Infinity].map((time) =>
    team.map(({ id }) => reports.findLast((one) => one.id === id && one.at <= time)?.reported.state),
  );
  return holdings({
    title: '',
    columns: ['At first', 'Then', 'In the end'],
    rows: CELLS.map((step, place) =>
      row(
        step.name,
        ...columns.map((states, moment) => {
          const state = states[place];
          return shownAt(moment, state ? LOOKS[state](step[state]) : missing('–'));
        }),
      ),
    ),
    totals: columns.map((states) => {
      const done = states.filter((state) => state === 'done').length;
      return done === 0 ? 'no order' : done === CELLS.length ? 'a whole order' : 'half an order';
    }),
    verdict: 'No step waits to see if the later ones will work. So for a while, the order is really half done.',
  });
}

/** Messages are retried. One that arrived and one that was lost are enough. */
const isFirstOfItsKind = (each: Message<LabTypes>, messages: readonly Message<LabTypes>[]) =>
  messages.find(
    ({ type, from, to, arrivesAt }) =>
      type === each.type && from === each.from && to === each.to && (arrivesAt === null) === (each.arrivesAt === null),
  ) === each;

/** Shows what a customer could see halfway, and how the order ended. */
export const story: StoryBuilder<LabTypes> = (
  team,
  { messages, reports, nameOf },
  { undoing },
): Story<LabTypes> | string => {
  const [desk, barista, till, courier] = team.map(({ id }) => id);
  const firstOf = (id: string | undefined, state: string) =>
    reports.find((one) => one.id === id && one.reported.state === state);
  const made = firstOf(barista, 'done');
  const [paid, delivered] = [firstOf(till, 'done'), firstOf(courier, 'done')];
  const [refused, undone] = [firstOf(till, 'refused'), firstOf(barista, 'undone')];
  const [second, third] = paid ? [paid, delivered] : [refused, undone];

  const picture = (lookedAt: Milliseconds): Omit<Story<LabTypes>, 'moments'> => ({
    who: team.map(({ id }, i) => [id, PARTS[i]!]),
    messages: messages.filter((each) => /^(un)?do$/.test(each.type) && isFirstOfItsKind(each, messages)),
    cut: { says: 'a customer looks', at: team.map(({ id }) => [id, lookedAt]) },
    shows: (id, { state }) => {
      const step = STEPS[team.findIndex((one) => one.id === id)];
      return Object.entries(step ?? {}).find(([name]) => name === state)?.[1] ?? null;
    },
  });
  if (!made || !second || !third) {
    // The barista or the courier has refused, or the till has done so before the script.
    const failed = reports.find(({ reported }) => reported.state === 'refused');
    const [taken, cancelled] = [firstOf(desk, 'done'), firstOf(desk, 'undone')];
    if (!failed || !taken || !cancelled) return 'The round ended before the order did. Play it again.';
    const done = made ?? taken;
    return {
      ...picture((done.at + failed.at) / 2),
      diagram: stepsDiagram(team, reports, [done.at, failed.at]),
      moments: [
        [
          done.id,
          done.at,
          `${made ? 'The coffee was made, but not delivered' : 'The order was taken, but there was no coffee'}: half an order.`,
        ],
        [
          failed.id,
          failed.at,
          `${nameOf(failed.id)}, ${PARTS[team.findIndex(({ id }) => id === failed.id)]}, couldn’t do the next step.`,
        ],
        [cancelled.id, cancelled.at, 'So every earlier step was undone, and the order was cancelled.'],
      ],
    };
  }
  const [cashier, maker] = [till!, barista!].map(nameOf);
  const undoes = {
    works: 'The earlier steps are undone: the coffee is poured away, and the order is cancelled.',
    'comes twice': `${maker} is told twice to undo the coffee, but pours it away once. The order is cancelled.`,
    'fails at first': 'Undoing the coffee fails once, then works. The order is cancelled.',
  }[undoing];
  return {
    ...picture((made.at + second.at) / 2),
    diagram: stepsDiagram(team, reports, [made.at, second.at]),
    moments: [
      [made.id, made.at, 'The coffee is made, but not paid for. A customer who checks now sees half an order.'],
      [
        second.id,
        second.at,
        paid ? `${cashier} charges the card.` : 'The card is refused, but the coffee is already made.',
      ],
      [third.id, third.at, paid ? `${nameOf(third.id)} delivers the coffee. Now the order is complete.` : undoes],
    ],
  };
};

export const concept = ({ conductor }: LabTypes['settings']): Concept => ({
  name: 'a saga',
  more: `it’s a chain of steps${conductor ? ', led by one node' : ''}: if one fails, the earlier ones are undone`,
  read: 'Garcia-Molina and Salem, Sagas, 1987',
  href: 'https://www.cs.cornell.edu/andru/cs711/2002fa/reading/sagas.pdf',
});

export const labels: Labels<LabTypes> = { do: 'your turn', undo: 'undo it' };
