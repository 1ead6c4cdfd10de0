import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';

export interface LinkDirection {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * What is selected on the stage, the main area of a page that shows the whole class. The picture of the nodes, the
 * space-time diagram below it and the side panel all share this state.
 */
export class StageState {
  readonly selection = new Selection();
  selectedEvent = $state.raw<TraceEvent | null>(null);

  selectEvent(event: TraceEvent | null): void {
    this.selectedEvent = event;
  }

  clear(): void {
    this.selection.clear();
    this.selectEvent(null);
  }
}

/**
 * Decides what covers the picture of the class on the projector: a lab's question, teams or result, or the first or
 * last slide of the teacher's lesson plan. The teacher can hide the cover. A lab's round has phases (the question, its
 * answers, 'play' and 'result'), and each new phase shows the cover again.
 */
export class Cover {
  #hiddenInPhase = $state<string | null>(null);
  #detour = $state<{ readonly stepKey: string; readonly view: Detour } | null>(null);
  readonly #activity: () => TeacherActivityView | null;
  readonly #planSlide: () => string | null;
  /** Changes with each round and phase of the open lab or question, a class lab's step, or a briefing's or plan's slide. */
  readonly #phaseKey = $derived.by(() => {
    const activity = this.#activity();
    const classStep = activity?.classRound && activity.steps.findIndex(({ isDone }) => !isDone);
    const briefing = JSON.stringify(activity?.briefingSlide?.says);
    return activity ? `${activity.round} ${activity.phase} ${classStep} ${briefing}` : this.#planSlide();
  });
  /** A result is explained in steps, which `unfolding.index` counts. This key changes with each step, too. */
  readonly #stepKey = $derived.by(() => `${this.#phaseKey} ${this.#activity()?.unfolding?.index}`);
  readonly content = $derived.by(() => {
    const activity = this.#activity();
    if (activity === null) return this.#phaseKey === null ? null : 'plan';
    if (activity.phase !== 'play') return activity.phase === 'result' ? 'result' : 'question';
    // A recorded run of the simulator has no pictures.
    return activity.setupPicture ? 'teams' : null;
  });
  /** Whether the teacher has hidden the cover in this phase, to see the class and its space-time diagram. */
  readonly isHidden = $derived(this.#phaseKey !== null && this.#hiddenInPhase === this.#phaseKey);
  readonly isShown = $derived(this.content !== null && !this.isHidden);
  /** The view that the teacher has opened instead of the result's current step. The next step closes it. */
  readonly detour = $derived(this.#detour?.stepKey === this.#stepKey ? this.#detour.view : null);

  /** @param planSlide returns a key for the lesson plan's opening or closing slide, or null if neither is due */
  constructor(activity: () => TeacherActivityView | null, planSlide: () => string | null = () => null) {
    this.#activity = activity;
    this.#planSlide = planSlide;
  }

  setShown(isShown: boolean): void {
    this.#hiddenInPhase = isShown ? null : this.#phaseKey;
  }

  /** Null goes back to the result's current step. */
  openDetour(view: Detour | null): void {
    this.#detour = view && { stepKey: this.#stepKey, view };
    this.setShown(true);
  }
}

/** A result's details, or ‘What if?’, which repeats the round with one message changed. */
type Detour = 'details' | 'what if';

export type SelectionTarget =
  | { readonly kind: 'nothing' }
  /** Views that can only show one node use the first. */
  | { readonly kind: 'nodes'; readonly ids: readonly NodeId[] }
  /** A link, and the direction that's being edited. */
  | { readonly kind: 'link'; readonly direction: LinkDirection };

const NOTHING: SelectionTarget = { kind: 'nothing' };

export class Selection {
  current = $state.raw<SelectionTarget>(NOTHING);

  readonly nodes = $derived(this.current.kind === 'nodes' ? this.current.ids : []);
  /** Two nodes stand for their link, too, because a lab's picture doesn't draw every link. */
  readonly direction = $derived.by((): LinkDirection | null => {
    if (this.current.kind === 'link') return this.current.direction;
    return this.nodes.length === 2 ? { from: this.nodes[0]!, to: this.nodes[1]! } : null;
  });

  clear(): void {
    this.current = NOTHING;
  }

  /** Selects only this node, or none if it was the only one. With `extend`, adds it to the selection or removes it. */
  selectNode(id: NodeId, extend = false): void {
    const selectedIds = this.nodes;
    const otherIds = selectedIds.filter((other) => other !== id);
    if (extend) this.#setNodes(otherIds.length < selectedIds.length ? otherIds : [...selectedIds, id]);
    else this.#setNodes(selectedIds.length === 1 && otherIds.length === 0 ? [] : [id]);
  }

  selectLink(direction: LinkDirection): void {
    this.current = { kind: 'link', direction };
  }

  /** Deselects the nodes that have left. A link is deselected if one of its ends has left. */
  keepOnly(presentIds: ReadonlySet<string>): void {
    const { current } = this;
    const hasLeft = (id: string): boolean => !presentIds.has(id);
    if (current.kind === 'nodes' && current.ids.some(hasLeft)) this.#setNodes(current.ids.filter((id) => !hasLeft(id)));
    else if (current.kind === 'link' && Object.values(current.direction).some(hasLeft)) this.clear();
  }

  #setNodes(ids: readonly NodeId[]): void {
    this.current = ids.length === 0 ? NOTHING : { kind: 'nodes', ids };
  }
}
