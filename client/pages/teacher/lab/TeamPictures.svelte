<script lang="ts">
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import { teamGrid, layOutLegend } from '../../../views/slides/layout/panels.ts';
  import Marks from '../../../views/slides/Marks.svelte';
  import Picture from '../../../views/slides/Picture.svelte';
  import TeamsSlide from './TeamsSlide.svelte';

  /** The slide while a class plays a lab that has pictures: its teams side by side, with their latest messages. */
  const { activity }: { activity: TeacherActivityView } = $props();

  const { legend } = $derived(activity);
  const grid = $derived(
    teamGrid(activity.cards.length, Math.max(...activity.players.map(({ length }) => length)), legend.length > 0),
  );
  const drawnLegend = $derived(layOutLegend(legend));

  /**
   * A class can't read pictures that change more often. They have no timer of their own, so they're drawn with the rest
   * of the page, within its share of the time.
   */
  const MIN_SHOWN_MS = 1_000;
  let shown: { readonly since: number; readonly teams: ReturnType<typeof drawTeams> } | undefined;
  const teams = $derived.by(() => {
    void activity;
    const now = performance.now();
    if (!shown || now - shown.since >= MIN_SHOWN_MS) shown = { since: now, teams: drawTeams() };
    return shown.teams;
  });

  function drawTeams() {
    return activity.cards.slice(0, grid.shownCount).flatMap(({ name, picture, isDone }, i) => {
      const cast = activity.cast.filter(({ id }) => activity.groups[i]!.some((member) => member.id === id));
      // A pair is known by its two names, and its picture is low.
      const title = name === null || cast.length <= 2 ? undefined : [isDone ? `${name}: done` : name];
      return picture ? { name, cast, frame: grid.size, panels: [{ picture, title }] } : [];
    });
  }
</script>

<TeamsSlide {activity} shownCount={grid.shownCount}>
  <div style:--columns={grid.columns}>
    {#each teams as { name, panels, cast, frame } (name)}<Picture {panels} {cast} {frame} isLive />{/each}
  </div>
  {#if legend.length > 0}
    <!-- A screen reader gets each sign's words with its picture. -->
    <svg viewBox="0 0 {drawnLegend.width} {drawnLegend.height}" aria-hidden="true">
      <Marks marks={drawnLegend.marks} />
    </svg>
  {/if}
</TeamsSlide>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
    gap: var(--gap-2);
  }

  svg {
    width: 100%;
    margin-top: calc(var(--gap-1) - var(--gap-3));
  }

  @media (max-width: 699px) {
    div {
      grid-template-columns: minmax(0, 1fr);
    }

    /* At this width, nobody could read it. */
    svg {
      display: none;
    }
  }
</style>
