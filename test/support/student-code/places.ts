import { setImmediate } from 'node:timers/promises';
import { loadStudentLab } from '#cli/grader/student-lab.ts';
import { loadStudentRaft } from '#cli/grader/student-raft.ts';
import type { QuickJsSandbox } from '#cli/grader/sandbox/sandbox.ts';
import { compileLab, compileRaft, problemOf } from '#client/sandbox/compile.ts';
import { playInClass } from '#client/sandbox/guest/port-transport.ts';
import { SandboxedPlayers } from '#client/sandbox/own-player.ts';
import { sandboxedRaft } from '#client/sandbox/own-raft.ts';
import type { CodeRunner } from '#client/sandbox/port-transport.ts';
import type { CodeProblem, ProtocolCode } from '#client/sandbox/requests.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { protocolDefinitionOf, type LabEnvironment } from '#src/lesson/lab-kit/lab-node.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { assignmentOf, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import { playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import { gridRaft } from '#src/protocols/raft/grid/grid-raft.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import type { VirtualTime } from '#src/simulator/virtual-time.ts';
import { at, eventsOf, idsOf, indexesOf, orderedCluster, runningOf, step } from '../simulated/clusters.ts';

/**
 * The three places where a student's code runs, in the test's own process. The live class has the real nodes and both ends
 * of the real transport, in virtual time. `long/browser/student-raft.test.ts` has real tabs.
 */
export interface Place {
  /** Null if the Raft has done its job. Otherwise, what its author is told. */
  raft(code: string): Promise<CodeProblem | string | null>;
  /** What two nodes have reported after some seconds, or why the code was stopped. */
  lab(lab: TeamLab, changed: ProtocolCode): Promise<CodeProblem | readonly object[]>;
}

const ROUND_MS: Milliseconds = 2_000;
const ELECTED_WITHIN_MS: Milliseconds = 15_000;
const SLICE_MS: Milliseconds = 5;

/** Three nodes, with crashes and clients. */
function playRaft(raft: Raft): string | null {
  const { brokenRule, facts } = playRaftRun(RAFT_STEPS[3]!, raft, 1);
  return brokenRule?.message ?? (facts.some(({ kind }) => kind === 'is answered') ? null : 'No client got an answer.');
}

function beginRound(lab: TeamLab, environmentOf: (node: Node) => LabEnvironment = () => ({})) {
  const cluster = orderedCluster({
    nodes: 2,
    protocols: (node) => node.add(protocolDefinitionOf(lab, environmentOf(node))),
  });
  const ids = idsOf(cluster);
  const round = newRound(lab, 1, defaultSettings(lab), [ids], () => 0);
  cluster.time.runFor(100);
  for (const [index, id] of ids.entries()) step(cluster, index, (labNode) => labNode.assign(assignmentOf(round, id)));
  const reports = () => {
    const state = new RoundState(lab, round);
    for (const event of eventsOf(cluster)) state.add(event);
    return ids.map((id) => state.playerView(id)!.reported);
  };
  return { cluster, reports };
}

function playLab(lab: TeamLab): readonly object[] {
  const { cluster, reports } = beginRound(lab);
  cluster.time.runFor(ROUND_MS);
  return reports();
}

function inSandbox<Result>(sandbox: QuickJsSandbox, act: () => Result): Result {
  const run = () => {
    sandbox.beginRun();
    return act();
  };
  try {
    return run();
  } catch (error) {
    throw sandbox.addSourceLine(error, run);
  }
}

const page: Place = {
  raft: (code) => Promise.resolve(code).then(compileRaft).then(playRaft).catch(problemOf),
  lab: (lab, changed) =>
    sourcesOf(lab.name)
      .then((sources) => playLab(compileLab(lab, { ...Object.fromEntries(sources), ...changed })))
      .catch(problemOf),
};

const grader: Place = {
  raft: (code) =>
    loadStudentRaft('raft.ts', code)
      .then(({ raft, sandbox }) => inSandbox(sandbox, () => playRaft(raft)))
      .catch(problemOf),
  lab: (builtIn, changed) =>
    loadStudentLab(builtIn, changed)
      .then(({ lab, sandbox }) => inSandbox(sandbox, () => playLab(lab)))
      .catch(problemOf),
};

/** Like a worker, it gets copies of messages, and gets them later. Unlike one, it's done before virtual time goes on. */
function workerInThisThread(onLoaded = () => {}): CodeRunner {
  const portTo = (other: () => MessagePort) =>
    ({
      postMessage(message: unknown) {
        const event = { data: structuredClone(message) } as MessageEvent;
        queueMicrotask(() => other().onmessage?.(event));
      },
    }) as MessagePort;
  const start = () => {
    const outer: MessagePort = portTo(() => inner);
    const inner: MessagePort = portTo(() => outer);
    inner.onmessage = ({ data }) => {
      playInClass(data as never, inner);
      onLoaded();
    };
    return Promise.resolve(outer);
  };
  return { start, stop() {}, remove() {} };
}

async function runWithWorkers({ time }: { time: VirtualTime }, withinMs: Milliseconds, isDone = () => false) {
  for (let ms = 0; ms < withinMs && !isDone(); ms += SLICE_MS) {
    time.runFor(SLICE_MS);
    await setImmediate();
  }
}

const liveClass: Place = {
  /** A class of five elects a leader, loses it, elects another, and agrees through its log on the voters that are left. */
  async raft(code) {
    const cluster = orderedCluster({ nodes: 5, protocols: (node) => node.add(gridRaft) });
    const ids = idsOf(cluster);
    const election = { lineage: 1, firstVoters: ids, wantedVoters: ids, hopMs: 0, crossingMs: 0, removedCount: 0 };
    const problems: CodeProblem[] = [];
    const running = indexesOf(cluster).map((index) => {
      const runAsStep = (step: () => void) => cluster.members[index]!.node.dispatch(step);
      const own = sandboxedRaft({
        code,
        sandbox: workerInThisThread(),
        runAsStep,
        onFailed: (one) => void problems.push(one),
      });
      step(cluster, index, (grid) => {
        grid.useRaft(own.raft);
        grid.setElection(election);
      });
      return own;
    });
    const standings = () => runningOf(cluster).map((index) => at(cluster, index).standing!);
    /** The leader whom all follow, once there are so many voters. */
    const leaderOf = (voterCount: number) =>
      runningOf(cluster).find((index) =>
        standings().every((each) => each.leader === ids[index] && each.voterCount === voterCount),
      );
    const onceLed = async (voterCount: number) => {
      await runWithWorkers(cluster, ELECTED_WITHIN_MS, () => problems.length > 0 || leaderOf(voterCount) !== undefined);
      return leaderOf(voterCount);
    };
    const first = await onceLed(ids.length);
    if (first !== undefined) cluster.members[first]!.crash();
    const wantedVoters = ids.filter((_, index) => index !== first);
    for (const index of runningOf(cluster))
      step(cluster, index, (grid) => grid.setElection({ ...election, wantedVoters }));
    const second = await onceLed(wantedVoters.length);
    for (const { end } of running) end();
    const isGood = first !== undefined && second !== undefined && standings().every(({ problem }) => problem === null);
    return problems[0] ?? (isGood ? null : JSON.stringify(standings()));
  },

  async lab(lab, changedFiles) {
    const problems: CodeProblem[] = [];
    const loading: Promise<void>[] = [];
    const { cluster, reports } = beginRound(lab, (node) => ({
      ownPlayer(host, round, signer) {
        let onLoaded = () => {};
        loading.push(new Promise((resolve) => (onLoaded = resolve)));
        const player = new SandboxedPlayers(workerInThisThread(onLoaded)).play({
          lab,
          changedFiles,
          host,
          round,
          signer,
          room: 'TEST' as RoomCode,
          issuerKey: '',
          runAsStep: (step) => node.dispatch(step),
          onFailed: (one) => void problems.push(one),
        });
        return { player, code: '' };
      },
    }));
    await Promise.all(loading);
    await runWithWorkers(cluster, ROUND_MS);
    return problems[0] ?? reports();
  },
};

export const PLACES = { 'the page': page, 'the grader': grader, 'a live class': liveClass };
