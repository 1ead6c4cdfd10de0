import {
  type Camp,
  type ElectionPanel,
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
import { facePiece, namePiece, type Piece, signPiece } from '../../../views/slides/layout/pieces.ts';
import { CLASS_FRAME } from './grid.ts';
import { copiesMarks, describeListPanel, LISTS_FRAME, replicaMarks, WHY_FRAME, writesMarks } from './list-marks.ts';
import { card, CARD_GAP, text } from './card-marks.ts';

/** Draws a lens's panel, which stands beside the class. */

const PANEL_FRAME = { width: 352, height: CLASS_FRAME.height };

/** The three lists take most of the class's room, and ‘Why?’ all of it. */
export function panelFrameOf({ panel }: LiveView) {
  if (panel?.kind === 'writes' || panel?.kind === 'copies') return WHY_FRAME;
  return panel?.kind === 'replicas' ? LISTS_FRAME : PANEL_FRAME;
}

const { width: WIDTH, height: HEIGHT } = PANEL_FRAME;
const PADDING = 14;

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

const startingAt = (name: Piece, x: number, y: number): Mark[] =>
  name.at({ x: 0, y }).map((mark) => ({ ...mark, x, anchor: 'start' as const }));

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

function electionMarks({ camps, electorate }: ElectionPanel, cast: Cast): Mark[] {
  if (camps.length === 0)
    return [
      card(WIDTH, 0, HEIGHT),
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
      card(WIDTH, cardTop, height, tone),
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
      return (
        panel.camps
          .map(
            ({ role, term, count, quorum }) =>
              `The ${role} of term ${term} has ${counted(count, 'voter')}, and a quorum is ${quorum}.`,
          )
          .join(' ') || 'No leader.'
      );
    case 'replicas':
    case 'writes':
    case 'copies':
      return describeListPanel(panel);
  }
}
