import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { MarkedList } from '../../../protocols/list/marks.ts';
import type { Move } from '../../../protocols/list/moves.ts';
import type { ThingName } from '../../../protocols/list/things.ts';
import type { Edit, EditId } from '../../../protocols/merge/edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import type { ListEngine, ListLibrary, LiveClass } from '../../../room/live/live-class.ts';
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

/** A node that has reported that it leads. Each configuration of voters has its own elections. */
export interface Winner extends Pick<Standing, 'lineage' | 'epoch' | 'term'> {
  readonly id: NodeId;
  /** When it has first said so, and when last. */
  readonly since: Milliseconds;
  until: Milliseconds;
}

/** Both have reported that they lead in this term, with the same voters. */
export interface TwoLeaders {
  readonly term: number;
  readonly ids: readonly [NodeId, NodeId];
}

/** How sentences ask for an edit of what the class shares. */
export const HOW_TO_EDIT = { list: 'put your thing on', text: 'type a word' } as const;

export interface LensView {
  readonly says: Words;
  readonly panel:
    | SpreadPanel
    | VectorsPanel
    | SidesPanel
    | ReplicasPanel
    | WritesPanel
    | CopiesPanel
    | TextsPanel
    | ElectionPanel
    | null;
  /** The colours of nodes' rings. */
  readonly tones?: { readonly [id: NodeId]: Tone };
  /** Each is drawn at its author's seat. */
  readonly held?: readonly ShownThing[];
  readonly arrows?: readonly Hop[];
  /** Things that one node has and its neighbour lacks, at a wall. */
  readonly waiting?: readonly Hop[];
  readonly regions?: readonly { readonly ids: readonly NodeId[]; readonly tone: Tone }[];
  /** Why last write wins has dropped the newest of the moves that it has got wrong. */
  readonly conflict?: ShownConflict;
  readonly roles?: { readonly [id: NodeId]: Camp['role'] };
  /** Empty if everybody votes. */
  readonly markedVoters?: readonly NodeId[];
}

/** An edit, as the lenses draw it: by the thing that it has moved, or as an `edit` of the text. */
export interface ShownThing {
  readonly id: EditId;
  readonly name: ThingName | 'edit';
  readonly kind: Move['kind'] | 'typing';
  readonly by: NodeId;
  readonly tone?: Tone;
}

/** The winner's list lacked the loser's edit, and had the later timestamp. */
export interface ShownConflict {
  readonly loser: NodeId;
  readonly winner: NodeId;
  readonly cause: LossCause;
  /** Those of that time. Empty unless they're the cause. */
  readonly partitions: readonly (readonly NodeId[])[];
}

/** A `partition` or a wrong `clock` is only the cause if the edit wouldn't have lost to this write without it. */
export type LossCause = 'concurrency' | 'partition' | 'clock';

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

/** A thing on a list that is drawn without marks. */
export interface ListedThing {
  readonly name: ThingName;
  readonly tone?: Tone;
}

/** Yjs's list in each of the largest partitions. The things that only this one has put on or moved are in its colour. */
export interface SidesPanel {
  readonly kind: 'sides';
  readonly sides: readonly {
    readonly ids: readonly NodeId[];
    readonly tone: Tone;
    /** Null while this page lacks Yjs, or is catching up. */
    readonly things: readonly ListedThing[] | null;
  }[];
}

/** What each engine makes of the edits that the class has. */
export interface ReplicasPanel {
  readonly kind: 'replicas';
  readonly replicas: readonly {
    readonly engine: ListEngine;
    /** Null while this page lacks the engine, or is catching up. */
    readonly list: MarkedList | null;
    readonly storedBytes: number;
  }[];
  /** How many of the nodes that are linked to the class lack some of these edits. */
  readonly behindCount: number;
  readonly nodeCount: number;
}

/** ‘Why?’ for last write wins: two concurrent writes, the one with the later timestamp first. */
export interface WritesPanel {
  readonly kind: 'writes';
  readonly writes: readonly {
    readonly by: NodeId;
    readonly tone: Tone;
    readonly timeMs: Milliseconds;
    readonly things: readonly ListedThing[];
  }[];
  /** Whether the later one is what the register holds now. */
  readonly isLatest: boolean;
}

/** ‘Why?’ for a library: what it stores of the same two edits, in the order of its list. */
export interface CopiesPanel {
  readonly kind: 'copies';
  readonly library: ListLibrary;
  readonly insertions: readonly [ShownInsertion, ShownInsertion];
  /** Whether both name the same neighbours, so that their ids have decided their order. */
  readonly isOrderedById: boolean;
  readonly tombstoneCount: number;
}

/** `Copy` explains the fields. */
export interface ShownInsertion {
  readonly by: NodeId;
  readonly tone: Tone;
  readonly copy: ShownCopy;
  readonly after: ShownCopy | null;
  readonly before: ShownCopy | null;
  /** One of the copies that its move has deleted. */
  readonly replaced: ShownCopy | null;
}

export interface ShownCopy {
  readonly id: string;
  readonly name: ThingName;
  readonly isTombstone: boolean;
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
  /** While the class waits for a candidate, the election timeouts that run out next. */
  readonly timeouts: readonly ShownTimeout[];
  /** That of the partition with a quorum, or else of the largest. Null until a node has reported. */
  readonly electorate: Pick<Camp, 'voterCount' | 'quorum'> | null;
  /** What the line below the picture explains. */
  readonly note:
    'quorum' | 'timeouts' | 'votes' | 'different voters' | 'voters changed' | 'elected again' | 'not added' | 'hall';
}

export interface ShownTimeout {
  readonly id: NodeId;
  readonly leftMs: Milliseconds;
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
  /** Of those, the voters whose votes have reached the candidate, or whom the leader's heartbeats have reached. */
  readonly arrivedCount: number;
  /** Of the configuration that is in force in its partition. */
  readonly voterCount: number;
  readonly quorum: number;
  readonly tone: Tone;
}

/** Such as ‘cake’ for the edit that has put it on. It comes from a fixed list. */
export const nounOf = ({ kind, name }: ShownThing): string =>
  ({ on: name, off: 'removal', front: 'move', typing: 'edit' })[kind];

/** Such as ‘Otter’s cake’. */
export const named = (thing: ShownThing): Words => say`${who(thing.by)}’s ${[nounOf(thing)]}`;
