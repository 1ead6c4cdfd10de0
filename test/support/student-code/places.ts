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
import { protocolDefinitionOf, type LabEnvironment, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { assignmentOf, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import { playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { RankedClass } from '../simulated/ranked-class.ts';
import { StoreClass } from '../simulated/store-class.ts';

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
  const pair = new RankedClass<LabNode>({
    nodes: 2,
    protocols: (node) => node.add(protocolDefinitionOf(lab, environmentOf(node))),
  });
  const ids = pair.ranks.map((rank) => pair.id(rank));
  const round = newRound(lab, 1, defaultSettings(lab), [ids], () => 0);
  pair.runFor(100);
  for (const [rank, id] of ids.entries()) pair.step(rank, (labNode) => labNode.assign(assignmentOf(round, id)));
  const reports = () => {
    const state = new RoundState(lab, round);
    for (const event of pair.events) state.add(event);
    return ids.map((id) => state.playerView(id)!.reported);
  };
  return { pair, reports };
}

function playLab(lab: TeamLab): readonly object[] {
  const { pair, reports } = beginRound(lab);
  pair.runFor(ROUND_MS);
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

async function runUntil(nodes: Pick<StoreClass, 'runFor'>, withinMs: Milliseconds, isDone = () => false) {
  for (let ms = 0; ms < withinMs && !isDone(); ms += SLICE_MS) {
    nodes.runFor(SLICE_MS);
    await setImmediate();
  }
}

const liveClass: Place = {
  /** A class of five writes a key, loses its leader, and reads the key. */
  async raft(code) {
    const five = new StoreClass({ nodes: 5 });
    const problems: CodeProblem[] = [];
    const running = five.ranks.map((rank) => {
      const runAsStep = (step: () => void) => five.machine(rank).node.dispatch(step);
      const own = sandboxedRaft({
        code,
        sandbox: workerInThisThread(),
        runAsStep,
        onFailed: (one) => void problems.push(one),
      });
      five.step(rank, ({ elections }) => elections.useRaft(own.raft));
      return own;
    });
    const until = (isDone: () => boolean) => runUntil(five, ELECTED_WITHIN_MS, () => problems.length > 0 || isDone());
    const onceLed = async (ask: (follower: number) => KvOutcome[]) => {
      await until(() => five.leader !== null);
      const ends = ask(five.living.find((rank) => rank !== five.leader)!);
      await until(() => ends.length > 0);
      await runUntil(five, 1_000, () => problems.length > 0);
      return { leader: five.leader, outcome: ends[0] };
    };
    const before = await onceLed((rank) => five.put(rank, 'exam', 'Monday'));
    if (before.leader !== null) five.crash(before.leader);
    const after = await onceLed((rank) => five.get(rank, 'exam'));
    for (const { end } of running) end();
    const hasRead = after.outcome !== undefined && 'value' in after.outcome && after.outcome.value === 'Monday';
    const isGood = before.leader !== null && after.leader !== null && hasRead;
    return problems[0] ?? (isGood ? null : JSON.stringify({ before, after }));
  },

  async lab(lab, changedFiles) {
    const problems: CodeProblem[] = [];
    const loading: Promise<void>[] = [];
    const { pair, reports } = beginRound(lab, (node) => ({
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
    await runUntil(pair, ROUND_MS);
    return problems[0] ?? reports();
  },
};

export const PLACES = { 'the page': page, 'the grader': grader, 'a live class': liveClass };
