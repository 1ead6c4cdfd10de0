<script lang="ts">
  import type { ScatterPlot } from '#src/lesson/observer/charts.ts';

  /**
   * A scatter plot of a lab's result, with a dot for each node. Dots that have the same label (`says`) share a colour.
   */
  const { dots }: { dots: ScatterPlot } = $props();

  const WIDTH = 340;
  const HEIGHT = 200;
  /** The margins around the plot. The right one holds the legend. */
  const [LEFT, RIGHT, TOP, BOTTOM] = [36, 96, 12, 26];
  const HUES = ['--hue-blue', '--hue-pink', '--hue-green', '--hue-amber', '--hue-olive', '--ink-2'];

  const labels = $derived([...new Set(dots.points.map(({ says }) => says))].sort());
  const colourOf = (says: string) => `var(${HUES[labels.indexOf(says) % HUES.length]!})`;
  const axisMax = (values: readonly number[]) => Math.max(1, Math.ceil(Math.max(...values)));
  const maxX = $derived(axisMax(dots.points.map(({ x }) => x)));
  const maxY = $derived(axisMax(dots.points.map(({ y }) => y)));
  const x = (value: number) => LEFT + ((WIDTH - LEFT - RIGHT) * value) / maxX;
  const y = (value: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / maxY);
</script>

<figure>
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" width="100%" aria-hidden="true" font-size="13">
    {#each [0, maxY] as value (value)}
      <path d="M{LEFT} {y(value)}H{WIDTH - RIGHT}" stroke="var(--line)" />
      <text x={LEFT - 8} y={y(value) + 4} text-anchor="end" fill="var(--ink-2)">{value}</text>
    {/each}
    {#each [0, maxX] as value (value)}
      <text x={x(value)} y={HEIGHT - 8} text-anchor="middle" fill="var(--ink-2)">{value}</text>
    {/each}
    {#each dots.points as dot, i (i)}
      <circle cx={x(dot.x)} cy={y(dot.y)} r="5.5" fill={colourOf(dot.says)} fill-opacity="0.7" />
    {/each}
    {#each labels as says, i (says)}
      <circle cx={WIDTH - RIGHT + 16} cy={TOP + 4 + 20 * i} r="5" fill={colourOf(says)} />
      <text x={WIDTH - RIGHT + 27} y={TOP + 8 + 20 * i} fill="var(--ink-2)">{says}</text>
    {/each}
  </svg>
  <figcaption class="small dim">A dot for each node. Across: {dots.x}. Up: {dots.y}.</figcaption>
</figure>
