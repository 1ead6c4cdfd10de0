<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { capitalised } from '#src/lesson/lab-kit/wording.ts';
  import type { Slide } from '#src/room/slides/slide.ts';
  import type { Cast } from '#src/room/slides/words.ts';
  import Definition from './Definition.svelte';
  import { frameOf } from './layout/panels.ts';
  import Picture from './Picture.svelte';
  import Sentence from './Sentence.svelte';

  /** One sentence over its panels. The last slide of a lab has its main term and the definition beside the picture. */
  interface Props {
    slide: Slide;
    cast: Cast;
    /** It fills a projector. Otherwise it's part of a page that scrolls, in a wide or a narrow column. */
    place: 'projector' | 'page' | 'column';
    /** Goes above all else on the last slide. */
    children?: Snippet;
  }
  const { slide, cast, place, children }: Props = $props();
  const { says, panels, seenBy, term, idea } = $derived(slide);
  /** In letters. The glossary's definitions are shorter, but a lecturer's own may not be. */
  const MAX_LARGE_DEFINITION = 170;
  const narrowWindow = new MediaQuery('max-width: 699px');
  const isNarrow = $derived(place === 'column' || narrowWindow.current);
  const frame = $derived(isNarrow ? 'phone' : frameOf(slide));
  const explainsTerms = $derived(place === 'column');
</script>

<div
  class={[
    'layout',
    { fills: place === 'projector' && !isNarrow, beside: idea && !isNarrow, alone: panels.length === 0 },
  ]}
>
  {#if idea && children}<div class="above">{@render children()}</div>{/if}
  <div class={{ idea }} aria-live={place === 'projector' ? 'polite' : null}>
    {#if idea}
      <h2>{capitalised(idea.name)}</h2>
      <p class={{ long: says.join('').length > MAX_LARGE_DEFINITION }}>
        <Sentence words={says} {cast} {explainsTerms} />
      </p>
    {:else}
      <h2><Sentence words={says} {cast} {explainsTerms} /></h2>
    {/if}
  </div>
  {#if panels.length > 0}<Picture {panels} {cast} {frame} {seenBy} />{/if}
  {#if term}<p class="term"><Definition {term} /></p>{/if}
</div>

<style>
  .layout {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2) var(--gap-5);
    break-inside: avoid;
  }

  h2 {
    color: var(--text);
    font-size: 1.15em;
    font-weight: 700;
    letter-spacing: -0.02em;
    text-wrap: pretty;
  }

  /* The sentence always has room for two lines, so the picture stays where it is. */
  .fills {
    grid-template-rows: minmax(92px, auto) minmax(0, 1fr);
    align-items: center;
    height: 100%;
    font-size: 23px;
  }

  .fills h2 {
    font-size: 40px;
    line-height: 1.15;
  }

  .fills .term {
    font-size: 28px;
  }

  .alone {
    grid-template-rows: 1fr;
  }

  .beside {
    grid-template: none / minmax(0, 460fr) minmax(0, 720fr);
  }

  .beside.fills {
    grid-template-rows: auto minmax(0, 1fr);
  }

  .above {
    grid-column: 1 / -1;
    margin-bottom: var(--gap-2);
  }

  .idea {
    display: flex;
    flex-direction: column;
    justify-content: center;
    align-self: stretch;
    gap: var(--gap-4);
    padding: var(--gap-5);
    border-radius: var(--radius-large);
    background: var(--text);
    color: var(--surface);
    line-height: 1.22;
  }

  .idea h2 {
    color: inherit;
    font-size: 1.5em;
  }

  .fills .idea h2 {
    font-size: 48px;
    line-height: 1.05;
  }

  .fills .idea p:not(.long) {
    font-size: 34px;
  }
</style>
