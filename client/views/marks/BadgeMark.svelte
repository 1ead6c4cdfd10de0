<script lang="ts">
  /**
   * A badge is a small sign at the lower right of a node's face, such as its term, or a padlock if it holds a lock. It's
   * drawn as a shape or a colour if its name is known here, and otherwise as text.
   */
  interface Props {
    badge: string;
    /** Of the node's disc. */
    radius: number;
    /** Whether the badge is filled with the node's colour. */
    onColor?: boolean;
  }
  const { badge, radius, onColor = false }: Props = $props();

  const BADGE_PATHS: { readonly [badge: string]: string } = {
    sword: 'M-4.5 1.5 4-7l4-1-1 4-8.5 8.5M-6.5-.5l7 7M-3 3l-4.5 4.5',
    lock: 'M-6-1H6V8H-6zM-3.5-1v-3a3.5 3.5 0 0 1 7 0v3',
    cup: 'M-8-4H3v7a4 4 0 0 1-4 4H-4a4 4 0 0 1-4-4zM3-2h2a2 2 0 0 1 0 4H3',
  };
  /** Badges are designed with this radius, and scaled with their node's disc. */
  const DESIGN_RADIUS = 12;
  /** A small disc has no room beside it, so there the badge covers the face. */
  const isBeside = $derived(radius >= 13);
  const ownRadius = $derived(isBeside ? 6 + radius / 4 : radius);
  const offsetPx = $derived(isBeside ? radius : 0);
  const COLOURS = ['red', 'blue', 'green'];
</script>

<g
  class:onColor
  transform="translate({0.95 * offsetPx} {0.55 * offsetPx}) scale({ownRadius / DESIGN_RADIUS})"
  aria-hidden="true"
>
  <circle class="ground" r={DESIGN_RADIUS} />
  {#if COLOURS.includes(badge)}
    <circle class={badge} r="9" />
  {:else if BADGE_PATHS[badge]}
    <path d={BADGE_PATHS[badge]} />
  {:else}
    <text dy="0.36em" font-size={Math.min(18, 34 / badge.length)} text-anchor="middle">{badge}</text>
  {/if}
</g>

<style>
  path {
    fill: none;
    stroke: var(--text);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  text {
    fill: var(--text);
    font-weight: 700;
  }

  .ground {
    fill: var(--surface-raised);
    stroke: var(--node-color);
    stroke-width: 1.5;
  }

  .onColor .ground {
    fill: var(--node-color);
  }

  .onColor text {
    fill: var(--surface);
  }

  .red {
    fill: var(--alarm);
  }

  .blue {
    fill: var(--hue-blue);
  }

  .green {
    fill: var(--good);
  }
</style>
