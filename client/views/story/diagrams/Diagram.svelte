<script lang="ts">
  import type { Diagram } from '#src/room/lesson/diagram.ts';
  import type { StoryView } from '#src/room/lesson/story.ts';
  import Moments from '../Moments.svelte';
  import ClockAxes from './ClockAxes.svelte';
  import Holdings from './Holdings.svelte';
  import Ring from './Ring.svelte';

  /** A story in the picture that books use for its idea: what happened, the picture, and the cause in a sentence. */
  const { diagram, moments }: { diagram: Diagram; moments: StoryView['moments'] } = $props();
</script>

<figure>
  <Moments {moments} />
  <div class="drawing">
    {#if diagram.kind === 'holdings'}
      <div class="panels">
        {#each diagram.panels as panel, nth (nth)}
          <div class="panel">
            <Holdings {panel} />
            {#if panel.verdict}<p class="verdict">{panel.verdict}</p>{/if}
          </div>
        {/each}
      </div>
    {:else}
      {#if diagram.kind === 'clocks'}<ClockAxes {diagram} />{:else}<Ring {diagram} />{/if}
      <p class="verdict">{diagram.verdict}</p>
    {/if}
  </div>
</figure>

<style>
  figure {
    container-type: inline-size;
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    gap: var(--gap-3);
  }

  .drawing,
  .panel {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    gap: var(--gap-3);
  }

  .panels {
    display: grid;
    gap: var(--gap-5) var(--gap-6);
  }

  .panel {
    align-content: start;
  }

  .verdict {
    font-size: clamp(1.1rem, 2.2cqw, 1.45rem);
    font-weight: 700;
    line-height: 1.2;
  }

  @container (min-width: 760px) {
    .panels {
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
    }
  }
</style>
