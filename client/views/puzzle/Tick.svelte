<script lang="ts">
  /** The mark of a puzzle that has been solved. */
</script>

<svg viewBox="0 0 20 20" role="img" aria-label="solved"><path d="M3 11l5 5 9-12" /></svg>

<style>
  svg {
    display: inline-block;
    flex: none;
    width: 1.1em;
    vertical-align: -0.15em;
    fill: none;
    stroke: var(--good);
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
