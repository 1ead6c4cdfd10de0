import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { triedFaultsSentence } from '#src/simulator/search/aimed-runs.ts';
import { smallestRound, type WhatIfResult, whatIf } from '#src/simulator/what-if/what-if.ts';
import { playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import { trySteps } from '#src/workshop/projects/build-raft/search.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { whatIfOf } from '#src/workshop/projects/build-raft/counterexample.ts';
import { builtInLab, compileLab, compileRaft, currentSourceLine, problemOf } from '../compile.ts';
import { playInClass } from './port-transport.ts';
import type { PlayLabRequest, PlayRaftRequest } from '../player-messages.ts';
import type {
  LoadRequest,
  RaftReport,
  TryLabRequest,
  TryRaftRequest,
  TryLabReport,
  WhatIfLabRequest,
  WhatIfRaftRequest,
} from '../requests.ts';
import { replayCrdt, tryCrdt } from './sandboxed-crdt.ts';
import type { ReplayCrdtRequest, TryCrdtRequest } from '../crdt-requests.ts';

/**
 * The entry point of the sandbox's worker, which runs students' code. It takes requests from the page on one message
 * port, which is its only connection to anything else.
 */

const REPORT_EVERY_MS = 150;

/** The student's line may be deep in the stack, below the simulator's own calls. */
(Error as { stackTraceLimit?: number }).stackTraceLimit = 60;

/** The iframe's Content-Security-Policy allows workers. If code could start its own, they might outlive this one. */
Reflect.deleteProperty(globalThis, 'Worker');

/**
 * Tests a student's protocol for a lab: first in simulated classes with random faults, then with faults aimed at chosen
 * messages. Workers divide the aimed runs among them, and `aimedShare` says which are this one's.
 */
function tryLab(
  { lab, code, builtInCode, runs, firstRun, aimedShare }: TryLabRequest,
  report: (report: TryLabReport) => void,
): void {
  try {
    // `withSystemModels` only matters for a lab that runs simulations of its own.
    const referenceLab = withSystemModels(builtInLab(lab, builtInCode));
    const search = new CounterexampleSearch(compileLab(referenceLab, code), referenceLab);
    let [totalRuns, playedCount, reportedAt] = [runs, 0, performance.now()];
    const playAll = (numbers: readonly number[], play: (number: number) => void) => {
      for (const number of numbers) {
        play(number);
        playedCount += 1;
        if (playedCount < totalRuns && performance.now() - reportedAt < REPORT_EVERY_MS) continue;
        reportedAt = performance.now();
        report({ runs: totalRuns, playedCount, measures: search.measures, properties: search.properties });
      }
    };
    const randomRuns = Array.from({ length: runs }, (_, i) => firstRun + i);
    playAll(randomRuns, (number) => search.playRandom(number));
    // Planning the faults at chosen messages takes a while, so the random classes are played and reported first.
    const isForThisWorker = (number: number) => aimedShare !== null && number % aimedShare.stride === aimedShare.first;
    const aimedRuns = aimedShare ? [...search.aimed.runs.keys()].filter(isForThisWorker) : [];
    totalRuns += aimedRuns.length;
    playAll(aimedRuns, (number) => search.playAimed(number));
    const aimedSummary = aimedRuns.length > 0 ? triedFaultsSentence(search.aimed) : null;
    report({ shortest: search.shortest(currentSourceLine), aimedSummary });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

/** Tests a student's Raft in the steps of the project ‘Build Raft’. `lastFailure` is a failed run to play again. */
function tryRaft({ code, runs, lastFailure }: TryRaftRequest, report: (report: RaftReport) => void): void {
  try {
    const runsByStep = new Map<number, number>();
    let reportedAt = performance.now();
    const onRun = (step: number) => {
      runsByStep.set(step, (runsByStep.get(step) ?? 0) + 1);
      if (performance.now() - reportedAt < REPORT_EVERY_MS) return;
      reportedAt = performance.now();
      report({ step, runs: runsByStep.get(step)! });
    };
    const steps = RAFT_STEPS.map((_, i) => i + 1);
    for (const trial of trySteps({ raft: compileRaft(code), steps, runs, lastFailure, currentSourceLine, onRun }))
      report(trial);
    report({ isOver: true });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

/** A ‘what if’ replays one run with `changes` to single messages, such as losing one. Null if the code throws. */
function whatIfRaft({ code, step, seed, changes }: WhatIfRaftRequest): WhatIfResult | null {
  try {
    return whatIfOf(playRaftRun(RAFT_STEPS[step - 1]!, compileRaft(code), seed, { messageFaults: changes }));
  } catch {
    return null;
  }
}

/** Null if the protocol throws. The student sees the error by pressing ‘Try it’. */
function whatIfLab({ lab, code, builtInCode, round, changes, baselineChanges }: WhatIfLabRequest) {
  try {
    const studentsLab = compileLab(withSystemModels(builtInLab(lab, builtInCode)), code);
    const baseRound = round ?? smallestRound(studentsLab);
    return whatIf(
      studentsLab,
      { ...baseRound, changes },
      baselineChanges ? { ...baseRound, changes: baselineChanges } : undefined,
    );
  } catch {
    return null;
  }
}

self.addEventListener(
  'message',
  ({ ports: [port] }) => {
    port!.onmessage = ({
      data: request,
    }: MessageEvent<
      | LoadRequest
      | TryLabRequest
      | PlayLabRequest
      | PlayRaftRequest
      | WhatIfLabRequest
      | TryRaftRequest
      | WhatIfRaftRequest
      | TryCrdtRequest
      | ReplayCrdtRequest
    >) => {
      if (request.kind === 'load') port!.postMessage('loaded');
      else if (request.kind === 'play' || request.kind === 'play raft') playInClass(request, port!);
      else if (request.kind === 'what if') port!.postMessage(whatIfLab(request));
      else if (request.kind === 'try raft') tryRaft(request, (report) => port!.postMessage(report));
      else if (request.kind === 'what if raft') port!.postMessage(whatIfRaft(request));
      else if (request.kind === 'try crdt') void tryCrdt(request, (report) => port!.postMessage(report));
      else if (request.kind === 'replay crdt') replayCrdt(request, (report) => port!.postMessage(report));
      else tryLab(request, (report) => port!.postMessage(report));
    };
  },
  { once: true },
);
