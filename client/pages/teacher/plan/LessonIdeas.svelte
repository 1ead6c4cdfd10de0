<script lang="ts">
  import { capitalised } from '#src/lesson/lab-kit/wording.ts';
  import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
  import type { Panel } from '#src/room/slides/slide.ts';
  import type { Cast } from '#src/room/slides/words.ts';
  import { FRAMES, layOut } from '../../../views/slides/layout/panels.ts';
  import Picture from '../../../views/slides/Picture.svelte';

  /** The main term of each lab that a class has played, over the picture of that lab's last slide. */
  const { rounds }: { rounds: readonly PlayedRound[] } = $props();

  /** The screen has room for this many pictures. A longer lesson only gets its terms. */
  const MAX_PICTURES = 4;

  const ideas = $derived([
    ...new Map(
      rounds.flatMap(({ slides, cast }) => {
        const { idea, panels = [] } = slides?.at(-1) ?? {};
        // The class has seen each picture with its words, and only has to recognise it here.
        return idea ? [[idea.name, { cast, panels: panels.map(({ verdict: _, ...panel }) => panel) }] as const] : [];
      }),
    ),
  ]);

  /** A picture that needs more room than a quarter of the screen keeps its slide's layout, and is scaled. */
  const frameFor = (panels: readonly Panel[], cast: Cast) =>
    ideas.length > 2 && layOut(panels, FRAMES.recalled, { cast }).clashCount === 0 ? FRAMES.recalled : FRAMES.idea;
</script>

<ul class={{ pictured: ideas.length <= MAX_PICTURES }}>
  {#each ideas as [name, { panels, cast }] (name)}
    <li data-testid="lesson-idea">
      <h3>{capitalised(name)}</h3>
      {#if ideas.length <= MAX_PICTURES}<Picture {panels} {cast} frame={frameFor(panels, cast)} />{/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    align-content: center;
    gap: var(--gap-2) var(--gap-5);
    min-height: 0;
  }

  .pictured {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
  }

  li {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  h3 {
    color: var(--text);
    font-size: 32px;
    font-weight: 700;
    line-height: 1.2;
  }
</style>
