import type { Cancel } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import { lyingHost } from './lies.ts';
import * as m from './messages.ts';
import { maxFaulty, inheritedState, isValidViewChange, quorum } from './new-leader.ts';
import { Phases } from './phases.ts';

/** If an order takes longer than this, the leader may be faulty. Each new leader gets twice as long. */
const TIMEOUT_MS: Milliseconds = 3_000;

/** After this many orders, replicas sign the list as a checkpoint. Then they can forget the messages that led to it. */
const CHECKPOINT_EVERY = 2;

/** After this, a node orders for a student who hasn't chosen a dish. */
const ORDER_WITHIN_MS = 15_000;

/**
 * Practical Byzantine fault tolerance (Castro and Liskov, 1999), with signatures. Each replica is also a client, whose
 * request is an order for a dish. The list is the log, and to serve an order is to execute it. Left out: digests
 * instead of orders, authenticators instead of signatures, an upper limit for sequence numbers, and replicas that
 * recover.
 */
export const pbft: LabProtocol<m.LabTypes> = {
  lane: 'stream',
  messages: m.messages,
  reports: m.reports,

  create: (host) =>
    replica(host.self === host.group[0] && host.settings.leader !== 'is honest' ? lyingHost(host) : host),
};

function replica(host: LabHost<m.LabTypes>): Player<m.LabTypes> {
  const { group, self, others } = host;
  /** Orders that haven't been served yet. */
  const pendingOrders = new Set<string>();
  /** For each node that wants a new leader: its latest view change. */
  const viewChanges = new Map<NodeId, m.SignedViewChange>();
  /** For the text of each list that was sent as a checkpoint: who has signed it, with the signatures. */
  const checkpointSignatures = new Map<string, Map<NodeId, string>>();
  let list: readonly string[] = [];
  /** The stable checkpoint (the longest list that a quorum has signed), and the orders that this view inherited. */
  let stable = inheritedState([{ view: 0, list: [], signatures: {}, prepared: [] }]);
  let cancelTimer: Cancel = () => {};

  // `Phases` runs pre-prepare, prepare and commit, and calls back when an order is committed.
  const phases = new Phases(host, () => {
    for (let nextOrder; (nextOrder = phases.committed.get(list.length + 1)) !== undefined;) {
      serve([...list, nextOrder]);
      if (list.length % CHECKPOINT_EVERY === 0) others.forEach(sendCheckpoint);
    }
  });

  /** Adopts a longer list, which serves the orders that are new in it. */
  const serve = (longerList: readonly string[]): void => {
    const isFirstOrder = list.length === 0;
    // With large enough quorums, this never happens.
    if (list.some((order, index) => order !== longerList[index])) host.report({ hasRolledBack: true });
    list = longerList;
    for (const order of list) pendingOrders.delete(order);
    host.report({ list: m.dishesOf(list) });
    // Node 1 places the first order, and later nodes order once that is served. Node 0, the first leader, places none.
    if (isFirstOrder && group.indexOf(self) > 1) placeOrder();
    restartTimer();
  };

  const placeOrder = (): void => {
    const request = (dish: string): void => {
      const ownOrder = m.signedOrder(host, dish);
      for (const id of others) host.send(id, 'request', { order: ownOrder });
      addPending(ownOrder);
    };
    const otherwise = () => m.DISHES[0];
    host.choose('order', m.DISHES, request, { withinMs: ORDER_WITHIN_MS, otherwise });
  };

  /** Notes an order that the leader must serve in time. */
  const addPending = (order: string): void => {
    if (pendingOrders.has(order) || list.includes(order) || !m.isValidOrder(host, order)) return;
    pendingOrders.add(order);
    if (pendingOrders.size === 1) restartTimer();
    proposePending();
  };

  /** The leader gives each pending order the next sequence number. */
  const proposePending = (): void => {
    if (phases.isChangingView || self !== phases.leader) return;
    for (const order of pendingOrders)
      if (!phases.hasAccepted(order))
        phases.accept({ view: phases.view, number: Math.max(list.length, phases.lastNumber) + 1, order });
  };

  /** Restarts the timer after which this node gives up on the leader, if an order is waiting. */
  const restartTimer = (): void => {
    cancelTimer();
    const timeoutMs = TIMEOUT_MS * 2 ** phases.view;
    if (pendingOrders.size > 0) cancelTimer = host.after(timeoutMs, () => startViewChange(phases.view + 1));
  };

  /** Gives up on the leader, and asks everybody to move to this view. */
  const startViewChange = (view: number): void => {
    phases.setView(view, /* isChangingView */ true);
    const { list, signatures } = stable;
    const change = { view, list, signatures, prepared: [...phases.prepared.values()] };
    const ownChange = { change, signature: host.sign(m.changeText(change)) };
    for (const id of others) host.send(id, 'change', ownChange);
    onViewChange(self, ownChange);
    restartTimer();
  };

  const onViewChange = (from: NodeId, signedChange: m.SignedViewChange): void => {
    if (!isValidViewChange(host, from, signedChange)) return;
    viewChanges.set(from, signedChange);
    // The sender may only suspect the leader because it has missed something, so send it the list.
    if (from !== self) sendCheckpoint(from);
    const views = [...viewChanges.values()].map(({ change }) => change.view);
    const laterViews = views.filter((view) => view > phases.view).sort((a, b) => a - b);
    // If more nodes want a later view than can lie, an honest one does, so join them.
    if (laterViews.length > maxFaulty(host)) return startViewChange(laterViews[0]!);
    const currentChanges = [...viewChanges].filter(([, { change }]) => change.view === phases.view);
    if (!phases.isChangingView || self !== phases.leader || currentChanges.length < quorum(host)) return;
    const quorumChanges = currentChanges.map(([sender, entry]) => ({ from: sender, ...entry }));
    for (const id of others) host.send(id, 'lead', { changes: quorumChanges });
    enterView(quorumChanges.map(({ change }) => change));
  };

  /** Enters the view that these view changes ask for. Its leader proposes again what was prepared. */
  const enterView = (quorumChanges: readonly m.ViewChange[]): void => {
    const { view } = quorumChanges[0]!;
    phases.setView(view, /* isChangingView */ false);
    host.report({ view });
    stable = inheritedState(quorumChanges);
    if (stable.list.length > list.length) serve(stable.list);
    if (self === phases.leader) for (const [number, order] of stable.orders) phases.accept({ view, number, order });
    proposePending();
    restartTimer();
  };

  const sendCheckpoint = (to: NodeId): void => {
    const signature = host.sign(m.listText(list));
    onCheckpoint(self, list, signature);
    host.send(to, 'checkpoint', { list: [...list], signature });
  };

  /** If more nodes have signed a list than can lie, it's true. If a quorum has, it's a stable checkpoint. */
  const onCheckpoint = (from: NodeId, checkpoint: readonly string[], signature: string): void => {
    const signers = (checkpointSignatures.get(m.listText(checkpoint)) ?? new Map<NodeId, string>()).set(
      from,
      signature,
    );
    checkpointSignatures.set(m.listText(checkpoint), signers);
    if (signers.size > maxFaulty(host) && checkpoint.length > list.length) serve(checkpoint);
    if (signers.size < quorum(host) || checkpoint.length <= stable.list.length) return;
    stable = { ...stable, list: [...checkpoint], signatures: Object.fromEntries(signers) };
    phases.forgetUpTo(checkpoint.length);
    checkpointSignatures.clear();
  };

  /** A proposal must have the order that was inherited for its number, or else a new one with a valid signature. */
  const isAcceptable = ({ number, order }: m.Proposal): boolean => {
    const inheritedOrder = stable.orders.get(number);
    if (inheritedOrder !== undefined) return inheritedOrder === order;
    return number > list.length && !list.includes(order) && !phases.hasAccepted(order) && m.isValidOrder(host, order);
  };

  return {
    start: () => void (group.indexOf(self) === 1 && placeOrder()),
    request: (_from, { order }) => addPending(order),
    // The paper's pre-prepare. It also counts as the leader's prepare.
    propose(from, { signature, ...proposal }) {
      if (from !== phases.leader || !phases.isNumberUnused(proposal) || !isAcceptable(proposal)) return;
      if (!host.hasSigned(from, m.prepareText(proposal), signature)) return;
      phases.addVote(proposal, m.prepareText(proposal), from, signature);
      addPending(proposal.order);
      phases.accept(proposal);
    },
    prepare(from, { signature, ...proposal }) {
      if (host.hasSigned(from, m.prepareText(proposal), signature))
        phases.addVote(proposal, m.prepareText(proposal), from, signature);
    },
    commit: (from, proposal) => phases.addVote(proposal, m.commitText(proposal), from),
    checkpoint(from, { list, signature }) {
      if (host.hasSigned(from, m.listText(list), signature)) onCheckpoint(from, list, signature);
    },
    change: onViewChange,
    /** The paper's new-view message: the new leader shows the view changes of a quorum. */
    lead(from, { changes: quorumChanges }) {
      const view = quorumChanges[0]?.change.view ?? 0;
      const isNew = view > phases.view || (view === phases.view && phases.isChangingView);
      const senders = new Set(quorumChanges.map((entry) => entry.from));
      const areValid = quorumChanges.every(
        (entry) => entry.change.view === view && isValidViewChange(host, entry.from as NodeId, entry),
      );
      if (isNew && areValid && senders.size >= quorum(host) && from === phases.leaderOf(view))
        enterView(quorumChanges.map(({ change }) => change));
    },
  };
}
