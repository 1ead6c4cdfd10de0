<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import type { RealRound } from '#src/simulator/what-if/round-to-change.ts';
  import { missedAnswerOf } from './missed-answer.ts';
  import type { RoundResult } from '#src/lesson/observer/played-round.ts';
  import { usualOutcomes } from '../../session/loading/simulator.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import { alikeTeamsSentence } from './alike-teams.ts';
  import BrokenProperties from './BrokenProperties.svelte';
  import { shortNameList } from '../words/sentences.ts';
  import SlideList from '../slides/SlideList.svelte';
  import RoundAgain from '../what-if/RoundAgain.svelte';

  /**
   * The whole result of a lab's round: a headline (`result`), its explanation and its sources.
   * `outcome` is the answer that the round has given to the question that the class was asked.
   * If the class played in teams, `endings` has each team's result, and one of them is shown.
   */
  interface Props {
    activity: RoundResult;
    /** False in a lesson that is saved as a static page, where no button works and no simulator runs. */
    isLive?: boolean;
    /** The projector has gone through the class's slides one by one. */
    hasShownSlides?: boolean;
    /** Returns what the simulator needs to replay a team's round. Without it, ‘What if …?’ isn't offered. */
    roundOf?: (team: number | undefined) => RealRound;
    /** For a lab on the shared board: what each way of merging has made of a team's edits. */
    boards?: Snippet<[team: number]> | undefined;
    /** Whether ‘What if …?’ is open, which replays the round with changed messages, in place of the slides. */
    isWhatIfOpen?: boolean;
    children: Snippet;
  }
  let {
    activity,
    isLive = true,
    hasShownSlides = false,
    roundOf,
    boards,
    isWhatIfOpen = $bindable(false),
    children,
  }: Props = $props();
  const { concept, endings } = $derived(activity);

  /** The team that the teacher has chosen. Null at first, and then a typical team's story is shown. */
  let chosenTeam = $state<number | null>(null);
  const shownEnding = $derived(endings.find(({ team }) => team === chosenTeam) ?? endings[0]);
  /** `broken` names the violated properties. `story` explains a result without slides. */
  const { result, story, broken } = $derived(shownEnding ?? activity);
  /** The class's slides are about the first team. */
  const slides = $derived(shownEnding !== endings[0] ? shownEnding?.slides : hasShownSlides ? null : activity.slides);
  const teamsByOutcome = $derived(
    [...new Set(endings.map((each) => each.outcome))]
      .map((each) => ({ outcome: each, teams: endings.filter((ending) => ending.outcome === each) }))
      .sort((a, b) => b.teams.length - a.teams.length),
  );

  const hostOf = (href: string) => new URL(href).hostname.replace(/^www\./, '');

  /** Longer headlines get a smaller font, so that the picture and the concept's name fit below them. */
  const LONG_HEADLINE_LENGTH = 120;

  const noWhatIfReason = $derived(whyNoWhatIf(activity.name));
  const canAskWhatIf = $derived(roundOf !== undefined && noWhatIfReason === undefined);

  /** The answer to the lab's question that theory expects. Null unless this round has shown another answer. */
  const expectedAnswer = $derived(missedAnswerOf(activity));
  /** A sentence on how often simulated classes show the expected answer. It's only looked up after an unusual round. */
  let frequencyText = $state<string | null>(null);
  const unusualRoundNumber = $derived(isLive && expectedAnswer !== null ? activity.round : null);
  $effect(() => {
    frequencyText = null;
    if (unusualRoundNumber !== null) untrack(lookUpFrequency).catch(reportError);
  });

  async function lookUpFrequency(): Promise<void> {
    const { name, settings, size: nodeCount, round } = activity;
    const statistics = await usualOutcomes(name, settings, nodeCount);
    if (statistics === null || expectedAnswer === null || round !== unusualRoundNumber) return;
    frequencyText = `Of ${statistics.roundCount} simulated classes, ${statistics.outcomes[expectedAnswer] ?? 0} ended as expected.`;
  }
</script>

<article>
  <header>
    <div>
      <div role="status"><h2 class={{ long: (result?.length ?? 0) > LONG_HEADLINE_LENGTH }}>{result}</h2></div>
      <BrokenProperties names={broken} />
      {#if shownEnding}
        <p class="alike">
          {alikeTeamsSentence(endings, shownEnding)}
          This is the story of {shortNameList(shownEnding.names)}.
        </p>
        <p class="muted">{activity.question}</p>
        <ul class="teams">
          {#each teamsByOutcome as { outcome, teams } (outcome)}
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
      {#if expectedAnswer !== null}
        <p class="alike">
          This round points to ‘{activity.outcome}’, but theory expects ‘{expectedAnswer}’.
          {#if frequencyText}<span class="late">{frequencyText}</span>{/if}
        </p>
      {/if}
    </div>
    {#if isLive}
      <div class="wrap">
        {#if canAskWhatIf}
          <Button aria-pressed={isWhatIfOpen} onclick={() => (isWhatIfOpen = !isWhatIfOpen)}>What if …?</Button>
        {/if}
      </div>
    {/if}
  </header>
  <Boundary what="the story">
    {#if canAskWhatIf && roundOf && isWhatIfOpen}
      {#key `${activity.round} ${shownEnding?.team}`}
        <RoundAgain lab={activity.name} realRound={roundOf(shownEnding?.team)} headline={result} />
      {/key}
    {:else if slides || boards}
      <div class="pictures">
        {@render boards?.(shownEnding?.team ?? 0)}
        {#if slides}<SlideList {slides} cast={activity.cast} place="page" />{/if}
      </div>
    {:else if story !== null}
      <p class="none">{story}</p>
    {/if}
  </Boundary>
  <footer hidden={canAskWhatIf && isWhatIfOpen}>
    <p>{activity.why}</p>
    {#if isLive && concept?.href}
      <p class="small muted">
        Read on: <a href={concept.href} target="_blank" rel="noopener">
          {concept.linkTitle ?? concept.name} ({hostOf(concept.href)})
        </a>{concept.citation ? `. See also ${concept.citation}.` : ''}
      </p>
    {/if}
    {#if isLive && noWhatIfReason}<p class="small muted">{noWhatIfReason}</p>{/if}
  </footer>
  {@render children()}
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
    color: var(--text);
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

  .pictures {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap-3);
  }

  .none {
    align-self: center;
    font-size: 1.35rem;
  }

  footer:not([hidden]) {
    display: grid;
    gap: var(--gap-1);
    padding-top: var(--gap-3);
    border-top: 1px solid var(--border-subtle);
  }

  @media (max-width: 899px) {
    article {
      padding-inline: var(--gap-4);
    }

    header {
      flex-direction: column;
    }
  }
  /* Svelte's own transitions would add a kilobyte to every phone's first load. */
  .late {
    animation: appear 400ms;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
