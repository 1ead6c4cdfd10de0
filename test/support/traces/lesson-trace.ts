import { flood, type Flood } from '../simulated/flood.ts';
import { type LinkRule, partition } from '#src/node/network/link-rule.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { Random } from '#src/node/runtime/random.ts';
import { timeSync } from '#src/protocols/timesync/time-sync.ts';
import type { ActiveFaults, TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** 2026-03-02 10:42:07 UTC: virtual time begins at 0, and no lesson was held in 1970. */
export const LESSON_BEGAN_AT: Milliseconds = Date.UTC(2026, 2, 2, 10, 42, 7);

export interface LessonTrace {
  /** In the order in which they happened. */
  readonly events: readonly TraceEvent[];
  readonly nodes: readonly NodeId[];
}

export interface LessonOptions {
  readonly nodes: number;
  readonly seed: string;
  /** Broadcasts per second, from all nodes together. */
  readonly saidPerSecond: number;
  readonly delay?: { readonly leastMs: Milliseconds; readonly mostMs: Milliseconds };
  /** Roughly the links per node; by default every two nodes are linked. */
  readonly degree?: number;
  /** Whether clock sync runs. */
  readonly background?: boolean;
}

/** Broadcasts in a cluster, whose trace pictures are drawn from. The same seed gives the same picture. */
export class Lesson {
  readonly cluster: Cluster<Flood>;
  readonly #events: TraceEvent[] = [];
  readonly #chance: Random;
  readonly #options: LessonOptions;
  #version = 0;
  #said = 0;

  constructor(options: LessonOptions) {
    this.#options = options;
    const { nodes, seed, degree = nodes, background = true, delay = { leastMs: 20, mostMs: 90 } } = options;
    this.#chance = new Random(`${seed} lesson`);
    const weather = this.#chance.fork('delay');
    this.cluster = new Cluster({
      nodes,
      seed,
      delay: () => delay.leastMs + weather.next() * (delay.mostMs - delay.leastMs),
      maxWriteMs: 20,
      protocols: (node) => {
        if (background) node.add(timeSync);
        return node.add(flood);
      },
      trace: (event) => this.#events.push(onThatDay(event)),
    });
    for (let b = 1; b < nodes; b++)
      for (let a = Math.max(0, b - Math.ceil(degree / 2)); a < b; a++) this.cluster.link(a, b);
  }

  /** Lets time pass while nodes broadcast. */
  talk(ms: Milliseconds): this {
    const { time, members } = this.cluster;
    const end = time.now() + ms;
    for (;;) {
      const gap = (1_000 / this.#options.saidPerSecond) * (0.5 + this.#chance.next());
      if (time.now() + gap > end) break;
      time.runFor(gap);
      const speaker = members[this.#chance.below(members.length)]!;
      if (speaker.isRunning) speaker.protocols.broadcast(`news ${++this.#said}`);
    }
    time.runUntil(end);
    return this;
  }

  /** Applies link rules and tells all nodes, as a teacher does. */
  order(title: string, rules: readonly LinkRule[]): this {
    this.#version += 1;
    this.cluster.setRules(rules);
    for (const { node, id, isRunning } of this.cluster.members) {
      const links = rules
        .filter(({ from }) => from === id)
        .map(({ from: _, to, ...rule }) => ({ to, rule }) as ActiveFaults['links'][number]);
      if (isRunning) node.recordOrder({ title, version: this.#version, under: { links, node: {} } });
    }
    return this;
  }

  trace(): LessonTrace {
    return { events: this.#events, nodes: this.cluster.members.map(({ id }) => id) };
  }
}

/** Moves an event from virtual time to the day of the lesson. */
export function onThatDay(event: TraceEvent): TraceEvent {
  return { ...event, at: event.at + LESSON_BEGAN_AT, wallClockMs: event.wallClockMs + LESSON_BEGAN_AT };
}

/**
 * Eight nodes and everything that a diagram has to show: a 5 | 3 split by black holes, links that duplicate or
 * lose messages, a pause, a crash and a restart, and a wall clock that jumps.
 */
export function splitLesson(): LessonTrace {
  const lesson = new Lesson({ nodes: 8, seed: 'split', saidPerSecond: 3, degree: 6 });
  const { members } = lesson.cluster;
  const ids = members.map(({ id }) => id);
  const flaky: LinkRule[] = [
    { from: ids[0]!, to: ids[1]!, duplicate: 0.6 },
    { from: ids[2]!, to: ids[3]!, loss: 0.5 },
  ];
  lesson.talk(2_000).order('teacher makes 2 links flaky', flaky).talk(2_500);
  members[4]!.pause();
  lesson
    .talk(1_200)
    .order('teacher splits 5 | 3', [...flaky, ...partition([ids.slice(0, 5), ids.slice(5)], 'blackhole')])
    .talk(900);
  members[4]!.resume();
  lesson.talk(700);
  members[6]!.crash();
  members[5]!.wallClock.setOffset(5_000);
  lesson.talk(1_500);
  lesson.cluster.restart(6, true);
  lesson.talk(1_200);
  return lesson.order('teacher heals all', []).talk(1_500).trace();
}

/** Two spells of talk with silence between them: no protocol here sends by itself. */
export function quietLesson(): LessonTrace {
  const lesson = new Lesson({ nodes: 4, seed: 'quiet', saidPerSecond: 4, background: false }).talk(2_000);
  lesson.cluster.time.runFor(31_000);
  return lesson.talk(2_000).trace();
}

/** A full class at its busiest. */
export function crowdedLesson(events = 12_000): LessonTrace {
  const lesson = new Lesson({ nodes: 30, seed: 'crowd', saidPerSecond: 6, degree: 6 });
  for (let told = 0; told < events; told = lesson.trace().events.length) lesson.talk(500);
  return lesson.trace();
}
