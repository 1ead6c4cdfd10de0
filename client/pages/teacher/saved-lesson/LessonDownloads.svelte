<script lang="ts">
  import { csvFile, fileName, saveFile } from '../../../platform/save-file.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { measurementRows } from '../../../views/round/format-measurement.ts';
  import SaveLesson from './SaveLesson.svelte';

  /** Offers the rounds that the class has played as files: the whole lesson as HTML, and its measurements as CSV. */

  const {
    snapshot,
    classSnapshot,
  }: { snapshot: Pick<TeacherSnapshot, 'code' | 'room' | 'rounds' | 'roomState'>; classSnapshot: ClassSnapshot } =
    $props();
  const { code, rounds } = $derived(snapshot);
</script>

<section class="stack" aria-labelledby="memory">
  <h3 id="memory">
    {rounds.length === 0 ? 'The board was' : rounds.length === 1 ? '1 round' : `${rounds.length} rounds`} played
  </h3>
  <p class="small dim">Questions, answers, results and plots, to keep or to hand out.</p>
  <p class="beside wrap">
    <SaveLesson {snapshot} {classSnapshot} />
    {#if rounds.length > 0}
      <Button look="plain" onclick={() => saveFile(csvFile(measurementRows(rounds)), fileName(code, new Date(), 'csv'))}
        >Figures</Button
      >
    {/if}
  </p>
</section>

<style>
  h3 {
    font-size: var(--size-text);
  }
</style>
