import type { Board } from '../../protocols/board/board.ts';
import type { RoundStores } from '../../protocols/store/round-stores.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { type LabTree, RoundTree } from './round-tree.ts';
import type { BoardEngineName, EngineName } from '../../protocols/merge/engine.ts';
import type { LabTypes } from './protocol.ts';
import type { MergeVerdict } from '../../protocols/merge/comparison/comparison.ts';
import type { PlayerGroup } from './players.ts';
import type { SystemModels } from './system-models.ts';

/**
 * Services of the node that a lab can use besides its own messages. A lab names them in `uses`, and its protocol finds
 * them in its host, the object through which it does all I/O. For their types, it adds `services: WithTree` or the like
 * to its `LabTypes`.
 */

/** The services that a lab's nodes need. `services.ts` describes them. */
export interface UsedServices<T extends LabTypes> {
  /** A coordination service like ZooKeeper, for each group. It works while a majority of the group is there. */
  readonly tree?: true;
  /** The shared board, which several merge engines replicate side by side. */
  readonly board?: {
    /**
     * The merge engines that the lab's protocol reads, beside last write wins and our CRDTs. Every phone has to
     * download and run them.
     */
    readonly extraMergeEngines: readonly BoardEngineName[];
    readonly focus: (settings: T['settings']) => BoardFocus;
  };
  /** For a lab whose nodes each simulate whole classes. One such simulation is a run. */
  readonly simulator?: {
    /** The run whose time diagram is shown instead of the round's. Null if none is worth watching. */
    readonly runToShow: (group: PlayerGroup<T>) => { readonly label: string; readonly number: number } | null;
    /**
     * The code that performs the runs. It's only needed here if the lab's own round is simulated, too.
     * `withSystemModels` adds it then, so that phones don't load it with the lab.
     */
    readonly models?: SystemModels;
  };
}

/**
 * For a lab on the shared board: which merge engines (last write wins, or a CRDT) its result compares, one in each row.
 * The comparison only has the fields that one team wrote in this round.
 */
export interface BoardFocus {
  readonly comparedEngines: readonly ComparedEngine[];
  /** How many edits set up the board before students write. Their content is drawn without an author. */
  readonly setupEditCount: number;
}

export interface ComparedEngine {
  readonly engine: EngineName;
  /** What the lab's question calls this engine. */
  readonly name?: string;
  /** A verdict sums up what the engine's merge did to people's edits. These replace its default explanations. */
  readonly verdictExplanations?: { readonly [verdict in MergeVerdict]?: string };
  /** The lab's own word for a verdict, if the usual one would mislead: ‘All kept’ sounds like ‘right’. */
  readonly verdictLabels?: { readonly [verdict in MergeVerdict]?: string };
}

/** What a tab or the simulator provides. Each service is only needed by the labs that use it. */
export interface NodeServices {
  /** A coordination service like ZooKeeper. Each group runs a Raft of its own for it, for one round. */
  readonly stores?: RoundStores;
  /** The shared board, a replicated document. It's still there when the lab is closed. */
  readonly board?: Board;
  /** Simulates a class under a system model, in the background. `runNumber` seeds the run's randomness. */
  readonly simulator?: (model: never, runNumber: number, onEnd: (ending: object) => void) => void;
}

export interface WithTree {
  /** Empty at the start of each round. */
  readonly tree: LabTree;
}

export interface WithBoard {
  readonly board: Board;
}

export interface WithSimulator<Model, Ending> {
  simulate(model: Model, runNumber: number, onEnd: (ending: Ending) => void): void;
}

/** For code that passes on the calls of any lab's protocol. */
export type AllServices = WithTree & WithBoard & WithSimulator<object, object>;

export interface RoundServices {
  /** The protocol's host gets these members. */
  readonly forHost: Partial<AllServices>;
  /** Call it before the round stores anything, or a restarted node could remember an edit that its board lacks. */
  beforeStoring(): void;
  /** After this, no service calls the protocol back. */
  end(): void;
}

export function openServices(services: NodeServices, round: number, group: readonly NodeId[]): RoundServices {
  const { board, simulator } = services;
  const tree = services.stores && new RoundTree(services.stores.open(round, group));
  let isOver = false;
  // During the round, only this group's members may write to the board.
  if (board) board.team = group;
  const simulate: AllServices['simulate'] = (model, runNumber, onEnd) =>
    simulator?.(model as never, runNumber, (ending) => {
      if (!isOver) onEnd(ending);
    });
  return {
    forHost: { ...(tree && { tree }), ...(board && { board }), ...(simulator && { simulate }) },
    beforeStoring: () => board?.storage.flush(),
    end() {
      isOver = true;
      if (board) board.team = null;
      tree?.end();
    },
  };
}
