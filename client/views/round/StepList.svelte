<script lang="ts">
  /** The steps that a lab's round goes through, as a checklist, with a progress bar at the current one. */
  interface Props {
    steps: readonly string[];
    currentIndex: number;
    /** How much of the current step is done, from 0 to 1. Null if that's unknown. */
    progress: number | null;
  }
  const { steps, currentIndex, progress }: Props = $props();
</script>

<ol class="muted">
  {#each steps as step, index (step)}
    <li
      class={{ now: index === currentIndex, past: index < currentIndex }}
      aria-current={index === currentIndex ? 'step' : undefined}
    >
      <span class="mark mono" aria-hidden="true">{index < currentIndex ? '✓' : index + 1}</span>
      <span>
        {step}
        {#if index === currentIndex && progress !== null}
          <progress value={progress} aria-label="How far it is"></progress>
        {/if}
      </span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    gap: 3px;
  }

  li {
    display: grid;
    grid-template-columns: 1.9em minmax(0, 1fr);
  }

  .now {
    color: var(--text);
    font-weight: 600;
  }

  progress {
    display: block;
    width: 100%;
    margin-top: var(--gap-2);
    accent-color: var(--accent);
  }

  .past .mark {
    color: var(--good);
  }
</style>
