import { type AnyLab, startingSettings } from '#src/lesson/lab-kit/lab.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { Search } from '#src/simulator/search/search.ts';
import { triedText } from '#src/simulator/search/aimed-runs.ts';
import { type SimulatedRound, type WhatIf, whatIf } from '#src/simulator/what-if/what-if.ts';
import { play as playRun } from '#src/workshop/projects/build-raft/play.ts';
import { trySteps } from '#src/workshop/projects/build-raft/search.ts';
import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { whatIfOf } from '#src/workshop/projects/build-raft/story.ts';
import { builtInLab, compileLab, compileRaft, lineNow, problemOf } from '../compile.ts';
import { playInClass } from './port-transport.ts';
import type { PlayRequest, RaftPlayRequest } from '../player-messages.ts';
import type {
  LoadRequest,
  RaftReport,
  TryRequest,
  TryRaftRequest,
  TryReport,
  WhatIfRequest,
  WhatIfRaftRequest,
} from '../protocol-code.ts';
import { replayCrdt, tryCrdt } from './sandboxed-crdt.ts';
import type { ReplayCrdtRequest, TryCrdtRequest } from '../crdt-requests.ts';

/** Runs students' code. Its port is its only connection to anything else. */

const REPORT_EVERY_MS = 150;

/** The student's line may be deep in the stack, below the simulator's own calls. */
(Error as { stackTraceLimit?: number }).stackTraceLimit = 60;

/** The sandbox's policy allows workers. If code could start its own, they might outlive this one. */
Reflect.deleteProperty(globalThis, 'Worker');

function search({ lab, code, builtIn, runs, firstRun, aimed }: TryRequest, report: (report: TryReport) => void): void {
  try {
    const usual = withSystemModels(builtInLab(lab, builtIn));
    const searching = new Search(compileLab(usual, code), usual);
    let [totalRuns, done, reportedAt] = [runs, 0, performance.now()];
    const playAll = (numbers: readonly number[], play: (number: number) => void) => {
      for (const number of numbers) {
        play(number);
        done += 1;
        if (done < totalRuns && performance.now() - reportedAt < REPORT_EVERY_MS) continue;
        reportedAt = performance.now();
        report({ runs: totalRuns, done, measures: searching.measures, properties: searching.properties });
      }
    };
    const randomRuns = Array.from({ length: runs }, (_, i) => firstRun + i);
    playAll(randomRuns, (number) => searching.playRandom(number));
    // Planning the faults at chosen messages takes a while, so the random classes are played and reported first.
    const isForThisWorker = (number: number) => aimed !== null && number % aimed.step === aimed.first;
    const aimedRuns = aimed ? [...searching.aimed.runs.keys()].filter(isForThisWorker) : [];
    totalRuns += aimedRuns.length;
    playAll(aimedRuns, (number) => searching.playAimed(number));
    const tried = aimedRuns.length > 0 ? triedText(searching.aimed) : null;
    report({ shortest: searching.shortest(lineNow), tried });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

function tryRaft({ code, runs, again }: TryRaftRequest, report: (report: RaftReport) => void): void {
  try {
    const runsByStep = new Map<number, number>();
    let reportedAt = performance.now();
    const onRun = (step: number) => {
      runsByStep.set(step, (runsByStep.get(step) ?? 0) + 1);
      if (performance.now() - reportedAt < REPORT_EVERY_MS) return;
      reportedAt = performance.now();
      report({ step, runs: runsByStep.get(step)! });
    };
    const steps = STEPS.map((_, i) => i + 1);
    for (const tried of trySteps({ raft: compileRaft(code), steps, runs, again, lineNow, onRun })) report(tried);
    report({ isOver: true });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

function playRaftAgain({ code, step, seed, changes }: WhatIfRaftRequest): WhatIf | null {
  try {
    return whatIfOf(playRun(STEPS[step - 1]!, compileRaft(code), seed, { changes }));
  } catch {
    return null;
  }
}

/** A class that's small enough to follow each message. */
const SMALL_CLASS_SIZE = 3;

/** Enough nodes for one group or, in a lab without groups, for each reserved role and two more. */
const fewestNodes = ({ groups, reservedRoles = 0 }: AnyLab, settings: object) =>
  groups?.(settings as never)[0] ?? reservedRoles + 2;

function smallestRound(lab: AnyLab): SimulatedRound {
  const settings = startingSettings(lab);
  return { settings, nodes: Math.max(SMALL_CLASS_SIZE, fewestNodes(lab, settings)), seed: 1, changes: [] };
}

/** Null if the protocol throws. The student sees the error by pressing ‘Try it’. */
function playAgain({ lab, code, builtIn, round, changes, before }: WhatIfRequest) {
  try {
    const compiled = compileLab(withSystemModels(builtInLab(lab, builtIn)), code);
    const baseRound = round ?? smallestRound(compiled);
    return whatIf(compiled, { ...baseRound, changes }, before ? { ...baseRound, changes: before } : undefined);
  } catch {
    return null;
  }
}

self.addEventListener(
  'message',
  ({ ports: [port] }) => {
    port!.onmessage = ({
      data: order,
    }: MessageEvent<
      | LoadRequest
      | TryRequest
      | PlayRequest
      | RaftPlayRequest
      | WhatIfRequest
      | TryRaftRequest
      | WhatIfRaftRequest
      | TryCrdtRequest
      | ReplayCrdtRequest
    >) => {
      if (order.does === 'load') port!.postMessage('loaded');
      else if (order.does === 'play' || order.does === 'play raft') playInClass(order, port!);
      else if (order.does === 'what if') port!.postMessage(playAgain(order));
      else if (order.does === 'try raft') tryRaft(order, (report) => port!.postMessage(report));
      else if (order.does === 'what if raft') port!.postMessage(playRaftAgain(order));
      else if (order.does === 'try crdt') void tryCrdt(order, (report) => port!.postMessage(report));
      else if (order.does === 'replay crdt') replayCrdt(order, (report) => port!.postMessage(report));
      else search(order, (report) => port!.postMessage(report));
    };
  },
  { once: true },
);
