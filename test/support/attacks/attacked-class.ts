import { advanceScript, type RoundProgress } from '#src/lesson/lab-kit/director.ts';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { assignmentOf, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import { SENDERS_FAULTS } from '#src/lesson/observer/offenders.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import { FIELD_KINDS } from '#src/protocols/merge/edit.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { addConsensus, type ConsensusProtocols } from '#src/protocols/consensus.ts';
import { addNodeProtocols, type NodeProtocols } from '#src/protocols/node-protocols.ts';
import { isOk } from '#src/protocols/store/commands.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { Machine } from '#src/simulator/machine.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Extreme } from './extremes.ts';
import { forgive } from './forgiving.ts';
import { Liar, LIE_EVERY_MS } from './liar.ts';
import { courseLab } from '../simulated/course-lab.ts';

const lockLab = await courseLab('one-lock-for-all');

/** After the removal. */
export const RECOVERS_WITHIN_MS: Milliseconds = 15_000;

/** It needs the store, so it's the lab with most to lose. */
const LAB: TeamLab = lockLab;
const LAB_ENDS_WITHIN_MS: Milliseconds = 120_000;

const NODES = 5;
const LOOK_EVERY_MS: Milliseconds = 250;

/** What the hostile node is to the class's store when it begins to lie. */
export const POSITIONS = ['there before the store', 'a follower', 'the leader'] as const;
export type Position = (typeof POSITIONS)[number];

interface Tab extends NodeProtocols {
  readonly consensus: ConsensusProtocols;
  readonly board: Board;
  readonly lab: LabNode;
  readonly delivered: Set<string>;
}

/** Five nodes with everything that a tab runs. The first is hostile. */
export class AttackedClass {
  readonly cluster: Cluster<Tab>;
  liars: readonly Liar[] = [];
  /** Honest nodes that have taken each other's messages for garbage. */
  readonly #garbage: string[] = [];
  #round: RoundState | null = null;
  #probes = 0;

  constructor(position: Position, seed: string | number = 1) {
    this.cluster = new Cluster<Tab>({
      nodes: NODES,
      seed,
      maxWriteMs: 2,
      delay: () => 5,
      trace: (event) => this.#observe(event),
      protocols: (node, _incarnation, index) => {
        if (index === 0) this.liars = Liar.of(node);
        else forgive(node, (id) => id === this.hostile.id);
        const protocols = addNodeProtocols(node, { classSize: () => 1, contacts: () => [], choose() {} });
        const consensus = addConsensus(node, protocols);
        const board = node.add(boardProtocolOf([...OUR_ENGINES, (world) => new YjsEngine(world)]));
        const lab = node.add(
          protocolDefinitionOf(LAB, { isSimulated: true, services: () => ({ tree: consensus.kv.retryingTree }) }),
        );
        const delivered = new Set<string>();
        protocols.gossip.onDeliver(({ id }) => delivered.add(id));
        return { ...protocols, consensus, board, lab, delivered };
      },
    });
    this.cluster.linkAll();
    if (position !== 'there before the store') {
      const founder = this.cluster.members[position === 'the leader' ? 0 : 1]!;
      this.cluster.time.runFor(100);
      founder.node.step(() => founder.protocols.consensus.elections.foundConfiguration());
      this.#write(this.hostile, () => {});
    }
    for (const member of this.cluster.members.slice(0, 2)) this.#speak(member);
    this.cluster.time.runFor(1_500);
  }

  get hostile(): Machine<Tab> {
    return this.cluster.members[0]!;
  }

  get honest(): readonly Machine<Tab>[] {
    return this.cluster.members.slice(1);
  }

  /** Two honest nodes are enough to try every way in which an id can be used. */
  get ids(): readonly NodeId[] {
    return [1, 2, 0].map((index) => this.cluster.members[index]!.id);
  }

  liar(protocol: string): Liar {
    return this.liars.find(({ definition }) => definition.name === protocol)!;
  }

  /** @param victims how many honest nodes hear the lies */
  attack(protocol: string, extremes: readonly Extreme[], victims = NODES - 1): void {
    const ids = this.honest.slice(0, victims).map(({ id }) => id);
    for (const extreme of extremes) {
      this.hostile.node.step(() => this.liar(protocol).lie(extreme, ids));
      this.cluster.time.runFor(LIE_EVERY_MS);
    }
    // The last lie also answers some questions.
    this.cluster.time.runFor(500);
  }

  /** As the server tells it to every tab. */
  removeHostile(): void {
    const { hostile, honest, cluster } = this;
    hostile.crash();
    for (const [i, { id, node, protocols }] of honest.entries()) {
      cluster.unlink(0, i + 1);
      node.dispatch(() => {
        protocols.membership.serverSawDisconnect(hostile.id);
        protocols.consensus.elections.afterRemoval(honest.flatMap((other) => (other.id === id ? [] : other.id)));
      });
    }
  }

  /** Uses the class, and returns what still doesn't work after RECOVERS_WITHIN_MS. */
  problems(): string[] {
    const { honest, cluster } = this;
    const broadcasts = honest.map((member) => this.#speak(member));
    const writers = new Set<NodeId>();
    for (const member of honest) this.#write(member, () => writers.add(member.id));
    const all = (holds: (tab: Tab, id: NodeId) => boolean) => honest.every(({ protocols, id }) => holds(protocols, id));
    const marksOf = ({ board }: Tab) =>
      board.engineNames.map((name) =>
        JSON.stringify(FIELD_KINDS.map((kind) => [...board.engine(name)!.engine.value()[kind]])),
      );
    const itemsOf = ({ board }: Tab) => board.engine('crdt')!.engine.value().set.get('probes') ?? [];
    const checks = {
      'everybody is believed alive': () =>
        all(({ membership }, self) => honest.every(({ id }) => id === self || membership.view(id)?.state === 'alive')),
      'broadcasts arrive': () => all(({ delivered }) => broadcasts.every((id) => delivered.has(id))),
      'the store takes writes': () => writers.size === honest.length,
      'edits arrive': () => all((tab) => broadcasts.every((id) => itemsOf(tab).includes(id))),
      'all boards agree': () => new Set(honest.map(({ protocols }) => marksOf(protocols).join())).size === 1,
    };
    let failing: string[] = [];
    for (let ms = 0; ms < RECOVERS_WITHIN_MS; ms += LOOK_EVERY_MS) {
      cluster.time.runFor(LOOK_EVERY_MS);
      failing = Object.entries(checks).flatMap(([what, holds]) => (holds() ? [] : `not true: ${what}`));
      if (failing.length === 0) break;
    }
    return [...failing, ...new Set(this.#garbage)];
  }

  /** Shows harm that waits for the next election, configuration or incarnation. */
  reloadLeader(): void {
    const { members, time } = this.cluster;
    const leader = members.findIndex(
      ({ isRunningOrPaused, protocols }) =>
        isRunningOrPaused && protocols.consensus.elections.state().role === 'leader',
    );
    const index = Math.max(1, leader);
    members[index]!.crash();
    time.runFor(500);
    this.cluster.restart(index, true);
  }

  /** Plays a round with the honest nodes, and says whether it came to its result. */
  playsLab(): boolean {
    const { honest, cluster } = this;
    const settings = { watches: 'the one before', about: 'one lock' };
    const round = newRound(LAB, 1, settings, [honest.map(({ id }) => id)], cluster.random.next);
    const state = (this.#round = new RoundState(LAB, round));
    for (const { id, node, protocols } of honest) node.dispatch(() => protocols.lab.assign(assignmentOf(round, id)));
    let progress: RoundProgress = { step: 0, cues: {}, links: [], gone: [] };
    for (let ms = 0; ms < LAB_ENDS_WITHIN_MS; ms += LOOK_EVERY_MS) {
      cluster.time.runFor(LOOK_EVERY_MS);
      const move = advanceScript(LAB, settings, progress, state);
      if (move.isOver) return true;
      progress = move.progress;
    }
    return false;
  }

  /** Broadcasts, and adds the broadcast's id to the board. */
  #speak({ node, protocols }: Machine<Tab>): string {
    return node.step(() => {
      const { id } = protocols.gossip.broadcast('probe');
      protocols.board.edit({ do: 'add', key: 'probes', item: id });
      protocols.board.edit({ do: 'type', key: 'notes', position: 0, text: 'word ' });
      return id;
    });
  }

  /** Retries, as a person would, until it reads back what it has written. */
  #write(member: Machine<Tab>, onDone: () => void): void {
    const { id, node, protocols } = member;
    const { elections, kv } = protocols.consensus;
    const value = (this.#probes += 1);
    const again = () => void kv.after(LOOK_EVERY_MS, () => this.#write(member, onDone));
    const readBack = () => kv.get(id, (end) => (isOk(end) && end.value === value ? onDone() : again()));
    node.step(() => elections.whenConfigured(() => kv.put(id, value, (end) => (isOk(end) ? readBack() : again()))));
  }

  #observe(event: TraceEvent): void {
    this.#round?.add(event);
    if (
      event.type === 'drop' &&
      SENDERS_FAULTS.has(event.reason) &&
      ![event.node, event.peer].includes(this.hostile.id)
    )
      this.#garbage.push(`an honest node was refused in ${event.protocol}: ${event.reason}`);
  }
}
