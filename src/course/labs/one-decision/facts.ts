import type { Facts, PlayerGroup, PlayerView, Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type LabTypes, MAJORITY } from './raft.ts';

export const ANSWERS = {
  large: 'The four',
  small: 'The three, with the leader',
  both: 'Both sides',
  neither: 'Neither side',
};

export type Member = Omit<PlayerView<LabTypes>, 'secret'>;

export const leads = ({ id, reported }: Member): boolean => reported.leader === id;
export const isUnplugged = ({ reported }: Member): boolean =>
  reported.cue === 'unplug' && reported.unpluggedInTerm !== undefined;
export const isCandidate = ({ id, reported: { voters = [], leader } }: Member): boolean =>
  voters.includes(id) && !leader;
export const isBookedAtMostOnce = (group: readonly Member[]): boolean =>
  new Set(group.flatMap(({ reported }) => reported.bookedBy ?? [])).size <= 1;
export const largeSideOf = (group: readonly Member[]) => group.filter(({ reported }) => reported.side === 'large side');
export const smallSideOf = (group: readonly Member[]) => group.filter(({ reported }) => reported.side === 'small side');

/** A leader with the nodes that have voted for it, or have stored its booking. It's one of them. */
export interface Support {
  readonly leader: NodeId;
  readonly supporters: readonly NodeId[];
}

export interface Election extends Support {
  readonly term: number;
  readonly wasUnplugged: boolean;
}

export interface GroupFacts {
  readonly players: PlayerGroup<LabTypes>;
  /** Those that a node which is still here has won, the earliest first. */
  readonly elections: readonly Election[];
  /** The booking that got furthest on each side of the wall. */
  readonly large: Support | undefined;
  readonly small: Support | undefined;
}

export interface DecisionFacts extends Facts {
  readonly groups: readonly GroupFacts[];
  readonly learner: NodeId | undefined;
}

export const hasMajority = (support: Support | undefined): boolean => (support?.supporters.length ?? 0) >= MAJORITY;

export function groupFactsOf(players: PlayerGroup<LabTypes>): GroupFacts {
  const supportOf = (leader: NodeId, ids: readonly NodeId[]) => ({
    leader,
    supporters: players[0].group.filter((id) => ids.includes(id)),
  });
  const elections = players.flatMap(({ id, reported: { wins = [], unpluggedInTerm } }) =>
    wins.map(({ term, voters }) => ({ ...supportOf(id, voters), term, wasUnplugged: term === unpluggedInTerm })),
  );
  // Whatever a leader claims, nothing has reached it from the other side.
  const bookingOf = (side: readonly Member[], otherSide: readonly Member[]) =>
    side
      .flatMap(({ id, reported: { storedBy } }) =>
        storedBy
          ? supportOf(
              id,
              storedBy.filter((each) => !otherSide.some((other) => other.id === each)),
            )
          : [],
      )
      .sort((a, b) => b.supporters.length - a.supporters.length)[0];
  const [large, small] = [largeSideOf(players), smallSideOf(players)];
  return {
    players,
    elections: elections.sort((a, b) => a.term - b.term),
    large: bookingOf(large, small),
    small: bookingOf(small, large),
  };
}

/** Whether a node holds a booking as final that comes from this side. A leader that has left has no side any more. */
export function hasBooked(players: PlayerGroup<LabTypes>, side: 'large side' | 'small side'): boolean {
  const sideOf = (id: NodeId) => players.find((player) => player.id === id)?.reported.side ?? 'large side';
  const witnesses = players.filter(({ reported: { bookedBy } }) => bookedBy && sideOf(bookedBy) === side);
  // One node alone can report anything.
  return witnesses.length > 1;
}

export function analyse({ groups, learner }: Seen<LabTypes>): DecisionFacts {
  const largeCount = groups.filter((group) => hasBooked(group, 'large side')).length;
  const smallCount = groups.filter((group) => hasBooked(group, 'small side')).length;
  // Raft doesn't withstand a node that lies, so one group doesn't decide the class's answer.
  const [ifLarge, ifNotLarge] =
    smallCount > groups.length / 2 ? [ANSWERS.both, ANSWERS.small] : [ANSWERS.large, ANSWERS.neither];
  const verb = (count: number) => (count > 0 ? 'booked' : 'couldn’t book');
  return {
    groups: groups.map(groupFactsOf),
    learner,
    outcome: largeCount > 0 ? ifLarge : ifNotLarge,
    summary:
      groups.length === 1
        ? `The side of four ${verb(largeCount)} the bus. The side of three ${verb(smallCount)} it.`
        : `The side of four booked the bus in ${largeCount} of ${groups.length} groups, and the side of three in ${smallCount}.`,
  };
}
