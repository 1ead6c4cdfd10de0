import { MAX_QUEUED_UPDATES } from '../../protocols/membership/beliefs.ts';
import { MAX_KNOWN_NODES } from '../../node/room-size.ts';
import { membership, type Membership } from '../../protocols/membership/membership.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import { reachableSurvivors, type ScenarioRun, type Scenario, survivors, type Violation } from './scenario.ts';

interface MembershipNode {
  readonly membership: Membership;
  /** The counters that this node had for each node, itself included, at the last check. */
  readonly lastStatuses: Map<NodeId, MemberStatus>;
}

/** The two counters that say which of two claims about a node is newer. */
interface MemberStatus {
  /** The node's incarnation, which rises with each restart. */
  readonly incarnation: number;
  /** How many suspicions it has refuted since its restart: SWIM's incarnation number. */
  readonly refutations: number;
}

/** How often the server wrongly reports a node as gone: its socket closed, but it's still running. */
const FALSE_REPORT_SHARE = 0.2;

/** A later report from the server would arrive after the nodes' own verdict, and would test nothing. */
const MAX_REPORT_DELAY_MS = 3_000;

/**
 * How long the nodes may take to agree after the faults. In the slowest case, no node that saw the crash is left. Then
 * the others only suspect the crashed node 30 seconds after the last news of it, and a suspicion that no other node
 * confirms takes 8 seconds to time out. Most seeds are much faster, so agreement is checked repeatedly. That also
 * forgives a failure detector that's wrong just at one moment.
 */
const AGREEMENT_TIMEOUT_MS = 50_000;
const CHECK_EVERY_MS = 250;

/** A generous bound on unanswered probes, which only a leak would exceed. */
const MAX_PROBES_PER_MEMBER = 20;

/**
 * A simulation test of SWIM membership. Nodes probe each other, and sometimes the server reports that one has gone.
 * During the faults, which last `safetyMs`, verdicts may be wrong, because no failure detector can tell slow from
 * crashed. But incarnations and refutations never fall, and after the faults have healed, all nodes agree on the truth.
 */
export const membershipScenario: Scenario<MembershipNode> = {
  name: 'membership',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: 5_000,

  protocols: (node) => ({ membership: node.add(membership), lastStatuses: new Map() }),

  /** The server tells a node that another one has gone. */
  operate({ cluster, crashedForGood, random }, index) {
    const isFalseReport = random.next() < FALSE_REPORT_SHARE;
    // A false report is about any node, and a true one about a crashed node. Both are always drawn, so that later
    // random numbers stay the same.
    const [anyIndex, crashedDraw] = [random.below(cluster.members.length), random.next()];
    const delayMs = random.below(MAX_REPORT_DELAY_MS);
    const reportedIndex = isFalseReport ? anyIndex : [...crashedForGood][Math.floor(crashedDraw * crashedForGood.size)];
    if (reportedIndex === undefined || reportedIndex === index) return;
    cluster.time.after(delayMs, () => {
      const { node, protocols } = cluster.members[index]!;
      node.step(() => protocols.membership.serverSawDisconnect(cluster.members[reportedIndex]!.id));
    });
  },

  healed() {},

  safety({ cluster }) {
    return cluster.members.flatMap(({ id, protocols: { membership, lastStatuses } }, index) => {
      const { self, updates: queuedUpdates, probes } = membership.inspect();
      const members = membership.members();
      const violations: Violation[] = [];
      for (const view of [{ ...self, id }, ...members]) {
        const previous = lastStatuses.get(view.id);
        lastStatuses.set(view.id, view);
        if (previous === undefined || !hasFallen(previous, view)) continue;
        const text = `node ${index} saw ${view.id} fall from ${formatStatus(previous)} to ${formatStatus(view)}`;
        violations.push({ rule: 'incarnations and refutations only rise', text });
      }
      if (self.state !== 'alive' || members.some((view) => view.id === id)) {
        const rule = 'nobody holds itself for suspect, dead or gone';
        violations.push({ rule, text: `node ${index} does` });
      }
      if (
        queuedUpdates > MAX_QUEUED_UPDATES ||
        members.length > MAX_KNOWN_NODES ||
        probes > members.length * MAX_PROBES_PER_MEMBER
      ) {
        const text = `node ${index} holds ${queuedUpdates} updates, ${probes} probes, ${members.length} members`;
        violations.push({ rule: 'queues stay bounded', text });
      }
      return violations;
    });
  },

  liveness(run) {
    const { time } = run.cluster;
    const deadline = time.now() + AGREEMENT_TIMEOUT_MS;
    let violations = disagreements(run);
    for (; violations.length > 0 && time.now() < deadline; violations = disagreements(run)) {
      time.runFor(CHECK_EVERY_MS);
    }
    return violations;
  },
};

function hasFallen(previous: MemberStatus, current: MemberStatus): boolean {
  if (current.incarnation !== previous.incarnation) return current.incarnation < previous.incarnation;
  return current.refutations < previous.refutations;
}

function formatStatus({ incarnation, refutations }: MemberStatus): string {
  return `${incarnation}.${refutations}`;
}

/** Compares each survivor's view of every other node with the truth, and with a node that it can reach. */
function disagreements(run: ScenarioRun<MembershipNode>): readonly Violation[] {
  const { members } = run.cluster;
  return survivors(run).flatMap(({ index, machine }) => {
    const { membership } = machine.protocols;
    const connected = reachableSurvivors(run, index);
    const referenceNode = members[Math.min(...connected)]!;
    return members.flatMap(({ id, incarnation }, otherIndex): readonly Violation[] => {
      if (otherIndex === index) return [];
      const view = membership.view(id);
      const text = `node ${index} holds node ${otherIndex} for ${view?.state}: ${view?.reason}`;
      if (connected.has(otherIndex) && (view?.state !== 'alive' || view.incarnation !== incarnation))
        return [{ rule: 'after the faults who lives is alive to all', text }];
      if (run.crashedForGood.has(otherIndex) && view !== undefined && view.state !== 'dead')
        return [{ rule: 'after the faults the killed are dead to all', text }];
      const referenceView = referenceNode.id === id ? view : referenceNode.protocols.membership.view(id);
      if (view?.state !== referenceView?.state)
        return [{ rule: 'after the faults all hold the same', text: `${text}; others do not` }];
      return [];
    });
  });
}
