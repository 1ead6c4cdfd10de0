import type { LinkFaults } from '#src/node/network/link-rule.ts';
import {
  type DirectionLook,
  type LinkEnds,
  LINK_WORDS,
  type LinkLook,
  lookOfDirection,
  lookOfLink,
  DIRECTION_WORDS,
} from '../marks/link-look.ts';
import { type Disc, distance, lineBetween, type Point } from './layout/geometry.ts';
import type { NodePlaces } from './layout/places.ts';
import { freeShareOf } from './layout/route.ts';

/**
 * Turns the state and the faults of a link into SVG path data. A stub is a short piece of a link at one of its ends,
 * and stands for a link that isn't open.
 */

/**
 * Links that look alike share one SVG path, because a mesh of sixty nodes has 1,770 links. Each kind is a CSS class in
 * `links.css`. Filled shapes have kinds of their own: a black hole, an open link that drops everything, is a `dead`
 * line with a `hole` on it. `garbled` duplicates, reorders or corrupts messages, and `split` is open at only one end.
 */
export const PATH_KINDS = [
  'open',
  'relay',
  'slow',
  'lossy',
  'garbled',
  'dead',
  'connecting',
  'stub',
  'split',
  'scissors',
  'arrow',
  'hole',
] as const;
export type PathKind = (typeof PATH_KINDS)[number];
export type LinkPaths = { [Kind in PathKind]?: string };

/** What decides how a link is drawn: the state that each end reports, and the faults injected in each direction. */
export interface LinkShape {
  readonly ends: LinkEnds;
  readonly aToB: LinkFaults;
  readonly bToA: LinkFaults;
  /** Whether a network partition (a wall) separates its nodes. Then only stubs are drawn. */
  readonly isAcrossWall: boolean;
}

/**
 * How a link is drawn, given its state and both directions' faults. It's `clear` if it's open and has no faults, and
 * `uneven` if both directions work, but have different faults.
 */
export type CombinedLook = Exclude<LinkLook, 'open'> | Exclude<DirectionLook, 'cut'> | 'one-way' | 'uneven';

export const COMBINED_WORDS: { readonly [Look in CombinedLook]: string } = {
  ...DIRECTION_WORDS,
  ...LINK_WORDS,
  clear: 'open',
  'one-way': 'one way only',
  uneven: 'its two ways differ',
};

const DISC_GAP_PX = 3;
const STUB_PX = 18;
/** If a link's directions differ, each is drawn this far from the middle. */
const DIRECTION_OFFSET_PX = 3.2;
const ARROW_PX = 11;
/** In a crowd few links are drawn, so their marks can be larger. */
const CROWD_MARK_SCALE = 1.7;
/** The two arrowheads of an `uneven` link are smaller, so that they fit side by side. */
const UNEVEN_ARROW_SCALE = 0.8;

export function combinedLookOf({ ends, aToB, bToA }: Omit<LinkShape, 'isAcrossWall'>): CombinedLook {
  const [forward, back] = [lookOfDirection(aToB), lookOfDirection(bToA)];
  if (forward === 'cut' && back === 'cut') return 'cut';
  // An end that can't send reports the whole link as cut, although it's still open.
  const isOneWayCut = forward === 'cut' || back === 'cut';
  const reportedLook = lookOfLink(ends);
  const isRelayed = reportedLook === 'relayed';
  if (reportedLook !== 'open' && !isRelayed && !(isOneWayCut && hasOpenEnd(ends))) return reportedLook;
  if (dropsEverything(forward) && dropsEverything(back)) return 'blackhole';
  if (forward === back) return isRelayed && forward === 'clear' ? reportedLook : forward;
  return dropsEverything(forward) || dropsEverything(back) ? 'one-way' : 'uneven';
}

function dropsEverything(look: DirectionLook): boolean {
  return look === 'cut' || look === 'blackhole';
}

function hasOpenEnd({ a, b }: LinkShape['ends']): boolean {
  return a === 'open' || b === 'open';
}

/**
 * Appends the marks of the link between the discs `a` and `b` to `paths`.
 *
 * @param crowd the nodes, if they may stand between its ends. It's then drawn whole, with a dot at each end
 */
export function addLink(paths: LinkPaths, shape: LinkShape, a: Disc, b: Disc, crowd: NodePlaces | null = null): void {
  const line = new LinkLine(lineBetween(a, b, DISC_GAP_PX), crowd);
  const add = (kind: PathKind, data: string): void => {
    paths[kind] = (paths[kind] ?? '') + data;
  };
  const look = combinedLookOf(shape);
  if (shape.isAcrossWall) {
    add('stub', line.stubs());
    return;
  }
  // A dot would blunt an arrowhead.
  if (crowd && look !== 'one-way' && look !== 'uneven') add('arrow', line.endDots());
  switch (look) {
    case 'clear':
      return add('open', line.whole());
    case 'relayed':
      add('open', line.whole());
      return add('relay', line.diamond());
    case 'slow':
    case 'lossy':
      return add(look, line.whole());
    case 'garbled':
      return add('garbled', line.wave());
    case 'blackhole':
      add('dead', line.whole());
      return add('hole', line.dot());
    case 'connecting':
      return add('connecting', line.whole());
    case 'closed':
      return add('stub', line.stubs());
    case 'cut':
      add('stub', line.stubs());
      return add('scissors', line.scissors());
    case 'split': {
      const fromA = shape.ends.a === 'open';
      add('split', line.half(fromA) + line.crossbar());
      return add('stub', line.stub(!fromA));
    }
    case 'one-way': {
      const toB = !dropsEverything(lookOfDirection(shape.aToB));
      const workingFaults = toB ? shape.aToB : shape.bToA;
      add(pathKindOf(lookOfDirection(workingFaults)), line.whole(0, ARROW_PX - 2, toB));
      return add('arrow', line.arrow(toB, 0, crowd ? CROWD_MARK_SCALE : 1));
    }
    case 'uneven':
      for (const { faults, toB, offset } of [
        { faults: shape.aToB, toB: true, offset: DIRECTION_OFFSET_PX },
        { faults: shape.bToA, toB: false, offset: -DIRECTION_OFFSET_PX },
      ]) {
        add(pathKindOf(lookOfDirection(faults)), line.whole(offset, ARROW_PX - 3, toB));
        add('arrow', line.arrow(toB, offset, UNEVEN_ARROW_SCALE));
      }
  }
}

/** A short horizontal link for a legend. */
export function linkSample(shape: LinkShape): LinkPaths {
  const paths: LinkPaths = {};
  addLink(paths, shape, { x: 0, y: 0, radius: 0 }, { x: 46, y: 0, radius: 0 });
  return paths;
}

/** The shape of a link without any injected faults. */
export function faultlessLink(ends: LinkEnds): LinkShape {
  return { ends, aToB: {}, bToA: {}, isAcrossWall: false };
}

function pathKindOf(look: DirectionLook): PathKind {
  return look === 'slow' || look === 'lossy' || look === 'garbled' ? look : 'open';
}

/** Makes SVG path data for the marks along a link, from end A to end B. */
class LinkLine {
  readonly #a: Point;
  readonly #b: Point;
  readonly #unitX: number;
  readonly #unitY: number;
  readonly #length: number;
  readonly #crowd: NodePlaces | null;

  constructor([a, b]: readonly [Point, Point], crowd: NodePlaces | null) {
    this.#crowd = crowd;
    this.#length = distance(a, b);
    this.#a = a;
    this.#b = b;
    this.#unitX = (b.x - a.x) / (this.#length || 1);
    this.#unitY = (b.y - a.y) / (this.#length || 1);
  }

  /** The whole line, shifted sideways by `offset`. It ends `endGapPx` early at B (or else at A), for an arrowhead. */
  whole(offset = 0, endGapPx = 0, toB = true): string {
    return toB ? this.#segment(0, this.#length - endGapPx, offset) : this.#segment(endGapPx, this.#length, offset);
  }

  half(fromA: boolean): string {
    const middle = this.#length / 2;
    return fromA ? this.#segment(0, middle - 3) : this.#segment(middle + 3, this.#length);
  }

  stub(atA: boolean): string {
    const stubLength = this.#crowd ? this.#length / 2 : Math.min(STUB_PX, this.#length / 3);
    return atA ? this.#segment(0, stubLength) : this.#segment(this.#length, this.#length - stubLength);
  }

  stubs(): string {
    return this.stub(true) + this.stub(false);
  }

  wave(): string {
    const count = Math.max(2, Math.round(this.#length / 9));
    const step = this.#length / count;
    let path = `M${this.#pointAt(0)}`;
    for (let i = 0; i < count; i++)
      path += `Q${this.#pointAt((i + 0.5) * step, i % 2 === 0 ? 5 : -5)} ${this.#pointAt((i + 1) * step)}`;
    return path;
  }

  crossbar(): string {
    return `M${this.#pointAt(this.#length / 2, -6)}L${this.#pointAt(this.#length / 2, 6)}`;
  }

  dot(): string {
    return this.#circleAt(this.#markPosition(), 5 * (this.#crowd ? CROWD_MARK_SCALE : 1));
  }

  endDots(): string {
    return this.#circleAt(-DISC_GAP_PX, 5) + this.#circleAt(this.#length + DISC_GAP_PX, 5);
  }

  diamond(): string {
    return `M${this.#pointAt(this.#length / 2)}m-5 0l5 5 5-5-5-5Z`;
  }

  arrow(toB: boolean, offset = 0, scale = 1): string {
    const tip = toB ? this.#length - 1 : 1;
    const base = toB ? tip - ARROW_PX * scale : tip + ARROW_PX * scale;
    const halfWidth = 4.6 * scale;
    return `M${this.#pointAt(tip, offset)}L${this.#pointAt(base, offset + halfWidth)}L${this.#pointAt(base, offset - halfWidth)}Z`;
  }

  #markPosition(): number {
    return this.#length * (this.#crowd ? freeShareOf([this.#a, this.#b], this.#crowd) : 0.5);
  }

  #circleAt(along: number, radius: number, offset = 0): string {
    const [start, end] = [this.#pointAt(along - radius, offset), this.#pointAt(along + radius, offset)];
    return `M${start}A${radius} ${radius} 0 1 0 ${end}A${radius} ${radius} 0 1 0 ${start}Z`;
  }

  scissors(): string {
    const position = this.#markPosition();
    const scale = this.#crowd ? CROWD_MARK_SCALE : 1;
    const at = (along: number, offset: number) => this.#pointAt(position + scale * along, scale * offset);
    const blade = (side: number): string => `M${at(-3.5, side * 2.2)}L${at(8, -side * 4)}`;
    const handle = (side: number): string => this.#circleAt(position - 6 * scale, 2.6 * scale, side * 4 * scale);
    return blade(1) + blade(-1) + handle(1) + handle(-1);
  }

  #segment(from: number, to: number, offset = 0): string {
    return `M${this.#pointAt(from, offset)}L${this.#pointAt(to, offset)}`;
  }

  /** The coordinates of the point that is `along` pixels from A, and `offset` pixels to the side of the line. */
  #pointAt(along: number, offset = 0): string {
    const x = this.#a.x + this.#unitX * along - this.#unitY * offset;
    const y = this.#a.y + this.#unitY * along + this.#unitX * offset;
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  }
}
