<script lang="ts">
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';

  /** How the class had voted, with the right answer marked. */
  const { question, answers, answeredCount }: Pick<TeacherActivityView, 'question' | 'answers' | 'answeredCount'> =
    $props();
</script>

<div>
  <p>{question}</p>
  <ul>
    {#each answers as { text, count, isRight } (text)}
      {#if isRight}
        <li class="isRight"><b>✓ {text}</b>{answeredCount > 0 ? ` (${count} of ${answeredCount} said so)` : ''}</li>
      {:else if count > 0}
        <li>{count} said ‘{text}’</li>
      {/if}
    {/each}
  </ul>
</div>

<style>
  div {
    font-size: 23px;
    line-height: 1.2;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-5);
    margin-top: var(--gap-1);
    color: var(--text-muted);
  }

  .isRight {
    order: -1;
    padding: 6px var(--gap-3);
    border-radius: var(--radius);
    background: var(--good);
    color: var(--surface-raised);
  }

  b {
    font-size: 32px;
    line-height: 1;
  }
</style>
