<script lang="ts">
  import type { ScatterPlot } from '#src/lesson/observer/charts.ts';

  /**
   * A scatter plot of a lab's result, with a dot for each node, coloured by its category. `dots.x` and `dots.y` are the
   * labels of the axes.
   */
  const { dots }: { dots: ScatterPlot } = $props();

  const WIDTH = 340;
  const HEIGHT = 200;
  /** The margins around the plot. The right one holds the legend. */
  const [LEFT, RIGHT, TOP, BOTTOM] = [36, 96, 12, 26];
  const HUES = ['--hue-blue', '--hue-pink', '--hue-green', '--hue-amber', '--hue-olive', '--text-muted'];

  const categories = $derived([...new Set(dots.points.map(({ category }) => category))].sort());
  const colourOf = (category: string) => `var(${HUES[categories.indexOf(category) % HUES.length]!})`;
  const axisMax = (values: readonly number[]) => Math.max(1, Math.ceil(Math.max(...values)));
  const maxX = $derived(axisMax(dots.points.map(({ x }) => x)));
  const maxY = $derived(axisMax(dots.points.map(({ y }) => y)));
  const x = (value: number) => LEFT + ((WIDTH - LEFT - RIGHT) * value) / maxX;
  const y = (value: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / maxY);
</script>

<figure>
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" width="100%" aria-hidden="true" font-size="13">
    {#each [0, maxY] as value (value)}
      <path d="M{LEFT} {y(value)}H{WIDTH - RIGHT}" stroke="var(--border-subtle)" />
      <text x={LEFT - 8} y={y(value) + 4} text-anchor="end" fill="var(--text-muted)">{value}</text>
    {/each}
    {#each [0, maxX] as value (value)}
      <text x={x(value)} y={HEIGHT - 8} text-anchor="middle" fill="var(--text-muted)">{value}</text>
    {/each}
    {#each dots.points as dot, i (i)}
      <circle cx={x(dot.x)} cy={y(dot.y)} r="5.5" fill={colourOf(dot.category)} fill-opacity="0.7" />
    {/each}
    {#each categories as category, i (category)}
      <circle cx={WIDTH - RIGHT + 16} cy={TOP + 4 + 20 * i} r="5" fill={colourOf(category)} />
      <text x={WIDTH - RIGHT + 27} y={TOP + 8 + 20 * i} fill="var(--text-muted)">{category}</text>
    {/each}
  </svg>
  <figcaption class="small muted">A dot for each node. Across: {dots.x}. Up: {dots.y}.</figcaption>
</figure>
