<script lang="ts">
  import type { Lab } from '#src/lesson/lab-kit/kinds.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import { loadSample } from './load-sample.ts';
  import SavableSlide from './SavableSlide.svelte';

  /** The slides of a lab's briefing, and those of a round that is simulated when the page opens. */
  const { lab }: { lab: Lab } = $props();
  const { briefing = [] } = $derived(lab);
</script>

<p class="muted">
  Your class gets these with its own names and numbers. A solid panel happened, and a dashed one is imagined.
  {#if briefing.length > 0}The first {briefing.length === 1 ? 'gives' : `${briefing.length} give`} the rules, before the round.{/if}
</p>
{#await loadSample(lab)}
  <p role="status"><progress aria-hidden="true"></progress> Simulated students are playing it…</p>
{:then { slides, cast }}
  {const all = $derived([...briefing, ...slides])}
  <Boundary what="the slides">
    <ol>
      {#each all as slide, i (i)}
        <li><SavableSlide {slide} {cast} lab={lab.name} number={i + 1} /></li>
      {/each}
    </ol>
  </Boundary>
{:catch}
  <p class="alarm" role="alert">The round couldn’t be simulated. Check your connection, and reload this page.</p>
{/await}

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 30rem), 1fr));
    gap: var(--gap-2) var(--gap-5);
  }

  @media print {
    ol {
      grid-template-columns: 1fr 1fr;
      gap: var(--gap-1);
    }

    ol:has(> :nth-child(9)) {
      grid-template-columns: repeat(3, 1fr);
    }

    li {
      break-inside: avoid;
    }
  }
</style>
