import { advanceScript, type RoundProgress } from '#src/lesson/lab-kit/director.ts';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { assignmentOf, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import { SENDERS_FAULTS } from '#src/lesson/observer/offenders.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { broadcasts as broadcastProtocol, type Broadcasts } from '#src/protocols/gossip/broadcasts.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import { FIELD_KINDS } from '#src/protocols/merge/edit.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { addRoundStores, type RoundStores } from '#src/protocols/store/round-stores.ts';
import { isOk } from '#src/protocols/store/commands.ts';
import { entryIn, type StoreClient } from '#src/protocols/store/client.ts';
import { addNodeProtocols, type NodeProtocols } from '#src/protocols/node-protocols.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import type { Machine } from '#src/simulator/machine.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Extreme } from './extremes.ts';
import { forgive } from './forgiving.ts';
import { Liar, LIE_EVERY_MS } from './liar.ts';
import { courseLab } from '../simulated/course-lab.ts';
import { annotationsOf, eventsOf, idOf, indexOf, runUntil, tracedCluster } from '../simulated/clusters.ts';

const lockLab = await courseLab('one-lock-for-all');

/** After the removal. */
export const RECOVERS_WITHIN_MS: Milliseconds = 15_000;

/** It needs the store, so it's the lab with most to lose. */
const LAB: TeamLab = lockLab;
const LAB_ENDS_WITHIN_MS: Milliseconds = 120_000;

/** The hostile node can spoil its own round. The class must recover in the next, and then plays a lab. */
const ROUNDS = { attacked: 1, afterRemoval: 2, lab: 3 };

const NODES = 5;
const LOOK_EVERY_MS: Milliseconds = 250;

/** What the hostile node is to its round's store when it begins to lie. */
export const POSITIONS = ['a follower', 'the leader'] as const;
export type Position = (typeof POSITIONS)[number];

interface Tab extends NodeProtocols {
  readonly stores: RoundStores;
  readonly board: Board;
  readonly broadcasts: Broadcasts;
  readonly lab: LabNode;
  readonly delivered: Set<string>;
  /** Only the hostile node has any. */
  readonly liars: readonly Liar[];
}

/** Five nodes with everything that a tab runs. The first is hostile. */
export function attackedCluster(position: Position): Cluster<Tab> {
  const cluster: Cluster<Tab> = tracedCluster<Tab>({
    nodes: NODES,
    seed: 1,
    maxWriteMs: 2,
    delay: () => 5,
    protocols: (node, _incarnation, index) => {
      const liars = index === 0 ? Liar.of(node) : [];
      if (index > 0) forgive(node, (id) => id === hostileOf(cluster).id);
      const protocols = addNodeProtocols(node, { classSize: () => 1, contacts: () => [], choose() {} });
      const stores = addRoundStores(node, () => 1);
      const board = node.add(boardProtocolOf([...OUR_ENGINES, (world) => new YjsEngine(world)]));
      const lab = node.add(protocolDefinitionOf(LAB, { isSimulated: true, services: () => ({ stores }) }));
      const delivered = new Set<string>();
      const broadcasts = node.add(broadcastProtocol);
      broadcasts.onDeliver = ({ id }) => delivered.add(id);
      return { ...protocols, broadcasts, stores, board, lab, delivered, liars };
    },
  });
  const clients = cluster.members.map((member) => clientOf(member, ROUNDS.attacked, cluster.members));
  // The others' slow clocks make this node's election timeout the first to end.
  const leader = cluster.members[position === 'the leader' ? 0 : 1]!;
  for (const member of cluster.members) member.drift(member === leader ? 500_000 : -500_000);
  runUntil(cluster, () => leaderOf(cluster) === leader.id);
  for (const member of cluster.members) member.drift(0);
  for (const index of [0, 2]) write(cluster, cluster.members[index]!, clients[index]!, () => {});
  for (const member of cluster.members.slice(0, 2)) speak(member);
  cluster.time.runFor(1_500);
  return cluster;
}

const hostileOf = ({ members }: Cluster<Tab>) => members[0]!;
const honestOf = ({ members }: Cluster<Tab>) => members.slice(1);

/** The node that has become a leader last. */
const leaderOf = (cluster: Cluster<Tab>) =>
  annotationsOf(cluster, 'role').findLast(({ detail }) => detail['role'] === 'leader')?.node;

function clientOf({ node, protocols }: Machine<Tab>, round: number, group: readonly Machine<Tab>[]): StoreClient {
  return node.step(() =>
    protocols.stores.open(
      round,
      group.map(({ id }) => id),
    ),
  );
}

export const liarsOf = (cluster: Cluster<Tab>) => hostileOf(cluster).protocols.liars;

/** Two honest nodes are enough to try every way in which an id can be used. */
export const extremesFor = (cluster: Cluster<Tab>, liar: Liar) =>
  liar.extremes([1, 2, 0].map((index) => idOf(cluster, index)));

/** @param victims how many honest nodes hear the lies */
export function attack(cluster: Cluster<Tab>, liar: Liar, extremes: readonly Extreme[], victims: number): void {
  const ids = honestOf(cluster)
    .slice(0, victims)
    .map(({ id }) => id);
  for (const extreme of extremes) {
    hostileOf(cluster).node.step(() => liar.lie(extreme, ids));
    cluster.time.runFor(LIE_EVERY_MS);
  }
  // The last lie also answers some questions.
  cluster.time.runFor(500);
}

/** As the server tells it to every tab. */
export function removeHostile(cluster: Cluster<Tab>): void {
  const [hostile, honest] = [hostileOf(cluster), honestOf(cluster)];
  hostile.crash();
  for (const [i, { node, protocols }] of honest.entries()) {
    cluster.unlink(0, i + 1);
    node.dispatch(() => {
      protocols.broadcasts.ban([hostile.id]);
      protocols.membership.serverSawDisconnect(hostile.id);
    });
  }
}

/** Uses the class, and returns what still doesn't work after RECOVERS_WITHIN_MS. */
export function problemsOf(cluster: Cluster<Tab>): string[] {
  const honest = honestOf(cluster);
  const broadcasts = honest.map((member) => speak(member));
  const writers = new Set<NodeId>();
  for (const member of honest)
    write(cluster, member, clientOf(member, ROUNDS.afterRemoval, honest), () => writers.add(member.id));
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
  return [...failing, ...new Set(garbageIn(cluster))];
}

/** Shows harm that waits for the next election or incarnation. */
export function reloadLeader(cluster: Cluster<Tab>): void {
  const { members, time } = cluster;
  const index = Math.max(1, indexOf(cluster, leaderOf(cluster)!));
  members[index]!.crash();
  time.runFor(500);
  cluster.restart(index, true);
}

/** Plays a round with the honest nodes, and says whether it came to its result. */
export function playsLab(cluster: Cluster<Tab>): boolean {
  const honest = honestOf(cluster);
  const settings = { watches: 'the one before', about: 'one lock' };
  const round = newRound(LAB, ROUNDS.lab, settings, [honest.map(({ id }) => id)], cluster.random.next);
  const state = new RoundState(LAB, round);
  let readCount = eventsOf(cluster).length;
  for (const { id, node, protocols } of honest) node.dispatch(() => protocols.lab.assign(assignmentOf(round, id)));
  let progress: RoundProgress = { step: 0, cues: {}, links: [], gone: [] };
  for (let ms = 0; ms < LAB_ENDS_WITHIN_MS; ms += LOOK_EVERY_MS) {
    cluster.time.runFor(LOOK_EVERY_MS);
    for (const event of eventsOf(cluster).slice(readCount)) state.add(event);
    readCount = eventsOf(cluster).length;
    const move = advanceScript(LAB, settings, progress, state);
    if (move.isOver) return true;
    progress = move.progress;
  }
  return false;
}

/** Broadcasts, and adds the broadcast's id to the board. */
function speak({ node, protocols }: Machine<Tab>): string {
  return node.step(() => {
    const id = protocols.broadcasts.broadcast('probe');
    protocols.board.edit({ do: 'add', key: 'probes', item: id });
    protocols.board.edit({ do: 'type', key: 'notes', position: 0, text: 'word ' });
    return id;
  });
}

/** Makes each write's value a new one. */
let writeCount = 0;

/** Retries, as a person would, until it reads back what it has written. */
function write(cluster: Cluster<Tab>, member: Machine<Tab>, client: StoreClient, onDone: () => void): void {
  const { id, node } = member;
  const [path, value] = [`/${id}`, (writeCount += 1)];
  const again = () => void cluster.time.after(LOOK_EVERY_MS, () => write(cluster, member, client, onDone));
  const readBack = () =>
    client.execute({ kind: 'read', path }, (end) => (entryIn(end)?.value === value ? onDone() : again()));
  node.dispatch(() => client.execute({ kind: 'put', path, value }, (end) => (isOk(end) ? readBack() : again())));
}

/** Where honest nodes have taken each other's messages for garbage. */
function garbageIn(cluster: Cluster<Tab>): string[] {
  return eventsOf(cluster)
    .filter((event) => event.type === 'drop')
    .filter(({ reason, node, peer }) => SENDERS_FAULTS.has(reason) && ![node, peer].includes(hostileOf(cluster).id))
    .map(({ protocol, reason }) => `an honest node was refused in ${protocol}: ${reason}`);
}
