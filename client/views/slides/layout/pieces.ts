import type { Actor, Thing } from '#src/room/slides/slide.ts';
import { type Cast, nameIn, textOf, type Words, isQuote, type Quote } from '#src/room/slides/words.ts';
import type { Box, Point } from '../../marks/geometry.ts';
import { fitText, textWidthPx } from '#src/room/slides/text-width.ts';
import type { DrawnSign, Ink, Mark, Paint } from './marks.ts';
import type { AuthoredText } from '#src/room/hidden.ts';
import { safeToDraw } from '../../board/drawn-text.ts';

/** The parts that all pictures share: texts, things, actors and thoughts. Each knows its size before it has a place. */

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Piece extends Size {
  readonly at: (centre: Point) => Mark[];
}

/** The last row can read 23 pixels. This leaves a little for a stage that is lower than planned. */
export const FONT_PX = 25;
export const LINE_PX = 30;
export const THING_PX = 38;
const SIGN_PX = 26;
export const GAP_PX = 6;

/** A shorter piece of a name says nothing. */
export const MIN_NAME_PX = 85;
/** Enough for ‘Hedgehog 2’ and ‘Student 173’. */
const MAX_NAME_EMS = 6;

export const shortName = (cast: Cast, id: string): string => fitText(nameIn(cast, id), MAX_NAME_EMS, 1);

/** Enough for most things of `MAX_THING_LENGTH`. */
const MAX_QUOTE_EMS = 12;
export const shortQuote = ({ text }: AuthoredText, maxWidth = Infinity): string =>
  fitText(safeToDraw(text), Math.min(maxWidth, MAX_QUOTE_EMS * FONT_PX), FONT_PX);
export const shownText = (words: Words, cast: Cast): string => textOf(words, (id) => shortName(cast, id));

export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  left: x - width / 2,
  top: y - height / 2,
  right: x + width / 2,
  bottom: y + height / 2,
});

interface TextOptions {
  readonly ink?: Ink;
  readonly fontPx?: number;
  readonly anchor?: 'start' | 'middle';
  readonly nameOf?: string | undefined;
  readonly quote?: Quote;
}

export function textPiece(
  text: string,
  { ink = 'text', fontPx = FONT_PX, anchor = 'middle', nameOf, quote }: TextOptions = {},
): Piece {
  const width = textWidthPx(text, fontPx);
  return {
    width,
    height: (LINE_PX * fontPx) / FONT_PX,
    at: ({ x, y }) => [
      { kind: 'text', text, fontPx, ink, anchor, nameOf, quote, x: anchor === 'start' ? x - width / 2 : x, y },
    ],
  };
}

export const signPiece = (sign: DrawnSign, ink: Ink, size = SIGN_PX): Piece => ({
  width: size,
  height: size,
  at: (centre) => [{ kind: 'sign', sign, ink, size, ...centre }],
});

type Optional = Piece | false | null | undefined;

function inLine(axis: 'x' | 'y', optional: readonly Optional[], gap: number): Piece {
  const pieces = optional.flatMap((piece) => (piece && piece.width > 0 ? piece : []));
  const [along, across] = axis === 'x' ? (['width', 'height'] as const) : (['height', 'width'] as const);
  const length = Math.max(
    0,
    pieces.reduce((sum, piece) => sum + piece[along] + gap, -gap),
  );
  const thickness = Math.max(0, ...pieces.map((piece) => piece[across]));
  return {
    width: axis === 'x' ? length : thickness,
    height: axis === 'x' ? thickness : length,
    at(centre) {
      let edge = centre[axis] - length / 2;
      return pieces.flatMap((piece) => {
        const middle = edge + piece[along] / 2;
        edge += piece[along] + gap;
        return piece.at({ ...centre, [axis]: middle });
      });
    },
  };
}

export const row = (pieces: readonly Optional[], gap = GAP_PX): Piece => inLine('x', pieces, gap);
export const column = (pieces: readonly Optional[], gap = 2): Piece => inLine('y', pieces, gap);

export const framed = (content: Piece, size: Size, radius: number, paint: Paint): Piece => ({
  ...size,
  at: (centre) => [{ kind: 'box', box: boxAround(centre, size), radius, ...paint }, ...content.at(centre)],
});

export const enlarged = (piece: Piece, scale: number): Piece => ({
  width: scale * piece.width,
  height: scale * piece.height,
  at: (centre) => [{ kind: 'enlarged', scale, marks: piece.at({ x: 0, y: 0 }), ...centre }],
});

export const roundSign = (sign: DrawnSign, ink: Ink, paint: Paint, size = THING_PX): Piece =>
  framed(signPiece(sign, ink, 0.72 * size), { width: size, height: size }, size / 2, paint);

const PILL_PADDING_PX = 20;
const PILL_FACE_PX = 30;
const MIN_WIDTH_FOR_FACE_PX = 200;

/** A name or a quotation that stands alone in a pill, behind its student's face. */
function studentsLabel(
  part: Exclude<Words[number], string>,
  cast: Cast,
  ink: Ink,
  hasFace: boolean,
  maxWidth: number,
): Piece {
  const id = isQuote(part) ? part.by : part.node;
  const face = hasFace && facePiece({ id }, cast, PILL_FACE_PX / 2);
  const width = maxWidth - PILL_PADDING_PX - (hasFace ? PILL_FACE_PX + GAP_PX : 0);
  return row([
    face,
    isQuote(part)
      ? textPiece(shortQuote(part, width), { ink, quote: part })
      : textPiece(fitText(shortName(cast, id), width, FONT_PX), { ink, nameOf: id }),
  ]);
}

/**
 * A pill. If it `isShort`, its sign stands for its text.
 * @param maxWidth only in a list or a place. A student's name or words then have their face, unless the pill `isShort`
 */
export function thingPiece({ sign, text, tone, isGone }: Thing, cast: Cast, isShort = false, maxWidth?: number): Piece {
  const isFilled = tone !== undefined && !isGone;
  const ink = isFilled ? 'paper' : (tone ?? 'text');
  const only = text?.length === 1 ? text[0] : undefined;
  const label =
    typeof only === 'object' && maxWidth !== undefined
      ? studentsLabel(only, cast, ink, !isShort && maxWidth >= MIN_WIDTH_FOR_FACE_PX, maxWidth)
      : text &&
        !(isShort && sign) &&
        textPiece(shownText(text, cast), {
          ink,
          nameOf: text.flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : []))[0],
        });
  const content = row([sign && signPiece(sign, ink), label], 4);
  const size = { width: label ? Math.max(THING_PX, content.width + PILL_PADDING_PX) : THING_PX, height: THING_PX };
  const pill = framed(content, size, THING_PX / 2, { fill: isFilled ? tone : 'paper', stroke: tone ?? 'muted' });
  if (!isGone) return pill;
  const strike = ({ x, y }: Point) => `M${x - size.width / 2} ${y + 10}l${size.width} -20`;
  return { ...size, at: (centre) => [...pill.at(centre), { kind: 'path', d: strike(centre), stroke: 'text' }] };
}

export function facePiece({ id, tone, state, lies }: Actor, cast: Cast, radius: number): Piece {
  const face = cast.find((member) => member.id === id)?.face;
  const look = { face, radius, state, tone, isDark: lies === true } as const;
  return { width: 2 * radius, height: 2 * radius, at: (centre) => [{ kind: 'face', ...look, ...centre }] };
}

/** A disc with a face, or a square for a machine. A leader wears a crown, a liar has a mask, and a candidate a hand. */
export function actorPiece(actor: Actor, cast: Cast, radius: number): Piece {
  const { id, sign, leads, lies, isCandidate, tone, state } = actor;
  const member = cast.find((each) => each.id === id);
  const isMachine = sign === 'server' || sign === 'storage' || sign === 'shop' || sign === 'bank';
  const disc = facePiece(actor, cast, radius);
  const signInk = lies ? 'paper' : (tone ?? 'text');
  const inner = !member?.face && signPiece(sign ?? 'person', signInk, 1.15 * radius);
  const body = isMachine
    ? framed(signPiece(sign, state ? 'faint' : 'text', 1.4 * radius), disc, radius / 4, {
        fill: 'paper',
        stroke: 'text',
      })
    : disc;
  const badgeSign = lies ? 'mask' : isCandidate && 'hand';
  const badge = badgeSign
    ? roundSign(badgeSign, 'text', { fill: 'paper', stroke: 'text' }, 0.9 * radius)
    : isMachine && (member || state) && facePiece({ id, state }, cast, 0.42 * radius);
  return {
    ...body,
    at: ({ x, y }) => [
      ...body.at({ x, y }),
      ...(inner && !isMachine && !state ? inner.at({ x, y }) : []),
      ...(leads
        ? signPiece('crown', actor.isOutdated ? 'muted' : 'crown', radius).at({ x, y: y - 1.05 * radius })
        : []),
      ...(badge ? badge.at({ x: x + 0.72 * radius, y: y + (badgeSign ? 0.68 : -0.75) * radius }) : []),
    ],
  };
}

/** A student's name. Null for a machine, or for somebody who isn't in the class: they go by their role. */
export function namePiece({ id, sign }: Actor, cast: Cast, maxWidth: number): Piece | null {
  return sign ? null : textPiece(fitText(shortName(cast, id), maxWidth, FONT_PX), { nameOf: id });
}

/** Breaks a text at its spaces. */
export function linesOf(text: string, maxWidth: number, fontPx = FONT_PX): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidthPx(longer, fontPx) <= maxWidth) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

export const paragraphPiece = (words: Words, cast: Cast, maxWidth: number): Piece =>
  column(linesOf(shownText(words, cast), maxWidth).map((line) => textPiece(line)));

export function bubblePiece(thought: Words, cast: Cast, maxWidth: number): Piece {
  const content = paragraphPiece(thought, cast, maxWidth);
  return framed(content, { width: content.width + 20, height: content.height + 16 }, 20, {
    fill: 'paper',
    stroke: 'text',
  });
}
