<script lang="ts">
  import { untrack } from 'svelte';
  import type { Chip } from '#src/lesson/board-scene/picture.ts';
  import { getHidden, wordsAttributes } from '../../hidden-words.ts';

  /** Students' things, each in its side's colour. */
  interface Props {
    chips: readonly Chip[];
    /**
     * Keeps it within the height that it's given: what doesn't fit is counted instead.
     * `onoverflow` is told at which size that happened, and may try a smaller one.
     */
    fitting?: { readonly em: number; onoverflow(em: number): void } | null;
    namesAuthors?: boolean;
    /** This student's things are outlined. */
    self?: string | undefined;
  }
  const { chips, fitting = null, namesAuthors = false, self }: Props = $props();

  const hidden = getHidden();
  let list: HTMLElement;
  let width = $state(0);
  let height = $state(0);
  let leftOut = $state(0);
  const fingerprint = $derived(
    fitting ? `${fitting.em} ${namesAuthors} ${chips.map(({ shown, author }) => shown + author).join()}` : null,
  );

  /** Only the browser knows how wide words are, so this takes things away until the rest fits. */
  function fit(): void {
    const things = [...list.children] as HTMLElement[];
    const more = things.pop()!;
    const overflows = (element: HTMLElement) => element.offsetTop + element.offsetHeight > list.clientHeight;
    for (const thing of things) thing.hidden = false;
    more.hidden = true;
    let count = things.filter((thing) => !overflows(thing)).length;
    for (const thing of things.slice(count)) thing.hidden = true;
    more.hidden = count === things.length;
    while (count > 0 && !more.hidden && overflows(more)) things[--count]!.hidden = true;
    leftOut = things.length - count;
    if (count < things.length) fitting!.onoverflow(fitting!.em);
  }

  $effect(() => {
    void [width, height];
    if (fingerprint !== null && height > 0) untrack(fit);
  });
</script>

<ul
  bind:this={list}
  bind:clientWidth={width}
  bind:clientHeight={height}
  class:fitted={fitting !== null}
  style:font-size={fitting && `${fitting.em}em`}
>
  {#each chips as { by, text, shown, author, side, isGone }, nth (nth)}
    <li
      class={side}
      class:gone={isGone}
      class:marked={by === self}
      {...text === '' ? { 'data-by': by } : wordsAttributes(hidden(), by, text)}
    >
      <svelte:element this={isGone ? 'del' : 'span'}>{shown}</svelte:element>
      {#if namesAuthors && author}<small>{author}</small>{/if}
    </li>
  {/each}
  {#if fitting}<li class="more" hidden>and {leftOut} more</li>{/if}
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
    --hue: var(--ink);
    max-width: 100%;
    padding: 0.14em 0.45em;
    border: 0.08em solid transparent;
    border-radius: 0.3em;
    background: color-mix(in srgb, var(--hue) 9%, transparent);
    color: var(--hue);
    font-weight: 650;
    line-height: 1.25;
    /* A pile of accents stays in its own thing. */
    overflow: clip;
  }

  .blue {
    --hue: var(--hue-blue);
  }

  .pink {
    --hue: var(--hue-pink);
  }

  .marked {
    border-color: var(--ink);
  }

  .gone {
    border: 0.08em dashed var(--mark);
    background: none;
    font-weight: 500;
  }

  del {
    text-decoration: line-through 0.06em var(--alarm);
  }

  small {
    color: var(--ink-2);
    font-size: 0.62em;
    font-weight: 400;
  }

  .more {
    /* Wide enough for any count, because it's measured before it knows its number. */
    min-width: 7.4em;
    background: none;
    font-weight: 400;
  }
</style>
