<script lang="ts">
  /**
   * A badge is a small sign that a lab puts into a node's disc, such as a padlock on the node that holds a lock. It's
   * drawn as a shape or a colour if its name is known here, and otherwise as text.
   */
  interface Props {
    badge: string;
    radius: number;
    /** Whether the badge lies on a disc that is filled with a colour. */
    onColor?: boolean;
  }
  const { badge, radius, onColor = false }: Props = $props();

  const BADGE_PATHS: { readonly [badge: string]: string } = {
    sword: 'M-4.5 1.5 4-7l4-1-1 4-8.5 8.5M-6.5-.5l7 7M-3 3l-4.5 4.5',
    lock: 'M-6-1H6V8H-6zM-3.5-1v-3a3.5 3.5 0 0 1 7 0v3',
    cup: 'M-8-4H3v7a4 4 0 0 1-4 4H-4a4 4 0 0 1-4-4zM3-2h2a2 2 0 0 1 0 4H3',
  };
  /** The badges are designed for a disc of this radius, and scaled to the real one. */
  const DESIGN_RADIUS = 17;
  const COLOURS = ['red', 'blue', 'green'];
</script>

<g transform="scale({(radius / DESIGN_RADIUS).toFixed(2)})" aria-hidden="true">
  {#if COLOURS.includes(badge)}
    <circle class={badge} r="9" />
  {:else if BADGE_PATHS[badge]}
    <path d={BADGE_PATHS[badge]} />
  {:else}
    <text class:onColor y={onColor ? 7.5 : 4.5} text-anchor="middle">{badge}</text>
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
    font-size: 13px;
    font-weight: 600;
  }

  .onColor {
    fill: var(--surface);
    font-size: 22px;
    font-weight: 700;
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
