<script lang="ts">
  import { PUZZLES, puzzlesOf } from '#src/course/puzzles.ts';
  import { isDone } from '../../platform/storage/progress.ts';
  import Button from '../../ui/Button.svelte';
  import { moveCountText } from './move-texts.ts';
  import Puzzle from './Puzzle.svelte';
  import Tick from './Tick.svelte';

  /** One of a lab's puzzles, at first the easiest that isn't solved yet, and a button for each of the others. */
  const { lab }: { lab: string } = $props();

  const names = $derived(puzzlesOf(lab));
  let pickedName = $state<string | null>(null);
  const defaultName = $derived(names.find((name) => !isDone(`puzzle:${name}`)) ?? names[0]!);
  const openName = $derived(names.find((name) => name === pickedName) ?? defaultName);
  let topAnchor: HTMLElement;

  function pick(name: string): void {
    pickedName = name;
    topAnchor.scrollIntoView({ block: 'nearest' });
  }
</script>

<div bind:this={topAnchor}></div>
<!-- Once it's solved, a puzzle is no longer the default. Picking it keeps it on the page. -->
<Puzzle name={openName} onsolved={() => (pickedName = openName)} />
{#if names.length > 1}
  <div class="stack" role="group" aria-label="More puzzles about this lab">
    <h2>More puzzles about this lab</h2>
    {#each names.filter((name) => name !== openName) as name (name)}
      {@const { title, moves } = PUZZLES.get(name)!}
      <p>
        <Button onclick={() => pick(name)}>
          {title} <span class="dim">· {moveCountText(moves)}</span>
          {#if isDone(`puzzle:${name}`)}<Tick />{/if}
        </Button>
      </p>
    {/each}
  </div>
{/if}
