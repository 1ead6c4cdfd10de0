<script lang="ts">
  import Boundary from '../../../ui/Boundary.svelte';
  import { isAlone } from '../learning-alone.ts';
  import Countdown from './Countdown.svelte';
  import { aboutAnswer, aboutTeam, withYou } from './own-result.ts';
  import BrokenProperties from '../../../views/round/BrokenProperties.svelte';
  import Diagram from '../../../views/story/diagrams/Diagram.svelte';
  import StoryPicture from '../../../views/story/StoryPicture.svelte';
  import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
  import type { ServerView } from '../../../session/connection/room-connection.ts';
  import type { StudentActions } from '../../../session/student/snapshot/student-snapshot.ts';
  import WriteLink from './WriteLink.svelte';
  import SimulatorFailed from '../../../views/SimulatorFailed.svelte';

  /** Any lab on a student's page: the question, their role and choices, and what happened. */
  interface Props {
    lesson: LessonView;
    actions: Pick<StudentActions, 'answer' | 'decide'>;
    server: ServerView;
  }
  const { lesson, actions, server }: Props = $props();

  const alone = isAlone();

  const asks = $derived(lesson.phase === 'ask' || lesson.phase === 'answers');
  const teamNote = $derived(alone ? null : aboutTeam(lesson));
</script>

<section class="lesson" aria-labelledby="lesson">
  <p class="title dim">
    {lesson.hasProtocol || asks ? lesson.title : lesson.ask}
    {#if lesson.team !== null}<b>{lesson.team}</b>{/if}
  </p>
  {#if asks}
    <p>{lesson.before}</p>
    <h2 id="lesson">{lesson.ask}</h2>
    <div class="answers">
      {#each lesson.answers as text, i (text)}
        <button
          type="button"
          aria-pressed={text === lesson.chosen}
          disabled={lesson.phase !== 'ask'}
          onclick={() => actions.answer(text)}
        >
          <span class="letter" aria-hidden="true">{'ABCDEFGH'[i]}</span>{text}
        </button>
      {/each}
    </div>
    <p class="dim" role="status" hidden={alone}>
      {lesson.phase === 'ask'
        ? lesson.chosen === null
          ? 'Choose one. Nobody else sees it.'
          : 'You can change it until your teacher shows the answers.'
        : 'The answers are on the board.'}
    </p>
  {:else}
    {#if lesson.result === null && lesson.role !== null}<p data-testid="own-role" class="dim">You are</p>{/if}
    <h2 id="lesson">
      {lesson.own ?? lesson.result ?? lesson.role?.title ?? 'You look on in this round.'}
    </h2>
    {#if lesson.result === null && lesson.role !== null}
      <p class="role">{lesson.role.text}</p>
    {/if}
    {#if lesson.hasSimulatorFailed}<SimulatorFailed />{/if}
    {#if lesson.ownCode?.problem}
      <p class="alarm"><b>Your code stopped.</b> {lesson.ownCode.problem}</p>
    {:else if lesson.ownCode}
      <p><b>Your own code {lesson.result === null ? 'plays' : 'played'}.</b></p>
    {/if}
    {#if lesson.result !== null}
      {#if lesson.own !== null}<p data-testid="result-of-{lesson.isInTeam ? 'team' : 'class'}">
          <b>{lesson.isInTeam ? 'Your team' : 'The whole class'}:</b>
          {lesson.result}
        </p>{/if}
      {#if teamNote}<p class="note dim">{teamNote}</p>{/if}
      <BrokenProperties names={lesson.broken} />
      {#if lesson.chosen !== null}
        {@const isRight = lesson.right.includes(lesson.chosen)}
        <!-- After a question of the teacher's own, the headline has named the answer. -->
        <p data-testid="own-answer" class={isRight ? 'good' : 'dim'}>
          {aboutAnswer(isRight || lesson.hasProtocol ? lesson : { ...lesson, right: [] })}
        </p>
      {/if}
      <Boundary what="the story">
        {#if typeof lesson.story === 'string'}
          <p>{lesson.story}</p>
        {:else if lesson.story?.diagram}
          <Diagram diagram={lesson.story.diagram} story={lesson.story} />
          <details>
            <summary>Timeline</summary>
            <StoryPicture story={withYou(lesson.story, lesson.self)} />
          </details>
        {:else if lesson.story}
          <StoryPicture story={withYou(lesson.story, lesson.self)} />
        {/if}
      </Boundary>
      {#if lesson.concept}
        <p>
          This is called <b>{lesson.concept.name}</b>{lesson.concept.more ? `; ${lesson.concept.more}` : ''}.
        </p>
      {/if}
      {#if lesson.hasProtocol}
        <p>{lesson.why}</p>
        {#await import('./AfterRound.svelte') then { default: AfterRound }}
          <Boundary what="‘What if?’">
            <AfterRound {lesson} />
          </Boundary>
        {:catch}
          <p class="dim">‘What if?’ and the puzzles couldn’t be loaded, because the server is away.</p>
        {/await}
        <WriteLink lab={lesson.name} {server} />
      {/if}
    {:else}
      {#if teamNote}<p class="note dim">{teamNote}</p>{/if}
      <div class="turn stack">
        {#if lesson.choicesEndAt !== null}<Countdown endsAt={lesson.choicesEndAt} />{/if}
        <div class="answers choices">
          {#each lesson.choices as { question, value, label } (label)}
            <button type="button" onclick={() => actions.decide(question, value)}>{label}</button>
          {/each}
        </div>
      </div>
    {/if}
  {/if}
</section>

<style>
  /* Without a view of the lab's own, it fills the page, and the buttons are within reach of a thumb. */
  .lesson:last-child {
    min-height: 100%;
  }

  .lesson {
    display: flex;
    flex-direction: column;
    gap: var(--gap-4);
    max-width: 40rem;
    margin-inline: auto;
    font-size: var(--size-large);
  }

  .title {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-3);
  }

  .title b {
    flex: none;
    color: var(--ink);
  }

  .note {
    font-size: var(--size-text);
  }

  h2 {
    font-size: 1.7rem;
    font-weight: 700;
    line-height: 1.2;
    letter-spacing: -0.01em;
    color: var(--ink);
  }

  /** Some roles have several lines, such as a chat or two clocks. */
  .role {
    white-space: pre-line;
  }

  .alarm {
    color: var(--alarm);
  }

  .good {
    color: var(--good);
  }

  .answers {
    display: grid;
    gap: var(--gap-3);
  }

  .choices {
    grid-template-columns: repeat(auto-fit, minmax(min(9.5rem, 100%), 1fr));
  }

  .turn {
    margin-top: auto;
  }

  button {
    min-height: 58px;
    padding: var(--gap-2) var(--gap-4);
    border: 1px solid var(--mark);
    border-radius: var(--radius-large);
    background: var(--raised);
    text-align: start;
  }

  .choices button {
    text-align: center;
    font-weight: 600;
  }

  button[aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }

  button:disabled:not([aria-pressed='true']) {
    color: var(--ink-2);
    background: none;
  }

  .letter {
    margin-inline-end: var(--gap-3);
    font-weight: 700;
  }
</style>
