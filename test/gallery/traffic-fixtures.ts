import type { SpaceTimeNode } from '#client/views/spacetime/picture.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { Lesson, LESSON_BEGAN_AT } from '../support/traces/lesson-trace.ts';
import { namedNodes, traceIndexOf } from './spacetime-fixtures.ts';

export interface TrafficFixture {
  readonly traceIndex: TraceIndex;
  readonly nodes: readonly SpaceTimeNode[];
  readonly now: number;
  /** Live, nodes also report how much waits in their queues. */
  readonly live: boolean;
}

/** Some talk, during which one link becomes slow. */
function slowLink(live: boolean): TrafficFixture {
  const lesson = new Lesson({ nodes: 8, seed: 'traffic', saidPerSecond: 3, degree: 6 });
  const [a, b] = lesson.cluster.members;
  lesson.talk(25_000);
  lesson.order('teacher slows a link', [{ from: a!.id, to: b!.id, latencyMs: 300, jitterMs: 60 }]);
  const trace = lesson.talk(20_000).trace();
  const now = trace.events.at(-1)!.at;
  return { traceIndex: traceIndexOf(trace), nodes: namedNodes(trace), now, live };
}

export const TRAFFICS: ReadonlyMap<string, () => TrafficFixture> = new Map([
  ['empty', () => ({ traceIndex: new TraceIndex(), nodes: [], now: LESSON_BEGAN_AT, live: true })],
  ['slow-link', () => slowLink(true)],
  ['replay', () => slowLink(false)],
]);
