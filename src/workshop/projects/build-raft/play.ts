import type { Raft } from '../../../protocols/raft/contract.ts';
import { Random } from '../../../node/runtime/random.ts';
import type { MessageAction } from '../../../lesson/lab-kit/action.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { Clients } from './client.ts';
import type { RaftFact, RecordFact } from './facts.ts';
import { type GroupOptions, SimulatedGroup } from './group.ts';
import type { BrokenRule } from './rules.ts';
import type { ProjectStep } from './steps.ts';
import { stormOver } from './storm.ts';

/** One run of a step: some seconds of faults, and what the rules say about it. */

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva'];

/** How long the faults of a run last. */
const STORM_MS: Milliseconds = 8_000;

/** A run goes on this long after its faults, so that every node learns what was decided. */
const SETTLE_MS: Milliseconds = 2_000;

/**
 * How long a run goes on without faults if it checks that the group recovers. That takes long, so only a share of the
 * runs, `CALM_SHARE`, do.
 */
const CALM_MS: Milliseconds = 9_000;
const CALM_SHARE = 0.25;

/** Clients start no commands for this long before the end, so that the last ones get their answers. */
const DRAIN_MS: Milliseconds = 6_000;

/** Each run draws its shares of lost and of late messages, up to these. */
const MAX_LOSS_SHARE = 0.3;
const MAX_LATE_SHARE = 0.3;

/**
 * The group size for a seed. Most runs have three nodes: in small groups, more goes wrong at the same time, and they're
 * easier to read.
 */
const sizeOf = (seed: number) => (seed % 3 === 0 ? 5 : 3);

const CHECK_EVERY_MS: Milliseconds = 100;

export interface ProjectRun {
  /** Null if no rule was broken. */
  readonly broken: (BrokenRule & { readonly rule: string }) | null;
  /** Whether it lasted long enough to check that the group recovers. */
  readonly checksRecovery: boolean;
  readonly facts: readonly RaftFact[];
  readonly group: SimulatedGroup;
  readonly nameOf: (id: NodeId) => string;
}

export interface PlayOptions {
  /** Mixed into the seed. With another secret, the same seeds give other runs. */
  readonly secret?: string;
  /** Extra faults at single messages, on top of the random ones. */
  readonly changes?: readonly MessageAction[];
  readonly lineNow?: GroupOptions['lineNow'];
}

/** @throws whatever the code throws */
export function play(step: ProjectStep, raft: Raft, seed: number, options: PlayOptions = {}): ProjectRun {
  const { secret = '', changes = [], lineNow = () => null } = options;
  const random = new Random(`${secret}/${seed}`);
  const severity = random.fork('mood');
  const [lossDraw, lateDraw, diceDraw, calmDraw] = [
    severity.next(),
    severity.next(),
    severity.next(),
    severity.next(),
  ] as const;
  // Code that does nothing only fails where it has to recover. So the first run always checks recovery, however few
  // runs there are.
  const mustRecover = seed === 0;
  const facts: RaftFact[] = [];
  let broken: ProjectRun['broken'] = null;
  let sent = 0;
  const nameOf = (id: NodeId) => NAMES[group.ids.indexOf(id)]!;

  const record: RecordFact = (id, action, line = null) => {
    if (broken !== null) return;
    // A spread would take a tenth of a run's time, because actions have so many shapes.
    const fact: RaftFact = Object.assign({ id, line, at: group.time.now() }, action);
    facts.push(fact);
    storm.observe(fact);
    for (const [rule, check] of checks) {
      const found = check(fact);
      if (found) return void (broken = { ...found, rule });
    }
  };

  const group: SimulatedGroup = new SimulatedGroup({
    size: sizeOf(seed),
    random: random.fork('group'),
    raft,
    changes,
    record,
    loss: MAX_LOSS_SHARE * lossDraw ** 2,
    late: MAX_LATE_SHARE * lateDraw ** 2,
    diceSides: diceDraw < 0.5 ? 6 : 2 ** 32,
    lineNow,
    onStart: (node) => clients?.begin(node),
  });
  const clients = step.hasClients ? new Clients(group, random.fork('clients')) : null;
  const checks = Object.entries(step.rules).map(([name, rule]) => [name, rule({ nodes: group.ids, nameOf })] as const);
  const storm = stormOver(group, clients, step.faults, STORM_MS, random.fork('storm'), mustRecover);
  const checksRecovery = mustRecover || (calmDraw < CALM_SHARE && storm.hasLongLogs !== true);
  group.start();

  const isOver = () => broken !== null;
  const runUntil = (end: Milliseconds) => {
    while (!isOver() && group.time.now() < end) group.time.runFor(CHECK_EVERY_MS);
  };
  const [first] = group.ids as [NodeId];
  runUntil(STORM_MS);
  if (storm.isPermanent) {
    runUntil(STORM_MS + CALM_MS);
    if (group.isCalm) record(first, { kind: 'end', messages: 0 });
    return { broken, facts, group, nameOf, checksRecovery: group.isCalm };
  }
  group.heal();
  if (checksRecovery) record(first, { kind: 'calm' });
  const sentBeforeCalm = group.messages.length;
  runUntil(STORM_MS + (checksRecovery ? CALM_MS - DRAIN_MS : 0));
  if (clients) clients.areDone = true;
  runUntil(STORM_MS + (checksRecovery ? CALM_MS : SETTLE_MS));
  sent = group.messages.length - sentBeforeCalm;
  record(first, { kind: 'end', messages: sent });
  return { broken, facts, group, nameOf, checksRecovery };
}

/** Whether `later` plays the same runs as `step`, and only has more rules. */
export const onlyAddsRules = (step: ProjectStep, later: ProjectStep): boolean =>
  later.hasClients === step.hasClients &&
  later.faults.join() === step.faults.join() &&
  Object.entries(step.rules).every(([name, rule]) => later.rules[name] === rule);

/** Whether a run would also have gone well in a step that only adds rules. That's much faster than playing it again. */
export function passesAlso({ broken, facts, group, nameOf }: ProjectRun, later: ProjectStep): boolean {
  const checks = Object.values(later.rules).map((rule) => rule({ nodes: group.ids, nameOf }));
  return broken === null && facts.every((fact) => checks.every((check) => check(fact) === null));
}
