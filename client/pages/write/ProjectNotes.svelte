<script lang="ts">
  import { site } from '../../route.ts';
  import type { ProjectWorkbench } from './project-workbench.svelte.ts';

  /** Warns if this browser doesn't keep the code, and offers the project as a folder. */
  const { bench }: { bench: ProjectWorkbench } = $props();
</script>

{#if !bench.isSaved}
  <p class="alarm">Your browser doesn’t keep what you write. Save it before you leave.</p>
{/if}
<p class="small">
  Do you prefer your own editor? <a href={site.folder(bench.project.name)} download>Download the folder</a>. It has
  instructions, types, and a program that tries your file whenever you save it. It needs Node.js.
</p>
