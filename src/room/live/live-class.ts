import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * The live class, as the room's state has it. Its nodes sit in a grid, keep one list or one text, and only talk to their neighbours.
 * `seating.ts` says how the links follow from the seats and the faults, and the lead keeps them up to date.
 */
export interface LiveClass {
  readonly kind: 'live';
  readonly id: number;
  readonly shares: Shared;
  /** What the projector shows of the class. */
  readonly lens: Lens;
  /** The second round of the list: students may also move a shared thing to the front. */
  readonly mayMove: boolean;
  /** The teacher has stopped all hands. Honest phones then make no edits, but their nodes run on. */
  readonly paused: boolean;
  /** Under ‘Merge’, the engine of which the projector shows what it stores of one conflict. */
  readonly why: ListEngine | null;
  /** The teacher has broken the network and healed it under this lens and in this round, so ‘Next’ goes on to another. */
  readonly hasHealed: boolean;
  /**
   * Set if the students have the floor: they may pull each other's plugs, and ‘Next’ breaks nothing. It's when their time
   * is up, by the teacher's wall clock. The projector only counts down to that, and the teacher ends it.
   */
  readonly studentsUntil?: Milliseconds | undefined;
  /** How long every link holds a message back. */
  readonly hopMs: Milliseconds;
  /** False in a class that is too large to download Automerge. The list is then only merged in two ways. */
  readonly phonesRunAutomerge: boolean;
  /** A seat's index is its number, which says where it is (`placeOf`). */
  readonly seats: readonly GridSeat[];
  /** The number of the thing that is dealt next. So a newcomer doesn't get one that a leaver has left on the list. */
  readonly nextThing: number;
  /** The teacher's faults. Those of wires belong to the seats, so they stay whoever comes or goes. A wall is a row of cuts. */
  readonly cuts: readonly Wire[];
  readonly slow: readonly Wire[];
  readonly unplugged: readonly NodeId[];
  /** The cuts that students have made, or the room's link rules. */
  readonly otherCuts: readonly Wire[];
  /** The room's count of heals when these faults were last cleared. */
  readonly heals: number;
  readonly election: LiveElection;
  /** A student's tab only gets its own links. */
  readonly links: readonly LiveLink[];
}

/** What the class keeps on the board: a list of things that students tap, or a text that they type. */
export const SHARED = ['list', 'text'] as const;
export type Shared = (typeof SHARED)[number];

/** What the teacher sets directly. Setting `shares` begins an empty list or text. */
export type LiveSettings = Partial<Pick<LiveClass, 'lens' | 'hopMs' | 'shares' | 'mayMove' | 'paused' | 'why'>>;

/** The ways in which the list is merged: last write wins, and two CRDT libraries. */
export const LIST_LIBRARIES = ['yjs', 'automerge'] as const;
export type ListLibrary = (typeof LIST_LIBRARIES)[number];

export const LIST_ENGINES = ['lww', ...LIST_LIBRARIES] as const;
export type ListEngine = (typeof LIST_ENGINES)[number];

export const enginesOf = ({ phonesRunAutomerge }: Pick<LiveClass, 'phonesRunAutomerge'>): ListEngine[] =>
  LIST_ENGINES.filter((engine) => engine !== 'automerge' || phonesRunAutomerge);

export const LENSES = ['gossip', 'clocks', 'merge', 'leader'] as const;
export type Lens = (typeof LENSES)[number];

export const LENS_TITLES: { readonly [Name in Lens]: string } = {
  gossip: 'Gossip',
  clocks: 'Clocks',
  merge: 'Merge',
  leader: 'Leader',
};

/** What the nodes' Raft is told. Who votes, and who leads, is in their own logs. */
export interface LiveElection {
  /** It changes when the election starts afresh. */
  readonly lineage: number;
  readonly firstVoters: readonly NodeId[];
  /** The leader makes these the voters, through its log. */
  readonly wantedVoters: readonly NodeId[];
  /** How long a message may take over one link, and from one corner of the grid to the opposite one. */
  readonly hopMs: Milliseconds;
  readonly crossingMs: Milliseconds;
  /** How many students the teacher had removed from the room when it started. */
  readonly removedCount: number;
}

/** Every heartbeat brings a reply from each, hop by hop. This many are a whole class, and a sample of a hall. */
export const MAX_VOTERS = 31;

/** Automerge is 1.1 MB for each phone. Above this many, one access point would take minutes to serve them all. */
export const MAX_PHONES_FOR_AUTOMERGE = 60;

/** An `absent` node has left, or isn't linked yet. */
export const SEAT_STATES = ['awake', 'asleep', 'absent'] as const;

export interface GridSeat {
  readonly id: NodeId;
  /** The number of its student's own thing. */
  readonly thing: number;
  readonly state: (typeof SEAT_STATES)[number];
  /** Its node is unplugged or has crashed, or was when it went away. */
  readonly isDown: boolean;
}

/** The numbers of two seats, the lower first. The grid has a wire between any two that are side by side. */
export type Wire = readonly [number, number];

/** The teacher has `cut` a link, so its ends don't use it. One that is `down` has lost a plug, or has another cut. */
export const LINK_STATES = ['open', 'cut', 'down'] as const;

export interface LiveLink {
  readonly ends: readonly [NodeId, NodeId];
  /** The seats from the first end to the second. A bridge has more than two, and passes those whose nodes are away. */
  readonly route: readonly number[];
  readonly state: (typeof LINK_STATES)[number];
  readonly isSlow: boolean;
}

/** An edit crosses a class of 28 in under four seconds, which eyes can follow. */
export const DEFAULT_HOP_MS: Milliseconds = 400;
export const MAX_HOP_MS: Milliseconds = 2_000;

/** What the teacher's menu offers. */
export const HOP_TIMES_MS: readonly Milliseconds[] = [0, 100, 200, DEFAULT_HOP_MS, 1_000, MAX_HOP_MS];
