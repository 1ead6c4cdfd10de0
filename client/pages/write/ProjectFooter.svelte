<script lang="ts">
  import { site } from '../../route.ts';
  import type { ProjectWorkbench } from './project-workbench.svelte.ts';

  /** The foot of the pages ‘Build Raft’ and ‘Build a CRDT’. `workbench` holds the student's code. */
  const { workbench }: { workbench: ProjectWorkbench } = $props();
</script>

{#if !workbench.isSaved}
  <p class="alarm">Your browser doesn’t keep what you write. Save it before you leave.</p>
{/if}
<p class="small">
  Do you prefer your own editor? <a href={site.projectZip(workbench.project.name)} download>Download the folder</a>. It
  has instructions, types, and a program that tries your file whenever you save it. It needs Node.js.
</p>
