import allOrNothing from '../labs/all-or-nothing/lab.ts';
import { protocolDefinitionOf, type LabNode } from '../../lesson/lab-kit/lab-node.ts';
import type { DefinedLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroup, PlayerView } from '../../lesson/lab-kit/players.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import { assignmentOf, RoundState } from '../../lesson/lab-kit/round.ts';
import theDuel from '../labs/the-duel/lab.ts';
import { PROPOSERS } from '../labs/the-duel/paxos.ts';
import twoKings from '../labs/two-kings/lab.ts';
import type { LabTypes as TwoKingsTypes } from '../labs/two-kings/member.ts';
import { type LabWithResult, BLANK_LAB, withResult } from '../../room/activity/activity.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { ModelTrial } from './trial.ts';
import { FAULTS_BEGIN_AT, MAX_WRITE_MS } from './world.ts';
import { chosenColours } from '../labs/the-duel/facts.ts';

/**
 * The trials of the algorithms that labs implement: Paxos, two-phase commit and two elections. A trial starts an
 * algorithm in the simulator, and judges it by safety and liveness. These trials judge the values that a lab's protocol
 * reports for the class to see: each player has the latest ones in `reported`, and their times in `reportedAt`.
 */

interface LabSpecification extends Pick<ModelTrial<LabNode>, 'nodeCount' | 'maxStopped' | 'deadlineMs'> {
  readonly settings: { readonly [name: string]: Json };
  /** Presses the button that starts the algorithm at the first node, as its student would. */
  readonly pressStart?: (first: LabNode) => void;
  /** Whether the reports so far show that safety is violated. */
  readonly isUnsafe: (all: PlayerGroup<AnyLabTypes>) => boolean;
  readonly isDone: (survivors: PlayerGroup<AnyLabTypes>) => boolean;
}

function labTrial(name: string, defined: DefinedLab, specification: LabSpecification): ModelTrial<LabNode> {
  const lab = { ...defined, name, title: name };
  // `activity` is what a teacher's page would tell the nodes: round 1 of this lab is being played. `round` collects
  // their reports.
  let activity: LabWithResult = withResult({ ...BLANK_LAB, lab: lab.name, number: 1, phase: 'play' });
  let round = new RoundState(lab, activity);
  const trial: ModelTrial<LabNode> = {
    ...specification,
    addProtocols: (node) => node.add(protocolDefinitionOf(lab, { isSimulated: true })),
    startNode: (run, index) => {
      const { members, time } = run.cluster;
      if (time.now() < FAULTS_BEGIN_AT) return time.at(FAULTS_BEGIN_AT, () => trial.startNode(run, index));
      if (activity.groups.length === 0) {
        const settings = { ...defaultSettings(lab), ...specification.settings };
        activity = { ...activity, settings, groups: [members.map(({ id }) => id)] };
        round = new RoundState(lab, activity);
      }
      const { id, node, protocols, incarnation } = members[index]!;
      // A node begins to play when it gets its assignment: the round, its group and the settings.
      node.dispatch(() => protocols.assign(assignmentOf(activity, id)));
      if (index === 0 && incarnation === 1) node.dispatch(() => specification.pressStart?.(protocols));
    },
    activity: () => activity,
    onNodeGone: (run, index) => {
      activity = { ...activity, gone: [...activity.gone, run.cluster.members[index]!.id] };
      // Starting a node again only gives it the new list of nodes that have gone.
      for (const survivor of run.survivors) trial.startNode(run, survivor);
    },
    violatesSafety: (event) => {
      round.add(event);
      return event.type === 'annotation' && round.groups().some(specification.isUnsafe);
    },
    isDone: (run) => {
      const [all] = round.groups();
      return specification.isDone(all!.filter(({ indexInGroup }) => run.survivors.includes(indexInGroup)) as never);
    },
  };
  return trial;
}

/** Paxos chooses among colours. Safety: no two are chosen. Liveness: in the end, every proposer knows the colour. */
export const paxosTrial = () =>
  labTrial('the-duel', theDuel, {
    nodeCount: 5,
    maxStopped: 1,
    deadlineMs: 20_000,
    // A proposer whose ballot has failed waits for a random time before it retries.
    settings: { asks: 'all', retry: 'after a while' },
    isUnsafe: (all) => chosenColours(all).size > 1,
    isDone: (survivors) =>
      survivors.every(({ indexInGroup, reported }) => indexInGroup >= PROPOSERS || reported.chosenColour !== undefined),
  });

/** Safety: all commit, or nobody does. Liveness: in the end, every voter knows which. */
export const commitTrial = () =>
  labTrial('all-or-nothing', allOrNothing, {
    nodeCount: 5,
    maxStopped: 2,
    deadlineMs: 60_000,
    settings: { asks: 'only the coordinator' },
    pressStart: (coordinator) => coordinator.choose('begin', true),
    isUnsafe: (all) => new Set(all.flatMap(({ reported }) => reported.didCommit ?? [])).size > 1,
    isDone: (survivors) =>
      survivors.every(({ reported, reportedAt, downAt }) => {
        // `downAt` is when the node last crashed, or null.
        const voteToCrashMs = (downAt ?? Infinity) - reportedAt['votedYes']!;
        // A node that crashed just after it voted may have lost the vote, which wasn't on the disk yet.
        const mayHaveLostVote = voteToCrashMs >= 0 && voteToCrashMs <= MAX_WRITE_MS;
        return reported.votedYes === undefined || reported.didCommit !== undefined || mayHaveLostVote;
      }),
  });

/** The leader that a node follows, or itself. Null if it's down, or has reported none since its restart (`upAt`). */
const leaderOf = ({ isUp, upAt, reported, reportedAt }: PlayerView<AnyLabTypes>) =>
  isUp && reportedAt['leader']! > upAt! ? (reported as TwoKingsTypes['reported']).leader : null;

/** Safety: at most one living node has followers. Liveness: in the end, all follow one leader. */
export const electionTrial = (algorithm: TwoKingsTypes['settings']['by']) =>
  labTrial('two-kings', twoKings, {
    nodeCount: 5,
    maxStopped: 2,
    deadlineMs: 15_000,
    settings: { by: algorithm },
    isUnsafe: (all) => {
      const followedIds = new Set(all.map(leaderOf));
      return all.filter(({ id, isUp }) => isUp && followedIds.has(id)).length > 1;
    },
    isDone: (survivors) => {
      const [leader, ...others] = new Set(survivors.map(leaderOf));
      return others.length === 0 && survivors.some(({ id }) => id === leader);
    },
  });
