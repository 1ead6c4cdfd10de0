import {
  type Camp,
  type ElectionPanel,
  type LiveView,
  type ReplicasPanel,
  type ShownThing,
  type SidesPanel,
  type SpreadPanel,
  type VectorsPanel,
  SHARED_WORDS,
} from '#src/lesson/observer/live/live-view.ts';
import { counted } from '#src/lesson/lab-kit/wording.ts';
import { LIST_ENGINES } from '#src/protocols/board/shared-list.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { LIST_ENGINE_WORDS, tilePiece, verdictOf } from '../../../views/live/tiles.ts';
import { pathThrough } from '../../../views/slides/layout/arrows.ts';
import type { Ink, Mark } from '../../../views/slides/layout/marks.ts';
import { facePiece, namePiece, type Piece, signPiece } from '../../../views/slides/layout/pieces.ts';
import { CLASS_FRAME } from './grid.ts';

/** Draws a lens's panel, which stands beside the class. */

export const PANEL_FRAME = { width: 352, height: CLASS_FRAME.height };

const { width: WIDTH, height: HEIGHT } = PANEL_FRAME;
const PADDING = 14;
const CARD_GAP = 8;

export function panelMarks({ panel, activity: { shares } }: LiveView, cast: Cast): Mark[] {
  const { unit, done } = SHARED_WORDS[shares];
  switch (panel?.kind) {
    case 'texts':
      return [];
    case undefined:
      return [
        card(0, HEIGHT),
        ...text(`The ${shares} is waiting`, WIDTH / 2, HEIGHT / 2 - 15, { ink: 'muted' }),
        ...text(`for your ${unit}s.`, WIDTH / 2, HEIGHT / 2 + 15, { ink: 'muted' }),
      ];
    case 'spread':
      return spreadMarks(panel, done);
    case 'vectors':
      return vectorMarks(panel, cast, unit);
    case 'sides':
      return sideMarks(panel);
    case 'replicas':
      return replicaMarks(panel);
    case 'election':
      return electionMarks(panel, cast);
  }
}

interface TextLook {
  readonly ink?: Ink;
  readonly fontPx?: number;
  readonly anchor?: 'start' | 'middle' | 'end';
}

function text(
  words: string,
  x: number,
  y: number,
  { ink = 'text', fontPx = 24, anchor = 'middle' }: TextLook = {},
): Mark[] {
  return [{ kind: 'text', text: words, x, y, ink, fontPx, anchor }];
}

function card(top: number, height: number, ink?: Ink): Mark {
  const box = { left: 2, top: top + 2, right: WIDTH - 2, bottom: top + height - 2 };
  return { kind: 'box', box, radius: 14, fill: 'paper', stroke: ink ?? 'faint', strokeWidth: ink ? 4 : 2 };
}

/** The nodes that have the thing, over time. A slow link or a partition shows as a plateau. */
function spreadMarks({ thing, holderCount, nodeCount, arrivalsMs, elapsedMs }: SpreadPanel, done: string): Mark[] {
  const plot = { left: 26, right: WIDTH - 26, top: 168, bottom: HEIGHT - 52 };
  const seconds = Math.max(5, Math.ceil(elapsedMs / 5_000) * 5);
  const point = (ms: number, count: number) => ({
    x: plot.left + Math.min(1, ms / 1_000 / seconds) * (plot.right - plot.left),
    y: plot.bottom - (count / Math.max(1, nodeCount)) * (plot.bottom - plot.top),
  });
  const tip = point(elapsedMs, holderCount);
  const curve = [
    point(0, 0),
    ...arrivalsMs.flatMap((ms, i) => [point(ms, i), point(ms, i + 1)]),
    point(elapsedMs, arrivalsMs.length),
    tip,
  ];
  const level = (count: number) => pathThrough([point(0, count), point(Infinity, count)]);
  return [
    card(0, HEIGHT),
    ...tilePiece(thing, 68).at({ x: 58, y: 60 }),
    ...text(`${holderCount} of ${nodeCount}`, 106, 46, { fontPx: nodeCount < 100 ? 44 : 40, anchor: 'start' }),
    ...text('nodes have it', 106, 84, { ink: 'muted', anchor: 'start' }),
    ...text(`all ${nodeCount}`, plot.left, plot.top - 20, { ink: 'muted', anchor: 'start' }),
    { kind: 'path', d: `${pathThrough([...curve, { ...tip, y: plot.bottom }])}z`, fill: 'blue', opacity: 0.2 },
    { kind: 'path', d: level(nodeCount), stroke: 'faint', isDashed: true },
    { kind: 'path', d: level(0), stroke: 'text' },
    { kind: 'path', d: pathThrough(curve), stroke: 'blue', strokeWidth: 5 },
    ...text(done, plot.left, plot.bottom + 24, { ink: 'muted', anchor: 'start' }),
    ...text(`${seconds} s later`, plot.right, plot.bottom + 24, { ink: 'muted', anchor: 'end' }),
  ];
}

function vectorMarks({ things, rows, otherRowCount, verdict }: VectorsPanel, cast: Cast, unit: string): Mark[] {
  const columnXs = [184, 300] as const;
  const [top, rowHeight] = [160, 56];
  const bottom = top + rows.length * rowHeight + (otherRowCount > 0 ? 36 : 0);
  const rowY = (index: number) => top + (index + 0.5) * rowHeight;
  const columns = things.flatMap((thing, column): Mark[] => {
    const [x, ink] = [columnXs[column]!, thing.tone ?? 'text'] as const;
    const bracket = (side: number) => `M${x + side * 24} ${top}h${side * 10}V${bottom}h${side * -10}`;
    return [
      ...tilePiece(thing, 58).at({ x, y: top - 38 }),
      { kind: 'path', d: bracket(-1) + bracket(1), stroke: ink, strokeWidth: 3 },
      ...rows.flatMap(({ counts }, index) => {
        const isAhead = counts[column]! > counts[1 - column]!;
        return text(`${counts[column]}`, x, rowY(index), { fontPx: 36, ink: isAhead ? ink : 'muted' });
      }),
      ...(otherRowCount > 0 ? text('…', x, bottom - 26, { ink: 'muted' }) : []),
    ];
  });
  return [
    card(0, HEIGHT),
    ...text('Vector clocks', WIDTH / 2, 30, { fontPx: 28 }),
    ...text(`count each node’s ${unit}s`, WIDTH / 2, 62, { ink: 'muted' }),
    ...columns,
    ...rows.flatMap(({ id, counts: [a, b] }, index) => [
      ...startingAt(namePiece({ id }, cast, 134)!, PADDING, rowY(index)),
      ...text(a > b ? '>' : a < b ? '<' : '=', (columnXs[0] + columnXs[1]) / 2, rowY(index), {
        fontPx: 36,
        ink: a === b ? 'muted' : 'text',
      }),
    ]),
    ...(otherRowCount > 0
      ? text(`${otherRowCount} more`, PADDING, bottom - 18, { ink: 'muted', anchor: 'start' })
      : []),
    ...text(verdict === 'concurrent' ? 'Each is ahead somewhere:' : 'Blue is never ahead:', WIDTH / 2, HEIGHT - 66),
    ...text(verdict, WIDTH / 2, HEIGHT - 32, { fontPx: 32 }),
  ];
}

const startingAt = (name: Piece, x: number, y: number): Mark[] =>
  name.at({ x: 0, y }).map((mark) => ({ ...mark, x, anchor: 'start' as const }));

/** The newest things in rows, as large as they fit, after the count of the older ones. */
function tileMarks(things: readonly ShownThing[], thingCount: number, top: number, height: number): Mark[] {
  const olderCount = thingCount - things.length;
  const placeCount = things.length + (olderCount > 0 ? 2 : 0);
  const stepOf = (perRow: number) => (WIDTH - 2 * PADDING + 4) / perRow;
  const perRow = [4, 5, 6].find((count) => Math.ceil(placeCount / count) * stepOf(count) <= height) ?? 7;
  const step = stepOf(perRow);
  const placeAt = (index: number) => ({
    x: PADDING - 2 + ((index % perRow) + 0.5) * step,
    y: top + (Math.floor(index / perRow) + 0.5) * step,
  });
  const count = olderCount < 100 ? `${olderCount} older` : `+${olderCount}`;
  return [
    ...(olderCount > 0 ? text(count, placeAt(0.5).x, placeAt(0).y, { ink: 'muted', fontPx: 23 }) : []),
    ...things.flatMap((thing, index) => tilePiece(thing, step - 5).at(placeAt(placeCount - things.length + index))),
  ];
}

function sideMarks({ sides }: SidesPanel): Mark[] {
  const height = (HEIGHT + CARD_GAP) / sides.length - CARD_GAP;
  return sides.flatMap(({ ids, tone, thingCount, newest }, index) => {
    const [top, ink] = [index * (height + CARD_GAP), tone ?? 'muted'] as const;
    return [
      card(top, height, ink),
      ...text(`The list on ${counted(ids.length, 'node')}`, PADDING, top + 30, { ink, fontPx: 28, anchor: 'start' }),
      ...tileMarks(newest, thingCount, top + 54, height - 62),
    ];
  });
}

function replicaMarks({ replicas, isAutomergeReplayed }: ReplicasPanel): Mark[] {
  const height = (HEIGHT + CARD_GAP) / LIST_ENGINES.length - CARD_GAP;
  return LIST_ENGINES.flatMap((engine, index) => {
    const [top, replica] = [index * (height + CARD_GAP), replicas[engine]];
    const { name, kind } = LIST_ENGINE_WORDS[engine];
    const isReplay = engine === 'automerge' && isAutomergeReplayed;
    const verdict = replica ? verdictOf(replica) : ({ text: 'not yet', ink: 'muted' } as const);
    const thingCount = Object.values(replica?.counts ?? {}).reduce((sum: number, count) => sum + count, 0);
    return [
      card(top, height, verdict.ink === 'bad' ? 'bad' : undefined),
      ...text(name, PADDING, top + 24, { fontPx: 27, anchor: 'start' }),
      ...text(verdict.text, WIDTH - PADDING, top + 24, { ink: verdict.ink, fontPx: 27, anchor: 'end' }),
      ...text(isReplay ? 'replayed on this page' : kind, PADDING, top + 51, {
        ink: 'muted',
        fontPx: 23,
        anchor: 'start',
      }),
      ...tileMarks(replica?.newest ?? [], thingCount, top + 67, height - 71),
    ];
  });
}

function electionMarks({ camps, electorate }: ElectionPanel, cast: Cast): Mark[] {
  if (camps.length === 0)
    return [
      card(0, HEIGHT),
      ...text('No leader', WIDTH / 2, 190, { fontPx: 44 }),
      ...(electorate ? quorumMarks({ ...electorate, count: 0, tone: undefined }, 280) : []),
    ];
  const height = (HEIGHT + CARD_GAP) / camps.length - CARD_GAP;
  return camps.flatMap((camp, index) => {
    const { head, role, term, count, voterCount, tone } = camp;
    const cardTop = index * (height + CARD_GAP);
    const top = cardTop + (height - 250) / 2;
    const sign =
      role === 'candidate'
        ? signPiece('hand', 'blue', 36)
        : signPiece('crown', role === 'leader' ? 'crown' : 'muted', 48);
    const title = role === 'old leader' && !camps.some((other) => other.role === 'leader') ? 'no quorum' : role;
    return [
      card(cardTop, height, tone),
      ...facePiece({ id: head, tone }, cast, 40).at({ x: 64, y: top + 78 }),
      ...sign.at({ x: role === 'candidate' ? 100 : 64, y: top + (role === 'candidate' ? 36 : 28) }),
      ...text(title, 128, top + 28, { ink: tone ?? 'text', fontPx: 32, anchor: 'start' }),
      ...startingAt(namePiece({ id: head }, cast, 200)!, 128, top + 60),
      ...text(`in term ${term}`, 128, top + 90, { fontPx: 28, anchor: 'start' }),
      ...text(
        role === 'candidate' ? `${counted(count, 'vote')} of ${voterCount}` : `${count} of ${voterCount} voters`,
        128,
        top + 122,
        { ink: tone ?? 'text', fontPx: 26, anchor: 'start' },
      ),
      ...quorumMarks(camp, top + 150),
    ];
  });
}

/** A bar with a place for each voter, and a line behind the place that makes a quorum. */
function quorumMarks(
  { count, voterCount, quorum, tone }: Pick<Camp, 'count' | 'voterCount' | 'quorum' | 'tone'>,
  top: number,
): Mark[] {
  const [left, height] = [PADDING + 6, 44];
  const step = (WIDTH - 2 * left) / Math.max(1, voterCount);
  const places = (from: number, to: number) =>
    Array.from(
      { length: to - from },
      (_, i) => `M${left + (from + i) * step + 1} ${top}h${step - 2}v${height}h${2 - step}z`,
    ).join('');
  const quorumX = left + Math.min(quorum, voterCount) * step;
  return [
    { kind: 'path', d: places(0, count), fill: tone ?? 'muted' },
    { kind: 'path', d: places(count, voterCount), fill: 'faint', opacity: 0.35 },
    { kind: 'path', d: `M${quorumX} ${top - 8}v${height + 18}`, stroke: 'text', strokeWidth: 4 },
    ...text(`quorum: ${quorum}`, Math.min(quorumX, WIDTH - 80), top + height + 28, { fontPx: 26 }),
  ];
}

/** The same for a screen reader. */
export function describeLivePanel({ panel, activity: { shares } }: LiveView): string {
  switch (panel?.kind) {
    case 'texts':
      return '';
    case undefined:
      return `The ${shares} is waiting for your ${SHARED_WORDS[shares].unit}s.`;
    case 'spread':
      return `${panel.holderCount} of ${panel.nodeCount} nodes have the ${panel.thing.name}.`;
    case 'vectors': {
      const vectors = panel.things.map(
        ({ name }, i) => `the ${name} begins with ${panel.rows.map(({ counts }) => counts[i]).join(', ')}`,
      );
      return `The vector clock of ${vectors.join(', and that of ')}: ${panel.verdict}.`;
    }
    case 'sides':
      return panel.sides
        .map(({ ids, thingCount }) => `The list on ${counted(ids.length, 'node')} has ${counted(thingCount, 'thing')}.`)
        .join(' ');
    case 'election':
      return (
        panel.camps
          .map(
            ({ role, term, count, quorum }) =>
              `The ${role} of term ${term} has ${counted(count, 'voter')}, and a quorum is ${quorum}.`,
          )
          .join(' ') || 'No leader.'
      );
    case 'replicas':
      return LIST_ENGINES.map((engine) => {
        const replica = panel.replicas[engine];
        return `${LIST_ENGINE_WORDS[engine].name}: ${replica ? verdictOf(replica).text : 'not yet'}.`;
      }).join(' ');
  }
}
