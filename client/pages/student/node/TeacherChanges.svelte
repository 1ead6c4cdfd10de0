<script lang="ts">
  import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import { teacherChanges } from './teacher-changes.ts';

  /** Lists the faults that the teacher has injected into this node, such as cut links or a wrong clock. */
  const { snapshot }: { snapshot: StudentSnapshot } = $props();
  const sentences = $derived(teacherChanges(snapshot));
</script>

{#if sentences.length > 0}
  <ul class="stack" aria-label="What the teacher has done to me">
    {#each sentences as sentence, i (i)}<li>{sentence}</li>{/each}
  </ul>
{/if}

<style>
  ul {
    margin: var(--gap-4) 0 0;
    padding-inline-start: var(--gap-4);
    border-inline-start: 3px solid var(--text);
  }
</style>
