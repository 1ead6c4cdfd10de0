<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import { shortNameList } from '../../../../views/words/sentences.ts';
  import type { ElectionCommentary } from './election-commentary.ts';

  /** A stopwatch of the time without a leader, and the votes of each leader and candidate. */
  interface Props {
    commentary: ElectionCommentary;
    /** The moment that the page shows. */
    at: Milliseconds;
    /** Returns the current time, so that the stopwatch runs between two updates of `at`. */
    animationTime: (() => Milliseconds) | null;
    /** The stopwatch's caption until the first leader is lost. */
    hint: string;
  }
  const { commentary, at, animationTime, hint }: Props = $props();
  const { stopwatch, tallies, learnerNames } = $derived(commentary);

  /** More tallies don't fit on a projector that is 720 pixels high. The voters' names only fit if there's one tally. */
  const MAX_TALLIES = 2;
  const MAX_NAMES = 7;
  /** The stopwatch shows tenths of a second. */
  const TICK_MS: Milliseconds = 100;

  let tickCount = $state(0);
  const isRunning = $derived(stopwatch?.stoppedAt === null);
  $effect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => (tickCount += 1), TICK_MS);
    return () => clearInterval(timer);
  });
  const leaderlessSeconds = $derived.by(() => {
    // Reading the counter makes Svelte compute this again at each tick.
    void tickCount;
    return stopwatch && ((stopwatch.stoppedAt ?? Math.max(at, animationTime?.() ?? at)) - stopwatch.startedAt) / 1_000;
  });
</script>

<div class="ballot">
  {#if stopwatch && leaderlessSeconds !== null}
    <div role="timer" aria-label={isRunning ? 'The stopwatch runs' : 'The stopwatch has stopped'}>
      <p class="time" class:isRunning>{leaderlessSeconds.toFixed(1)} s</p>
      <p>{stopwatch.caption}</p>
    </div>
  {:else}
    <div class="muted">
      <p class="time">0.0 s</p>
      <p>{hint}</p>
    </div>
  {/if}
  <ul aria-label="The votes">
    {#each tallies.slice(0, MAX_TALLIES) as { id, name, term, isElected, supporterNames, receivedCount, neededCount, voterCount } (id)}
      <li class:isElected>
        <p><b>{name}</b> {isElected ? 'won' : 'wants'} term {term}</p>
        <p
          class="votes"
          role="img"
          aria-label="{receivedCount} of {voterCount} votes, and it takes {neededCount}"
          style:--voters={voterCount}
        >
          {#each { length: voterCount }, i (i)}
            <i class:received={i < receivedCount} class:cast={i < supporterNames.length}></i>
            {#if i + 1 === neededCount}<span class="bar"></span>{/if}
          {/each}
        </p>
        <p class="names muted">
          {#if tallies.length === 1 && supporterNames.length > 0}{shortNameList(supporterNames, MAX_NAMES)} voted for it.{/if}
          {#if supporterNames.length > receivedCount}{supporterNames.length - receivedCount} of these votes
            {supporterNames.length - receivedCount === 1 ? 'hasn’t' : 'haven’t'} arrived yet.{/if}
        </p>
      </li>
    {/each}
  </ul>
  {#if tallies[0]}
    <p data-testid="votes-needed" class="names muted">
      {#if tallies.length > MAX_TALLIES}{tallies.length} nodes want to lead.{/if}
      It takes {tallies[0].neededCount} of the {tallies[0].voterCount} voters.
      {#if learnerNames.length > 0}{shortNameList(learnerNames)}
        {learnerNames.length === 1 ? 'has' : 'have'} no vote.{/if}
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
    border-top: 1px solid var(--border-subtle);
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
    border: 1.5px solid var(--border-strong);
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
    border-inline-start: 3px solid var(--text);
  }

  .names {
    font-size: max(1rem, 0.75em);
  }
</style>
