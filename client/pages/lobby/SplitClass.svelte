<script lang="ts">
  import { FACES } from '#src/node/faces.ts';
  import { tilePiece } from '../../views/live/tiles.ts';
  import type { Mark } from '../../views/slides/layout/marks.ts';
  import Marks from '../../views/slides/Marks.svelte';

  /** The front page's illustration: a live class of eight, with a wall, a pulled plug, and a new thing on each side. */

  const [COLUMNS, ROWS, CELL_PX, RADIUS] = [4, 2, 115, 28];
  const [WIDTH, HEIGHT] = [COLUMNS * CELL_PX, ROWS * CELL_PX];
  const UNPLUGGED_SEAT = 7;
  const LINKS = [
    [0, 1],
    [0, 4],
    [1, 5],
    [4, 5],
    [2, 3],
    [2, 6],
  ] as const;

  const centreOf = (seat: number, rightPx = 0, upPx = 0) => ({
    x: ((seat % COLUMNS) + 0.5) * CELL_PX + rightPx,
    y: (Math.floor(seat / COLUMNS) + 0.5) * CELL_PX - upPx,
  });
  const line = ([a, b]: readonly [number, number]) =>
    `M${centreOf(a).x} ${centreOf(a).y}L${centreOf(b).x} ${centreOf(b).y}`;

  const marks: Mark[] = [
    { kind: 'box', box: { left: 0, top: 0, right: WIDTH, bottom: HEIGHT }, radius: 16, fill: 'panel' },
    { kind: 'path', d: LINKS.map(line).join(''), stroke: 'faint', strokeWidth: 4 },
    { kind: 'wall', from: { x: WIDTH / 2, y: 0 }, to: { x: WIDTH / 2, y: HEIGHT } },
    ...FACES.slice(0, COLUMNS * ROWS).map((face, seat): Mark => {
      const look =
        seat === UNPLUGGED_SEAT
          ? ({ state: 'unplugged', tone: undefined } as const)
          : ({ state: undefined, tone: seat % COLUMNS < COLUMNS / 2 ? 'blue' : 'pink' } as const);
      return { kind: 'face', face, radius: RADIUS, isDark: false, ...look, ...centreOf(seat) };
    }),
    ...tilePiece({ name: 'cake', tone: 'blue' }, 38).at(centreOf(4, 32, 26)),
    ...tilePiece({ name: 'guitar', tone: 'pink' }, 38).at(centreOf(3, 32, 26)),
  ];
</script>

<svg viewBox="0 0 {WIDTH} {HEIGHT}" aria-hidden="true"><Marks {marks} /></svg>

<style>
  svg {
    --node-color: var(--text);
    display: block;
    width: 100%;
  }
</style>
