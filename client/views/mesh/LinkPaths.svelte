<script lang="ts">
  import './links.css';
  import { type LinkPaths, PATH_KINDS } from './link-paths.ts';

  /** Draws links as one SVG path for each kind of line or mark. `links.css` styles the kinds. */
  const { paths }: { paths: LinkPaths } = $props();
</script>

{#each PATH_KINDS.filter((kind) => paths[kind] !== undefined) as kind (kind)}
  <path class="link-{kind}" d={paths[kind]} />
{/each}
