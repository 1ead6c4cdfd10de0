import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';

/** Nodes with a board, in virtual time. Tests link them. */
export class BoardClass extends Cluster<Board> {
  constructor(nodes: number, trace?: (event: TraceEvent) => void, engines = OUR_ENGINES) {
    super({
      nodes,
      seed: 'boards',
      maxWriteMs: 5,
      ...(trace && { trace }),
      protocols: (node) => node.add(boardProtocolOf(engines)),
    });
  }

  board(index: number): Board {
    return this.members[index]!.protocols;
  }

  edit(index: number, ...actions: readonly BoardAction[]): void {
    this.members[index]!.node.step(() => actions.forEach((action) => this.board(index).edit(action)));
    this.time.runFor(10);
  }
}
