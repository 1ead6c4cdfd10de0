import {
  type ArrowLabels,
  bodyIfType,
  type Pictures,
  type PlayerGroup,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { atMost } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, SeatsPicture, Sign, StagePicture, Thing, Slide } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import {
  groupFactsOf,
  hasMajority,
  isCandidate,
  isUnplugged,
  largeSideOf,
  leads,
  type Member,
  type Support,
} from './facts.ts';
import { GROUP_SIZE, type LabTypes, MAJORITY } from './raft.ts';

type SeatRow = SeatsPicture['rows'][number];

/** The projector has room for this many groups. */
export const MAX_ROWS = 4;

export const VOTE: Thing = { sign: 'yes', text: say`vote` };
export const CONFIRMED: Thing = { sign: 'bus', text: say`OK` };
const VOTE_FOR_ME: Thing = { sign: 'hand', text: say`Vote?` };
export const I_LEAD: Thing = { text: say`I lead` };
const BOOK: Thing = { sign: 'bus', text: say`Book it?` };
const BOOKED: Thing = { sign: 'bus', text: say`booked`, tone: 'good' };

const actorOf = (player: Member): Actor => ({
  id: player.id,
  leads: leads(player) && !isUnplugged(player),
  isCandidate: isCandidate(player),
  state: isUnplugged(player) ? 'unplugged' : undefined,
});

/** A node that has left keeps its seat, because a majority is still one of all seven. */
export function seated(players: PlayerGroup<LabTypes>, draw: (player: PlayerView<LabTypes>) => Actor): Actor[] {
  return players[0].group.map((id) => {
    const player = players.find((each) => each.id === id);
    return player ? draw(player) : { id, state: 'asleep' };
  });
}

/** The large side sits to the left of the wall. */
export function walledRow(
  players: PlayerGroup<LabTypes>,
  actors: readonly Actor[],
): Pick<SeatRow, 'actors' | 'wallBefore'> {
  const largeIds = new Set<string>(largeSideOf(players).map(({ id }) => id));
  const placeOf = ({ id, state }: Actor) => (largeIds.has(id) ? 0 : state === 'asleep' ? 1 : 2);
  const sorted = actors.toSorted((a, b) => placeOf(a) - placeOf(b));
  return { actors: sorted, wallBefore: sorted[MAJORITY]?.id };
}

export const shareOf = ({ length }: readonly unknown[]): Words => say`${length} of ${GROUP_SIZE}`;

const isTimeToBook = (players: readonly Member[]) =>
  players.some(({ reported }) => reported.cue === 'book' || reported.cue === 'heal');

function liveRow(players: PlayerGroup<LabTypes>): SeatRow {
  const term = Math.max(...players.map(({ reported }) => reported.term ?? 0));
  const rivals = players.filter(({ id, reported }) => reported.term === term && reported.votedFor === id);
  const toneOf = (id: NodeId | null | undefined) =>
    (['blue', 'pink'] as const)[rivals.findIndex((rival) => rival.id === id)];
  const [left, right] = rivals.map((rival): Thing => {
    const { id } = rival;
    const { voters = [] } = rival.reported;
    // A vote is reported by both of its ends, and either may be first. The deciding one only counts once it's there.
    const given = players.filter(({ reported }) => reported.term === term && reported.votedFor === id);
    const length = Math.max(Math.min(given.length, isCandidate(rival) ? MAJORITY - 1 : GROUP_SIZE), voters.length);
    return { text: length === 1 ? say`1 vote` : say`${length} votes`, tone: toneOf(id) };
  });
  const latestLeadersTerm = Math.max(...players.filter(leads).map(({ reported }) => reported.term ?? 0));
  const drawn = (player: Member): Actor => ({
    ...actorOf(player),
    isOutdated: (player.reported.term ?? 0) < latestLeadersTerm,
  });
  const voters = seated(players, (player) => ({
    ...drawn(player),
    tone: player.reported.term === term ? toneOf(player.reported.votedFor) : undefined,
  }));
  if (!players.every(({ reported }) => reported.side)) return { actors: voters, left, right };
  if (!isTimeToBook(players)) return { ...walledRow(players, voters), left };

  const { large, small } = groupFactsOf(players);
  const progressOf = (support: Support | undefined): Thing | undefined =>
    support && (hasMajority(support) ? BOOKED : { text: say`OK: ${support.supporters.length}` });
  const row = { ...walledRow(players, seated(players, drawn)), left: progressOf(large) };
  return players.some(({ reported }) => reported.cue !== 'heal')
    ? { ...row, right: progressOf(small) }
    : { ...row, wallBefore: undefined };
}

/** Explains only what the rows show at present. */
function keyTo(rows: readonly SeatRow[], isBooking: boolean): Words {
  if (rows.some(({ actors }) => actors.some((actor) => actor.leads && actor.isOutdated)))
    return say`Grey crown: it has been replaced, but doesn’t know.`;
  if (isBooking) return say`A booking needs the OK of ${MAJORITY} of all ${GROUP_SIZE}.`;
  return rows.some(({ wallBefore }) => wallBefore)
    ? say`All plugs are back in, and the four sit on the left.`
    : say`Voters take their candidate’s colour. After a tie, you vote again.`;
}

function ofNode(self: PlayerView<LabTypes>): StagePicture {
  const { id, reported } = self;
  const { term = 0, leader, candidates = [], voters = [], booking, storedBy = [], bookedBy, move } = reported;
  const own: Actor = {
    ...actorOf(self),
    thinks: term > 0 ? say`Term ${term}` : undefined,
    holds: bookedBy ? [BOOKED] : [],
  };
  const below = (senders: readonly Actor[], carries: Thing): StagePicture => {
    const shown = atMost(
      MAJORITY - 1,
      senders.filter((sender) => sender.id !== id),
    );
    return {
      kind: 'stage',
      rows: shown.length > 0 ? [shown, [own]] : [[own]],
      arrows: shown.map((sender) => ({ from: sender.id, to: id, carries })),
    };
  };
  const plain = (ids: readonly NodeId[]) => ids.map((each) => ({ id: each }));
  if (isUnplugged(self)) return below([], VOTE);
  if (own.leads && booking) return below(plain(storedBy), CONFIRMED);
  if (own.leads || own.isCandidate) return below(plain(voters), VOTE);
  if (leader && move !== 'vote') return below([{ id: leader, leads: true }], move === 'confirm' ? BOOK : I_LEAD);
  return below(
    candidates.map((each) => ({ id: each, isCandidate: true })),
    VOTE_FOR_ME,
  );
}

const VOTERS = (['blue', 'blue', 'blue', 'pink', 'pink'] as const).map(
  (tone, seat) => ({ id: `voter ${seat}`, sign: 'person', tone }) as const,
);

/** One election, drawn with the signs that the live picture then uses for several at once. */
export const briefing: readonly Slide[] = [
  {
    says: say`If all of you tried to book, you’d get in each other’s way. So before any wall comes, you elect one leader.`,
    panels: [
      {
        isImagined: true,
        title: say`two candidates raise a hand`,
        picture: {
          kind: 'stage',
          rows: [
            [
              { id: 'blue', sign: 'person', tone: 'blue', leads: true, role: say`4 votes` },
              { id: 'pink', sign: 'person', tone: 'pink', isCandidate: true, role: say`3 votes` },
            ],
            VOTERS,
          ],
          arrows: VOTERS.map(({ id, tone }) => ({ from: id, to: tone, carries: { sign: 'yes', tone } })),
        },
        verdict: { says: say`A candidate’s own vote counts, too` },
      },
    ],
  },
];

const OLD_LEADER_SEAT = 5;

/** Nodes that aren't in the class. A wall parts a bare majority of them from their old leader. */
export function splitStrangers(
  sign: Sign,
  newLeaderSeat: number | null,
  [large, small]: readonly [Words, Words],
): StagePicture {
  const ids = Array.from({ length: GROUP_SIZE }, (_, seat) => `seat ${seat}`);
  const actorAt = (id: string, seat: number): Actor =>
    seat === OLD_LEADER_SEAT
      ? { id, sign, leads: true, isOutdated: newLeaderSeat !== null }
      : { id, sign, leads: seat === newLeaderSeat };
  return {
    kind: 'stage',
    rows: [ids.map(actorAt)],
    arrows: [],
    wallBefore: ids[MAJORITY],
    hulls: [
      { around: ids.slice(0, MAJORITY), label: large },
      { around: ids.slice(MAJORITY), label: small },
    ],
  };
}

export const pictures: Pictures<LabTypes> = {
  setUp: () => splitStrangers('person', null, [say`four`, say`three`]),
  topRowCount: 0,
  actorOf,
  carriedBy(message) {
    if (bodyIfType(message, 'vote')?.isGranted) return VOTE;
    if (bodyIfType(message, 'appended')?.isStored) return CONFIRMED;
    return message.type === 'appendEntries' ? I_LEAD : null;
  },
  ofNode,
  ofClass(groups) {
    const rows = groups.slice(0, MAX_ROWS).map(liveRow);
    const key = keyTo(rows, isTimeToBook(groups[0]));
    const rowsText =
      groups.length > MAX_ROWS ? say`${MAX_ROWS} of ${groups.length} groups.` : say`Each row is a group.`;
    const title = groups.length > 1 ? say`${rowsText} ${key}` : key;
    return [{ title, picture: { kind: 'seats', rows } }];
  },
};

export const labels: ArrowLabels<LabTypes> = {
  requestVote: ({ term }) => `vote in term ${term}?`,
  vote: ({ isGranted }) => (isGranted ? 'yes' : 'no'),
  appendEntries: 'heartbeat',
  appended: ({ term, isStored }) => (isStored ? 'confirmed' : `it’s term ${term}`),
  pull: 'pulls the plug',
};
