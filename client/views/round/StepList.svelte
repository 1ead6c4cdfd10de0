<script lang="ts">
  interface Props {
    steps: readonly string[];
    /** The index of the current step. */
    at: number;
    /** From 0 to 1; null if unknown. */
    progress?: number | null;
  }
  const { steps, at, progress = null }: Props = $props();
</script>

<ol class="dim">
  {#each steps as step, index (step)}
    <li class:now={index === at} class:past={index < at} aria-current={index === at ? 'step' : undefined}>
      <span class="mark mono" aria-hidden="true">{index < at ? '✓' : index + 1}</span>
      <span>
        {step}
        {#if index === at && progress !== null}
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
    color: var(--ink);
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
