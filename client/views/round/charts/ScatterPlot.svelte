<script lang="ts">
  import type { Dots } from '#src/lesson/observer/charts.ts';

  /** A trade-off: a dot for each node. Dots that have the same label (`says`) share a colour. */
  const { dots }: { dots: Dots } = $props();

  const WIDTH = 340;
  const HEIGHT = 200;
  const [LEFT, RIGHT, TOP, BOTTOM] = [36, 96, 12, 26];
  const HUES = ['--hue-blue', '--hue-pink', '--hue-green', '--hue-amber', '--hue-olive', '--ink-2'];

  const kinds = $derived([...new Set(dots.all.map(({ says }) => says))].sort());
  const hue = (says: string) => `var(${HUES[kinds.indexOf(says) % HUES.length]!})`;
  const axisMax = (values: readonly number[]) => Math.max(1, Math.ceil(Math.max(...values)));
  const right = $derived(axisMax(dots.all.map(({ x }) => x)));
  const top = $derived(axisMax(dots.all.map(({ y }) => y)));
  const x = (value: number) => LEFT + ((WIDTH - LEFT - RIGHT) * value) / right;
  const y = (value: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / top);
</script>

<figure>
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" width="100%" aria-hidden="true" font-size="13">
    {#each [0, top] as value (value)}
      <path d="M{LEFT} {y(value)}H{WIDTH - RIGHT}" stroke="var(--line)" />
      <text x={LEFT - 8} y={y(value) + 4} text-anchor="end" fill="var(--ink-2)">{value}</text>
    {/each}
    {#each [0, right] as value (value)}
      <text x={x(value)} y={HEIGHT - 8} text-anchor="middle" fill="var(--ink-2)">{value}</text>
    {/each}
    {#each dots.all as dot, i (i)}
      <circle cx={x(dot.x)} cy={y(dot.y)} r="5.5" fill={hue(dot.says)} fill-opacity="0.7" />
    {/each}
    {#each kinds as says, i (says)}
      <circle cx={WIDTH - RIGHT + 16} cy={TOP + 4 + 20 * i} r="5" fill={hue(says)} />
      <text x={WIDTH - RIGHT + 27} y={TOP + 8 + 20 * i} fill="var(--ink-2)">{says}</text>
    {/each}
  </svg>
  <figcaption class="small dim">A dot for each node. Across: {dots.x}. Up: {dots.y}.</figcaption>
</figure>
