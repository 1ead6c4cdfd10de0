<script lang="ts">
  import type { Snippet } from 'svelte';
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import BarChart from '../../../views/round/charts/BarChart.svelte';
  import ScatterPlot from '../../../views/round/charts/ScatterPlot.svelte';
  import { figure } from '../../../views/round/format-measurement.ts';
  import Result from '../../../views/round/Result.svelte';

  /** A lesson to save as a file: what was asked, what happened, and why. */
  interface Props {
    title: string;
    rounds: readonly PlayedRound[];
    /** Draws a round's merged boards, if it has any. */
    boards?: Snippet<[round: PlayedRound]>;
    /** Draws the results of the board's scene, if the class has played it. */
    scene?: Snippet | null;
  }
  const { title, rounds, boards, scene }: Props = $props();
  const DAY = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long' });
  const TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });
</script>

<header>
  <h1>{title}</h1>
  <p class="dim">{DAY.format(rounds[0]?.at)} · played with Netsplit</p>
</header>
{#if scene}
  <section class="stack">
    <h2>Split, write, merge</h2>
    {@render scene()}
  </section>
{/if}
{#each rounds as round (round.round)}
  <section class="stack">
    <h2>{round.title}{round.variant ? ` · ${round.variant}` : ''}</h2>
    <p class="dim small">
      {[TIME.format(round.at), ...round.about.map((each) => each.join(': '))].join(' · ')}
    </p>
    <p>{round.before} <b>{round.ask}</b></p>
    <ul>
      {#each round.answers as { text, count, isRight } (text)}
        <li data-testid="saved-answer-{isRight ? 'right' : 'wrong'}">
          {isRight ? '✓' : '·'}
          {text}{round.answered > 0 ? `: ${count}` : ''}
        </li>
      {/each}
    </ul>
    {#if round.name === OWN_QUESTION}<p><b>{round.result}</b> {round.story ?? ''}</p>
    {:else}
      <Result lesson={round} isLive={false}>
        {#if round.plot}<div class="dots"><BarChart plot={round.plot} /></div>{/if}
        {#if round.dots}<div class="dots"><ScatterPlot dots={round.dots} /></div>{/if}
      </Result>
    {/if}
    {@render boards?.(round)}
    {#if round.measures.length > 0}
      <table class="ruled small">
        <thead>
          <tr>
            <th scope="col">Measured</th>
            <th scope="col">Your class</th>
            <th scope="col">Expected</th>
          </tr>
        </thead>
        <tbody>
          {#each round.measures as measure (measure.name)}
            <tr>
              <th scope="row">{measure.label}</th>
              <td>{figure(measure.value, measure)}</td>
              <td>{figure(measure.theory, measure)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  </section>
{/each}

<style>
  section {
    margin-top: var(--gap-6);
    padding-top: var(--gap-5);
    border-top: 2px solid var(--ink);
    break-inside: avoid;
  }

  h2 {
    color: var(--ink);
    font-size: 1.5rem;
  }

  .dots {
    max-width: 26rem;
  }

  td,
  th {
    padding: 4px 16px 4px 0;
  }
</style>
