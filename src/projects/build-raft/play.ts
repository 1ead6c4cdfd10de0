import type { Raft } from '../../services/raft/contract.ts';
import { Random } from '../../runtime/random.ts';
import type { MessageAction } from '../../labs/action.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import { Clients } from './client.ts';
import type { Fact, Tell } from './facts.ts';
import { type GroupOptions, SimulatedGroup } from './group.ts';
import type { Broken } from './rules.ts';
import type { Step } from './steps.ts';
import { stormOver } from './storm.ts';

/** One run of a step: some seconds of trouble, and what the rules say about it. */

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva'];

const STORM_MS: Milliseconds = 8_000;

/** So that everybody hears what was decided before. */
const SETTLE_MS: Milliseconds = 2_000;

/** It takes long to see whether all recovers, so every fourth run waits for it. */
const CALM_MS: Milliseconds = 9_000;
const CALM_SHARE = 0.25;

/** Then the last commands have time for their answers. */
const LAST_MS: Milliseconds = 6_000;

/** Some networks are good, and some are terrible. */
const MAX_LOSS_SHARE = 0.3;
const MAX_LATE_SHARE = 0.3;

/** In small groups, more goes wrong at the same time, and they're easier to read. */
const sizeOf = (seed: number) => (seed % 3 === 0 ? 5 : 3);

const LOOK_EVERY_MS: Milliseconds = 100;

export interface Run {
  /** Null if no rule was broken. */
  readonly broken: (Broken & { readonly rule: string }) | null;
  /** Whether it lasted long enough to see that all recovers. */
  readonly waited: boolean;
  readonly facts: readonly Fact[];
  readonly group: SimulatedGroup;
  readonly nameOf: (id: NodeId) => string;
}

export interface PlayOptions {
  /** With another one, the same seeds give other runs. */
  readonly secret?: string;
  /** Faults at single messages, in addition. */
  readonly changes?: readonly MessageAction[];
  readonly lineNow?: GroupOptions['lineNow'];
}

/** @throws whatever the code throws */
export function play(step: Step, raft: Raft, seed: number, options: PlayOptions = {}): Run {
  const { secret = '', changes = [], lineNow = () => null } = options;
  const random = new Random(`${secret}/${seed}`);
  const mood = random.fork('mood');
  const [lossMood, lateMood, diceMood, calmMood] = [mood.next(), mood.next(), mood.next(), mood.next()] as const;
  // Code that does nothing only fails where it has to recover. So however few runs there are, the first one waits.
  const mustRecover = seed === 0;
  const facts: Fact[] = [];
  let broken: Run['broken'] = null;
  let sent = 0;
  const nameOf = (id: NodeId) => NAMES[group.ids.indexOf(id)]!;

  const tell: Tell = (id, deed, line = null) => {
    if (broken !== null) return;
    const fact: Fact = { ...deed, id, line, at: group.time.now() };
    facts.push(fact);
    storm.see(fact);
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
    tell,
    loss: MAX_LOSS_SHARE * lossMood ** 2,
    late: MAX_LATE_SHARE * lateMood ** 2,
    sides: diceMood < 0.5 ? 6 : 2 ** 32,
    lineNow,
    started: (seat) => clients?.begin(seat),
  });
  const clients = step.hasClients ? new Clients(group, random.fork('clients')) : null;
  const checks = Object.entries(step.rules).map(([name, rule]) => [name, rule({ nodes: group.ids, nameOf })] as const);
  const storm = stormOver(group, clients, step.troubles, STORM_MS, random.fork('storm'), mustRecover);
  const waits = mustRecover || (calmMood < CALM_SHARE && storm.hasLongLogs !== true);
  group.start();

  const isOver = () => broken !== null;
  const runUntil = (end: Milliseconds) => {
    while (!isOver() && group.time.now() < end) group.time.runFor(LOOK_EVERY_MS);
  };
  const [first] = group.ids as [NodeId];
  runUntil(STORM_MS);
  if (storm.lasts) {
    runUntil(STORM_MS + CALM_MS);
    if (group.isCalm) tell(first, { kind: 'end', messages: 0 });
    return { broken, facts, group, nameOf, waited: group.isCalm };
  }
  group.heal();
  if (waits) tell(first, { kind: 'calm' });
  const begun = group.letters.length;
  runUntil(STORM_MS + (waits ? CALM_MS - LAST_MS : 0));
  if (clients) clients.areDone = true;
  runUntil(STORM_MS + (waits ? CALM_MS : SETTLE_MS));
  sent = group.letters.length - begun;
  tell(first, { kind: 'end', messages: sent });
  return { broken, facts, group, nameOf, waited: waits };
}

/** Whether `later` plays the same runs as `step`, and only has more rules. */
export const onlyAddsRules = (step: Step, later: Step): boolean =>
  later.hasClients === step.hasClients &&
  later.troubles.join() === step.troubles.join() &&
  Object.entries(step.rules).every(([name, rule]) => later.rules[name] === rule);

/** Whether a run would also have gone well in a step that only adds rules. That's much faster than playing it again. */
export function passesAlso({ broken, facts, group, nameOf }: Run, later: Step): boolean {
  const checks = Object.values(later.rules).map((rule) => rule({ nodes: group.ids, nameOf }));
  return broken === null && facts.every((fact) => checks.every((check) => check(fact) === null));
}
