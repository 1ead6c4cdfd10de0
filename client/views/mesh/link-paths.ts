import type { Rule } from '#src/node/network/link-rule.ts';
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

/**
 * Links that look alike share one SVG path, because a mesh of sixty nodes has 1,770 links. Filled shapes have
 * kinds of their own.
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

export interface LinkShape {
  readonly ends: LinkEnds;
  readonly aToB: Rule;
  readonly bToA: Rule;
  /** Its nodes are on different sides of a wall, so only stubs are drawn. */
  readonly walled: boolean;
}

export type CombinedLook = Exclude<LinkLook, 'open'> | Exclude<DirectionLook, 'cut'> | 'one-way' | 'uneven';

export const COMBINED_WORDS: { readonly [Look in CombinedLook]: string } = {
  ...DIRECTION_WORDS,
  ...LINK_WORDS,
  clear: 'open',
  'one-way': 'one way only',
  uneven: 'its two ways differ',
};

/** Between a disc and its links. */
const GAP_PX = 3;
const STUB_PX = 18;
/** If a link's directions differ, each is drawn this far from the middle. */
const LANE_PX = 3.2;
const ARROW_PX = 11;

export function combinedLookOf({ ends, aToB, bToA }: Omit<LinkShape, 'walled'>): CombinedLook {
  const [forward, back] = [lookOfDirection(aToB), lookOfDirection(bToA)];
  if (forward === 'cut' && back === 'cut') return 'cut';
  // An end that can't send reports the whole link as cut, although it's still open.
  const oneCut = forward === 'cut' || back === 'cut';
  const reported = lookOfLink(ends);
  const isRelayed = reported === 'relayed';
  if (reported !== 'open' && !isRelayed && !(oneCut && isHalfOpen(ends))) return reported;
  if (isClosed(forward) && isClosed(back)) return 'blackhole';
  if (forward === back) return isRelayed && forward === 'clear' ? reported : forward;
  return isClosed(forward) || isClosed(back) ? 'one-way' : 'uneven';
}

function isClosed(look: DirectionLook): boolean {
  return look === 'cut' || look === 'blackhole';
}

function isHalfOpen({ a, b }: LinkShape['ends']): boolean {
  return a === 'open' || b === 'open';
}

export function addLink(paths: LinkPaths, shape: LinkShape, a: Disc, b: Disc): void {
  const line = new Line(lineBetween(a, b, GAP_PX));
  const add = (kind: PathKind, data: string): void => {
    paths[kind] = (paths[kind] ?? '') + data;
  };
  const look = combinedLookOf(shape);
  if (shape.walled) {
    add('stub', line.stubs());
    return;
  }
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
      add('split', line.half(fromA) + line.bar());
      return add('stub', line.stub(!fromA));
    }
    case 'one-way': {
      const toB = !isClosed(lookOfDirection(shape.aToB));
      const works = toB ? shape.aToB : shape.bToA;
      add(pathKindOf(lookOfDirection(works)), line.whole(0, ARROW_PX - 2, toB));
      return add('arrow', line.arrow(toB));
    }
    case 'uneven':
      add(pathKindOf(lookOfDirection(shape.aToB)), line.whole(LANE_PX, ARROW_PX - 3, true));
      add(pathKindOf(lookOfDirection(shape.bToA)), line.whole(-LANE_PX, ARROW_PX - 3, false));
      return add('arrow', line.arrow(true, LANE_PX, 0.8) + line.arrow(false, -LANE_PX, 0.8));
  }
}

export function linkSample(shape: LinkShape): LinkPaths {
  const paths: LinkPaths = {};
  addLink(paths, shape, { x: 0, y: 0, radius: 0 }, { x: 46, y: 0, radius: 0 });
  return paths;
}

/** The shape of a link without any of the teacher's rules. */
export function linkBetween(ends: LinkEnds): LinkShape {
  return { ends, aToB: {}, bToA: {}, walled: false };
}

function pathKindOf(look: DirectionLook): PathKind {
  return look === 'slow' || look === 'lossy' || look === 'garbled' ? look : 'open';
}

/** Makes SVG path data for the marks along a link, from end A to end B. */
class Line {
  readonly #a: Point;
  readonly #ux: number;
  readonly #uy: number;
  readonly #length: number;

  constructor([a, b]: readonly [Point, Point]) {
    this.#length = distance(a, b);
    this.#a = a;
    this.#ux = (b.x - a.x) / (this.#length || 1);
    this.#uy = (b.y - a.y) / (this.#length || 1);
  }

  /** @param short how far the line ends from the target's disc, in pixels */
  whole(offset = 0, short = 0, toB = true): string {
    return toB ? this.#piece(0, this.#length - short, offset) : this.#piece(short, this.#length, offset);
  }

  half(fromA: boolean): string {
    const middle = this.#length / 2;
    return fromA ? this.#piece(0, middle - 3) : this.#piece(middle + 3, this.#length);
  }

  stub(atA: boolean): string {
    const long = Math.min(STUB_PX, this.#length / 3);
    return atA ? this.#piece(0, long) : this.#piece(this.#length, this.#length - long);
  }

  stubs(): string {
    return this.stub(true) + this.stub(false);
  }

  wave(): string {
    const count = Math.max(2, Math.round(this.#length / 9));
    const step = this.#length / count;
    let path = `M${this.#at(0)}`;
    for (let i = 0; i < count; i++)
      path += `Q${this.#at((i + 0.5) * step, i % 2 === 0 ? 5 : -5)} ${this.#at((i + 1) * step)}`;
    return path;
  }

  bar(): string {
    return `M${this.#at(this.#length / 2, -6)}L${this.#at(this.#length / 2, 6)}`;
  }

  dot(): string {
    const [one, other] = [this.#at(this.#length / 2 - 5), this.#at(this.#length / 2 + 5)];
    return `M${one}A5 5 0 1 0 ${other}A5 5 0 1 0 ${one}Z`;
  }

  diamond(): string {
    return `M${this.#at(this.#length / 2)}m-5 0l5 5 5-5-5-5Z`;
  }

  arrow(toB: boolean, offset = 0, scale = 1): string {
    const tip = toB ? this.#length - 1 : 1;
    const back = toB ? tip - ARROW_PX * scale : tip + ARROW_PX * scale;
    const half = 4.6 * scale;
    return `M${this.#at(tip, offset)}L${this.#at(back, offset + half)}L${this.#at(back, offset - half)}Z`;
  }

  scissors(): string {
    const middle = this.#length / 2;
    const blade = (side: number): string => `M${this.#at(middle - 3.5, side * 2.2)}L${this.#at(middle + 8, -side * 4)}`;
    const handle = (side: number): string => {
      const [one, other] = [this.#at(middle - 8.6, side * 4), this.#at(middle - 3.4, side * 4)];
      return `M${one}A2.6 2.6 0 1 0 ${other}A2.6 2.6 0 1 0 ${one}Z`;
    };
    return blade(1) + blade(-1) + handle(1) + handle(-1);
  }

  #piece(from: number, to: number, offset = 0): string {
    return `M${this.#at(from, offset)}L${this.#at(to, offset)}`;
  }

  #at(along: number, offset = 0): string {
    const x = this.#a.x + this.#ux * along - this.#uy * offset;
    const y = this.#a.y + this.#uy * along + this.#ux * offset;
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  }
}
