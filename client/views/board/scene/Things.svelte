<script lang="ts">
  import { untrack } from 'svelte';
  import type { Chip } from '#src/lesson/board-scene/picture.ts';
  import { getHidden, wordsAttributes } from '../../hidden-words.ts';

  /**
   * Draws the short texts (‘things’) that students have added to a list, as chips in the colour of their author's side
   * of the partition. `by` is the author's node id, and a thing that `isGone` was removed, or lost in the merge.
   */
  interface Props {
    chips: readonly Chip[];
    /**
     * Keeps the list within its box, at the font size `em`: things that don't fit are hidden and counted. `onoverflow`
     * is then called with that size, and the parent may try a smaller one.
     */
    autoFit?: { readonly em: number; onoverflow(em: number): void } | null;
    showsAuthors?: boolean;
    /** The id of the node whose things are outlined. */
    ownId?: string | undefined;
  }
  const { chips, autoFit = null, showsAuthors = false, ownId }: Props = $props();

  const hiddenByTeacher = getHidden();
  let listElement: HTMLElement;
  let width = $state(0);
  let height = $state(0);
  let omittedCount = $state(0);
  /** Changes whenever the things have to be fitted again. */
  const fitKey = $derived(
    autoFit
      ? `${autoFit.em} ${showsAuthors} ${chips.map(({ displayText, author }) => displayText + author).join()}`
      : null,
  );

  /** Only the browser knows how wide words are, so this takes things away until the rest fits. */
  function fit(): void {
    const things = [...listElement.children] as HTMLElement[];
    const moreLabel = things.pop()!;
    const overflows = (element: HTMLElement) => element.offsetTop + element.offsetHeight > listElement.clientHeight;
    for (const thing of things) thing.hidden = false;
    moreLabel.hidden = true;
    let visibleCount = things.filter((thing) => !overflows(thing)).length;
    for (const thing of things.slice(visibleCount)) thing.hidden = true;
    moreLabel.hidden = visibleCount === things.length;
    while (visibleCount > 0 && !moreLabel.hidden && overflows(moreLabel)) things[--visibleCount]!.hidden = true;
    omittedCount = things.length - visibleCount;
    if (visibleCount < things.length) autoFit!.onoverflow(autoFit!.em);
  }

  $effect(() => {
    void [width, height];
    if (fitKey !== null && height > 0) untrack(fit);
  });
</script>

<ul
  bind:this={listElement}
  bind:clientWidth={width}
  bind:clientHeight={height}
  class:fitted={autoFit !== null}
  style:font-size={autoFit && `${autoFit.em}em`}
>
  <!-- The data attributes let the teacher click a student's words to hide them. -->
  {#each chips as { by, text, displayText, author, side, isGone }, index (index)}
    <li
      class={side}
      class:gone={isGone}
      class:marked={by === ownId}
      {...text === '' ? { 'data-by': by } : wordsAttributes(hiddenByTeacher(), by, text)}
    >
      <svelte:element this={isGone ? 'del' : 'span'}>{displayText}</svelte:element>
      {#if showsAuthors && author}<small>{author}</small>{/if}
    </li>
  {/each}
  {#if autoFit}<li class="more" hidden>and {omittedCount} more</li>{/if}
</ul>

<style>
  ul {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    gap: 0.28em;
  }

  .fitted {
    min-height: 0;
    overflow: hidden;
  }

  li {
    --hue: var(--text);
    max-width: 100%;
    padding: 0.14em 0.45em;
    border: 0.08em solid transparent;
    border-radius: 0.3em;
    background: color-mix(in srgb, var(--hue) 9%, transparent);
    color: var(--hue);
    font-weight: 650;
    line-height: 1.25;
    /* Stacked combining marks must not spill into other things. */
    overflow: clip;
  }

  .blue {
    --hue: var(--hue-blue);
  }

  .pink {
    --hue: var(--hue-pink);
  }

  .marked {
    border-color: var(--text);
  }

  .gone {
    border: 0.08em dashed var(--border-strong);
    background: none;
    font-weight: 500;
  }

  del {
    text-decoration: line-through 0.06em var(--alarm);
  }

  small {
    color: var(--text-muted);
    font-size: 0.62em;
    font-weight: 400;
  }

  .more {
    /* Wide enough for any count, because this label is measured before the count is known. */
    min-width: 7.4em;
    background: none;
    font-weight: 400;
  }
</style>
