import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { ListEngine, ReplicaSummary, ListThing, ThingFate } from '../../../protocols/board/shared-list.ts';
import type { Edit } from '../../../protocols/merge/edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import type { LiveClass } from '../../../room/live/live-class.ts';
import type { Tone } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';

/** What the projector shows of the live class, as plain data. A lens marks the seats and adds a panel, but moves no face. */
export interface LiveView extends LensView {
  readonly activity: LiveClass;
  /** What each node has last said about the election. */
  readonly standings: ReadonlyMap<NodeId, Standing | undefined>;
  /** The latest breach of Raft's election safety. Only a student's Raft, a wiped disk or a lie makes one. */
  readonly twoLeaders: TwoLeaders | null;
}

/** Both have reported that they lead in this term. */
export interface TwoLeaders {
  readonly term: number;
  readonly ids: readonly [NodeId, NodeId];
}

/** How sentences speak of what the class shares. */
export const SHARED_WORDS = {
  list: { unit: 'thing', doIt: 'add a thing', done: 'added' },
  text: { unit: 'edit', doIt: 'type a word', done: 'made' },
} as const;

export interface LensView {
  readonly says: Words;
  readonly panel: SpreadPanel | VectorsPanel | SidesPanel | ReplicasPanel | TextsPanel | ElectionPanel | null;
  /** The colours of nodes' rings. */
  readonly tones?: { readonly [id: NodeId]: Tone };
  /** Each is drawn at its author's seat. */
  readonly held?: readonly ShownThing[];
  readonly arrows?: readonly Hop[];
  /** Things that one node has and its neighbour lacks, at a wall. */
  readonly waiting?: readonly Hop[];
  readonly regions?: readonly { readonly ids: readonly NodeId[]; readonly tone: Tone }[];
  /** Why last write wins has lost the newest of the things that it lacks. */
  readonly conflict?: ShownConflict;
  readonly roles?: { readonly [id: NodeId]: Camp['role'] };
  /** The share of each election timeout that is left, at the nodes that follow nobody. */
  readonly timers?: { readonly [id: NodeId]: number };
  /** Empty if everybody votes. */
  readonly markedVoters?: readonly NodeId[];
}

export interface ShownThing extends ListThing {
  readonly tone?: Tone;
  readonly fate?: ThingFate;
}

/** The list that ends with `winner` had the later timestamp, so it has replaced the one that ends with `loser`. */
export interface ShownConflict {
  readonly loser: ListThing;
  readonly winner: ListThing;
  readonly cause: LossCause;
  /** Those of that time. Empty unless they're the cause. */
  readonly partitions: readonly (readonly NodeId[])[];
}

export type LossCause = 'partition' | 'clock' | 'hops' | 'away' | 'unknown';

export interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly tone: Tone;
  /** A thing is only drawn on its arrow when it has just arrived. */
  readonly carries?: ShownThing;
}

/** How one thing has spread among the nodes that are awake. */
export interface SpreadPanel {
  readonly kind: 'spread';
  readonly thing: ShownThing;
  readonly holderCount: number;
  readonly nodeCount: number;
  /** When the holders got it, after it was added, the earliest first. A page that was reloaded may not know all. */
  readonly arrivalsMs: readonly Milliseconds[];
  readonly elapsedMs: Milliseconds;
}

/** The vector clocks of two things. */
export interface VectorsPanel {
  readonly kind: 'vectors';
  readonly things: readonly [ShownThing, ShownThing];
  /** A few of the entries, among them those that decide the verdict. */
  readonly rows: readonly { readonly id: NodeId; readonly counts: readonly [number, number] }[];
  readonly otherRowCount: number;
  readonly verdict: 'concurrent' | 'happened before';
}

/** The things that each of the largest partitions has. Those that no other has are in its colour. */
export interface SidesPanel {
  readonly kind: 'sides';
  readonly sides: readonly {
    readonly ids: readonly NodeId[];
    readonly tone: Tone;
    readonly thingCount: number;
    readonly newest: readonly ShownThing[];
  }[];
}

/** What each engine makes of the things that the class has. */
export interface ReplicasPanel {
  readonly kind: 'replicas';
  /** Null while this page lacks the engine, or hasn't finished its replay. */
  readonly replicas: { readonly [Engine in ListEngine]: ReplicaSummary | null };
  readonly isAutomergeReplayed: boolean;
  /** How many of the nodes that are linked to the class have all of these things. */
  readonly upToDateCount: number;
  readonly nodeCount: number;
}

/** The page replays these edits through each engine, a few at a time, and draws the texts in the class's place. */
export interface TextsPanel {
  readonly kind: 'texts';
  /** In causal order. It's the same growing array as long as the text lasts. */
  readonly edits: readonly Edit[];
  /** The largest partitions, from left to right, each with the edits that it has. There's one unless the class is split. */
  readonly sides: readonly { readonly ids: readonly NodeId[]; readonly seen: VersionVector }[];
  /** The sides of the partition that is up, or that last write wins has lost its newest edit to. */
  readonly rivals: readonly (readonly NodeId[])[];
  /** What each of those sides had. An edit that all of them had is older than the partition. */
  readonly seenByRivals: readonly VersionVector[];
  /** The source code of the CRDTs that students have written and offered. */
  readonly offers: ReadonlyMap<NodeId, string>;
}

export interface ElectionPanel {
  readonly kind: 'election';
  readonly camps: readonly Camp[];
  /** That of the largest partition. Null until a node has reported. */
  readonly electorate: Pick<Camp, 'voterCount' | 'quorum'> | null;
}

/** A leader with its followers, or a candidate with those who have voted for it. */
export interface Camp {
  readonly head: NodeId;
  /** An `old leader` believes that it leads, but has no quorum. */
  readonly role: 'leader' | 'old leader' | 'candidate';
  readonly term: number;
  /** The head is one of them. */
  readonly ids: readonly NodeId[];
  /** How many of them are voters. */
  readonly count: number;
  /** Of the configuration that is in force in its partition. */
  readonly voterCount: number;
  readonly quorum: number;
  readonly tone: Tone;
}

/** Such as ‘Otter’s cake’. A thing's name comes from a fixed list. */
export const named = ({ by, name }: ListThing): Words => say`${who(by)}’s ${[name]}`;
