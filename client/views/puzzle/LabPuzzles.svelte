<script lang="ts">
  import { PUZZLES, puzzlesOf } from '#src/course/puzzles.ts';
  import { isDone } from '../../platform/storage/progress.ts';
  import Button from '../../ui/Button.svelte';
  import { countOf } from './move-texts.ts';
  import Puzzle from './Puzzle.svelte';
  import Tick from './Tick.svelte';

  /** One of a lab's puzzles, at first the easiest that isn't solved yet, and a button for each of the others. */
  const { lab }: { lab: string } = $props();

  const names = $derived(puzzlesOf(lab));
  let picked = $state<string | null>(null);
  const first = $derived(names.find((name) => !isDone(`puzzle:${name}`)) ?? names[0]!);
  const open = $derived(names.find((name) => name === picked) ?? first);
  let top: HTMLElement;

  function pick(name: string): void {
    picked = name;
    top.scrollIntoView({ block: 'nearest' });
  }
</script>

<div bind:this={top}></div>
<Puzzle name={open} onsolved={() => (picked = open)} />
{#if names.length > 1}
  <div class="stack" role="group" aria-label="More puzzles about this lab">
    <h2>More puzzles about this lab</h2>
    {#each names.filter((name) => name !== open) as name (name)}
      {@const { title, moves } = PUZZLES.get(name)!}
      <p>
        <Button onclick={() => pick(name)}>
          {title} <span class="dim">· {countOf(moves)}</span>
          {#if isDone(`puzzle:${name}`)}<Tick />{/if}
        </Button>
      </p>
    {/each}
  </div>
{/if}
