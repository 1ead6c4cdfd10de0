<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
  import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';
  import Button from '../../ui/Button.svelte';
  import type { Attempt } from './attempt.svelte.ts';
  import { moveButtonLabel } from './move-texts.ts';
  import { foldedLinesOf } from './puzzle-layout.ts';

  /**
   * Lists the messages of a puzzle's simulated round, numbered in the order of sending, and labelled with `says`. The
   * selected one has a button for each possible move: a fault that the player aims at it, such as losing it. While
   * `isStepping`, the messages after the selected one are hidden. Consecutive repeats are folded into one line.
   */
  const { attempt }: { attempt: Attempt } = $props();

  const { selectedNumber, isStepping } = $derived(attempt);
  const { messages, moves } = $derived(attempt.round!);
  /** The numbers of the repeated messages that the player has asked to see. */
  const unfoldedNumbers = new SvelteSet<number>();
  const indexOfMove = (number: number) => moves.findIndex(({ message }) => message === number);
  const lines = $derived(
    foldedLinesOf(
      isStepping ? messages.filter(({ number }) => number <= selectedNumber!) : messages,
      (number) => number === selectedNumber || unfoldedNumbers.has(number) || indexOfMove(number) >= 0,
    ),
  );

  /** A message's possible moves, grouped by what they hit: the message itself, its sender, or its receiver. */
  function moveGroupsOf({ from, to, moves: possibleMoves }: PuzzleMessage) {
    const movesAt = (linkEnd: string | null) =>
      possibleMoves.filter((move) => ('node' in move ? move.node : null) === linkEnd);
    return [
      { title: 'On its way', possibleMoves: movesAt(null) },
      { title: `Once ${from} has sent it`, possibleMoves: movesAt('sender') },
      { title: `Once ${to} has got it`, possibleMoves: movesAt('receiver') },
    ].filter((group) => group.possibleMoves.length > 0);
  }

  let list: HTMLElement;

  /** The move's button will disappear, so the focus moves to the message first. */
  async function makeMove(move: MessageAction): Promise<void> {
    list.querySelector<HTMLElement>('[aria-expanded="true"]')?.focus({ preventScroll: true });
    await attempt.makeMove(move);
  }

  const scrollToMessage = (element: HTMLElement) => element.parentElement!.scrollIntoView({ block: 'nearest' });
  const focusFirstButton = (element: HTMLElement) => element.querySelector('button')!.focus({ preventScroll: true });
</script>

<ol aria-label="Messages" bind:this={list}>
  {#each lines as line (line[0].number)}
    {const message = $derived(line[0])}
    {const { number, from, to, says, sentAt, isLost } = $derived(message)}
    {const moveIndex = $derived(indexOfMove(number))}
    <li class={{ chosen: number === selectedNumber }}>
      {#if line.length > 1}
        <button
          type="button"
          class="line muted"
          onclick={() => line.forEach((folded) => unfoldedNumbers.add(folded.number))}
        >
          <span class="time">…</span>
          <span class="more">Show {line.length} more like those above</span>
        </button>
      {:else}
        <button
          type="button"
          class="line"
          aria-expanded={number === selectedNumber}
          onclick={() => (attempt.selectedNumber = number === selectedNumber && !isStepping ? null : number)}
        >
          <span class="time muted">{(sentAt / 1_000).toFixed(1)} s</span>
          <span class="what"><span class="way">{from} → {to}</span> <b>{says}</b></span>
          {#if isLost}<span class="alarm small">lost</span>{/if}
          {#if moveIndex >= 0}<b class="number-badge"><span class="visually-hidden">move</span> {moveIndex + 1}</b>{/if}
        </button>
      {/if}
      {#if number === selectedNumber}
        <div class="choices" {@attach scrollToMessage}>
          {#if isStepping}
            <p class="flex-row wrap" {@attach focusFirstButton}>
              <Button look="main" onclick={() => attempt.stepToMessage(1)}>Leave it as it is</Button>
              <Button look="plain" disabled={message === messages[0]} onclick={() => attempt.stepToMessage(-1)}>
                Back
              </Button>
            </p>
          {/if}
          {#if moveIndex >= 0}
            <p><Button onclick={() => void attempt.undo(moves[moveIndex]!)}>Undo this move</Button></p>
          {:else}
            {#each moveGroupsOf(message) as { title, possibleMoves } (title)}
              <div role="group" aria-label={title}>
                <p class="muted small" aria-hidden="true">{title}</p>
                <p class="flex-row wrap">
                  {#each possibleMoves as move (move.do)}
                    <Button onclick={() => void makeMove(move)}>{moveButtonLabel(move, message)}</Button>
                  {/each}
                </p>
              </div>
            {:else}
              <p class="muted">In this puzzle, you can’t change this message.</p>
            {/each}
          {/if}
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    border-top: 1px solid var(--border-subtle);
    /* `--covered` is the height of the parent's sticky list of moves, at the bottom of the window. */
    scroll-margin-bottom: var(--covered, 0);
  }

  li.chosen {
    background: color-mix(in srgb, var(--hue-amber) 12%, var(--surface));
  }

  .line {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    width: 100%;
    min-height: var(--touch-target-size);
    padding: var(--gap-1) var(--gap-2);
    outline-offset: -2px;
    text-align: start;
  }

  @media (hover: hover) {
    li:not(.chosen) .line:hover {
      background: var(--surface-sunken);
    }
  }

  .time {
    flex: none;
    width: 2.6rem;
    font-size: var(--size-small);
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }

  .what {
    flex: 1;
  }

  .way {
    display: inline-block;
    min-width: 5.8rem;
  }

  .more {
    text-decoration: underline 1px;
    text-underline-offset: 0.2em;
  }

  .number-badge {
    flex: none;
    margin: 0;
  }

  .choices {
    display: grid;
    gap: var(--gap-2);
    padding: 0 var(--gap-2) var(--gap-3);
  }
</style>
