import { Random } from '#src/node/runtime/random.ts';
import { type GridRaft, gridRaft } from '#src/protocols/raft/grid/grid-raft.ts';
import { DEFAULT_HOP_MS, type LiveElection, type Wire } from '#src/room/live/live-class.ts';
import { diameterOf, placeOf, wiresOf } from '#src/room/live/seating.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { at, idOf, idsOf, indexesOf, indexOf, link, runUntil, stepAll } from './clusters.ts';

/** What the Wi-Fi may add to a hop. The lead allows for as much. */
const MAX_WIFI_MS = 50;

/** In a class of 28, the wall that leaves this seat among 12, and 16 on the other side. Empty for the middle column. */
export function wallOf16To12(seat: number): Wire[] {
  const { column } = placeOf(seat);
  const isOnRight = (each: number) => placeOf(each).column >= (column > 3 ? 4 : 3);
  return column === 3 ? [] : wiresOf(28).filter(([a, b]) => isOnRight(a) !== isOnRight(b));
}

interface GridOptions {
  readonly nodes: number;
  readonly seed?: number;
  readonly hopMs?: number;
  /** The seats that vote at first. By default all. */
  readonly voters?: readonly number[];
}

/** The live class's election by itself: a node in each seat of the grid, and no page, list or server. */
export class GridCluster {
  readonly cluster: Cluster<GridRaft>;
  readonly #election: LiveElection;

  constructor({ nodes, seed = 1, hopMs = DEFAULT_HOP_MS, voters }: GridOptions) {
    const random = new Random(`grid ${seed}`);
    const delay = () => hopMs + MAX_WIFI_MS * random.next();
    this.cluster = new Cluster({ nodes, seed, delay, protocols: (node) => node.add(gridRaft) });
    link(this.cluster, ...wiresOf(nodes));
    const firstVoters = voters?.map((seat) => idOf(this.cluster, seat)) ?? idsOf(this.cluster);
    const delays = { hopMs: hopMs + MAX_WIFI_MS, crossingMs: diameterOf(nodes) * (hopMs + MAX_WIFI_MS) };
    this.#election = { lineage: seed, firstVoters, wantedVoters: firstVoters, removedCount: 0, ...delays };
    stepAll(this.cluster, (raft) => raft.setElection(this.#election));
  }

  want(seats: readonly number[]): void {
    const wantedVoters = seats.map((seat) => idOf(this.cluster, seat));
    stepAll(this.cluster, (raft) => raft.setElection({ ...this.#election, wantedVoters }));
  }

  standingAt(seat: number) {
    return at(this.cluster, seat).standing!;
  }

  /** Waits until all of these seats follow one of them, and returns that. */
  leaderAmong(seats: readonly number[] = indexesOf(this.cluster)): number {
    const leaderAt = (seat: number) => indexOf(this.cluster, this.standingAt(seat).leader!);
    const isAgreed = () => seats.includes(leaderAt(seats[0]!)) && new Set(seats.map(leaderAt)).size === 1;
    runUntil(this.cluster, isAgreed, 300_000);
    return leaderAt(seats[0]!);
  }
}
