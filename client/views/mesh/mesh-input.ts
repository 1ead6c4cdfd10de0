import { pointOn } from '../../ui/dom/zoom.ts';
import { distance, type Box, type Point } from './layout/geometry.ts';
import type { MeshStage } from './mesh-stage.svelte.ts';

/** A press that moves less than this is a click. */
const CLICK_PX = 5;
/** Points closer to each other than this add nothing to a line. */
const MIN_STEP_PX = 3;

export interface MeshInputActions {
  /** The pointer draws a line instead of selecting and dragging. */
  readonly drawing: boolean;
  /** @param extendsSelection add the node to the selection */
  readonly onnode: (id: string, extendsSelection: boolean) => void;
  readonly onlink: (key: string) => void;
  readonly onnothing: () => void;
  /** Called while a line is drawn, and once more when it's done or cancelled. */
  readonly onstroke: (stroke: readonly Point[], places: ReadonlyMap<string, Point>, box: Box, done: boolean) => void;
  /** Gets keys before the picture does. True if the key did something. */
  readonly onnodekey: (key: string, id: string) => boolean;
}

const ARROWS: ReadonlyMap<string, Point> = new Map([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);

type Press =
  | { readonly on: 'node'; readonly id: string; readonly at: Point; moved: boolean }
  | { readonly on: 'else'; readonly at: Point }
  | { readonly on: 'stroke'; points: Point[] };

/** Turns pointer and key events in the picture of the class into clicks, drags and strokes. */
export class MeshInput {
  hoveredLink: string | null = null;
  #stage: MeshStage;
  #actions: () => MeshInputActions;
  #press: Press | null = null;

  constructor(stage: MeshStage, actions: () => MeshInputActions) {
    this.#stage = stage;
    this.#actions = actions;
  }

  get busy(): boolean {
    return this.#press !== null;
  }

  down(event: PointerEvent): void {
    if (event.button !== 0) return;
    const at = pointOf(event);
    const id = this.#stage.nodeAt(at);
    if (this.#actions().drawing) this.#press = { on: 'stroke', points: [at] };
    else if (id !== null) this.#press = { on: 'node', id, at, moved: false };
    else this.#press = { on: 'else', at };
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
  }

  move(event: PointerEvent): void {
    const at = pointOf(event);
    const press = this.#press;
    if (press === null) {
      this.hoveredLink = this.#stage.nodeAt(at) === null ? this.#stage.linkAt(at) : null;
    } else if (press.on === 'stroke') {
      if (distance(at, press.points.at(-1)!) < MIN_STEP_PX) return;
      press.points = [...press.points, at];
      this.#emitStroke(press.points, false);
    } else if (press.on === 'node') {
      if (!press.moved && distance(at, press.at) < CLICK_PX) return;
      press.moved = true;
      this.#stage.drag(press.id, at);
    }
  }

  up(event: PointerEvent): void {
    const press = this.#press;
    this.#press = null;
    if (press === null) return;
    const actions = this.#actions();
    if (press.on === 'stroke') this.#emitStroke([...press.points, pointOf(event)], true);
    else if (press.on === 'node') {
      if (!press.moved) actions.onnode(press.id, event.shiftKey);
    } else {
      const key = this.#stage.linkAt(press.at);
      if (key === null) actions.onnothing();
      else actions.onlink(key);
    }
  }

  cancel(): void {
    if (this.#press?.on === 'stroke') this.#emitStroke([], true);
    this.#press = null;
  }

  doubleClick(event: MouseEvent): void {
    const id = this.#stage.nodeAt(pointOf(event));
    if (id !== null) this.#stage.release(id);
  }

  /** A node was activated without a pointer, by a screen reader for example. */
  press(id: string): void {
    const { onnodekey, onnode } = this.#actions();
    if (!onnodekey(' ', id)) onnode(id, false);
  }

  key(event: KeyboardEvent, id: string): boolean {
    if (event.ctrlKey || event.metaKey || event.altKey) return false;
    const { onnodekey, onnode } = this.#actions();
    if (onnodekey(event.key, id)) return true;
    const direction = ARROWS.get(event.key);
    if (direction !== undefined) {
      const next = this.#stage.neighbour(id, direction);
      const svg = (event.currentTarget as Element).closest('svg');
      if (next !== null) svg?.querySelector<SVGElement>(`[data-node="${next}"]`)?.focus();
      return true;
    }
    if (event.key === 'Enter' || event.key === ' ') onnode(id, event.shiftKey);
    else if (event.key === 'Home') this.#stage.release(id);
    else return false;
    return true;
  }

  #emitStroke(points: readonly Point[], done: boolean): void {
    this.#actions().onstroke(points, this.#stage.places, this.#stage.box, done);
  }
}

/** The picture isn't scaled within its SVG, so both have the same coordinates. */
const pointOf = (event: MouseEvent): Point => pointOn(event.currentTarget as Element, event);
