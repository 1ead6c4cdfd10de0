import type { SpaceTimeNode } from '#client/views/spacetime/picture.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { crowdedLesson, quietLesson, splitLesson, type LessonTrace } from '../support/traces/lesson-trace.ts';
import { ANIMALS } from './names.ts';

export interface SpaceTimeFixture {
  readonly traceIndex: TraceIndex;
  readonly nodes: readonly SpaceTimeNode[];
  readonly selected: TraceEvent | null;
  /** False for a strip under a mesh, true for a whole page. */
  readonly tall: boolean;
}

export function traceIndexOf({ events }: Pick<LessonTrace, 'events'>): TraceIndex {
  const traceIndex = new TraceIndex();
  for (const event of events) traceIndex.add(event);
  return traceIndex;
}

export function namedNodes({ nodes }: Pick<LessonTrace, 'nodes'>): SpaceTimeNode[] {
  return nodes.map((id, i) => ({
    id,
    name: ANIMALS[i] ?? `Node ${i}`,
    ...(nodes.length <= 8 && { color: i < 5 ? 'var(--hue-blue)' : 'var(--hue-amber)' }),
  }));
}

function fixture(
  lesson: LessonTrace,
  { pick, tall = false }: { pick?: (event: TraceEvent) => boolean; tall?: boolean } = {},
): SpaceTimeFixture {
  const selected = (pick && lesson.events.find(pick)) ?? null;
  return { traceIndex: traceIndexOf(lesson), nodes: namedNodes(lesson), selected, tall };
}

const EMPTY: LessonTrace = { events: [], nodes: [] };

/** Late in the split, so its past is on both sides. */
const lateReceipt = (event: TraceEvent): boolean =>
  event.type === 'receive' && event.protocol === 'flood' && event.monotonic > 9_000;

export const SPACE_TIMES: ReadonlyMap<string, () => SpaceTimeFixture> = new Map([
  ['empty', () => fixture(EMPTY)],
  ['split', () => fixture(splitLesson())],
  ['split-tall', () => fixture(splitLesson(), { tall: true })],
  ['selected', () => fixture(splitLesson(), { pick: lateReceipt })],
  ['quiet', () => fixture(quietLesson())],
  ['crowd', () => fixture(crowdedLesson(), { tall: true })],
  ['crowd-strip', () => fixture(crowdedLesson())],
]);
