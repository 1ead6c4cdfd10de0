<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { LABS } from '#src/course/contents.ts';
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { moveCountText } from '../../views/puzzle/move-texts.ts';
  import Puzzle from '../../views/puzzle/Puzzle.svelte';
  import Tick from '../../views/puzzle/Tick.svelte';
  import { isDone } from '../../platform/storage/progress.ts';
  import { site } from '../../route.ts';
  import Button from '../../ui/Button.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';

  /** The page at /puzzles: the list of all puzzles, or the one that the address's fragment names. */
  const { address }: { address: Pick<URL, 'hash'> } = $props();

  const puzzleNames = [...PUZZLES.keys()];
  /** The list groups the puzzles by how many moves their solutions take. */
  const moveCounts = [...new Set([...PUZZLES.values()].map(({ moves }) => moves))];
  const titleOfLab = (lab: string) => LABS.find(({ name }) => name === lab)!.title;

  const name = $derived(address.hash.slice(1));
  const openPuzzle = $derived(PUZZLES.get(name));
  const solvedNames = new SvelteSet(puzzleNames.filter((puzzleName) => isDone(`puzzle:${puzzleName}`)));
  /** The next unsolved puzzle. After the last one, the search wraps around to those that were skipped. */
  const nextUnsolvedName = $derived.by(() => {
    const currentIndex = puzzleNames.indexOf(name);
    return [...puzzleNames.slice(currentIndex + 1), ...puzzleNames.slice(0, Math.max(0, currentIndex))].find(
      (puzzleName) => !solvedNames.has(puzzleName),
    );
  });
</script>

<svelte:head><title>{openPuzzle ? `${openPuzzle.title} · ` : ''}Puzzles · Netsplit</title></svelte:head>

<PageHeader code="" subtitle="Puzzles" />
<main class="stack" tabindex="-1">
  <nav class="flex-row">
    <a href={site.home}>Home</a>
    <a href={site.learn}>Map of the course</a>
    {#if openPuzzle}<a href="#all">All puzzles</a>{/if}
  </nav>
  {#if openPuzzle}
    <p class="muted">
      {puzzleNames.indexOf(name) + 1} of {puzzleNames.length}: {openPuzzle.title}
      {#if solvedNames.has(name)}<Tick />{/if}
    </p>
    <Puzzle {name} onsolved={() => solvedNames.add(name)} />
    <p class="flex-row wrap">
      {#if nextUnsolvedName}
        <Button look={solvedNames.has(name) ? 'main' : 'normal'} onclick={() => (location.hash = nextUnsolvedName)}>
          Next puzzle
        </Button>
      {:else if solvedNames.has(name)}
        <b>You have solved them all.</b>
      {/if}
    </p>
  {:else}
    {#if name !== '' && name !== 'all'}
      <p class="alarm" role="alert">This link doesn’t name a puzzle. Choose one from the list.</p>
    {/if}
    <h2 class="title">You are the network</h2>
    <p class="about">
      In each puzzle, a few nodes run a real protocol. You lose, delay or repeat their messages, or you pause or restart
      a node. Reach the goal in as few moves as you can.
    </p>
    <p class="flex-row wrap start">
      {#if nextUnsolvedName}
        <Button look="main" onclick={() => (location.hash = nextUnsolvedName)}>
          {solvedNames.size === 0 ? 'Begin with the easiest' : 'Next puzzle'}
        </Button>
      {/if}
      <span data-testid="solved-puzzles" class="muted">
        You have solved {solvedNames.size} of {puzzleNames.length}.
      </span>
    </p>
    <div class="levels">
      {#each moveCounts as moveCount (moveCount)}
        <section aria-labelledby="moves-{moveCount}">
          <h2 id="moves-{moveCount}">In {moveCountText(moveCount)}</h2>
          <ol>
            {#each [...PUZZLES].filter(([, { moves }]) => moves === moveCount) as [puzzleName, { title, lab }] (puzzleName)}
              <li>
                <a href="#{puzzleName}">
                  <span class="number muted">{puzzleNames.indexOf(puzzleName) + 1}</span>
                  <span class="name"><b>{title}</b> <span class="muted small">Lab: {titleOfLab(lab)}</span></span>
                  {#if solvedNames.has(puzzleName)}<Tick />{/if}
                </a>
              </li>
            {/each}
          </ol>
        </section>
      {/each}
    </div>
  {/if}
</main>

<style>
  main {
    max-width: 82rem;
    margin-inline: auto;
    padding: 0 clamp(var(--gap-4), 2.5 * var(--vw), 40px) var(--gap-6);
    outline: none;
  }

  nav {
    gap: var(--gap-5);
    margin-bottom: calc(-1 * var(--gap-2));
  }

  nav a {
    display: grid;
    align-content: center;
    min-width: var(--touch-target-size);
    min-height: var(--touch-target-size);
  }

  .title {
    color: var(--text);
    font-size: var(--size-title);
    font-weight: 700;
  }

  .about {
    max-width: 46rem;
  }

  .start {
    gap: var(--gap-2) var(--gap-4);
    margin-block: var(--gap-2) var(--gap-4);
  }

  .levels {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 17rem), 1fr));
    gap: var(--gap-6);
  }

  section h2 {
    padding-bottom: var(--gap-2);
  }

  li a {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    padding: 6px var(--gap-2) 6px 0;
    border-top: 1px solid var(--border-subtle);
    color: inherit;
    text-decoration: none;
  }

  li a:hover b {
    text-decoration: underline 1px;
    text-underline-offset: 0.2em;
  }

  .number {
    width: 1.4rem;
    text-align: end;
  }

  .name {
    display: grid;
    flex: 1;
    line-height: 1.25;
  }
</style>
