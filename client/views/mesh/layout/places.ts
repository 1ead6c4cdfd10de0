import type { Box, Disc } from './geometry.ts';

/** Where one node is drawn, and how large. */
export interface NodePlace extends Disc {
  /** Its group's side of a partition, or its team's tile. Null if its name may go anywhere, or it's on the wall. */
  readonly area: Box | null;
  /** The direction in which its name points, in radians clockwise from the right. Null for an upright name. */
  readonly rayAngle: number | null;
  /** The distance to the next disc of its group. */
  readonly spacing: number;
  /** In a large class, there may be no room for names. */
  readonly isNameless?: boolean;
  /** Only a node in a crowd has one. */
  readonly cell?: Cell;
}

/** By node id. */
export type NodePlaces = ReadonlyMap<string, NodePlace>;

export interface GroupArea {
  readonly members: readonly string[];
  readonly area: Box;
}

/** The room that a node in a crowd has for its disc and its name. */
export interface Cell {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  /** Zero if there's no room for names. */
  readonly fontPx: number;
  /** Whether there's room for a line below the name. */
  readonly hasCaption: boolean;
}
