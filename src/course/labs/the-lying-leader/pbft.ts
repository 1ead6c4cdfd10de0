import type { Cancel } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import { lying } from './lies.ts';
import * as m from './messages.ts';
import { faulty, inherited, isSound, quorum } from './new-leader.ts';
import { Phases } from './phases.ts';

/** If an order takes longer than this, the leader may be faulty. Each new leader gets twice as long. */
const TIMEOUT_MS: Milliseconds = 3_000;

/** After this many orders, nodes sign the list. Then they can forget the messages that led to it. */
const CHECKPOINT_EVERY = 2;

export const DISHES = ['pizza', 'soup', 'salad'] as const;
const ORDER_WITHIN_MS = 15_000;

/**
 * Practical Byzantine fault tolerance (Castro and Liskov, 1999), with signatures. Left out: digests instead
 * of orders, authenticators instead of signatures, an upper limit for numbers, and replicas that recover.
 */
export const pbft: LabProtocol<m.LabTypes> = {
  lane: 'stream',
  messages: m.messages,
  reports: m.reports,

  create: (host) => replica(host.self === host.group[0] && host.settings.leader !== 'is honest' ? lying(host) : host),
};

function replica(host: LabHost<m.LabTypes>): Player<m.LabTypes> {
  const { group, self, others } = host;
  /** Orders that haven't been served yet. */
  const waiting = new Set<string>();
  /** For each node that wants a new leader: its latest request. */
  const changes = new Map<NodeId, m.SignedChange>();
  /** For each list: who has signed it, with the signatures. */
  const signed = new Map<string, Map<NodeId, string>>();
  let list: readonly string[] = [];
  /** The longest list that a quorum has signed, and the orders after it that the leader took over. */
  let stable = inherited([{ view: 0, list: [], signatures: {}, prepared: [] }]);
  let stopWaiting: Cancel = () => {};

  const phases = new Phases(host, () => {
    for (let next; (next = phases.committed.get(list.length + 1)) !== undefined;) {
      serve([...list, next]);
      if (list.length % CHECKPOINT_EVERY === 0) others.forEach(sendList);
    }
  });

  const serve = (longer: readonly string[]): void => {
    const isFirst = list.length === 0;
    // With large enough quorums, this never happens.
    if (list.some((each, place) => each !== longer[place])) host.report({ tookBack: true });
    list = longer;
    for (const order of list) waiting.delete(order);
    host.report({ list: m.dishesOf(list) });
    if (isFirst && group.indexOf(self) > 1) order();
    wait();
  };

  const order = (): void => {
    const request = (dish: string): void => {
      const mine = m.orderOf(host, dish);
      for (const id of others) host.send(id, 'request', { order: mine });
      expect(mine);
    };
    const otherwise = () => DISHES[0];
    host.choose('order', DISHES, request, { withinMs: ORDER_WITHIN_MS, otherwise });
  };

  /** Notes an order that the leader must serve in time. */
  const expect = (order: string): void => {
    if (waiting.has(order) || list.includes(order) || !m.isOrder(host, order)) return;
    waiting.add(order);
    if (waiting.size === 1) wait();
    lead();
  };

  const lead = (): void => {
    if (phases.isPaused || self !== phases.leader) return;
    for (const order of waiting)
      if (!phases.has(order))
        phases.accept({ view: phases.view, number: Math.max(list.length, phases.last) + 1, order });
  };

  /** Restarts the timer after which this node gives up on the leader, if an order is waiting. */
  const wait = (): void => {
    stopWaiting();
    const patience = TIMEOUT_MS * 2 ** phases.view;
    if (waiting.size > 0) stopWaiting = host.after(patience, () => leave(phases.view + 1));
  };

  /** Gives up on the leader, and asks for the next one. */
  const leave = (view: number): void => {
    phases.begin(view, true);
    const { list, signatures } = stable;
    const change = { view, list, signatures, prepared: [...phases.prepared.values()] };
    const mine = { change, signature: host.sign(m.changeText(change)) };
    for (const id of others) host.send(id, 'change', mine);
    hearChange(self, mine);
    wait();
  };

  const hearChange = (from: NodeId, one: m.SignedChange): void => {
    if (!isSound(host, from, one)) return;
    changes.set(from, one);
    // If nobody else has doubts, the node may just have missed something, so send it the list.
    if (from !== self) sendList(from);
    const views = [...changes.values()].map(({ change }) => change.view);
    const ahead = views.filter((view) => view > phases.view).sort((a, b) => a - b);
    if (ahead.length > faulty(host)) return leave(ahead[0]!);
    const same = [...changes].filter(([, { change }]) => change.view === phases.view);
    if (!phases.isPaused || self !== phases.leader || same.length < quorum(host)) return;
    const all = same.map(([by, each]) => ({ from: by, ...each }));
    for (const id of others) host.send(id, 'lead', { changes: all });
    begin(all.map(({ change }) => change));
  };

  /** Starts with a new leader, which continues with what was prepared. */
  const begin = (all: readonly m.Change[]): void => {
    const { view } = all[0]!;
    phases.begin(view, false);
    host.report({ view });
    stable = inherited(all);
    if (stable.list.length > list.length) serve(stable.list);
    if (self === phases.leader) for (const [number, order] of stable.orders) phases.accept({ view, number, order });
    lead();
    wait();
  };

  const sendList = (to: NodeId): void => {
    const signature = host.sign(m.listText(list));
    hearList(self, list, signature);
    host.send(to, 'checkpoint', { list: [...list], signature });
  };

  /** If more nodes have signed a list than can lie, it's true. If a quorum has, that's proof for everyone. */
  const hearList = (from: NodeId, some: readonly string[], signature: string): void => {
    const by = (signed.get(m.listText(some)) ?? new Map<NodeId, string>()).set(from, signature);
    signed.set(m.listText(some), by);
    if (by.size > faulty(host) && some.length > list.length) serve(some);
    if (by.size < quorum(host) || some.length <= stable.list.length) return;
    stable = { ...stable, list: [...some], signatures: Object.fromEntries(by) };
    phases.forget(some.length);
    signed.clear();
  };

  /**
   * Whether this node may accept a proposal: the order that was inherited for that number, or else a new one with a
   * valid signature.
   */
  const mayBe = ({ number, order }: m.Place): boolean => {
    const left = stable.orders.get(number);
    if (left !== undefined) return left === order;
    return number > list.length && !list.includes(order) && !phases.has(order) && m.isOrder(host, order);
  };

  return {
    start: () => void (group.indexOf(self) === 1 && order()),
    request: (_from, { order }) => expect(order),
    propose(from, { signature, ...place }) {
      if (from !== phases.leader || !phases.isFree(place) || !mayBe(place)) return;
      if (!host.hasSigned(from, m.prepareText(place), signature)) return;
      phases.hear(place, m.prepareText(place), from, signature);
      expect(place.order);
      phases.accept(place);
    },
    prepare(from, { signature, ...place }) {
      if (host.hasSigned(from, m.prepareText(place), signature))
        phases.hear(place, m.prepareText(place), from, signature);
    },
    commit: (from, place) => phases.hear(place, m.commitText(place), from),
    checkpoint(from, { list, signature }) {
      if (host.hasSigned(from, m.listText(list), signature)) hearList(from, list, signature);
    },
    change: hearChange,
    lead(from, { changes: all }) {
      const view = all[0]?.change.view ?? 0;
      const isNew = view > phases.view || (view === phases.view && phases.isPaused);
      const by = new Set(all.map((each) => each.from));
      const areSound = all.every((each) => each.change.view === view && isSound(host, each.from as NodeId, each));
      if (isNew && areSound && by.size >= quorum(host) && from === phases.leaderOf(view))
        begin(all.map(({ change }) => change));
    },
  };
}
