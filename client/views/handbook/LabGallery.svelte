<script lang="ts">
  import { CHAPTERS, LABS } from '#src/course/contents.ts';
  import type { LabPage } from '#src/course/handbook/page.ts';
  import { matchingTerms } from '#src/course/handbook/search.ts';
  import { OWN_CHAPTER } from '#src/course/own-labs.ts';
  import { site } from '../../route.ts';
  import { FRAMES } from '../slides/layout/panels.ts';
  import Picture from '../slides/Picture.svelte';

  /** Every lab with its picture and its term, by chapter, below a search. */
  interface Props {
    /** Null until they have loaded. The labs then only have their titles. */
    pages: ReadonlyMap<string, LabPage> | null;
    query: string;
    playedNames?: readonly string[];
    /** Without it, each lab is a link to its page in the handbook. */
    onchoose?: (name: string) => void;
  }
  let { pages, query = $bindable(), playedNames = [], onchoose }: Props = $props();

  const isSearching = $derived(pages !== null && query.trim() !== '');
  const ownFirst = CHAPTERS.toSorted((a, b) => Number(b.title === OWN_CHAPTER) - Number(a.title === OWN_CHAPTER));
  const chapters = $derived(
    ownFirst
      .map(({ title, labs }) => ({
        title,
        labs: [...labs, ...LABS.filter(({ chapter }) => chapter === title)]
          .map((lab) => {
            const page = pages?.get(lab.name);
            return { ...lab, page, found: page ? matchingTerms(page, query) : [] };
          })
          .filter(({ found }) => !isSearching || found.length > 0),
      }))
      .filter(({ labs }) => labs.length > 0),
  );
  const foundCount = $derived(chapters.flatMap(({ labs }) => labs).length);
</script>

<div class="stack on-screen" role="search">
  <label for="query"><b>What do you want to teach?</b></label>
  <input id="query" type="search" placeholder="vector clocks, Paxos, CAP, …" bind:value={query} />
  <p class="muted" role="status">
    {#if foundCount === 0}No lab has that word. Try its beginning, or another name for it.
    {:else if isSearching}{foundCount === 1 ? 'One lab has' : `${foundCount} labs have`} it.{/if}
  </p>
</div>
{#each chapters as { title, labs } (title)}
  <section class="stack">
    <h2>{title}</h2>
    <ul>
      {#each labs as { name, title, teaser, page, found } (name)}
        <li>
          <!-- The picture's place is kept, so that nothing moves under the pointer when it comes. -->
          <div aria-hidden="true" style:aspect-ratio="{FRAMES.question.width} / {FRAMES.question.height}">
            {#if page}<Picture panels={[{ picture: page.picture }]} cast={[]} frame={FRAMES.question} />{/if}
          </div>
          <h3>{page?.concept.name || title}</h3>
          <p>
            {#if onchoose}<button type="button" onclick={() => onchoose(name)}>{title}</button>
            {:else}<a href={site.handbook(name)}>{title}</a>{/if}
            · {teaser}
            {#if playedNames.includes(name)}<b class="played">✓&nbsp;played</b>{/if}
          </p>
          {#if isSearching}<p class="small muted">Found: {found.join('; ')}</p>{/if}
        </li>
      {/each}
    </ul>
  </section>
{/each}

<style>
  input {
    max-width: 30rem;
    min-height: var(--touch-target-size);
    padding-inline: var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 17em), 1fr));
    gap: var(--gap-6);
  }

  li {
    position: relative;
    break-inside: avoid;
  }

  h2 {
    padding-top: var(--gap-2);
    border-top: 1.5px solid var(--text);
    color: var(--text);
    font-size: 1.3em;
    font-weight: 700;
  }

  li h3 {
    margin-top: var(--gap-2);
    color: var(--accent);
    font-size: 1.15em;
  }

  h3::first-letter {
    text-transform: uppercase;
  }

  a,
  button {
    color: inherit;
    font-weight: 700;
    text-align: start;
    text-decoration: none;
  }

  button {
    min-height: 24px;
  }

  /* The whole card can be clicked. */
  :is(a, button)::after {
    position: absolute;
    inset: 0;
    content: '';
  }

  li:hover h3 {
    text-decoration: underline;
  }

  .played {
    color: var(--good);
  }
</style>
