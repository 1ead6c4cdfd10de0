import type {
  CopiesPanel,
  ReplicasPanel,
  ShownCopy,
  ShownInsertion,
  WritesPanel,
} from '#src/lesson/observer/live/live-view.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { WrongMark } from '#src/protocols/list/marks.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import type { ListLibrary } from '#src/room/live/live-class.ts';
import type { Tone } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { timeOfDay } from '../../../platform/time-words.ts';
import {
  describeList,
  faultsOf,
  NO_FAULTS_TEXT,
  tilePiece,
  tileRows,
  tilesOf,
  tilesPerRow,
  tileStepFor,
} from '../../../views/live/tiles.ts';
import { arrowPaths } from '../../../views/marks/arrow.ts';
import { pathThrough } from '../../../views/slides/layout/arrows.ts';
import type { Mark } from '../../../views/slides/layout/marks.ts';
import { facePiece, namePiece, row, textPiece } from '../../../views/slides/layout/pieces.ts';
import { CLASS_FRAME, SMALL_CLASS_FRAME } from './grid.ts';
import { card, CARD_GAP, text } from './card-marks.ts';

/** Draws the list under the lens ‘Merge’: what each engine has made of it, and ‘Why?’. */

const { height: HEIGHT } = CLASS_FRAME;
export const LISTS_FRAME = { width: 848, height: HEIGHT };
export const LEGEND_FRAME = { width: SMALL_CLASS_FRAME.width, height: HEIGHT - SMALL_CLASS_FRAME.height - 8 };
export const WHY_FRAME = { width: 1204, height: HEIGHT };

const PADDING = 10;

const bytesText = (count: number) => `${count.toLocaleString('en')} bytes`;

export function replicaMarks({ replicas }: ReplicasPanel): Mark[] {
  const { width } = LISTS_FRAME;
  const height = (HEIGHT + CARD_GAP) / replicas.length - CARD_GAP;
  const box = { width: width - 2 * PADDING, height: height - 52 };
  const step = tileStepFor(Math.max(1, ...replicas.map(({ list }) => tilesOf(list).length)), box, 84);
  return replicas.flatMap(({ engine, list, storedBytes }, index) => {
    const top = index * (height + CARD_GAP);
    const faults = (list ? faultsOf(list) : []).map(({ mark, text }) =>
      row([
        tilePiece({ name: 'blank', mark }, 24),
        textPiece(text, { ink: mark === 'not given' ? 'muted' : 'bad', fontPx: 30 }),
      ]),
    );
    const fine = textPiece(list ? NO_FAULTS_TEXT : 'not yet', { ink: list ? 'good' : 'muted', fontPx: 30 });
    const verdict = row(faults.length > 0 ? faults : [fine], 14);
    return [
      card(width, top, height),
      ...text(ENGINE_WORDS[engine].name, PADDING + 4, top + 26, { fontPx: 30, anchor: 'start' }),
      ...verdict.at({ x: 256 + verdict.width / 2, y: top + 26 }),
      ...(list
        ? text(bytesText(storedBytes), width - PADDING - 4, top + 26, { ink: 'muted', fontPx: 26, anchor: 'end' })
        : []),
      ...tileRows(tilesOf(list), PADDING, top + 46, box.width, step),
    ];
  });
}

const MARK_MEANINGS: { readonly [Name in WrongMark]: string } = {
  missing: 'put on, yet gone',
  back: 'taken off, yet there',
  duplicate: 'an extra copy',
  'not given': 'the engine got no edit',
};

/** Explains the marks that are in sight. */
export function legendMarks({ replicas }: ReplicasPanel): Mark[] {
  const examples = new Map(
    replicas.flatMap(({ list }) => tilesOf(list).flatMap((tile) => (tile ? [[tile.mark, tile] as const] : []))),
  );
  const shown = (Object.keys(MARK_MEANINGS) as WrongMark[]).flatMap((mark) => examples.get(mark) ?? []);
  const lineHeight = Math.min(88, LEGEND_FRAME.height / Math.max(1, shown.length));
  return shown.flatMap((tile, index) => {
    const [y, mark] = [(index + 0.5) * lineHeight, tile.mark as WrongMark];
    return [
      ...tilePiece(tile, 52).at({ x: 34, y }),
      ...text(mark, 74, y - 15, { ink: mark === 'not given' ? 'muted' : 'bad', fontPx: 28, anchor: 'start' }),
      ...text(MARK_MEANINGS[mark], 74, y + 15, { fontPx: 25, anchor: 'start' }),
    ];
  });
}

const authorMarks = (id: NodeId, tone: Tone, cast: Cast, y: number): Mark[] => [
  ...facePiece({ id, tone }, cast, 40).at({ x: 88, y: y - 14 }),
  ...namePiece({ id }, cast, 160)!.at({ x: 88, y: y + 46 }),
];

export function writesMarks({ writes }: WritesPanel, cast: Cast): Mark[] {
  const [{ width }, height, left] = [WHY_FRAME, HEIGHT / 2 - CARD_GAP / 2, 184];
  const box = { width: width - left - 2 * PADDING, height: height - 92 };
  const step = tileStepFor(Math.max(...writes.map(({ things }) => things.length)), box, 100);
  return writes.flatMap(({ by, tone, timeMs, things }, index): Mark[] => {
    const [top, isKept] = [index * (height + CARD_GAP), index === 0];
    const perRow = tilesPerRow(box.width, step);
    const strikes = Array.from({ length: Math.ceil(things.length / perRow) }, (_, line) => {
      const length = Math.min(perRow, things.length - line * perRow) * step;
      return `M${left - 6} ${top + 80 + (line + 0.5) * step}h${length + 12}`;
    });
    return [
      card(width, top, height, tone),
      ...authorMarks(by, tone, cast, top + height / 2),
      ...text(timeOfDay(timeMs), left + 4, top + 44, { ink: tone ?? 'text', fontPx: 44, anchor: 'start' }),
      ...text(
        isKept ? 'The later timestamp: this list wins' : 'The earlier timestamp: this list is dropped',
        left + 320,
        top + 44,
        {
          ink: isKept ? 'text' : 'bad',
          fontPx: 32,
          anchor: 'start',
        },
      ),
      ...tileRows(things, left, top + 80, box.width, step),
      ...(isKept ? [] : [{ kind: 'path', d: strikes.join(''), stroke: 'bad', strokeWidth: 4 } as const]),
    ];
  });
}

/** Each library's own words. Automerge's elements only name the one before them. */
const FIELD_WORDS = {
  yjs: { after: 'origin, on its left', before: 'right origin', front: 'null' },
  automerge: { after: 'inserted after', before: null, front: '_head' },
} as const;

/** An actor's id is long, and its beginning is enough to tell two apart. */
const shortId = (id: string) => id.replace(/(@\w{8})\w+/, '$1…');

/** It only says what has decided the order if that's a rule about these two alone. */
function ruleOf({ library, insertions, isOrderedById }: CopiesPanel): string {
  if (!isOrderedById) return 'Their neighbours have different ids. Every replica places them by the same rule.';
  const [first, second] = insertions.map(({ copy }) => parseInt(copy.id));
  if (library === 'yjs') return `Same neighbours, so the smaller client id comes first: ${first} < ${second}`;
  return first === second
    ? 'Same neighbour and same counter, so the larger actor id comes first.'
    : `Same neighbour, so the id with the larger counter comes first: ${first} > ${second}`;
}

export function copiesMarks(panel: CopiesPanel, cast: Cast): Mark[] {
  const { library, insertions } = panel;
  const [{ width }, height] = [WHY_FRAME, 220];
  const hasReplaced = insertions.some(({ replaced, before }) => replaced !== null && replaced.id !== before?.id);
  const isSameReplaced = insertions[0].replaced?.id === insertions[1].replaced?.id;
  const columnCount = 2 + Number(library === 'yjs') + Number(hasReplaced);
  const xs = Array.from({ length: columnCount }, (_, column) => 176 + ((column + 0.5) * (width - 176)) / columnCount);
  return [
    ...insertions.flatMap((insertion, index) => {
      const top = index * (height + CARD_GAP);
      return [
        card(width, top, height, insertion.tone),
        ...authorMarks(insertion.by, insertion.tone, cast, top + height / 2),
        ...insertionMarks(
          insertion,
          library,
          index === 0 ? 'comes first' : 'comes later',
          isSameReplaced,
          xs,
          top + height / 2,
        ),
      ];
    }),
    ...text(ruleOf(panel), width / 2, HEIGHT - 32, { fontPx: 30 }),
  ];
}

/** The new item, with an arrow to each neighbour that it names, and the copy that its move has deleted. */
function insertionMarks(
  { tone, copy, after, before, replaced }: ShownInsertion,
  library: ListLibrary,
  title: string,
  isSameReplaced: boolean,
  xs: readonly number[],
  y: number,
): Mark[] {
  const [size, ink, words] = [92, tone ?? 'text', FIELD_WORDS[library]] as const;
  const item = (shown: ShownCopy, x: number, title: string, ownTone?: Tone): Mark[] => [
    ...text(title, x, y - size / 2 - 26, { ink: ownTone ?? 'muted', fontPx: 27 }),
    ...tilePiece({ name: shown.isTombstone ? 'tombstone' : shown.name, tone: ownTone }, size).at({ x, y }),
    // A tombstone shows what it was.
    ...(shown.isTombstone
      ? tilePiece({ name: shown.name }, 0.46 * size).at({ x: x + 0.46 * size, y: y + 0.3 * size })
      : []),
    ...text(shortId(shown.id), x, y + size / 2 + 28, { ink: ownTone ?? 'muted', fontPx: 29 }),
  ];
  const neighbour = (shown: ShownCopy | null, x: number, title: string, end: string, none: string): Mark[] => {
    const side = Math.sign(x - xs[1]!);
    const [from, to] = [
      { x: xs[1]! + side * (size / 2 + 6), y },
      { x: x - side * (size / 2 + (shown && side > 0 ? 8 : 24)), y },
    ];
    return [
      { kind: 'path', d: pathThrough([from, { x: to.x - side * 18, y }]), stroke: ink, strokeWidth: 6 },
      { kind: 'path', d: arrowPaths(from, to, 22).head, fill: ink },
      ...(shown
        ? item(shown, x, title)
        : [
            ...text(title, x, y - size / 2 - 26, { ink: 'muted', fontPx: 27 }),
            ...text(end, x, y, { fontPx: 28 }),
            ...text(none, x, y + size / 2 + 28, { ink: 'muted', fontPx: 29 }),
          ]),
    ];
  };
  return [
    ...neighbour(after, xs[0]!, words.after, 'the front', words.front),
    ...item(copy, xs[1]!, title, tone),
    ...(words.before ? neighbour(before, xs[2]!, words.before, 'the end', 'null') : []),
    // The copy that was deleted is often the right origin, which is drawn already.
    ...(replaced && replaced.id !== before?.id
      ? item(replaced, xs.at(-1)!, isSameReplaced ? 'both deleted this' : 'its own old copy')
      : []),
  ];
}

/** The same for a screen reader. */
export function describeListPanel(panel: ReplicasPanel | WritesPanel | CopiesPanel): string {
  if (panel.kind === 'writes') {
    const [later, earlier] = panel.writes.map(({ timeMs }) => timeOfDay(timeMs));
    return `The list with the timestamp ${later} wins, and the one with ${earlier} is dropped.`;
  }
  if (panel.kind === 'copies') {
    const [first, second] = panel.insertions.map(({ copy }) => `the ${copy.name} with the id ${shortId(copy.id)}`);
    return `First comes ${first}, and later ${second}. ${ruleOf(panel)}`;
  }
  const describe = ({ engine, list, storedBytes }: ReplicasPanel['replicas'][number]) => {
    if (list === null) return `${ENGINE_WORDS[engine].name}: not yet.`;
    const verdict =
      faultsOf(list)
        .map(({ text }) => text)
        .join(', ') || NO_FAULTS_TEXT;
    return `${ENGINE_WORDS[engine].name}: ${verdict}, in ${bytesText(storedBytes)}: ${describeList(list)}.`;
  };
  return panel.replicas.map(describe).join(' ');
}
