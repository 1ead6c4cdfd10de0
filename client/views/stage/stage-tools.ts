import type { NodeId } from '#src/node/vocabulary.ts';
import type { Box, Point } from '../mesh/layout/geometry.ts';

/**
 * What the picture of the class needs from the teacher's tools, which inject faults by clicks and by drawing lines.
 * Without tools, a click only selects.
 */
export interface StageTools {
  /** Whether the pointer draws a line, instead of dragging nodes. */
  readonly isDrawing: boolean;
  /** Whether a click on a link changes it. */
  readonly changesLinks: boolean;
  /** The line that is being drawn between nodes, to split the class. */
  readonly stroke: readonly Point[];
  /** Which of the two sides each node would be on, while the teacher prepares a split. Otherwise null. */
  readonly sides: ReadonlyMap<NodeId, 'one' | 'other'> | null;
  /** Is called whenever the stroke grows, and once more when it's finished. `box` is the picture's area. */
  draw(stroke: readonly Point[], nodePositions: ReadonlyMap<string, Point>, box: Box, isFinished: boolean): void;
  clickNode(id: NodeId, extendsSelection: boolean): void;
  clickLink(a: NodeId, b: NodeId): void;
  /** Handles a key press on a focused node. Returns whether the key did something. */
  pressKeyOnNode(key: string, id: NodeId): boolean;
}
