import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type GridRaft, gridRaft } from '../../protocols/raft/grid/grid-raft.ts';
import { majorityOf } from '../../protocols/raft/roles.ts';
import { ElectionInvariants } from '../checkers/election-invariants.ts';
import type { Cluster } from '../cluster.ts';
import type { TimedFault } from '../fault.ts';
import { ElectionRoom } from './election-room.ts';
import type { Scenario, ScenarioRun, Violation } from './scenario.ts';

type Run = ScenarioRun<GridRaft>;
type Change = 'toggleSleep' | 'togglePlug' | 'toggleWall';

const FAULTS_MS: Milliseconds = 80_000;

/** A phone that is back so soon is often still a voter. */
const MAX_NAP_MS: Milliseconds = 8_000;

/** By then, a running node has heard that it counts as asleep, and an election timeout that was nearly over has run out. */
const FALLING_ASLEEP_MS: Milliseconds = 2_000;

/** For each node, ‘soon’ is this much: every voter has had several turns by then. */
const SOON_MS_PER_NODE: Milliseconds = 5_000;

/** For each node, a request may take this long to reach all others. */
const HEARD_MS_PER_NODE: Milliseconds = 500;

/** After a fault, a proposal that was under way has been decided within this time, and all have heard of a higher term. */
const SETTLING_MS: Milliseconds = 10_000;

/** When the faults end, the room's walls and plugs stay for this long. Then the class has as long again. */
const HEALING_MS: Milliseconds = 50_000;

/**
 * A simulation test of the live class's election. Phones arrive, sleep and wake, plugs are pulled and walls built, while
 * nodes crash and messages are lost. `ElectionInvariants` has the safety properties, and `Referee` the others.
 */
export const electionScenario: Scenario<GridRaft> = {
  name: 'election',
  // Raft needs its disks, so none is wiped.
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'partition', 'swizzle', 'drift'],
  safetyMs: FAULTS_MS,
  livenessMs: 2 * HEALING_MS,
  slowestWriteMs: 100,
  ownLinks: true,

  protocols: (node) => node.add(gridRaft),
  watch: () => new ElectionInvariants(),
  begin: (run) => void referees.set(run.cluster, new Referee(run)),
  operate: ({ cluster }, index) => referees.get(cluster)!.meddle(index),
  healed: ({ cluster }) => referees.get(cluster)!.healSoon(),
  safety: ({ cluster }) => referees.get(cluster)!.look(),
  liveness: ({ cluster }) => referees.get(cluster)!.lookLast(),
};

/** A time in which a partition has had the same nodes, and has been undisturbed. */
interface Spell {
  readonly since: Milliseconds;
  /** When it last had a leader. */
  ledAt: Milliseconds;
  hadMajority: boolean;
  /** Its highest term. `since` is null if that began before all here had this epoch. */
  latest?: { readonly epoch: number; readonly term: number; readonly since: Milliseconds | null } | undefined;
}

const referees = new WeakMap<Cluster<GridRaft>, Referee>();

/** Changes the room, and judges whether the class has a leader when it should. */
class Referee {
  readonly #run: Run;
  readonly #room: ElectionRoom;
  /** Each seed only makes some kinds of changes. */
  readonly #changes: readonly (Change | 'nap')[];
  #lookedAt: Milliseconds = 0;
  /** The last moment with a fault of the nemesis, a haste, or a new plug or wall. */
  #disturbedAt: Milliseconds = 0;
  /** By partition. */
  #spells = new Map<string, Spell>();
  /** The leader of a class in which nothing has happened for a while, except that followers have come and gone. */
  #calmLeader: NodeId | null = null;
  /** One that fell asleep while the class wasn't calm may wake with a higher term. */
  readonly #sleepers = new Map<NodeId, { since: Milliseconds; readonly wasCalm: boolean; term: number }>();

  constructor(run: Run) {
    this.#run = run;
    this.#room = new ElectionRoom(run.cluster, run.random.fork('room'));
    const some = (['toggleSleep', 'togglePlug', 'toggleWall'] as const).filter(() => run.random.next() < 0.5);
    this.#changes = ['nap', ...some];
  }

  meddle(seat: number): void {
    const change = this.#changes[this.#run.random.below(this.#changes.length)]!;
    if (change === 'nap') this.#nap(seat);
    else this.#change(change, seat);
  }

  /** Once the class has settled, either all sleepers wake at once, or some phones nap. Later, the room is healed. */
  healSoon(): void {
    const { cluster, random } = this.#run;
    const { time, members } = cluster;
    this.#room.isHasty = false;
    const wakeAll = () => {
      for (const [seat, { id }] of members.entries())
        if (!this.#room.awake.includes(id)) this.#change('toggleSleep', seat);
    };
    if (random.next() < 0.5) time.after(1.5 * SETTLING_MS, wakeAll);
    else
      for (let afterMs = 1.5 * SETTLING_MS; afterMs < HEALING_MS - MAX_NAP_MS; afterMs += MAX_NAP_MS)
        time.after(afterMs, () => this.#nap(random.below(members.length)));
    time.after(HEALING_MS, () => {
      this.#disturb();
      this.#sleepers.clear();
      this.#room.heal();
    });
  }

  look(): Violation[] {
    const now = this.#run.cluster.time.now();
    const { partitions, isHasty } = this.#room;
    const hasHadFault = this.#run.faults.some(
      (fault) => fault.at <= now && this.#lookedAt <= Math.min(endOf(fault), FAULTS_MS),
    );
    this.#lookedAt = now;
    if (isHasty || hasHadFault) {
      this.#disturb();
      this.#spells.clear();
    }
    const before = this.#spells;
    this.#spells = new Map(
      partitions.map((ids) => [ids.join(), before.get(ids.join()) ?? { since: now, ledAt: now, hadMajority: false }]),
    );
    return [
      ...partitions.flatMap((ids) => this.#lookAtPartition(ids, now)),
      ...partitions.flatMap((ids) => this.#lookAtTerms(ids, now)),
      ...this.#lookAtCalm(partitions, now),
      ...this.#lookAtSleepers(now),
    ];
  }

  lookLast(): Violation[] {
    const { awake } = this.#room;
    const voters = this.#votersAmong(awake);
    if (this.#leaderOf(awake) !== null && voters.length === awake.length) return [];
    const text = `${voters.length} of ${awake.length} nodes vote, and all follow ${this.#leaderOf(awake)}`;
    return [{ rule: 'in the end all vote, and follow one leader', text }];
  }

  /** A sleeper is awake for that long instead. */
  #nap(seat: number): void {
    this.#change('toggleSleep', seat);
    this.#run.cluster.time.after(this.#run.random.below(MAX_NAP_MS), () => this.#change('toggleSleep', seat));
  }

  #change(change: Change, seat: number): void {
    const { id } = this.#run.cluster.members[seat]!;
    const isCalm = this.#calmLeader !== null && this.#leaderOf(this.#room.awake) === this.#calmLeader;
    const isHarmless = change === 'toggleSleep' && isCalm && id !== this.#calmLeader;
    if (!isHarmless || this.#sleepers.get(id)?.wasCalm === false) this.#disturb();
    if (change === 'toggleSleep' && this.#room.awake.includes(id))
      this.#sleepers.set(id, { since: this.#run.cluster.time.now(), wasCalm: isCalm, term: Infinity });
    else if (change === 'toggleSleep') this.#sleepers.delete(id);
    this.#room[change](seat);
    // A partition may be back before the next look.
    const keys = this.#room.partitions.map((ids) => ids.join());
    for (const key of this.#spells.keys()) if (!keys.includes(key)) this.#spells.delete(key);
  }

  #lookAtPartition(ids: readonly NodeId[], now: Milliseconds): Violation[] {
    const spell = this.#spells.get(ids.join())!;
    const hasMajority = this.#hasMajority(ids);
    if (spell.hadMajority && !hasMajority)
      return [{ rule: 'a leader keeps its quorum', text: `${ids.join(' ')} are no majority of their new voters` }];
    spell.hadMajority = hasMajority && now - spell.since > SETTLING_MS;
    if (!hasMajority || this.#leaderOf(ids) !== null) spell.ledAt = now;
    if (now - spell.ledAt <= SOON_MS_PER_NODE * this.#run.cluster.members.length) return [];
    const text = `${ids.join(' ')} have had no leader from ${spell.ledAt} to ${now} ms`;
    return [{ rule: 'a leader soon after a connected majority exists', text }];
  }

  #lookAtTerms(ids: readonly NodeId[], now: Milliseconds): Violation[] {
    const spell = this.#spells.get(ids.join())!;
    const standings = this.#raftsOf(ids).map(({ standing }) => standing);
    const [epoch, ...otherEpochs] = new Set(standings.map((standing) => standing?.epoch));
    const voters = standings.flatMap((standing) => (standing && standing.role !== 'learner' ? standing : []));
    const term = Math.max(...voters.map((voter) => voter.term));
    const before = spell.latest;
    if (epoch === undefined || otherEpochs.length > 0) spell.latest = undefined;
    else if (before?.epoch !== epoch) spell.latest = { epoch, term, since: null };
    else if (term > before.term) spell.latest = { epoch, term, since: now };
    const isOverdue = now - (spell.latest?.since ?? now) > HEARD_MS_PER_NODE * ids.length;
    if (!isOverdue || voters.every((voter) => voter.term === term)) return [];
    return [{ rule: 'a candidate is heard', text: `not all of ${ids.join(' ')} know of term ${term} at ${now} ms` }];
  }

  #lookAtCalm(partitions: readonly (readonly NodeId[])[], now: Milliseconds): Violation[] {
    const [ids, ...others] = partitions;
    if (ids === undefined || others.length > 0 || !this.#hasMajority(ids)) this.#disturb();
    if (now - this.#disturbedAt <= SETTLING_MS) return [];
    const leader = this.#leaderOf(ids!);
    // A stop sign that it has inherited may leave it out.
    if (leader !== null && this.#raftsOf([leader])[0]!.standing!.logTerms === '') this.#calmLeader ??= leader;
    if (leader === null || this.#calmLeader === null || leader === this.#calmLeader) return [];
    return [{ rule: 'a calm class keeps its leader', text: `${leader} has replaced ${this.#calmLeader} at ${now} ms` }];
  }

  #lookAtSleepers(now: Milliseconds): Violation[] {
    return this.#run.cluster.members.flatMap(({ id, isRunning, protocols: { standing } }) => {
      const sleeper = this.#sleepers.get(id);
      if (sleeper === undefined || standing === null) return [];
      if (!isRunning) sleeper.since = now;
      if (now - sleeper.since < FALLING_ASLEEP_MS) sleeper.term = standing.term;
      if (standing.role !== 'candidate' || standing.term <= sleeper.term) return [];
      return {
        rule: 'a sleeper doesn’t campaign',
        text: `${id} asks for votes in term ${standing.term}, at ${now} ms`,
      };
    });
  }

  #disturb(): void {
    this.#disturbedAt = this.#run.cluster.time.now();
    this.#calmLeader = null;
  }

  #raftsOf(ids: readonly NodeId[]): GridRaft[] {
    return this.#run.cluster.members.flatMap(({ id, protocols }) => (ids.includes(id) ? protocols : []));
  }

  /** Null unless all of these follow the same one, who is among them. */
  #leaderOf(ids: readonly NodeId[]): NodeId | null {
    const [leader, ...others] = new Set(this.#raftsOf(ids).map(({ standing }) => standing?.leader));
    return leader && others.length === 0 && ids.includes(leader) ? leader : null;
  }

  /** Those of the newest configuration that one of these nodes knows. */
  #votersAmong(ids: readonly NodeId[]): readonly NodeId[] {
    const known = this.#raftsOf(ids).flatMap(({ configuration }) => configuration ?? []);
    return known.toSorted((a, b) => b.epoch - a.epoch)[0]?.voters ?? [];
  }

  #hasMajority(ids: readonly NodeId[]): boolean {
    const voters = this.#votersAmong(ids);
    return voters.filter((id) => ids.includes(id)).length >= majorityOf(voters.length);
  }
}

function endOf(fault: TimedFault): Milliseconds {
  if (fault.do === 'swizzle') return fault.at + 2 * fault.nodes.length * fault.stepMs;
  // A drift of a few percent is no excuse.
  if (fault.do === 'drift' || fault.do === 'jump') return -Infinity;
  return fault.at + (fault.do === 'pause' ? fault.ms : (fault.forMs ?? Infinity));
}
