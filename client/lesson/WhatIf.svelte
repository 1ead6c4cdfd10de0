<script lang="ts">
  import { untrack } from 'svelte';
  import type { AnyPuzzle } from '#src/labs/puzzle.ts';
  import type { MessageAction } from '#src/labs/action.ts';
  import type { WhatIf } from '#src/simulator/what-if.ts';
  import Button from '../ui/Button.svelte';
  import { alignStories } from './align-stories.ts';
  import Diamond from './Diamond.svelte';
  import { Marks } from './marks.svelte.ts';
  import MarksLegend from './MarksLegend.svelte';
  import StoryPicture from './StoryPicture.svelte';
  import type { PlayAgain, ResultWith } from '../session/simulator.ts';
  import { storySoFar } from './story-so-far.ts';
  import { Experiment, type Way } from './what-if.svelte.ts';

  /** What if that message had been lost? Both endings, one above the other. */
  interface Props {
    play: PlayAgain;
    /** Plays the round in the background. With it, the messages that change the ending are marked. */
    tryChanges?: ((signal: AbortSignal) => ResultWith) | null;
    /** The faults that the round begins with. */
    changes?: readonly MessageAction[] | undefined;
    /** The result that the page already shows. */
    headline?: string | null;
    /** A goal to reach with few changes. */
    puzzle?: AnyPuzzle | null;
  }
  const { play, tryChanges = null, changes = [], headline = null, puzzle = null }: Props = $props();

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
  const isStepping = $derived(experiment.isStepping && message !== null);
  const stories = $derived.by(() => {
    if (round === null) return null;
    const { story } = round.told;
    if (isStepping) return [storySoFar(story, chosen!, `‘${message!.type}’ is on its way to ${message!.to}.`)] as const;
    return other ? alignStories(story, other.told.story) : ([story] as const);
  });
  /** The round that reaches the goal. */
  const solved = $derived([other, round].find((one) => one?.told.isSolved === true));
  /** What can happen to a message, or to the nodes at its ends. Null is what happens by itself. */
  function decisionsOn({
    number: message,
    lost,
    from,
    to,
  }: WhatIf['messages'][number]): readonly { says: string; fault: MessageAction | null }[] {
    const done = round!.changes.find((fault) => fault.message === message)?.does;
    const isLostByItself = lost ? done !== 'lose' : done === 'deliver';
    if (isLostByItself)
      return [
        { says: 'It gets lost', fault: null },
        { says: 'It arrives', fault: { message, does: 'deliver' } },
      ];
    return [
      { says: 'It arrives', fault: null },
      { says: 'It gets lost', fault: { message, does: 'lose' } },
      { says: 'It comes later', fault: { message, does: 'delay' } },
      { says: 'It comes twice', fault: { message, does: 'repeat' } },
      { says: `${from} reloads the page`, fault: { message, does: 'reload', node: 'sender' } },
      { says: `${to} reloads the page`, fault: { message, does: 'reload', node: 'receiver' } },
      { says: `${from} is paused`, fault: { message, does: 'pause', node: 'sender' } },
      { says: `${to} is paused`, fault: { message, does: 'pause', node: 'receiver' } },
    ];
  }

  const endOf = (result: string | null) => result ?? 'The round can’t finish.';
  /** The other ending may lie below what the page shows. */
  const show = (end: HTMLElement) => end.scrollIntoView({ block: 'center' });
  const moves = (count: number) => (count === 1 ? 'one move' : `${count} moves`);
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
  <section class="stack" aria-label={puzzle ? 'Puzzle' : 'What if?'}>
    {#if puzzle}
      <h2 class="end">{puzzle.goal}</h2>
      <p>
        You are the network.
        {isStepping ? 'Decide what happens to each message.' : 'Select a message, and decide what happens to it.'}
        It takes {moves(puzzle.solution.length)}.
        {#if round.changes.length > 0}<b>You have made {moves(round.changes.length)}.</b>{/if}
      </p>
    {:else if headline === null}<h2>What if …?</h2>{/if}
    {#if headline !== round.told.result && !isStepping}<p class="end">{endOf(round.told.result)}</p>{/if}
    <div class="picture">
      <StoryPicture
        story={stories[0]}
        {chosen}
        marks={marks?.byMessage}
        onmessage={(number) => experiment.choose(number)}
      />
    </div>
    {#if marks}<MarksLegend {marks} {chosen} onchoose={(number) => experiment.choose(number)} />{/if}
    {#if isStepping}
      <div class="ways" role="group" aria-label="What happens to it?">
        {#each decisionsOn(message!) as { says, fault } (says)}
          <Button disabled={isBusy} onclick={() => void experiment.decide(fault)}>{says}</Button>
        {/each}
      </div>
      <div class="ways">
        <Button look="plain" disabled={isBusy || chosen === experiment.drawn[0]} onclick={() => experiment.step(-1)}
          >Back</Button
        >
        <Button look="plain" onclick={() => (experiment.isStepping = false)}>Show the whole round</Button>
      </div>
    {:else}
      <div class="ways">
        <Button look="plain" aria-label="The message before" onclick={() => experiment.step(-1)}>←</Button>
        <Button look="plain" aria-label="The next message" onclick={() => experiment.step(1)}>→</Button>
        {#if message}
          <p role="status">What if ‘{message.type}’ from {message.from} to {message.to}</p>
          {#each ways as way (way.says)}{@render wayButton(way, 'message')}{/each}
        {:else}
          <p class="dim">
            Select an arrow. What if that message {round.told.isStream
              ? 'had come later'
              : 'had been lost, or had arrived'}?
          </p>
        {/if}
        {#if round.changes.length > 0}
          <Button look="plain" disabled={isBusy} onclick={() => void experiment.begin()}>Start again</Button>
        {/if}
      </div>
    {/if}
    {#if puzzle && !isStepping}
      <p>
        <Button look="plain" disabled={isBusy} onclick={() => void experiment.beginStepping()}
          >Decide about one message after the other</Button
        >
      </p>
    {/if}
    {#if message && !isStepping}
      <div class="ways">
        <p>or if, right after that,</p>
        {#each nodeWays as way (way.says)}{@render wayButton(way, 'node')}{/each}
      </div>
    {/if}
    {#if puzzle && solved && !isStepping}
      <p class="end good" role="status">
        <b>You did it in {moves(solved.changes.length)}.</b>
        {solved.changes.length > puzzle.solution.length ? `It can be done in ${puzzle.solution.length}.` : ''}
        {puzzle.explanation}
      </p>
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
      <p><Button disabled={isBusy} onclick={() => void experiment.goOn()}>Go on from here</Button></p>
    {/if}
  </section>
{/if}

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

  h2.end {
    color: var(--ink);
    font-weight: 700;
  }

  .good {
    color: var(--good);
  }

  del {
    color: var(--ink-2);
  }

  .picture {
    display: grid;
    min-height: clamp(17rem, 32 * var(--vh), 26rem);
  }
</style>
