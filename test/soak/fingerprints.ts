import { TEAM_LABS } from '#src/course/contents.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { runOf } from '#src/course/system-models/run.ts';
import { ALGORITHMS, DELAYS, FAILURES } from '#src/lesson/lab-kit/system-models.ts';
import { SIMULATIONS } from '#src/course/simulations.ts';
import { playRound, DISRUPTIONS } from '#src/simulator/rounds/lab-round.ts';
import { TraceHash } from '#src/simulator/trace-hash.ts';
import { consoleEventOf } from '#src/node/trace/console-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { sequenceOf } from '../support/virtual/monkey/action-sequence.ts';
import { type Soak, told } from './soak.ts';
import { factsOf } from '#src/lesson/lab-kit/telling.ts';

/**
 * Prints a line for each of some hundred seeded runs. If a change was meant to change no behaviour, `diff` finds nothing
 * between the output before it and after it.
 *
 * A fingerprint covers when each event happened and what people read afterwards. It leaves out what is inside the
 * messages, so renaming a field doesn't change it.
 */

const SIMULATED_NODES = 7;
const SCENARIO_SEEDS = 4;
const VIRTUAL_STUDENTS = 5;
const MONKEY_RUNS = 10;

export const fingerprints: Soak = async ({ tell }) => {
  let runs = 0;
  for (const lines of [simulatedRounds(), scenarioRuns(), systemModelRuns(), virtualRounds(), monkeyRuns()])
    for await (const line of lines) {
      tell(line);
      runs += 1;
    }
  return [told('runs', runs)];
};

/** Every variant of every lab, once with each surprise. */
async function* simulatedRounds(): AsyncGenerator<string> {
  for (const { name } of TEAM_LABS) {
    const lab = (await labToSimulate(name))!;
    for (const [variant, changes] of Object.entries({ default: {}, ...lab.variants }))
      for (const seed of DISRUPTIONS.keys())
        yield `simulator, ${name}, ${variant}, seed ${seed}: ${playSimulated(lab, changes, seed)}`;
  }
}

function playSimulated(lab: TeamLab, changes: object, seed: number): string {
  const settings = { ...defaultSettings(lab), ...changes };
  const hash = new TraceHash();
  const { groups, stuckStep } = playRound(lab, settings, seed, {
    ...DISRUPTIONS[seed],
    nodes: SIMULATED_NODES,
    reportLossShare: 0.1,
    onEvent: (event) => hash.addText(occurrenceOf(event)),
  });
  const result =
    stuckStep === null && groups.length > 0
      ? factsOf(lab, groups as PlayerGroups<AnyLabTypes>, settings).summary
      : stuckStep;
  return `${hash.hex} ${JSON.stringify(result)}`;
}

async function* scenarioRuns(): AsyncGenerator<string> {
  for (const { name, run } of SIMULATIONS)
    for (let seed = 1; seed <= SCENARIO_SEEDS; seed++) {
      const hash = new TraceHash();
      run(SIMULATED_NODES, seed, undefined, (event) => hash.addText(occurrenceOf(event)));
      yield `scenario, ${name}, seed ${seed}: ${hash.hex}`;
    }
}

/** Every algorithm under every system model. */
async function* systemModelRuns(): AsyncGenerator<string> {
  for (const algorithm of ALGORITHMS)
    for (const delays of DELAYS)
      for (const failures of FAILURES) {
        const hash = new TraceHash();
        runOf({ algorithm, delays, failures }, 1, { event: (event) => hash.addText(occurrenceOf(event)) });
        yield `system model, ${algorithm}, ${delays}, ${failures}: ${hash.hex}`;
      }
}

async function* virtualRounds(): AsyncGenerator<string> {
  // Only here, because it compiles the product.
  const { VirtualClass } = await import('../support/virtual/virtual-class.ts');
  for (const { name } of TEAM_LABS) {
    const room = await VirtualClass.open(name);
    await room.join(VIRTUAL_STUDENTS);
    await room.teacher.startLab(name);
    const { result } = await room.teacher.reaches('result');
    room.world.end();
    yield `virtual class, ${name}: ${room.world.timingHash} ${JSON.stringify(result)}`;
  }
}

async function* monkeyRuns(): AsyncGenerator<string> {
  const { play } = await import('../support/virtual/monkey/monkey.ts');
  for (let number = 0; number < MONKEY_RUNS; number++) {
    const { timingHash, log } = await play(sequenceOf(`fingerprint-${number}`));
    const hash = new TraceHash();
    hash.addText(log.join('\n'));
    yield `monkey, run ${number}: ${timingHash} ${hash.hex}`;
  }
}

/** In the console's words, which stay the same when the code's names change. */
function occurrenceOf(event: TraceEvent): string {
  const { at, node, type } = consoleEventOf(event);
  return `${at} ${node} ${type}\n`;
}
