<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import { shortNameList } from '../../../../views/words/sentences.ts';
  import type { ElectionCommentary } from './election-commentary.ts';
  import ServicePicture from '../ServicePicture.svelte';
  import { type Cast, say, who } from '#src/room/slides/words.ts';

  /** A stopwatch of the time without a leader, and the votes of each leader and candidate. */
  interface Props {
    commentary: ElectionCommentary;
    /** The moment that the page shows. */
    at: Milliseconds;
    /** Returns the current time, so that the stopwatch runs between two updates of `at`. */
    animationTime: (() => Milliseconds) | null;
    /** The stopwatch's caption until the first leader is lost. */
    hint: string;
    cast: Cast;
  }
  const { commentary, at, animationTime, hint, cast }: Props = $props();
  const { stopwatch, tallies, learnerNames } = $derived(commentary);

  /** More tallies don't fit on a projector that is 720 pixels high. */
  const MAX_TALLIES = 2;
  const rows = $derived(
    tallies.slice(0, MAX_TALLIES).map(({ id, term, isElected, supporters, receivedCount }, i) => {
      // This page may have missed some of the votes that a leader has got.
      const votes = say`${[receivedCount > supporters.length ? 'known ' : '']}${[supporters.length === 1 ? 'vote' : 'votes']} for ${who(id)}`;
      const text =
        receivedCount < supporters.length
          ? say`${votes} in term ${term}: ${receivedCount} arrived`
          : say`${votes} in term ${term}`;
      return {
        of: { sign: isElected ? 'yes' : 'hand', text, tone: i === 0 ? 'blue' : 'pink' } as const,
        groups: supporters.map((voter) => [voter]),
      };
    }),
  );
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
  {#if tallies[0]}
    <ServicePicture panel={{ picture: { kind: 'tally', rows } }} {cast} />
    <p data-testid="votes-needed" class="names muted">
      {#if tallies.length > MAX_TALLIES}{tallies.length} nodes want to lead.{/if}
      It takes {tallies[0].neededCount} of the {tallies[0].voterCount} voters.
      {#if learnerNames.length > 0}{shortNameList(learnerNames)}
        {learnerNames.length === 1 ? 'has' : 'have'} no vote.{/if}
    </p>
  {/if}
</div>

<style>
  .ballot {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap-2);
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

  .names {
    font-size: max(1rem, 0.75em);
  }
</style>
