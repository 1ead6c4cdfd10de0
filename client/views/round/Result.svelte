<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import { fade } from 'svelte/transition';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import type { ClassRound } from '#src/simulator/what-if/round-to-change.ts';
  import { missedAnswerOf } from '#src/lesson/lead/unfolding.ts';
  import type { RoundResult } from '#src/lesson/observer/played-round.ts';
  import { usualOutcomes } from '../../session/loading/simulator.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import { alikeTeams } from './alike-teams.ts';
  import BrokenProperties from './BrokenProperties.svelte';
  import { shortNameList } from '../words/sentences.ts';
  import Diagram from '../story/diagrams/Diagram.svelte';
  import Moments from '../story/Moments.svelte';
  import RoundAgain from '../what-if/RoundAgain.svelte';
  import StoryPicture from '../story/StoryPicture.svelte';

  /** All of a result at once, for a handout, a recording or a closer look: its outcome, its reason, and its name. */
  interface Props {
    lesson: RoundResult;
    /** False in a saved lesson, where nothing can be pressed or looked up. */
    isLive?: boolean;
    /** A team's round, for playing it again with changes. */
    roundOf?: (team: number | undefined) => ClassRound;
    /** A picture of the lab's own for the team whose story is told. It takes the place of the timeline. */
    picture?: Snippet<[team: number]> | undefined;
    /** Whether the class changes this round, instead of looking at its story. */
    asksWhatIf?: boolean;
    children?: Snippet;
  }
  let { lesson, isLive = true, roundOf, picture, asksWhatIf = $bindable(false), children }: Props = $props();
  const { concept, endings } = $derived(lesson);

  /** The team that the teacher has chosen. Null at first, and then a typical team's story is shown. */
  let chosenTeam = $state<number | null>(null);
  const shownEnding = $derived(endings.find(({ team }) => team === chosenTeam) ?? endings[0]);
  const { result, story, broken } = $derived(shownEnding ?? lesson);
  const byOutcome = $derived(
    [...new Set(endings.map((each) => each.outcome))]
      .map((each) => ({ outcome: each, teams: endings.filter((ending) => ending.outcome === each) }))
      .sort((a, b) => b.teams.length - a.teams.length),
  );

  const siteOf = (href: string) => new URL(href).hostname.replace(/^www\./, '');

  /** Longer headlines are smaller, so that the picture and what it's called fit below them. */
  const LONG_HEADLINE_LENGTH = 120;

  let replayCount = $state(0);
  const timeline = $derived(typeof story === 'string' ? null : story);
  /** If the lab has a better picture, its timeline is only shown on request. */
  const hasPicture = $derived(picture !== undefined || timeline?.diagram !== undefined);
  let wantsTimeline = $state(false);
  const whyNot = $derived(whyNoWhatIf(lesson.name));
  const canAsk = $derived(roundOf !== undefined && whyNot === undefined);
  /** The timeline is drawn a moment after the headline, so that a page with a large class stays responsive. */
  let isDrawn = $state(untrack(() => !isLive));
  onMount(() => {
    const timer = setTimeout(() => (isDrawn = true));
    return () => clearTimeout(timer);
  });

  /** The answer that theory expects, if this round has shown another one. */
  const expected = $derived(missedAnswerOf(lesson));
  /** How often simulated classes show the expected answer. It's only looked up after an unusual round. */
  let usually = $state<string | null>(null);
  const unusualRound = $derived(isLive && expected !== null ? lesson.round : null);
  $effect(() => {
    usually = null;
    if (unusualRound !== null) untrack(lookUpUsual).catch(reportError);
  });

  async function lookUpUsual(): Promise<void> {
    const { name, settings, size, round } = lesson;
    const found = await usualOutcomes(name, settings, size);
    if (found === null || expected === null || round !== unusualRound) return;
    usually = `Of ${found.rounds} simulated classes, ${found.outcomes[expected] ?? 0} ended as expected.`;
  }
</script>

<article>
  <header>
    <div>
      <div role="status"><h2 class:long={(result?.length ?? 0) > LONG_HEADLINE_LENGTH}>{result}</h2></div>
      <BrokenProperties names={broken} />
      {#if shownEnding}
        <p class="alike">
          {alikeTeams(endings, shownEnding)}
          This is the story of {shortNameList(shownEnding.names)}.
        </p>
        <p class="dim">{lesson.ask}</p>
        <ul class="teams">
          {#each byOutcome as { outcome, teams } (outcome)}
            <li>
              <span>{outcome ?? 'Otherwise'}</span>
              <span class="wrap">
                {#each teams as { team, names } (team)}
                  <button
                    type="button"
                    aria-pressed={team === shownEnding.team}
                    title="The story of {names.join(', ')}"
                    aria-label="The story of {shortNameList(names)}"
                    disabled={!isLive}
                    onclick={() => (chosenTeam = team)}
                  ></button>
                {/each}
              </span>
              <b>{teams.length}</b>
            </li>
          {/each}
        </ul>
      {/if}
      {#if expected !== null}
        <p class="alike">
          This round points to ‘{lesson.outcome}’, but theory expects ‘{expected}’.
          {#if usually}<span transition:fade>{usually}</span>{/if}
        </p>
      {/if}
    </div>
    {#if isLive}
      <div class="wrap">
        {#if canAsk}
          <Button aria-pressed={asksWhatIf} onclick={() => (asksWhatIf = !asksWhatIf)}>What if …?</Button>
        {/if}
        {#if timeline && hasPicture}
          <Button look="plain" aria-pressed={wantsTimeline} onclick={() => (wantsTimeline = !wantsTimeline)}
            >Timeline</Button
          >
        {:else if timeline}
          <Button look="plain" title="Draw it once more" onclick={() => (replayCount += 1)}>▶ Replay</Button>
        {/if}
      </div>
    {/if}
  </header>
  <Boundary what="the story">
    {#if canAsk && roundOf && asksWhatIf}
      {#key `${lesson.round} ${shownEnding?.team}`}
        <RoundAgain lab={lesson.name} played={roundOf(shownEnding?.team)} headline={result} />
      {/key}
    {:else if timeline && (wantsTimeline || !hasPicture)}
      {#if isDrawn}{#key `${replayCount} ${chosenTeam}`}<StoryPicture story={timeline} />{/key}{/if}
    {:else if picture}
      <div class="own-picture">
        {#if timeline?.diagram}
          <Diagram diagram={timeline.diagram} story={timeline} />
        {:else if timeline}
          <Moments moments={timeline.moments} />
        {/if}
        {@render picture(shownEnding?.team ?? 0)}
      </div>
    {:else if timeline?.diagram}
      <Diagram diagram={timeline.diagram} story={timeline} />
    {:else if typeof story === 'string'}
      <p class="none">{story}</p>
    {/if}
  </Boundary>
  <footer hidden={canAsk && asksWhatIf}>
    {#if concept}
      <p class="called">
        This is called <b>{concept.name}</b>{concept.more ? `; ${concept.more}` : ''}.
      </p>
    {/if}
    <p>{lesson.why}</p>
    {#if concept}
      <p class="small dim">
        Read on: <a href={concept.href} target="_blank" rel="noopener">{concept.read} ({siteOf(concept.href)})</a
        >{concept.source ? `. See also ${concept.source}.` : ''}
      </p>
    {/if}
    {#if isLive && whyNot}<p class="small dim">{whyNot}</p>{/if}
  </footer>
  {@render children?.()}
</article>

<style>
  article {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    gap: var(--gap-4);
    min-height: 100%;
    padding: var(--gap-5) var(--gap-6);
  }

  header {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: var(--gap-4);
  }

  header > .wrap {
    flex: none;
    display: flex;
    gap: var(--gap-1);
  }

  h2 {
    color: var(--ink);
    font-size: clamp(1.5rem, 2.6 * var(--vw), 2.3rem);
    font-weight: 700;
    line-height: 1.12;
    letter-spacing: -0.02em;
  }

  h2.long {
    font-size: 1.5rem;
  }

  .alike {
    font-size: 1.35rem;
  }

  .teams {
    display: grid;
    grid-template-columns: repeat(3, max-content);
    align-items: center;
    gap: 2px var(--gap-3);
    margin-top: var(--gap-2);
  }

  .teams li {
    display: contents;
  }

  .teams .wrap {
    display: flex;
    gap: 4px;
    max-width: 30rem;
  }

  .teams button {
    width: 24px;
    height: 24px;
    border: 2px solid var(--accent);
    border-radius: 4px;
    background: var(--surface);
  }

  .teams button[aria-pressed='true'] {
    background: var(--accent);
  }

  .own-picture {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap-3);
  }

  /* A diagram leaves room for the picture below it. */
  .own-picture :global(figure :is(th, td)) {
    padding-block: 0.2em;
  }

  .none {
    align-self: center;
    font-size: 1.35rem;
  }

  footer:not([hidden]) {
    display: grid;
    gap: var(--gap-1);
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }

  .called {
    font-size: 1.4rem;
    line-height: 1.2;
    letter-spacing: -0.01em;
  }

  .called b {
    text-decoration: underline 2px var(--accent);
    text-underline-offset: 0.2em;
  }

  @media (max-width: 899px) {
    article {
      padding-inline: var(--gap-4);
    }

    header {
      flex-direction: column;
    }
  }
</style>
