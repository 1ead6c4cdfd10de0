import { pointOn } from '../../ui/dom/zoom.ts';
import { distance, type Box, type Point } from './layout/geometry.ts';
import type { MeshLayout } from './mesh-layout.svelte.ts';

/** A press that moves less than this is a click. */
const MIN_DRAG_PX = 5;
/** Points closer to each other than this add nothing to a line. */
const MIN_STEP_PX = 3;

/** How a page responds to input in its picture of the class's nodes and links. */
export interface MeshInputActions {
  /** Whether the pointer draws a line (a stroke) to split the class, instead of selecting and dragging. */
  readonly isDrawing: boolean;
  /** `onnode`, `onlink` and `onbackground` report clicks. */
  readonly onnode: (id: string, extendsSelection: boolean) => void;
  readonly onlink: (key: string) => void;
  readonly onbackground: () => void;
  /** Called while a line is drawn, and once more when it's done or cancelled. */
  readonly onstroke: (
    stroke: readonly Point[],
    nodePositions: ReadonlyMap<string, Point>,
    box: Box,
    isFinished: boolean,
  ) => void;
  /** A key was pressed on a focused node. If this returns true, the key's usual effect is skipped. */
  readonly onnodekey: (key: string, id: string) => boolean;
}

const ARROW_KEY_DIRECTIONS: ReadonlyMap<string, Point> = new Map([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);

/** What the pointer was pressed on, while its button is down. */
type Press =
  | { readonly kind: 'node'; readonly id: string; readonly start: Point; hasMoved: boolean }
  | { readonly kind: 'background'; readonly start: Point }
  | { readonly kind: 'stroke'; points: Point[] };

/** Turns pointer and key events in the picture of the class into clicks, drags and strokes. */
export class MeshInput {
  hoveredLinkKey: string | null = null;
  #layout: MeshLayout;
  #actions: () => MeshInputActions;
  #press: Press | null = null;

  constructor(layout: MeshLayout, actions: () => MeshInputActions) {
    this.#layout = layout;
    this.#actions = actions;
  }

  get isPressed(): boolean {
    return this.#press !== null;
  }

  onPointerDown(event: PointerEvent): void {
    if (event.button !== 0) return;
    const point = pointOf(event);
    const id = this.#layout.nodeAt(point);
    if (this.#actions().isDrawing) this.#press = { kind: 'stroke', points: [point] };
    else if (id !== null) this.#press = { kind: 'node', id, start: point, hasMoved: false };
    else this.#press = { kind: 'background', start: point };
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
  }

  onPointerMove(event: PointerEvent): void {
    const point = pointOf(event);
    const press = this.#press;
    if (press === null) {
      this.hoveredLinkKey = this.#layout.nodeAt(point) === null ? this.#layout.linkAt(point) : null;
    } else if (press.kind === 'stroke') {
      if (distance(point, press.points.at(-1)!) < MIN_STEP_PX) return;
      press.points = [...press.points, point];
      this.#emitStroke(press.points, { isFinished: false });
    } else if (press.kind === 'node') {
      if (!press.hasMoved && distance(point, press.start) < MIN_DRAG_PX) return;
      press.hasMoved = true;
      this.#layout.drag(press.id, point);
    }
  }

  onPointerUp(event: PointerEvent): void {
    const press = this.#press;
    this.#press = null;
    if (press === null) return;
    const actions = this.#actions();
    if (press.kind === 'stroke') this.#emitStroke([...press.points, pointOf(event)], { isFinished: true });
    else if (press.kind === 'node') {
      if (!press.hasMoved) actions.onnode(press.id, event.shiftKey);
    } else {
      const key = this.#layout.linkAt(press.start);
      if (key === null) actions.onbackground();
      else actions.onlink(key);
    }
  }

  onPointerCancel(): void {
    if (this.#press?.kind === 'stroke') this.#emitStroke([], { isFinished: true });
    this.#press = null;
  }

  /** Releases a dragged node, which goes back to where the layout puts it. */
  onDoubleClick(event: MouseEvent): void {
    const id = this.#layout.nodeAt(pointOf(event));
    if (id !== null) this.#layout.release(id);
  }

  /** A node was activated without a pointer, by a screen reader for example. That counts as the space key. */
  activate(id: string): void {
    const { onnodekey, onnode } = this.#actions();
    if (!onnodekey(' ', id)) onnode(id, false);
  }

  /** `id` is the focused node. Returns whether the key did something. */
  onKeyDown(event: KeyboardEvent, id: string): boolean {
    if (event.ctrlKey || event.metaKey || event.altKey) return false;
    const { onnodekey, onnode } = this.#actions();
    if (onnodekey(event.key, id)) return true;
    const direction = ARROW_KEY_DIRECTIONS.get(event.key);
    if (direction !== undefined) {
      const next = this.#layout.neighbour(id, direction);
      const svg = (event.currentTarget as Element).closest('svg');
      if (next !== null) svg?.querySelector<SVGElement>(`[data-node="${next}"]`)?.focus();
      return true;
    }
    if (event.key === 'Enter' || event.key === ' ') onnode(id, event.shiftKey);
    else if (event.key === 'Home') this.#layout.release(id);
    else return false;
    return true;
  }

  #emitStroke(points: readonly Point[], { isFinished }: { isFinished: boolean }): void {
    this.#actions().onstroke(points, this.#layout.places, this.#layout.box, isFinished);
  }
}

/** The picture isn't scaled within its SVG, so both have the same coordinates. */
const pointOf = (event: MouseEvent): Point => pointOn(event.currentTarget as Element, event);
