import type { Random } from '../../node/runtime/random.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { GridRaft } from '../../protocols/raft/grid/grid-raft.ts';
import type { GridSeat, LiveElection, Wire } from '../../room/live/live-class.ts';
import { diameterOf, endSeatsOf, hasWire, linksOf, partitionsOf, wiresOf } from '../../room/live/seating.ts';
import type { Cluster } from '../cluster.ts';

/** The longest that a message takes in a run, with a write to the disk before it. */
const HOP_MS: Milliseconds = 300;

/** A node gets the room's state within this time. Its links change at once. */
const MAX_STATE_DELAY_MS: Milliseconds = 400;

const LATECOMER_SHARE = 0.25;

/** Plays the lead and the server for the scenario `election`: it seats the nodes, links them, and tells them who is awake. */
export class ElectionRoom {
  /** Its nodes are told that messages take no time, so their turns are too short, and rivals are the rule. */
  isHasty: boolean;
  awake: readonly NodeId[] = [];
  /** The nodes that are awake, in groups that can reach each other. They don't allow for the nemesis's faults. */
  partitions: readonly (readonly NodeId[])[] = [];
  #seats: GridSeat[];
  #cuts: readonly Wire[] = [];
  #linked: readonly Wire[] = [];
  readonly #cluster: Cluster<GridRaft>;
  readonly #random: Random;
  readonly #lineage: Pick<LiveElection, 'lineage' | 'firstVoters' | 'removedCount'>;

  constructor(cluster: Cluster<GridRaft>, random: Random) {
    this.#cluster = cluster;
    this.#random = random;
    this.isHasty = random.next() < 0.3;
    this.#seats = cluster.members.map(({ id }, seat) => {
      const isLate = seat > 0 && random.next() < LATECOMER_SHARE;
      return { id, thing: seat, state: isLate ? 'absent' : 'awake', isDown: false };
    });
    this.#relink();
    this.#lineage = { lineage: random.below(2 ** 32), firstVoters: this.awake, removedCount: 0 };
    for (const seat of this.#seats.keys()) this.#keepTelling(seat);
  }

  /** A latecomer arrives, a sleeper wakes, or a node falls asleep. */
  toggleSleep(seat: number): void {
    this.#change(seat, { state: this.#seats[seat]!.state === 'awake' ? 'asleep' : 'awake' });
  }

  togglePlug(seat: number): void {
    this.#change(seat, { isDown: !this.#seats[seat]!.isDown });
  }

  /** Takes the wall down, or else builds one before this seat. */
  toggleWall(seat: number): void {
    const wall = wiresOf(this.#seats.length).filter(([a, b]) => a < seat && seat <= b);
    this.#cuts = this.#cuts.length > 0 ? [] : wall;
    this.#relink();
  }

  /** Everybody is awake, and all links are whole. */
  heal(): void {
    this.#seats = this.#seats.map((seat) => ({ ...seat, state: 'awake', isDown: false }));
    this.#cuts = [];
    this.#relink();
  }

  #change(seat: number, changes: Partial<GridSeat>): void {
    this.#seats[seat] = { ...this.#seats[seat]!, ...changes };
    this.#relink();
  }

  #relink(): void {
    const seats = this.#seats;
    const links = linksOf({ seats, cuts: this.#cuts, slow: [], unplugged: [], otherCuts: [] });
    this.awake = seats.flatMap(({ id, state }) => (state === 'awake' ? id : []));
    this.partitions = partitionsOf({ seats, links });
    const open = links.filter(({ state }) => state === 'open').map(endSeatsOf);
    for (const wire of this.#linked) if (!hasWire(open, wire)) this.#cluster.unlink(...wire);
    for (const wire of open) if (!hasWire(this.#linked, wire)) this.#cluster.link(...wire);
    this.#linked = open;
  }

  /** Again and again, so that a node also hears it after a restart. */
  #keepTelling(seat: number): void {
    const { isRunning, node, protocols } = this.#cluster.members[seat]!;
    const hopMs = this.isHasty ? 0 : HOP_MS;
    const crossingMs = diameterOf(this.#seats.length) * hopMs;
    const election = { ...this.#lineage, wantedVoters: this.awake, hopMs, crossingMs };
    if (isRunning) node.dispatch(() => protocols.setElection(election, this.#seats[seat]!.state !== 'awake'));
    this.#cluster.time.after(1 + this.#random.below(MAX_STATE_DELAY_MS), () => this.#keepTelling(seat));
  }
}
