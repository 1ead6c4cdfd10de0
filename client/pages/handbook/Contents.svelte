<script lang="ts">
  import { CHAPTERS, variantLabsOf } from '#src/course/contents.ts';
  import { type LabPage, LIVE_PAGE, matchingTerms } from '#src/course/handbook/page.ts';
  import { TERM_PAGE } from '#src/course/handbook/term.ts';
  import { site } from '../../route.ts';
  import { FRAMES } from '../../views/slides/layout/panels.ts';
  import Picture from '../../views/slides/Picture.svelte';

  /** The front page: every lab with its picture and its term, by chapter. */
  const { pages }: { pages: ReadonlyMap<string, LabPage> } = $props();

  /** It's kept in the browser's history, so that ‘Back’ from a lab returns to the search. */
  let query = $state(typeof history.state === 'string' ? history.state : '');
  const isSearching = $derived(query.trim() !== '');
  const chapters = $derived(
    CHAPTERS.map(({ title, labs }) => ({
      title,
      labs: labs
        .flatMap((lab) => [lab, ...variantLabsOf(lab.name)])
        .map(({ name, teaser }) => ({ ...pages.get(name)!, teaser, found: matchingTerms(pages.get(name)!, query) }))
        .filter(({ found }) => !isSearching || found.length > 0),
    })).filter(({ labs }) => labs.length > 0),
  );
  const foundCount = $derived(chapters.flatMap(({ labs }) => labs).length);
</script>

<svelte:head><title>Handbook · Netsplit</title></svelte:head>

<div class="stack">
  <h1>The handbook</h1>
  <p>
    In a lab, each student’s phone is a node. The class votes on a question, plays a round, and gets slides that explain
    what it has just done. You only press Next. Here is a page to prepare each lab from, and
    <a href={site.handbook(TERM_PAGE)}>a term of twelve weeks</a> that puts them in order. In
    <a href={site.handbook(LIVE_PAGE)}>the live class</a>, there’s no script: you and your students break one running
    system.
  </p>
  <div class="stack on-screen" role="search">
    <label for="query"><b>What do you want to teach?</b></label>
    <input
      id="query"
      type="search"
      placeholder="vector clocks, Paxos, CAP, …"
      bind:value={query}
      onchange={() => history.replaceState(query, '')}
    />
    <p class="muted" role="status">
      {#if foundCount === 0}No lab has that word. Try its beginning, or another name for it.
      {:else if isSearching}{foundCount === 1 ? 'One lab has' : `${foundCount} labs have`} it.{/if}
    </p>
  </div>
</div>
{#each chapters as { title, labs } (title)}
  <section class="stack">
    <h2>{title}</h2>
    <ul>
      {#each labs as { name, title, teaser, concept, picture, found } (name)}
        <li>
          <a href={site.handbook(name)}>
            <div aria-hidden="true"><Picture panels={[{ picture }]} cast={[]} frame={FRAMES.question} /></div>
            <h3>{concept.name}</h3>
            <p><b>{title}</b> · {teaser}</p>
            {#if isSearching}<p class="small muted">Found: {found.join('; ')}</p>{/if}
          </a>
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

  li a {
    display: block;
    color: inherit;
    text-decoration: none;
    break-inside: avoid;
  }

  li h3 {
    margin-top: var(--gap-2);
    color: var(--accent);
    font-size: 1.15em;
  }

  h3::first-letter {
    text-transform: uppercase;
  }

  a:hover h3 {
    text-decoration: underline;
  }
</style>
