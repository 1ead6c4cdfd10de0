import type { TraceEvent } from '#src/trace/event.ts';
import type { NodeId } from '#src/vocabulary.ts';
import type { TeacherLessonView } from '../session/snapshots.ts';
import { linkKey } from '../views/mesh/drawn.ts';
import type { LinkDirection } from './network-steps.ts';

/** The picture, the diagram below it and the panel all share the selection. */
export class StageState {
  readonly selection = new Selection();
  /** The `linkKey` that is hovered or focused in a list. */
  pointed = $state<string | null>(null);
  event = $state.raw<TraceEvent | null>(null);
  /** A second event to show, because it contradicts the selected one. */
  second = $state.raw<TraceEvent | null>(null);

  select(event: TraceEvent | null): void {
    [this.event, this.second] = [event, null];
  }

  showInTime(events: readonly TraceEvent[]): void {
    [this.event, this.second] = [events[0] ?? null, events[1] ?? null];
  }

  clear(): void {
    this.selection.clear();
    this.select(null);
    this.pointed = null;
  }
}

/** It covers the class until the teacher hides it. Each phase shows it again. */
export class Cover {
  #aside = $state<string | null>(null);
  readonly #lesson: () => TeacherLessonView | null;
  readonly #phase = $derived.by(() => {
    const lesson = this.#lesson();
    return lesson && `${lesson.round} ${lesson.phase}`;
  });
  readonly what = $derived.by(() => {
    const lesson = this.#lesson();
    if (lesson?.phase === 'ask' || lesson?.phase === 'answers') return 'question';
    return lesson?.phase === 'result' ? 'result' : null;
  });
  readonly isShown = $derived(this.what !== null && this.#aside !== this.#phase);

  constructor(lesson: () => TeacherLessonView | null) {
    this.#lesson = lesson;
  }

  show(isShown: boolean): void {
    this.#aside = isShown ? null : this.#phase;
  }
}

export type Selected =
  | { readonly kind: 'nothing' }
  /** Where only one can be used, it's the first. */
  | { readonly kind: 'nodes'; readonly ids: readonly NodeId[] }
  /** A link, and the direction that's being edited. */
  | { readonly kind: 'link'; readonly way: LinkDirection }
  /** A row or a column of the table of links. */
  | { readonly kind: 'ways'; readonly title: string; readonly ways: readonly LinkDirection[] };

const NOTHING: Selected = { kind: 'nothing' };

export class Selection {
  now = $state.raw<Selected>(NOTHING);

  readonly nodes = $derived(this.now.kind === 'nodes' ? this.now.ids : []);
  readonly way = $derived(this.now.kind === 'link' ? this.now.way : null);
  readonly ways = $derived<readonly LinkDirection[]>(
    this.now.kind === 'ways' ? this.now.ways : this.now.kind === 'link' ? [this.now.way] : [],
  );
  readonly linkKeys = $derived(
    new Set(this.ways.map(({ from, to }) => (from < to ? linkKey(from, to) : linkKey(to, from)))),
  );

  clear(): void {
    this.now = NOTHING;
  }

  /** With `more`, adds the node to the selection or removes it. */
  node(id: NodeId, more = false): void {
    const was = this.nodes;
    const rest = was.filter((other) => other !== id);
    if (more) this.#nodes(rest.length < was.length ? rest : [...was, id]);
    else this.#nodes(was.length === 1 && rest.length === 0 ? [] : [id]);
  }

  link(way: LinkDirection): void {
    this.now = { kind: 'link', way };
  }

  many(title: string, ways: readonly LinkDirection[]): void {
    this.now = { kind: 'ways', title, ways };
  }

  keep(present: ReadonlySet<string>): void {
    const { now } = this;
    const gone = (id: string): boolean => !present.has(id);
    if (now.kind === 'nodes' && now.ids.some(gone)) this.#nodes(now.ids.filter((id) => !gone(id)));
    else if (this.ways.some(({ from, to }) => gone(from) || gone(to))) this.clear();
  }

  #nodes(ids: readonly NodeId[]): void {
    this.now = ids.length === 0 ? NOTHING : { kind: 'nodes', ids };
  }
}
