import { countText } from '../../../lesson/lab-kit/board-lab.ts';
import { afterMerge, box, pill, struckOut } from '../../../lesson/lab-kit/board-pictures.ts';
import type { Concept, PlayerGroup, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide, timesText } from '../../../lesson/lab-kit/telling.ts';
import type { Actor, Panel, Slide, StagePicture, Thing, Tone } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { type LabTypes, SPLIT_LINGERS_MS } from './booking.ts';
import { bookingCountOf, ownersOf, type SeatFacts, isCutOff } from './facts.ts';
import { answer, SEAT, seatsLeftText } from './pictures.ts';

const stage = (actors: Actor[], wallBefore?: string): StagePicture => ({
  kind: 'stage',
  rows: [actors],
  arrows: [],
  wallBefore,
});

const waitText = (ms: number): string => (ms < 1_000 ? 'under a second' : countText(Math.round(ms / 1_000), 'second'));

export function tell({ players, buyers, settings }: SeatFacts): Slide[] {
  if (!buyers) return [];
  const [first, second] = buyers;
  const bookingCount = bookingCountOf(players);
  const otherCount = bookingCount - buyers.length;
  const holders = buyers.map(({ id }) => ({ id, holds: [SEAT] }));
  const others: Actor[] =
    otherCount > 0 ? [{ id: 'others', sign: 'people', role: say`${otherCount} more`, holds: [SEAT] }] : [];
  const verdict: Panel['verdict'] = { says: say`One seat, ${bookingCount} bookings`, tone: 'bad' };
  const notDrawn =
    otherCount > 0
      ? say`Not drawn: ${otherCount} more who booked, and those who heard of a booking in time`
      : say`Not drawn: those who heard of a booking in time, and didn’t book`;
  const bookings = [...buyers.map(({ id }) => who(id)), ...others.map(({ role }) => role ?? [])].map((name): Thing => ({
    text: say`${name} booked`,
    tone: 'blue',
  }));
  const merged = afterMerge(
    buyers.map(({ id, reported: { seatsLeft = 0 } }) =>
      box(say`${who(id)}’s board`, [...bookings, pill(seatsLeftText(seatsLeft), 'bad')]),
    ),
    verdict,
  );
  const cancelled: Panel = {
    picture: stage([
      { id: first.id, holds: [SEAT] },
      { id: second.id, holds: [struckOut(SEAT)], thinks: say`But I was told that it’s mine!` },
    ]),
    isImagined: true,
    title: say`the merge keeps one booking`,
    verdict: { says: say`A confirmed booking is gone`, tone: 'bad' },
  };
  return [
    {
      says: say`Each team had one last seat. In this team, it was sold ${[timesText(bookingCount)]}.`,
      panels: [{ picture: stage([...holders, ...others]), verdict }],
    },
    {
      says: say`${who(first.id)} and ${who(second.id)} were cut off from each other, so each saw a free seat, and booked it.`,
      panels: [
        {
          verdict: bookingCount < players.length ? { says: notDrawn } : undefined,
          picture: stage(
            holders.map((holder) => ({ ...holder, thinks: say`It’s free!` })),
            second.id,
          ),
        },
      ],
    },
    ...sameSideSlides(players, buyers, settings),
    {
      says: say`The merged boards agree, but they break a rule that must always hold, an invariant: one booking per seat.`,
      panels: [merged],
    },
    {
      says: say`Couldn’t the merge keep just one booking? That’s too late: both have already been told ‘yes’.`,
      panels: [cancelled],
    },
    CURE_SLIDE,
    ...raftSlide(players, buyers, settings),
    ideaSlide(concept(), merged),
  ];
}

/** It doesn't take a wall: two who tap within the time that a message takes both get the seat. */
function sameSideSlides(
  players: PlayerGroup<LabTypes>,
  buyers: readonly PlayerView<LabTypes>[],
  { apart }: LabTypes['settings'],
): Slide[] {
  const third = players.find((player) => player.reported.gotSeatFromBoard && !buyers.includes(player));
  const sideOf = ({ indexInGroup, group }: PlayerView<LabTypes>) => isCutOff(indexInGroup, group.length);
  const neighbour = third && buyers.find((buyer) => sideOf(buyer) === sideOf(third));
  if (!third || !neighbour || apart === 'everybody') return [];
  const pair = [neighbour, third];
  const carries = pill('I’ve booked');
  return [
    {
      says: say`No wall stood between ${who(neighbour.id)} and ${who(third.id)}. But each booked before the other’s news had arrived.`,
      panels: [
        {
          picture: {
            ...stage(pair.map(({ id }) => ({ id, holds: [SEAT] }))),
            arrows: [
              { from: neighbour.id, to: third.id, carries, fate: 'flying' },
              { from: third.id, to: neighbour.id, carries, fate: 'flying' },
            ],
          },
          verdict: { says: say`News takes time, so every further buyer saw a free seat, too` },
        },
      ],
    },
  ];
}

const voter = (id: string, tone: Tone): Actor => ({ id, sign: 'person', tone });

const CURE_SLIDE: Slide = {
  says: say`One cure: each phone votes for one buyer, and a ‘yes’ takes more than half of all votes. Two buyers can’t both get that.`,
  panels: [
    {
      isImagined: true,
      title: say`five phones are split, and two buyers ask for votes`,
      picture: {
        ...stage(
          [
            voter('a', 'blue'),
            voter('b', 'blue'),
            { ...voter('near', 'blue'), role: say`Buyer`, holds: [SEAT] },
            { ...voter('far', 'pink'), role: say`Buyer`, holds: [{ sign: 'wait', text: say`waits` }] },
            voter('c', 'pink'),
          ],
          'far',
        ),
        hulls: [
          { around: ['a', 'b', 'near'], label: say`3 of 5 votes: enough`, tone: 'blue' },
          { around: ['far', 'c'], label: say`2 of 5: too few`, tone: 'pink' },
        ],
      },
    },
  ],
};

function raftSlide(
  players: PlayerGroup<LabTypes>,
  buyers: readonly PlayerView<LabTypes>[],
  { apart }: LabTypes['settings'],
): Slide[] {
  const [owner, ...furtherOwners] = ownersOf(players);
  if (!owner || furtherOwners.length > 0) return [];
  const shown = players.filter((player) => player.id === owner || buyers.includes(player));
  const sideWith = (isMinority: boolean) =>
    shown.flatMap(({ id, indexInGroup, group }) => (isCutOff(indexInGroup, group.length) === isMinority ? id : []));
  // A node that found a way around the wall would contradict the slide.
  const cutOff = shown.filter(({ id }) => apart === 'everybody' || sideWith(true).includes(id));
  if (cutOff.some(({ reported: { raftWaitMs = 0 } }) => raftWaitMs < SPLIT_LINGERS_MS)) return [];
  // The majority may have had to elect a leader first, and then it has waited just as long.
  const waitOf = ({ reported }: PlayerView<LabTypes>) => Math.round((reported.raftWaitMs ?? 0) / 1_000);
  const wasMajorityQuicker = shown.every(
    (player) => cutOff.includes(player) || cutOff.every((other) => waitOf(player) < waitOf(other)),
  );
  const price = wasMajorityQuicker ? say`those who were cut off waited until the wall fell` : say`asking takes time`;
  const actors = shown.map(({ id, reported: { raftWaitMs } }) => ({
    id,
    role: wasMajorityQuicker && raftWaitMs !== undefined ? say`waited ${[waitText(raftWaitMs)]}` : undefined,
    holds: [answer(id === owner)],
  }));
  const sides: StagePicture = {
    ...stage(actors),
    hulls: [
      { around: sideWith(false), label: say`with the majority` },
      { around: sideWith(true), label: say`was cut off` },
    ],
  };
  const panel: Panel = {
    title: say`The same taps, but a majority decided`,
    picture: apart === 'everybody' || !wasMajorityQuicker ? stage(actors) : sides,
    verdict: { says: say`Sold once: to the first whom a majority confirmed`, tone: 'good' },
  };
  return [
    {
      says: say`To compare, each tap also asked a majority. That sold the seat once, but ${price}.`,
      panels: [panel],
    },
  ];
}

export function tellOne(
  _facts: SeatFacts,
  { id, reported: { gotSeatFromBoard = false, owner, raftWaitMs } }: PlayerView<LabTypes>,
): Words | null {
  if (owner === undefined || raftWaitMs === undefined) return null;
  const replied = (hasSeat: boolean) => (hasSeat ? say`gave you the seat` : say`said ‘sold out’`);
  return say`Your board ${replied(gotSeatFromBoard)} at once. Raft took ${[waitText(raftWaitMs)]}, and ${replied(owner === id)}.`;
}

export const concept = (): Concept => ({
  name: 'a broken invariant',
  definition:
    'two edits may each obey a rule, and yet break it together. If so, no merge that keeps both can help: you have to coordinate before you say ‘yes’',
  usedIn: 'To keep a user name unique, the database Cassandra can ask a majority first.',
  linkTitle: 'Bailis et al., Coordination Avoidance in Database Systems, 2014',
  href: 'https://arxiv.org/abs/1402.2237',
});
