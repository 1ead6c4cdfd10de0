<script lang="ts">
  import { counted } from '#src/lesson/lab-kit/wording.ts';
  import { csvFile, fileName, saveFile } from '../../../platform/save-file.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { measurementRows } from '../../../views/round/format-measurement.ts';
  import { lessonSaver } from './lesson-saver.svelte.ts';

  /**
   * Offers what the class has played as files: the whole lesson as HTML, and the measurements of its labs' rounds as
   * CSV.
   */

  const {
    snapshot,
    classSnapshot,
  }: { snapshot: Pick<TeacherSnapshot, 'code' | 'room' | 'rounds'>; classSnapshot: ClassSnapshot } = $props();
  const { code: roomCode, rounds } = $derived(snapshot);
  const saveLesson = lessonSaver(() => ({ snapshot, classSnapshot }));
</script>

<section class="stack" aria-labelledby="rounds-played">
  <h3 id="rounds-played">
    {counted(rounds.length, 'round')} played
  </h3>
  <p class="small muted">Questions, answers, results and plots, to keep or to hand out.</p>
  <p class="flex-row wrap">
    <Button onclick={saveLesson}>Save the lesson</Button>
    {#if rounds.some(({ measures }) => measures.length > 0)}
      <Button
        look="plain"
        onclick={() => saveFile(csvFile(measurementRows(rounds)), fileName(roomCode, new Date(), 'csv'))}
      >
        Figures
      </Button>{/if}
  </p>
</section>

<style>
  h3 {
    font-size: var(--size-text);
  }
</style>
