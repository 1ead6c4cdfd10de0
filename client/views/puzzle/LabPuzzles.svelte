<script lang="ts">
  import { PUZZLES, puzzlesOf } from '#src/course/puzzles.ts';
  import { isDone } from '../../platform/storage/progress.ts';
  import Button from '../../ui/Button.svelte';
  import { moveCountText } from './move-texts.ts';
  import Puzzle from './Puzzle.svelte';
  import Tick from './Tick.svelte';

  /**
   * Shows one of a lab's puzzles, at first the easiest unsolved one, and a button for each of the others. A puzzle asks
   * the student to make a protocol fail with a few moves, such as losing a message.
   */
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
<!-- Solving a puzzle makes the next one the default, so `onsolved` pins the solved one to the page. -->
<Puzzle name={openName} onsolved={() => (pickedName = openName)} />
{#if names.length > 1}
  <div class="stack" role="group" aria-label="More puzzles about this lab">
    <h2>More puzzles about this lab</h2>
    {#each names.filter((name) => name !== openName) as name (name)}
      {const { title, moves: moveCount } = $derived(PUZZLES.get(name)!)}
      <p>
        <Button onclick={() => pick(name)}>
          {title} <span class="muted">· {moveCountText(moveCount)}</span>
          {#if isDone(`puzzle:${name}`)}<Tick />{/if}
        </Button>
      </p>
    {/each}
  </div>
{/if}
