<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import { shortNameList } from '../../../../views/words/sentences.ts';
  import type { ElectionStory } from './election-story.ts';

  /** The stopwatch, and the votes of each leader and candidate. */
  interface Props {
    story: ElectionStory;
    at: Milliseconds;
    /** Returns the current time, so that the stopwatch runs between two updates of `at`. */
    motion: (() => Milliseconds) | null;
    /** Stands in for the stopwatch until a leader is lost. */
    hint: string;
  }
  const { story, at, motion, hint }: Props = $props();
  const { stopwatch, tallies, learners } = $derived(story);

  /** More don't fit on a projector with 720 lines. Nor do the voters' names, unless there's only one tally. */
  const MAX_TALLIES = 2;
  const MAX_NAMES = 7;
  /** The stopwatch shows tenths of a second. */
  const TICK_MS: Milliseconds = 100;

  let ticks = $state(0);
  const isRunning = $derived(stopwatch?.to === null);
  $effect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => (ticks += 1), TICK_MS);
    return () => clearInterval(timer);
  });
  const seconds = $derived.by(() => {
    void ticks;
    return stopwatch && ((stopwatch.to ?? Math.max(at, motion?.() ?? at)) - stopwatch.from) / 1_000;
  });
</script>

<div class="ballot">
  {#if stopwatch && seconds !== null}
    <div role="timer" aria-label={isRunning ? 'The stopwatch runs' : 'The stopwatch has stopped'}>
      <p class="time" class:isRunning>{seconds.toFixed(1)} s</p>
      <p>{stopwatch.caption}</p>
    </div>
  {:else}
    <div class="dim">
      <p class="time">0.0 s</p>
      <p>{hint}</p>
    </div>
  {/if}
  <ul aria-label="The votes">
    {#each tallies.slice(0, MAX_TALLIES) as { id, name, term, isElected, votedBy, received, needed, voters } (id)}
      <li class:isElected>
        <p><b>{name}</b> {isElected ? 'won' : 'wants'} term {term}</p>
        <p
          class="votes"
          role="img"
          aria-label="{received} of {voters} votes, and it takes {needed}"
          style:--voters={voters}
        >
          {#each { length: voters }, i (i)}
            <i class:received={i < received} class:cast={i < votedBy.length}></i>
            {#if i + 1 === needed}<span class="bar"></span>{/if}
          {/each}
        </p>
        <p class="names dim">
          {#if tallies.length === 1 && votedBy.length > 0}{shortNameList(votedBy, MAX_NAMES)} voted for it.{/if}
          {#if votedBy.length > received}{votedBy.length - received} of these votes
            {votedBy.length - received === 1 ? 'hasn’t' : 'haven’t'} arrived yet.{/if}
        </p>
      </li>
    {/each}
  </ul>
  {#if tallies[0]}
    <p data-testid="votes-needed" class="names dim">
      {#if tallies.length > MAX_TALLIES}{tallies.length} nodes want to lead.{/if}
      It takes {tallies[0].needed} of the {tallies[0].voters} voters.
      {#if learners.length > 0}{shortNameList(learners)} {learners.length === 1 ? 'has' : 'have'} no vote.{/if}
    </p>
  {/if}
</div>

<style>
  .ballot,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
  }

  .ballot {
    font-size: clamp(1rem, 1.9cqw, 1.6rem);
    line-height: 1.2;
  }

  .time {
    font-size: 3em;
    font-weight: 700;
    font-variant-numeric: tabular-nums;
    line-height: 1;
  }

  .isRunning {
    color: var(--alarm);
  }

  li {
    --vote: var(--hue-amber);
    padding-top: var(--gap-2);
    border-top: 1px solid var(--line);
  }

  .isElected {
    --vote: var(--accent);
  }

  .votes {
    display: flex;
    align-items: center;
    gap: min(8px, 25% / var(--voters));
    padding-block: var(--gap-1);
  }

  i {
    flex: 0 1 1.4em;
    aspect-ratio: 1;
    border: 1.5px solid var(--mark);
    border-radius: 50%;
  }

  .cast {
    border: 3px dashed var(--vote);
  }

  .received {
    border: 0;
    background: var(--vote);
  }

  .bar {
    flex: none;
    height: 1.8em;
    border-inline-start: 3px solid var(--ink);
  }

  .names {
    font-size: max(1rem, 0.75em);
  }
</style>
