<script lang="ts">
  import { site } from '../../route.ts';
  import type { ProjectWorkbench } from './project-workbench.svelte.ts';

  /**
   * The foot of a project's page. It warns if this browser can't store the code, and offers the project as a download.
   */
  const { workbench }: { workbench: ProjectWorkbench } = $props();
</script>

{#if !workbench.isSaved}
  <p class="alarm">Your browser doesn’t keep what you write. Save it before you leave.</p>
{/if}
<p class="small">
  Do you prefer your own editor? <a href={site.projectZip(workbench.project.name)} download>Download the folder</a>. It
  has instructions, types, and a program that tries your file whenever you save it. It needs Node.js.
</p>
