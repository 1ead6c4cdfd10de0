<script lang="ts">
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import Result from '../../../views/round/Result.svelte';
  import SettingsTable from '../../../views/round/SettingsTable.svelte';
  import { realRoundOf } from '#src/simulator/what-if/real-round.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import type { Cover } from '../../../views/stage/stage-state.svelte.ts';
  import Question from './Question.svelte';
  import Slide from '../../../views/slides/Slide.svelte';
  import Votes from '../../../views/slides/Votes.svelte';
  import TeamPictures from './TeamPictures.svelte';
  import { FRAMES } from '../../../views/slides/layout/panels.ts';
  import Picture from '../../../views/slides/Picture.svelte';
  import TeamsSlide from './TeamsSlide.svelte';
  import PulledPlugs from '../../../views/stage/PulledPlugs.svelte';

  /**
   * The slide that covers the class's faces during an activity (a lab, or a question of the teacher's own): its
   * question, its teams, or its result. A result is explained step by step if the activity has an `unfolding`.
   */
  interface Props {
    activity: TeacherActivityView;
    /** Its `detour` is set if the teacher has left the steps for the details, or for a simulated rerun (‘What if?’). */
    cover: Cover;
    classSnapshot: ClassSnapshot;
    /** Opens this lab with other settings. Null in a recording. */
    openVariant: ((settings: TeacherActivityView['variants'][number]['settings']) => unknown) | null;
  }
  const { activity, cover, classSnapshot, openVariant }: Props = $props();
  const loadTeamBoard = () => import('../../../views/board/TeamBoard.svelte');
  const faces = $derived(new Set(activity.setupPicture ? activity.cast.flatMap(({ face }) => face ?? []) : []));
  /** For a round that has no slides, such as one that ended too early. */
  const bareResult = $derived({
    says: [[activity.result, activity.story].filter((part) => part !== null).join(' ')],
    panels: [],
  });
</script>

<!-- The faces are fetched while the class votes, and stay loaded. So no round or slide begins with empty discs. -->
<div hidden>
  {#each faces as face (face)}<img alt="" src="{FACES_URL}{face}.svg" />{/each}
</div>

<!-- For a lab on the shared text board. `players` has each team's ids, and `focus` the merge algorithms to compare. -->
{#snippet sharedBoards(teamIndex: number)}
  {#if activity.focus}
    <LazyComponent
      what="the boards"
      from={loadTeamBoard}
      props={{ classSnapshot, team: activity.players[teamIndex] ?? [], focus: activity.focus }}
    />
  {/if}
{/snippet}

{#if activity.briefingSlide}
  <section class="slide pictured" aria-label="How to play">
    <Slide slide={activity.briefingSlide} cast={[]} place="projector" />
  </section>
{:else if activity.liveSlide}
  <section class="slide pictured live" aria-label="The class’s board">
    <Slide slide={activity.liveSlide} cast={activity.cast} place="projector" />
    <PulledPlugs nodes={classSnapshot.classMoment.nodes} />
  </section>
{:else if activity.classPanels}
  <TeamsSlide {activity} shownCount={activity.cards.length}>
    <Picture panels={activity.classPanels} cast={activity.cast} frame={FRAMES.live} isLive />
  </TeamsSlide>
{:else if activity.phase === 'play'}
  <TeamPictures {activity} />
{:else if activity.phase !== 'result' || activity.name === OWN_QUESTION}
  <Question {activity} />
{:else if activity.unfolding && cover.detour === null}
  {const { index, count } = $derived(activity.unfolding)}
  <p data-testid="result-step" class="visually-hidden" role="status">Step {index + 1} of {count}</p>
  <article class="slide pictured" aria-label="The result">
    <Slide slide={activity.slides?.[index] ?? bareResult} cast={activity.cast} place="projector">
      <Votes question={activity.question} answers={activity.answers} answeredCount={activity.answeredCount} />
    </Slide>
  </article>
{:else}
  <Result
    {activity}
    hasShownSlides={Boolean(activity.unfolding)}
    roundOf={(teamIndex) => realRoundOf(activity, teamIndex)}
    boards={activity.focus ? sharedBoards : undefined}
    bind:isWhatIfOpen={() => cover.detour === 'what if', (isOpen) => cover.openDetour(isOpen ? 'what if' : 'details')}
  >
    {#if activity.table}
      <details>
        <summary>All algorithms, under all assumptions</summary>
        <SettingsTable table={activity.table} onopen={openVariant && ((settings) => void openVariant(settings))} />
      </details>
    {/if}
  </Result>
{/if}

<style>
  .live {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  }
</style>
