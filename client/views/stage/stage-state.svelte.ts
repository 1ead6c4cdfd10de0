import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import { linkKey } from '../mesh/drawn-parts.ts';

export interface LinkDirection {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The picture, the diagram below it and the panel all share the selection. */
export class StageState {
  readonly selection = new Selection();
  /** The `linkKey` that is hovered or focused in a list. */
  hoveredLink = $state<string | null>(null);
  event = $state.raw<TraceEvent | null>(null);
  /** A second event to show, because it contradicts the selected one. */
  secondEvent = $state.raw<TraceEvent | null>(null);

  select(event: TraceEvent | null): void {
    [this.event, this.secondEvent] = [event, null];
  }

  showInTime(events: readonly TraceEvent[]): void {
    [this.event, this.secondEvent] = [events[0] ?? null, events[1] ?? null];
  }

  clear(): void {
    this.selection.clear();
    this.select(null);
    this.hoveredLink = null;
  }
}

/** Up to this many players, the class can follow their messages in the mesh. More get a card for each team. */
const MAX_PLAYERS_IN_MESH = 12;

/**
 * A lab's question, teams or result, or a plan's first or last slide. It covers the class until the teacher hides it.
 * Each new phase shows it again.
 */
export class Cover {
  #hiddenInPhase = $state<string | null>(null);
  #closerLook = $state<{ readonly step: string; readonly at: CloserLook } | null>(null);
  readonly #lesson: () => TeacherLessonView | null;
  readonly #planSlide: () => string | null;
  readonly #phase = $derived.by(() => {
    const lesson = this.#lesson();
    return lesson ? `${lesson.round} ${lesson.phase}` : this.#planSlide();
  });
  readonly #step = $derived.by(() => `${this.#phase} ${this.#lesson()?.unfolding?.index}`);
  readonly content = $derived.by(() => {
    const lesson = this.#lesson();
    if (lesson === null) return this.#phase === null ? null : 'plan';
    if (lesson.phase !== 'play') return lesson.phase === 'result' ? 'result' : 'question';
    return lesson.players.length > 1 && lesson.players.flat().length > MAX_PLAYERS_IN_MESH ? 'teams' : null;
  });
  /** The teacher has asked for the class, with its timeline. */
  readonly isHidden = $derived(this.#phase !== null && this.#hiddenInPhase === this.#phase);
  readonly isShown = $derived(this.content !== null && !this.isHidden);
  /** What replaces the result's current step, until it goes to another one. */
  readonly closerLook = $derived(this.#closerLook?.step === this.#step ? this.#closerLook.at : null);

  /** @param planSlide names the slide of a plan that is about to begin, or is over; null if there is none */
  constructor(lesson: () => TeacherLessonView | null, planSlide: () => string | null = () => null) {
    this.#lesson = lesson;
    this.#planSlide = planSlide;
  }

  show(isShown: boolean): void {
    this.#hiddenInPhase = isShown ? null : this.#phase;
  }

  lookCloser(at: CloserLook | null): void {
    this.#closerLook = at && { step: this.#step, at };
    this.show(true);
  }
}

type CloserLook = 'details' | 'what if';

export type Selected =
  | { readonly kind: 'nothing' }
  /** Views that can only show one node use the first. */
  | { readonly kind: 'nodes'; readonly ids: readonly NodeId[] }
  /** A link, and the direction that's being edited. */
  | { readonly kind: 'link'; readonly direction: LinkDirection }
  /** A row or a column of the table of links. */
  | { readonly kind: 'ways'; readonly title: string; readonly directions: readonly LinkDirection[] };

const NOTHING: Selected = { kind: 'nothing' };

export class Selection {
  current = $state.raw<Selected>(NOTHING);

  readonly nodes = $derived(this.current.kind === 'nodes' ? this.current.ids : []);
  readonly direction = $derived(this.current.kind === 'link' ? this.current.direction : null);
  readonly directions = $derived<readonly LinkDirection[]>(
    this.current.kind === 'ways'
      ? this.current.directions
      : this.current.kind === 'link'
        ? [this.current.direction]
        : [],
  );
  readonly linkKeys = $derived(
    new Set(this.directions.map(({ from, to }) => (from < to ? linkKey(from, to) : linkKey(to, from)))),
  );

  clear(): void {
    this.current = NOTHING;
  }

  /** With `extend`, adds the node to the selection or removes it. */
  selectNode(id: NodeId, extend = false): void {
    const before = this.nodes;
    const rest = before.filter((other) => other !== id);
    if (extend) this.#setNodes(rest.length < before.length ? rest : [...before, id]);
    else this.#setNodes(before.length === 1 && rest.length === 0 ? [] : [id]);
  }

  selectLink(direction: LinkDirection): void {
    this.current = { kind: 'link', direction };
  }

  selectDirections(title: string, directions: readonly LinkDirection[]): void {
    this.current = { kind: 'ways', title, directions };
  }

  keepOnly(present: ReadonlySet<string>): void {
    const { current } = this;
    const hasLeft = (id: string): boolean => !present.has(id);
    if (current.kind === 'nodes' && current.ids.some(hasLeft)) this.#setNodes(current.ids.filter((id) => !hasLeft(id)));
    else if (this.directions.some(({ from, to }) => hasLeft(from) || hasLeft(to))) this.clear();
  }

  #setNodes(ids: readonly NodeId[]): void {
    this.current = ids.length === 0 ? NOTHING : { kind: 'nodes', ids };
  }
}
