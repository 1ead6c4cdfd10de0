import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { Camp, ElectionPanel, ShownTimeout } from '#src/lesson/observer/live/live-view.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { MAX_VOTERS } from '#src/room/live/live-class.ts';
import type { Cast } from '#src/room/slides/words.ts';
import type { Point } from '../../../views/marks/geometry.ts';
import type { Mark } from '../../../views/slides/layout/marks.ts';
import { facePiece, namePiece, signPiece } from '../../../views/slides/layout/pieces.ts';
import { card, CARD_GAP, PADDING, PANEL_FRAME, startingAt, text } from './card-marks.ts';

/** Draws the panel of ‘Leader’: a card for the timeouts that run out next, and one for each leader or candidate. */

const { width: WIDTH, height: HEIGHT } = PANEL_FRAME;

/** A card's content has this height, in the middle of the card. */
const CONTENT_HEIGHT = 250;

/** All rings have the same scale, so the shortest runs out first. */
const FULL_RING_MS: Milliseconds = 12_000;

export const ELECTION_NOTES: { readonly [Note in ElectionPanel['note']]: string } = {
  quorum: 'A quorum is more than half of the voters.',
  timeouts: 'Every voter has an election timeout, and each heartbeat restarts it.',
  votes: 'Arrows to a candidate carry votes. In the bar, those still on their way are hollow.',
  'different voters': 'The counts differ: not all have heard that the voters have changed.',
  'voters changed': 'Phones came or went, and each change of voters takes a new term.',
  'elected again': 'A higher term deposed the leader, but it has won again.',
  'not added': 'Nodes without a tick woke or came late, and can’t vote until a leader adds them.',
  hall: `In a large class, only the ${MAX_VOTERS} with a tick vote.`,
};

export function electionMarks({ camps, timeouts, electorate }: ElectionPanel, cast: Cast): Mark[] {
  const hasSuccessor = camps.some(({ role }) => role === 'leader');
  const cards = [
    // Two rivals leave no room for the timeouts, which the class's picture also has.
    ...(timeouts.length > 0 && camps.length < 2
      ? [{ ink: undefined, draw: (top: number) => timeoutMarks(timeouts, top, cast) }]
      : []),
    ...camps.map((camp) => ({ ink: camp.tone, draw: (top: number) => campMarks(camp, hasSuccessor, top, cast) })),
  ];
  if (cards.length === 0)
    return [
      card(WIDTH, 0, HEIGHT),
      ...text('No leader', WIDTH / 2, 190, { fontPx: 44 }),
      ...(electorate ? quorumMarks({ ...electorate, count: 0, arrivedCount: 0, tone: undefined }, 280) : []),
    ];
  const height = (HEIGHT + CARD_GAP) / cards.length - CARD_GAP;
  return cards.flatMap(({ ink, draw }, index) => {
    const top = index * (height + CARD_GAP);
    return [card(WIDTH, top, height, ink), ...draw(top + (height - CONTENT_HEIGHT) / 2)];
  });
}

/** What is left of an election timeout, as a ring round a face. */
export function ringMark({ leftMs }: ShownTimeout, { x, y }: Point, radius: number, isNext: boolean): Mark {
  // An arc can't end where it begins.
  const share = Math.min(leftMs / FULL_RING_MS, 0.999);
  const end = `${x + radius * Math.sin(2 * Math.PI * share)} ${y - radius * Math.cos(2 * Math.PI * share)}`;
  const d = `M${x} ${y - radius}A${radius} ${radius} 0 ${Number(share > 0.5)} 1 ${end}`;
  return { kind: 'path', d, stroke: isNext ? 'text' : 'muted', strokeWidth: Math.min(radius / (isNext ? 3 : 4), 10) };
}

export const secondsLeft = ({ leftMs }: ShownTimeout): string => `${Math.ceil(leftMs / 1_000)} s`;

function timeoutMarks(timeouts: readonly ShownTimeout[], top: number, cast: Cast): Mark[] {
  return [
    ...text('Next to time out', WIDTH / 2, top + 32, { fontPx: 30 }),
    ...timeouts.flatMap((timeout, index) => {
      const centre = { x: 46, y: top + 88 + 60 * index };
      return [
        ...facePiece({ id: timeout.id }, cast, 23).at(centre),
        ringMark(timeout, centre, 23, index === 0),
        ...startingAt(namePiece({ id: timeout.id }, cast, 160)!, 84, centre.y),
        ...text(secondsLeft(timeout), WIDTH - PADDING - 6, centre.y, {
          fontPx: index === 0 ? 40 : 28,
          ink: index === 0 ? 'text' : 'muted',
          anchor: 'end',
        }),
      ];
    }),
  ];
}

function campMarks(camp: Camp, hasSuccessor: boolean, top: number, cast: Cast): Mark[] {
  const { head, role, term, count, arrivedCount, voterCount, tone } = camp;
  const isCandidate = role === 'candidate';
  const sign = isCandidate
    ? signPiece('hand', tone ?? 'blue', 36)
    : signPiece('crown', role === 'leader' ? 'crown' : 'muted', 48);
  const title = role === 'old leader' && !hasSuccessor ? 'no quorum' : role;
  const tally = isCandidate ? `${counted(arrivedCount, 'vote')} of ${voterCount}` : `${count} of ${voterCount} voters`;
  return [
    ...facePiece({ id: head, tone }, cast, 40).at({ x: 64, y: top + 78 }),
    ...sign.at(isCandidate ? { x: 100, y: top + 36 } : { x: 64, y: top + 28 }),
    ...text(title, 128, top + 28, { ink: tone ?? 'text', fontPx: 32, anchor: 'start' }),
    ...startingAt(namePiece({ id: head }, cast, 200)!, 128, top + 60),
    ...text(`in term ${term}`, 128, top + 90, { fontPx: 28, anchor: 'start' }),
    ...text(tally, 128, top + 122, { ink: tone ?? 'text', fontPx: 26, anchor: 'start' }),
    ...quorumMarks(isCandidate ? camp : { ...camp, arrivedCount: count }, top + 150),
  ];
}

/** A bar with a place for each voter, and a line behind the place that makes a quorum. A vote on its way is hollow. */
function quorumMarks(
  { count, arrivedCount, voterCount, quorum, tone }: Omit<Camp, 'head' | 'role' | 'term' | 'ids'>,
  top: number,
): Mark[] {
  const [left, height] = [PADDING + 6, 44];
  const step = (WIDTH - 2 * left) / Math.max(1, voterCount);
  const places = (from: number, to: number) =>
    Array.from(
      { length: to - from },
      (_, i) => `M${left + (from + i) * step + 1} ${top}h${step - 2}v${height}h${2 - step}z`,
    ).join('');
  const quorumX = left + Math.min(quorum, voterCount) * step;
  return [
    { kind: 'path', d: places(0, arrivedCount), fill: tone ?? 'muted' },
    { kind: 'path', d: places(arrivedCount, count), stroke: tone ?? 'muted', strokeWidth: 2 },
    { kind: 'path', d: places(count, voterCount), fill: 'faint', opacity: 0.35 },
    { kind: 'path', d: `M${quorumX} ${top - 8}v${height + 18}`, stroke: 'text', strokeWidth: 4 },
    ...text(`quorum: ${quorum}`, Math.min(quorumX, WIDTH - 80), top + height + 28, { fontPx: 26 }),
  ];
}

/** The same for a screen reader. */
export function describeElection({ camps, timeouts: [next] }: ElectionPanel): string {
  const sentences = camps.map(
    ({ role, term, count, arrivedCount, quorum }) =>
      `The ${role} of term ${term} has ${role === 'candidate' ? counted(arrivedCount, 'vote') : counted(count, 'voter')}, and a quorum is ${quorum}.`,
  );
  if (next)
    sentences.push(`The next election timeout runs out in ${counted(Math.ceil(next.leftMs / 1_000), 'second')}.`);
  return sentences.join(' ') || 'No leader.';
}
