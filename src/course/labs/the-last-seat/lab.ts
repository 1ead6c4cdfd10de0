import {
  ALL_APART,
  boardScript,
  haveMerged,
  timesText,
  whileWriting,
  type Faults,
} from '../../../lesson/lab-kit/board-lab.ts';
import { oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always, eventually } from '../../../lesson/lab-kit/property.ts';
import { booking, type LabTypes } from './booking.ts';
import { concept, isCutOff, ownersOf, secondsText, story } from './story.ts';

/**
 * The lab ‘The last seat’: a CRDT converges, but can't keep an invariant such as ‘at most one booking’. The board is
 * the class's shared CRDT, of which each node has a copy. `booking.ts` has the protocol.
 */

const ANSWERS = { nobody: 'Nobody', one: 'One of you', several: 'Two or more of you' };

const A_THIRD_CUT_OFF: Faults = (from, to, size) =>
  isCutOff(from, size) === isCutOff(to, size) ? null : { blackhole: true };

const bookingCountOf = ([{ reported }]: Group<LabTypes>) => reported.bookingCount ?? 0;
const haveRaftAnswers = (players: Group<LabTypes>) =>
  players.every(({ reported }) => reported.gotSeatFromBoard === undefined || reported.owner !== undefined);

export default {
  name: 'the-last-seat',
  title: 'The last seat',
  protocol: booking,
  uses: { board: true, tree: true },
  moreEngines: [],
  /** The result compares two ways to merge the board: our CRDT, and last write wins. Each gets this lab's own words. */
  focus: () => ({
    rows: [
      {
        engine: 'crdt',
        name: 'Seats left, CRDT',
        calls: { kept: 'Keeps them all' },
        explains: { kept: 'It can’t take a ‘yes’ back.' },
      },
      {
        engine: 'lww',
        explains: { lost: 'It hides a booking that it has confirmed.' },
      },
    ],
    openingEdits: 1,
    isBelowDiagram: true,
  }),
  settings: { apart: oneOf('Who is cut off', ['a third of you', 'everybody'], 'a third of you') },
  variants: { 'You’re all cut off from each other': { apart: 'everybody' } },
  question: ({ apart }) => ({
    setup: `One seat is left, and you all want it. Your phone only books it if its own board says that it’s free. ${apart === 'everybody' ? 'You’re all cut off from each other' : 'A third of you are cut off'} for a moment. Then the boards merge, keep every edit, and all agree.`,
    question: 'How many of you have booked the seat?',
    answers: [ANSWERS.nobody, ANSWERS.one, right(ANSWERS.several)],
  }),
  links: (players, { apart }) => whileWriting(players, apart === 'everybody' ? ALL_APART : A_THIRD_CUT_OFF),
  choices: { book: { label: () => 'Book the seat', simulatedChoice: () => true } },
  // Often only two nodes get the seat. If one of them leaves, there's no second booking to show.
  needsEverybody: true,

  script: () => [
    ...boardScript<LabTypes>('The class is split. Book the seat', 'You’re connected again, and the boards merge'),
    { label: 'Raft, which asks a majority first, answers those who had to wait', until: haveRaftAnswers },
  ],
  live: (players) => [haveReported(players, 'gotSeatFromBoard'), 'have booked the seat'],
  role: ({ id, reported: { seatsLeft = 1, gotSeatFromBoard, owner } }) => {
    const answerText = (isYours: boolean) => (isYours ? 'The seat is yours.' : 'Sold out.');
    return {
      title: 'A passenger',
      text:
        gotSeatFromBoard === undefined
          ? `Seats left on your board: ${seatsLeft}\nOne tap books in two ways: on your board, and through Raft, which asks a majority first.`
          : `Your board: ${answerText(gotSeatFromBoard)}\nRaft: ${owner === undefined ? 'No answer yet.' : answerText(owner === id)}`,
    };
  },
  result: ([players]) => {
    const bookingCount = bookingCountOf(players);
    if (bookingCount === 0) return 'Nobody booked the seat.';
    return `All ${players.length} boards agree, ${bookingCount > 1 ? 'but' : 'and'} they sold the last seat ${timesText(bookingCount)}.`;
  },
  outcome: ([players]) =>
    bookingCountOf(players) === 0 ? ANSWERS.nobody : bookingCountOf(players) === 1 ? ANSWERS.one : ANSWERS.several,
  story,
  concept,
  personalResult: ({ id, reported: { gotSeatFromBoard, owner, raftWaitMs = 0 } }) =>
    owner === undefined
      ? null
      : `Your board ${gotSeatFromBoard ? 'gave you the seat' : 'said ‘sold out’'} at once. Raft ${owner === id ? 'gave you the seat' : 'said ‘sold out’'} after ${secondsText(raftWaitMs)} seconds.`,
  properties: () => [
    always('The boards sell the seat at most once', (players) => bookingCountOf(players) <= 1, { isRequired: false }),
    always('Raft sells the seat at most once', (players) => ownersOf(players).length <= 1),
    eventually(
      'All boards agree',
      (players) =>
        !haveMerged(players) || players.every(({ reported }) => reported.seatsLeft === players[0].reported.seatsLeft),
    ),
  ],
  measures: {
    board: {
      label: 'How often the boards sold the seat',
      // In a split, each side sells it once, or more often if two tap within the time that a message takes.
      theory: ({ apart }, size) => (apart === 'everybody' ? size : null),
      covers: (players) => bookingCountOf(players) <= players.length && players.every(({ downAt }) => downAt === null),
      mean: bookingCountOf,
    },
    raft: { label: 'How often Raft sold it', theory: () => 1, mean: (players) => ownersOf(players).length },
  },
  chart: { kind: 'bars', label: 'How often the seat was sold', of: { board: 'the boards', raft: 'Raft' } },
  explanation:
    'Each booking was right on its own board, and no merge can take back a ‘yes’. To sell a seat only once, you have to agree before you answer. Then anybody who can’t reach a majority must wait.',
} satisfies Lab<LabTypes>;
