import type { Board } from '../../protocols/board/board.ts';
import type { TreeClient } from '../../protocols/store/client.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { type LabTree, RoundTree } from './round-tree.ts';

/**
 * Services of the node that a lab can use besides its own messages. A lab names them in `uses`, and its protocol finds
 * them in its host, the object through which it does all I/O. For their types, it adds `services: WithTree` or the like
 * to its `LabTypes`.
 */

/** What a tab or the simulator provides. Each service is only needed by the labs that use it. */
export interface NodeServices {
  /** A coordination service like ZooKeeper. It needs a Raft leader, so the class elects one if it has none. */
  readonly tree?: TreeClient;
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

/** @param roundName unique among the rounds and teams of the room */
export function openServices(services: NodeServices, roundName: string, group: readonly NodeId[]): RoundServices {
  const { board, simulator } = services;
  const tree = services.tree && new RoundTree(services.tree, `/${roundName}`);
  let isOver = false;
  // During the round, only this group's members may write to the board.
  if (board) board.team = group;
  const simulate: AllServices['simulate'] = (model, runNumber, onEnd) =>
    simulator?.(model as never, runNumber, (ending) => {
      if (!isOver) onEnd(ending);
    });
  return {
    forHost: { ...(tree && { tree }), ...(board && { board }), ...(simulator && { simulate }) },
    beforeStoring: () => board?.storeNow(),
    end() {
      isOver = true;
      if (board) board.team = null;
      tree?.end();
    },
  };
}
