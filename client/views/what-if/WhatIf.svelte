<script lang="ts">
  import { untrack } from 'svelte';
  import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
  import Button from '../../ui/Button.svelte';
  import { alignTimelines } from './align-timelines.ts';
  import Diamond from './Diamond.svelte';
  import { MarkSearch } from './marks.svelte.ts';
  import MarksLegend from './MarksLegend.svelte';
  import TimelinePicture from '../timeline/TimelinePicture.svelte';
  import type { PlayAgain, ResultWith } from '../../session/loading/simulator.ts';
  import { Experiment, type Alternative } from './what-if.svelte.ts';
  import SimulatorFailed from '../SimulatorFailed.svelte';

  /**
   * ‘What if …?’ lets somebody change what happened to one message of a simulated round, and shows both endings as
   * space-time diagrams (each is a simulation's `story`), one above the other. A change either hits the message itself,
   * or reloads or pauses its sending or receiving node.
   */
  interface Props {
    /** Simulates the round with a list of changes. */
    play: PlayAgain;
    /**
     * Starts a worker that simulates the round, until the signal aborts. If it's given, all single changes are tried,
     * and a message is marked if a change to it gives another ending.
     */
    startWorker?: ((signal: AbortSignal) => ResultWith) | null;
    /** The faults that the round begins with. */
    changes?: readonly MessageAction[] | undefined;
    /** The result that the page already shows, and which isn't repeated. */
    headline?: string | null;
  }
  const { play, startWorker = null, changes = [], headline = null }: Props = $props();

  const experiment = untrack(() => new Experiment(play));
  void untrack(() => experiment.showRound(changes));
  const { round, changedRound, selectedNumber, selectedMessage, messageAlternatives, nodeAlternatives, isBusy } =
    $derived(experiment);
  const hasMarks = $derived(startWorker !== null);
  const markSearch = $derived(round && hasMarks ? untrack(() => new MarkSearch(experiment)) : null);
  $effect(() => {
    const search = markSearch;
    untrack(() => void search?.run(startWorker!));
    return () => search?.stop();
  });
  const timelines = $derived.by(() => {
    if (round === null) return null;
    const { story } = round.simulation;
    return changedRound ? alignTimelines(story, changedRound.simulation.story) : ([story] as const);
  });

  const endingText = (result: string | null) => result ?? 'The round can’t finish.';
  /** On a phone, the choices for each newly selected message may lie below what the page shows. */
  function keepInSight(choices: HTMLElement): void {
    if (selectedNumber !== null) choices.scrollIntoView({ block: 'nearest' });
  }
  /** The changed round's ending may lie below what the page shows. */
  const scrollToEnding = (ending: HTMLElement) => ending.scrollIntoView({ block: 'center' });
</script>

{#snippet alternativeButton(alternative: Alternative, mark: 'message' | 'node')}
  {const changesEnding = $derived(markSearch?.changesEnding(selectedNumber!, alternative))}
  <Button
    disabled={isBusy}
    title={changesEnding ? 'This changes the ending' : null}
    onclick={() => void experiment.tryAlternative(alternative)}
  >
    {#if changesEnding}<Diamond {mark} />{/if}
    {alternative.label}
  </Button>
{/snippet}

{#if round && timelines}
  <section class="stack" aria-label="What if?" {@attach (section) => section.scrollIntoView({ block: 'nearest' })}>
    {#if headline === null}<h2>What if …?</h2>{/if}
    {#if headline !== round.simulation.result}<p class="end">{endingText(round.simulation.result)}</p>{/if}
    <!-- On a reliable stream, a message can be late, but not lost. -->
    <p class="muted">
      Select an arrow in this picture. What if that message {round.simulation.isStream
        ? 'had come later'
        : 'had been lost, or had arrived'}?
    </p>
    <div class="picture">
      <TimelinePicture
        timeline={timelines[0]}
        {selectedNumber}
        marks={markSearch?.marksByMessage}
        onselectmessage={(number) => experiment.select(number)}
      />
    </div>
    {#if markSearch}<MarksLegend
        search={markSearch}
        {selectedNumber}
        onchoose={(number) => experiment.select(number)}
      />{/if}
    <div class="ways">
      <Button look="plain" aria-label="The message before" onclick={() => experiment.stepToMessage(-1)}>←</Button>
      <Button look="plain" aria-label="The next message" onclick={() => experiment.stepToMessage(1)}>→</Button>
      {#if selectedMessage}
        <p role="status">What if ‘{selectedMessage.type}’ from {selectedMessage.from} to {selectedMessage.to}</p>
        {#each messageAlternatives as alternative (alternative.label)}{@render alternativeButton(
            alternative,
            'message',
          )}{/each}
      {:else}
        <p class="muted">Or step through the messages.</p>
      {/if}
      {#if round.changes.length > 0}
        <Button look="plain" disabled={isBusy} onclick={() => void experiment.showRound()}>Start again</Button>
      {/if}
    </div>
    {#if selectedMessage}
      <div class="ways" {@attach keepInSight}>
        <p>or if, right after that,</p>
        {#each nodeAlternatives as alternative (alternative.label)}{@render alternativeButton(
            alternative,
            'node',
          )}{/each}
      </div>
    {/if}
    {#if changedRound}
      <div role="status" {@attach scrollToEnding}>
        {#if changedRound.simulation.result === round.simulation.result}
          <p class="end">For the class, it ends the same.</p>
        {:else}
          <p class="end"><del>{endingText(round.simulation.result)}</del></p>
          <p class="end"><b>{endingText(changedRound.simulation.result)}</b></p>
        {/if}
      </div>
      {#if timelines[1]}<div class="picture"><TimelinePicture timeline={timelines[1]} {selectedNumber} /></div>{/if}
      <p>
        <Button disabled={isBusy} onclick={() => void experiment.keepChange()}>Go on from here</Button>
        <span class="muted">Keep this change, and add another.</span>
      </p>
    {/if}
  </section>
{/if}
{#if experiment.hasSimulatorFailed}<SimulatorFailed />{/if}

<style>
  section {
    padding: 0;
  }

  .ways {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }

  .end {
    font-size: 1.35rem;
    line-height: 1.2;
  }

  del {
    color: var(--text-muted);
  }

  .picture {
    display: grid;
    min-height: clamp(17rem, 32 * var(--vh), 26rem);
  }
</style>
