import {
  type LiveView,
  type SidesPanel,
  type SpreadPanel,
  type VectorsPanel,
  nounOf,
} from '#src/lesson/observer/live/live-view.ts';
import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { tilePiece, tileRows, tileStepFor } from '../../../views/live/tiles.ts';
import { pathThrough } from '../../../views/slides/layout/arrows.ts';
import type { Mark } from '../../../views/slides/layout/marks.ts';
import { namePiece } from '../../../views/slides/layout/pieces.ts';
import { describeElection, electionMarks } from './election-marks.ts';
import { copiesMarks, describeListPanel, LISTS_FRAME, replicaMarks, WHY_FRAME, writesMarks } from './list-marks.ts';
import { card, CARD_GAP, PADDING, PANEL_FRAME, startingAt, text } from './card-marks.ts';

/** Draws a lens's panel, which stands beside the class. */

/** The three lists take most of the class's room, and ‘Why?’ all of it. */
export function panelFrameOf({ panel }: LiveView) {
  if (panel?.kind === 'writes' || panel?.kind === 'copies') return WHY_FRAME;
  return panel?.kind === 'replicas' ? LISTS_FRAME : PANEL_FRAME;
}

const { width: WIDTH, height: HEIGHT } = PANEL_FRAME;

export function panelMarks({ panel, activity: { shares } }: LiveView, cast: Cast): Mark[] {
  switch (panel?.kind) {
    case 'texts':
      return [];
    case undefined:
      return [
        card(WIDTH, 0, HEIGHT),
        ...text(`The ${shares} is waiting`, WIDTH / 2, HEIGHT / 2 - 15, { ink: 'muted' }),
        ...text('for your edits.', WIDTH / 2, HEIGHT / 2 + 15, { ink: 'muted' }),
      ];
    case 'spread':
      return spreadMarks(panel);
    case 'vectors':
      return vectorMarks(panel, cast);
    case 'sides':
      return sideMarks(panel);
    case 'replicas':
      return replicaMarks(panel);
    case 'writes':
      return writesMarks(panel, cast);
    case 'copies':
      return copiesMarks(panel, cast);
    case 'election':
      return electionMarks(panel, cast);
  }
}

/** The nodes that have the thing, over time. A slow link or a partition shows as a plateau. */
function spreadMarks({ thing, holderCount, nodeCount, arrivalsMs, elapsedMs }: SpreadPanel): Mark[] {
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
    card(WIDTH, 0, HEIGHT),
    ...tilePiece(thing, 68).at({ x: 58, y: 60 }),
    ...text(`${holderCount} of ${nodeCount}`, 106, 46, { fontPx: nodeCount < 100 ? 44 : 40, anchor: 'start' }),
    ...text('nodes have it', 106, 84, { ink: 'muted', anchor: 'start' }),
    ...text(`all ${nodeCount}`, plot.left, plot.top - 20, { ink: 'muted', anchor: 'start' }),
    { kind: 'path', d: `${pathThrough([...curve, { ...tip, y: plot.bottom }])}z`, fill: 'blue', opacity: 0.2 },
    { kind: 'path', d: level(nodeCount), stroke: 'faint', isDashed: true },
    { kind: 'path', d: level(0), stroke: 'text' },
    { kind: 'path', d: pathThrough(curve), stroke: 'blue', strokeWidth: 5 },
    ...text('made', plot.left, plot.bottom + 24, { ink: 'muted', anchor: 'start' }),
    ...text(`${seconds} s later`, plot.right, plot.bottom + 24, { ink: 'muted', anchor: 'end' }),
  ];
}

function vectorMarks({ things, rows, otherRowCount, verdict }: VectorsPanel, cast: Cast): Mark[] {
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
    card(WIDTH, 0, HEIGHT),
    ...text('Vector clocks', WIDTH / 2, 30, { fontPx: 28 }),
    ...text('count each node’s edits', WIDTH / 2, 62, { ink: 'muted' }),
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

function sideMarks({ sides }: SidesPanel): Mark[] {
  const height = (HEIGHT + CARD_GAP) / sides.length - CARD_GAP;
  const box = { width: WIDTH - 2 * PADDING, height: height - 62 };
  const step = tileStepFor(Math.max(...sides.map(({ things }) => things?.length ?? 1)), box, 80);
  return sides.flatMap(({ ids, tone, things }, index) => {
    const [top, ink] = [index * (height + CARD_GAP), tone ?? 'muted'] as const;
    return [
      card(WIDTH, top, height, ink),
      ...text(`Yjs’s list on ${counted(ids.length, 'node')}`, PADDING, top + 30, { ink, fontPx: 28, anchor: 'start' }),
      ...tileRows(things ?? [], PADDING, top + 52, box.width, step),
    ];
  });
}

/** The same for a screen reader. */
export function describeLivePanel({ panel, activity: { shares } }: LiveView): string {
  switch (panel?.kind) {
    case 'texts':
      return '';
    case undefined:
      return `The ${shares} is waiting for your edits.`;
    case 'spread':
      return `${panel.holderCount} of ${panel.nodeCount} nodes have the ${nounOf(panel.thing)}.`;
    case 'vectors': {
      const vectors = panel.things.map(
        (thing, i) => `the ${nounOf(thing)} begins with ${panel.rows.map(({ counts }) => counts[i]).join(', ')}`,
      );
      return `The vector clock of ${vectors.join(', and that of ')}: ${panel.verdict}.`;
    }
    case 'sides':
      return panel.sides
        .map(
          ({ ids, things }) =>
            `Yjs’s list on ${counted(ids.length, 'node')}: ${things?.map(({ name }) => name).join(', ') ?? 'not yet'}.`,
        )
        .join(' ');
    case 'election':
      return describeElection(panel);
    case 'replicas':
    case 'writes':
    case 'copies':
      return describeListPanel(panel);
  }
}
