<script lang="ts">
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import Fitted from '../../../ui/Fitted.svelte';
  import { FRAMES } from '../../../views/slides/layout/panels.ts';
  import Picture from '../../../views/slides/Picture.svelte';

  /**
   * The slide with a question whose answer the class predicts: the setup, the question itself, and the answers. After
   * the vote, each answer gets a bar.
   */
  const { activity }: { activity: TeacherActivityView } = $props();

  /**
   * A question of the teacher's own isn't played as a lab, so its solution appears here: `outcome` is the right answer
   * (null if it has none), `result` states it, and `story` explains it.
   */
  const showsSolution = $derived(activity.name === OWN_QUESTION && activity.phase === 'result');
  const maxVoteCount = $derived(Math.max(0, ...activity.answers.map(({ count }) => count)));
</script>

<section class="slide" aria-labelledby="question">
  <Fitted>
    {#if activity.variant}<p><b>Variant: {activity.variant}</b></p>{/if}
    <p>{activity.setup}</p>
    <h2 id="question">{activity.question}</h2>
    <div class={{ beside: activity.setupPicture }}>
      {#if activity.setupPicture}<Picture
          panels={[{ picture: activity.setupPicture }]}
          cast={[]}
          frame={FRAMES.question}
        />{/if}
      <ol>
        {#each activity.answers as { text, count, isRight }, i (text)}
          <li
            class={{ right: showsSolution && isRight, wrong: showsSolution && !isRight && activity.outcome !== null }}
          >
            <span class="letter muted" aria-hidden="true">{showsSolution && isRight ? '✓' : 'ABCDEFGH'[i]}</span>
            <span>{text}</span>
            {#if activity.phase !== 'ask' && maxVoteCount > 0}
              <span class="bar"><span style:width="{(100 * count) / maxVoteCount}%"></span></span>
              <b>{count}</b>
            {/if}
          </li>
        {/each}
      </ol>
    </div>
    {#if showsSolution}<p class="solution" role="status"><b>{activity.result}</b> {activity.story ?? ''}</p>{/if}
  </Fitted>
</section>

<style>
  p {
    line-height: 1.3;
    white-space: pre-line;
  }

  h2 {
    margin-block: 0.5em 0.6em;
    font-size: 1.5em;
    line-height: 1.15;
    letter-spacing: -0.02em;
    color: var(--text);
    font-weight: 700;
  }

  li {
    display: grid;
    grid-template-columns: 1.5em minmax(8rem, 1fr) minmax(0, 1fr) 2em;
    align-items: center;
    gap: var(--gap-3);
    min-height: 2.2em;
    border-bottom: 1px solid var(--border-subtle);
    line-height: 1.2;
  }

  .letter {
    font-weight: 700;
  }

  .bar span {
    display: block;
    height: 1em;
    border-radius: 3px;
    background: var(--accent);
  }

  .right,
  .right .letter {
    color: var(--good);
    font-weight: 700;
  }

  .right .bar span {
    background: var(--good);
  }

  .wrong {
    color: var(--text-muted);
  }

  .wrong .bar span {
    background: var(--border-strong);
  }

  .solution {
    margin-top: 0.8em;
  }

  @media (min-width: 900px) {
    .beside {
      display: grid;
      grid-template-columns: minmax(0, 26.7em) minmax(14em, 1fr);
      align-items: center;
      gap: var(--gap-6);
    }

    .beside li {
      grid-template-columns: 1em minmax(0, 1fr) 3em 2em;
      min-height: 2.7em;
    }
  }

  @media (max-width: 599px) {
    li {
      grid-template-columns: 1.5em minmax(0, 1fr) 2em;
    }

    .bar {
      display: none;
    }
  }
</style>
