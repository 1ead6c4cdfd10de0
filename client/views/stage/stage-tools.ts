import type { NodeId } from '#src/node/vocabulary.ts';
import type { Box, Point } from '../mesh/layout/geometry.ts';

/** What the picture of the class needs from the teacher's tools. Without any, a click only selects. */
export interface StageTools {
  /** Whether the pointer draws a line, instead of dragging nodes. */
  readonly isDrawing: boolean;
  readonly stroke: readonly Point[];
  /** The side that each node would be on, while the teacher prepares a split. */
  readonly sides: ReadonlyMap<NodeId, 'one' | 'other'> | null;
  draw(stroke: readonly Point[], places: ReadonlyMap<string, Point>, box: Box, done: boolean): void;
  clickNode(id: NodeId, extendsSelection: boolean): void;
  clickLink(a: NodeId, b: NodeId): void;
  /** @returns whether the key meant something */
  nodeKey(key: string, id: NodeId): boolean;
}
