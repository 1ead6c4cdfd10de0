<script lang="ts">
  import { untrack } from 'svelte';
  import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
  import Button from '../../ui/Button.svelte';
  import { alignStories } from './align-stories.ts';
  import Diamond from './Diamond.svelte';
  import { Marks } from './marks.svelte.ts';
  import MarksLegend from './MarksLegend.svelte';
  import StoryPicture from '../story/StoryPicture.svelte';
  import type { PlayAgain, ResultWith } from '../../session/loading/simulator.ts';
  import { Experiment, type Way } from './what-if.svelte.ts';
  import SimulatorFailed from '../SimulatorFailed.svelte';

  /** Lets somebody change what happened to one message of a round, and shows both endings, one above the other. */
  interface Props {
    play: PlayAgain;
    /** Plays the round in the background. With it, the messages that change the ending are marked. */
    tryChanges?: ((signal: AbortSignal) => ResultWith) | null;
    /** The faults that the round begins with. */
    changes?: readonly MessageAction[] | undefined;
    /** The result that the page already shows. */
    headline?: string | null;
  }
  const { play, tryChanges = null, changes = [], headline = null }: Props = $props();

  const experiment = untrack(() => new Experiment(play));
  void untrack(() => experiment.begin(changes));
  const { round, other, chosen, message, ways, nodeWays, isBusy } = $derived(experiment);
  const hasMarks = $derived(tryChanges !== null);
  const marks = $derived(round && hasMarks ? untrack(() => new Marks(experiment)) : null);
  $effect(() => {
    const search = marks;
    untrack(() => void search?.search(tryChanges!));
    return () => search?.stop();
  });
  const stories = $derived.by(() => {
    if (round === null) return null;
    const { story } = round.told;
    return other ? alignStories(story, other.told.story) : ([story] as const);
  });

  const endOf = (result: string | null) => result ?? 'The round can’t finish.';
  /** On a phone, the choices for each newly selected message may lie below what the page shows. */
  function keepInSight(choices: HTMLElement): void {
    if (chosen !== null) choices.scrollIntoView({ block: 'nearest' });
  }
  /** The other ending may lie below what the page shows. */
  const show = (end: HTMLElement) => end.scrollIntoView({ block: 'center' });
</script>

{#snippet wayButton(way: Way, mark: 'message' | 'node')}
  {@const changesEnding = marks?.changesEnding(chosen!, way)}
  <Button
    disabled={isBusy}
    title={changesEnding ? 'This changes the ending' : null}
    onclick={() => void experiment.change(way)}
    >{#if changesEnding}<Diamond {mark} />{/if}
    {way.says}</Button
  >
{/snippet}

{#if round && stories}
  <section class="stack" aria-label="What if?" {@attach (section) => section.scrollIntoView({ block: 'nearest' })}>
    {#if headline === null}<h2>What if …?</h2>{/if}
    {#if headline !== round.told.result}<p class="end">{endOf(round.told.result)}</p>{/if}
    <p class="dim">
      Select an arrow in this picture. What if that message {round.told.isStream
        ? 'had come later'
        : 'had been lost, or had arrived'}?
    </p>
    <div class="picture">
      <StoryPicture
        story={stories[0]}
        {chosen}
        marks={marks?.byMessage}
        onmessage={(number) => experiment.choose(number)}
      />
    </div>
    {#if marks}<MarksLegend {marks} {chosen} onchoose={(number) => experiment.choose(number)} />{/if}
    <div class="ways">
      <Button look="plain" aria-label="The message before" onclick={() => experiment.step(-1)}>←</Button>
      <Button look="plain" aria-label="The next message" onclick={() => experiment.step(1)}>→</Button>
      {#if message}
        <p role="status">What if ‘{message.type}’ from {message.from} to {message.to}</p>
        {#each ways as way (way.says)}{@render wayButton(way, 'message')}{/each}
      {:else}
        <p class="dim">Or step through the messages.</p>
      {/if}
      {#if round.changes.length > 0}
        <Button look="plain" disabled={isBusy} onclick={() => void experiment.begin()}>Start again</Button>
      {/if}
    </div>
    {#if message}
      <div class="ways" {@attach keepInSight}>
        <p>or if, right after that,</p>
        {#each nodeWays as way (way.says)}{@render wayButton(way, 'node')}{/each}
      </div>
    {/if}
    {#if other}
      <div role="status" {@attach show}>
        {#if other.told.result === round.told.result}
          <p class="end">For the class, it ends the same.</p>
        {:else}
          <p class="end"><del>{endOf(round.told.result)}</del></p>
          <p class="end"><b>{endOf(other.told.result)}</b></p>
        {/if}
      </div>
      {#if stories[1]}<div class="picture"><StoryPicture story={stories[1]} {chosen} /></div>{/if}
      <p>
        <Button disabled={isBusy} onclick={() => void experiment.goOn()}>Go on from here</Button>
        <span class="dim">Keep this change, and add another.</span>
      </p>
    {/if}
  </section>
{/if}
{#if experiment.isBroken}<SimulatorFailed />{/if}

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
    color: var(--ink-2);
  }

  .picture {
    display: grid;
    min-height: clamp(17rem, 32 * var(--vh), 26rem);
  }
</style>
