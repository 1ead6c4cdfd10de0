import { type Board, boardProtocolOf } from '#src/protocols/board/board.ts';
import { BoardReader } from '#src/protocols/board/reader.ts';
import { recordedTextsOf } from '#src/protocols/board/recorded.ts';
import { type WatchedBoard, WatchedBoards } from '#src/protocols/board/watched.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import { testNodeId } from '../node-ids.ts';
import { at, eventsOf, indexOf, orderedCluster, type OrderedOptions, step } from './clusters.ts';
import { hostOf } from './hosts.ts';

export type BoardCluster = Cluster<Board>;

/** Nodes that each have a board with these engines. */
export function boardCluster(nodes: number, engines = OUR_ENGINES, options?: OrderedOptions<Board>): BoardCluster {
  return orderedCluster({ nodes, protocols: (node) => node.add(boardProtocolOf(engines)), ...options });
}

/** Makes these edits in one step of that node. */
export function write(cluster: BoardCluster, index: number, ...actions: readonly BoardAction[]): void {
  step(cluster, index, (board) => actions.forEach((action) => board.edit(action)));
}

const REPORT_EVERY_MS = 400;

/** An edit has reached the other nodes after this long. */
const SPREAD_MS = 100;

/** A teacher's page, which fetches the edits of a cluster's boards. It only hears what happens after it has opened. */
export class WatchingPage {
  readonly boards = new WatchedBoards();
  readonly recordedTexts: string[] = [];
  /** The index of each node that it has asked. */
  readonly asked: number[] = [];
  readonly reader: BoardReader;
  readonly #cluster: BoardCluster;
  #heardCount: number;
  #isNew = true;

  constructor(cluster: BoardCluster) {
    this.#cluster = cluster;
    this.#heardCount = eventsOf(cluster).length;
    const { time, members } = cluster;
    this.reader = new BoardReader({
      board: () => this.board,
      now: () => time.now(),
      after: (ms, callback) => time.after(ms, callback),
      send: (to, frame) => {
        this.asked.push(indexOf(cluster, to));
        const { node, protocols } = members[indexOf(cluster, to)]!;
        const reply = (answer: Uint8Array) => void time.after(2, () => this.reader.receive(to, answer));
        node.dispatch(() => protocols.telemetry.answerObserver(testNodeId(99), frame, reply));
        return true;
      },
      hasSigned: (...args) => hostOf(at(cluster, 0)).hasSigned(...args),
      onNews: (edition, news) => this.recordedTexts.push(...recordedTextsOf(edition, news)),
    });
  }

  get board(): WatchedBoard {
    return this.boards.edition(0);
  }

  /** Lets time pass while the boards report what they have, as they do in tabs. By default, they report once. */
  watch(forMs = REPORT_EVERY_MS): void {
    const { time, members } = this.#cluster;
    for (let left = forMs; left > 0; left -= REPORT_EVERY_MS) {
      time.runFor(SPREAD_MS);
      for (const { node, protocols } of members) node.dispatch(() => protocols.telemetry.recordSeenEdits(this.#isNew));
      this.#isNew = false;
      this.#hear();
      time.runFor(REPORT_EVERY_MS - SPREAD_MS);
    }
  }

  /** That node makes an edit, and reports it. */
  watchEdit(index: number, action: BoardAction): void {
    write(this.#cluster, index, action);
    this.watch();
  }

  #hear(): void {
    const events = eventsOf(this.#cluster).slice(this.#heardCount);
    this.#heardCount += events.length;
    for (const event of events) {
      if (event.type !== 'annotation') continue;
      this.boards.add(event);
      this.reader.consider(event.node);
    }
  }
}

/** Boards, and a teacher's page that has had their first reports. */
export function watchedCluster(nodes: number) {
  const cluster = boardCluster(nodes);
  const page = new WatchingPage(cluster);
  page.watch();
  return { cluster, page };
}
