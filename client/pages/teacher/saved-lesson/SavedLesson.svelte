<script lang="ts">
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import BarChart from '../../../views/round/charts/BarChart.svelte';
  import ScatterPlot from '../../../views/round/charts/ScatterPlot.svelte';
  import { formatMeasurement } from '../../../views/round/format-measurement.ts';
  import ForTheExam from '../../../views/handbook/ForTheExam.svelte';
  import Result from '../../../views/round/Result.svelte';
  import type SavedBoard from './SavedBoard.svelte';

  /**
   * The content of a saved lesson's HTML file, which is a student's notes. Each round has its question, the votes, and
   * what happened and why. Each lab has its terms, and a problem to practise on. A question of the teacher's
   * own has its solution in `result`, and its explanation in `story`.
   */
  interface Props {
    title: string;
    rounds: readonly PlayedRound[];
    classSnapshot: ClassSnapshot;
    /** Draws a round's merged text boards, if its lab was played on the shared board. */
    Board: typeof SavedBoard | undefined;
  }
  const { title, rounds, classSnapshot, Board }: Props = $props();
  const DATE_FORMAT = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long' });
  const TIME_FORMAT = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });

  /** The handbook's part comes once for each lab, with its usual round if the class has played that. */
  function mainRoundOf(lab: string): PlayedRound | undefined {
    const ofLab = rounds.filter(({ name }) => name === lab);
    return ofLab.find(({ variant }) => variant === null) ?? ofLab[0];
  }

  const slidesOfLab = (lab: string) => rounds.flatMap(({ name, slides }) => (name === lab && slides) || []);
</script>

<header>
  <h1>{title}</h1>
  <p class="muted">{DATE_FORMAT.format(rounds[0]?.at)} · played with Netsplit</p>
</header>
{#each rounds as round (round.round)}
  <section class="stack">
    <h2>{round.title}{round.variant ? ` · ${round.variant}` : ''}</h2>
    <p class="muted small">
      {[TIME_FORMAT.format(round.at), ...round.settingTexts.map((setting) => setting.join(': '))].join(' · ')}
    </p>
    <h3>What your class did</h3>
    <p>{round.setup} <b>{round.question}</b></p>
    <ul>
      {#each round.answers as { text, count, isRight } (text)}
        <li data-testid="saved-answer-{isRight ? 'right' : 'wrong'}">
          {isRight ? '✓' : '·'}
          {text}{round.answeredCount > 0 ? `: ${count}` : ''}
        </li>
      {/each}
    </ul>
    {#if round.name === OWN_QUESTION}<p class="solution"><b>{round.result}</b> {round.story ?? ''}</p>
    {:else}
      <Result activity={round} isLive={false}>
        {#if round.plot}<div class="dots"><BarChart plot={round.plot} /></div>{/if}
        {#if round.dots}<div class="dots"><ScatterPlot dots={round.dots} /></div>{/if}
      </Result>
    {/if}
    {#if round.focus && Board}<Board {classSnapshot} {round} focus={round.focus} />{/if}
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
              <td>{formatMeasurement(measure.value, measure)}</td>
              <td>{formatMeasurement(measure.theory, measure)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
    {#if round === mainRoundOf(round.name)}<ForTheExam {round} slides={slidesOfLab(round.name)} />{/if}
  </section>
{/each}

<style>
  section {
    margin-top: var(--gap-6);
    padding-top: var(--gap-5);
    border-top: 2px solid var(--text);
    break-inside: avoid;
  }

  h2 {
    color: var(--text);
    font-size: 1.5rem;
  }

  .solution {
    white-space: pre-line;
  }

  .dots {
    max-width: 26rem;
  }

  td,
  th {
    padding: 4px 16px 4px 0;
  }
</style>
