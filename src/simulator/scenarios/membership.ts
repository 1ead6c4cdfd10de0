import { MAX_QUEUED_UPDATES } from '../../protocols/membership/beliefs.ts';
import { MAX_MEMBERS } from '../../protocols/membership/peer.ts';
import { membership, type Membership } from '../../protocols/membership/membership.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import { reachable, type ScenarioRun, type Scenario, survivors, type Violation } from './scenario.ts';

interface MembershipNode {
  readonly membership: Membership;
  /** The highest incarnation and count of refutations at which this node has seen each node, itself included. */
  readonly lastStatuses: Map<NodeId, MemberStatus>;
}

/** The two counters that order claims about a node, named as in messages. */
interface MemberStatus {
  /** The node's incarnation, which rises with each restart. */
  readonly incarnation: number;
  /** How many suspicions it has refuted since its restart: SWIM's incarnation number. */
  readonly refutations: number;
}

/** How often the server wrongly reports a node as gone: its socket closed, but it's still running. */
const FALSE_REPORT_SHARE = 0.2;

/**
 * The server's report that a node has gone is delayed by up to this. A later report would arrive after the nodes had
 * reached a verdict without it, and would test nothing.
 */
const MAX_REPORT_DELAY_MS = 3_000;

/**
 * The slowest case: nobody who saw the node crash is left. Its last sign of life has to become stale (30 s),
 * and then an unconfirmed suspicion has to time out (8 s). Most seeds are much faster, so this is checked
 * repeatedly. That also forgives a failure detector that's wrong just at one moment.
 */
const AGREED_WITHIN_MS = 50_000;
const LOOK_EVERY_MS = 250;

/**
 * Nodes watch each other, and sometimes the server reports that one has gone. During the faults, verdicts may
 * be wrong, because no failure detector can tell slow from crashed. But incarnations and refutations never
 * fall, and in the end all nodes agree on the truth.
 */
export const membershipScenario: Scenario<MembershipNode> = {
  name: 'membership',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: 5_000,

  protocols: (node) => ({ membership: node.add(membership), lastStatuses: new Map() }),

  /** The server tells a node that another one has gone. */
  operate({ cluster, dead, random }, index) {
    const isWrong = random.next() < FALSE_REPORT_SHARE;
    const [anyNode, deadNodeDraw] = [random.below(cluster.members.length), random.next()];
    const delay = random.below(MAX_REPORT_DELAY_MS);
    const gone = isWrong ? anyNode : [...dead][Math.floor(deadNodeDraw * dead.size)];
    if (gone === undefined || gone === index) return;
    cluster.time.after(delay, () => {
      const { node, protocols } = cluster.members[index]!;
      node.step(() => protocols.membership.witnessedGone(cluster.members[gone]!.id));
    });
  },

  healed() {},

  safety({ cluster }) {
    return cluster.members.flatMap(({ id, protocols: { membership, lastStatuses } }, index) => {
      const { self, updates: queuedUpdates, probes } = membership.inspect() as unknown as Inspection;
      const members = membership.members();
      const wrong: Violation[] = [];
      for (const view of [{ ...self, id }, ...members]) {
        const before = lastStatuses.get(view.id);
        lastStatuses.set(view.id, view);
        if (before === undefined || !hasFallen(before, view)) continue;
        const text = `node ${index} saw ${view.id} fall from ${formatStatus(before)} to ${formatStatus(view)}`;
        wrong.push({ rule: 'incarnations and refutations only rise', text });
      }
      if (self.state !== 'alive' || members.some((view) => view.id === id)) {
        const rule = 'nobody holds itself for suspect, dead or gone';
        wrong.push({ rule, text: `node ${index} does` });
      }
      if (queuedUpdates > MAX_QUEUED_UPDATES || members.length > MAX_MEMBERS || probes > members.length * 20) {
        const text = `node ${index} holds ${queuedUpdates} updates, ${probes} probes, ${members.length} members`;
        wrong.push({ rule: 'queues stay bounded', text });
      }
      return wrong;
    });
  },

  liveness(run) {
    const { time } = run.cluster;
    const end = time.now() + AGREED_WITHIN_MS;
    let wrong = whatIsWrong(run);
    for (; wrong.length > 0 && time.now() < end; wrong = whatIsWrong(run)) {
      time.runFor(LOOK_EVERY_MS);
    }
    return wrong;
  },
};

interface Inspection {
  readonly self: MemberStatus & { readonly state: string };
  /** How many membership updates wait to be piggybacked on messages. */
  readonly updates: number;
  readonly probes: number;
}

function hasFallen(before: MemberStatus, after: MemberStatus): boolean {
  if (after.incarnation !== before.incarnation) return after.incarnation < before.incarnation;
  return after.refutations < before.refutations;
}

function formatStatus({ incarnation, refutations }: MemberStatus): string {
  return `${incarnation}.${refutations}`;
}

/**
 * Compares each survivor's view of every other node with the truth, and with the views of the nodes it's
 * connected to.
 */
function whatIsWrong(run: ScenarioRun<MembershipNode>): readonly Violation[] {
  const { members } = run.cluster;
  return survivors(run).flatMap(({ index, machine }) => {
    const { membership } = machine.protocols;
    const connected = reachable(run, index);
    const first = members[Math.min(...connected)]!;
    return members.flatMap(({ id, incarnation }, other): readonly Violation[] => {
      if (other === index) return [];
      const view = membership.view(id);
      const text = `node ${index} holds node ${other} for ${view?.state}: ${view?.reason}`;
      if (connected.has(other) && (view?.state !== 'alive' || view.incarnation !== incarnation))
        return [{ rule: 'after the faults who lives is alive to all', text }];
      if (run.dead.has(other) && view !== undefined && view.state !== 'dead')
        return [{ rule: 'after the faults the killed are dead to all', text }];
      const theirs = first.id === id ? view : first.protocols.membership.view(id);
      if (view?.state !== theirs?.state)
        return [{ rule: 'after the faults all hold the same', text: `${text}; others do not` }];
      return [];
    });
  });
}
