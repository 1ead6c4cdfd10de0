<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
  import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';
  import Button from '../../ui/Button.svelte';
  import type { Attempt } from './attempt.svelte.ts';
  import { orderOf } from './move-texts.ts';
  import { linesOf } from './puzzle-layout.ts';

  /** A puzzle's messages, each large enough for a finger. The selected one shows what can be done with it. */
  const { attempt }: { attempt: Attempt } = $props();

  const { chosen, isStepping } = $derived(attempt);
  const { messages, moves } = $derived(attempt.round!);
  const unfolded = new SvelteSet<number>();
  const indexOfMove = (number: number) => moves.findIndex(({ message }) => message === number);
  const lines = $derived(
    linesOf(
      isStepping ? messages.filter(({ number }) => number <= chosen!) : messages,
      (number) => number === chosen || unfolded.has(number) || indexOfMove(number) >= 0,
    ),
  );

  function groupsOf({ from, to, moves: possible }: PuzzleMessage) {
    const at = (node: string | null) => possible.filter((move) => ('node' in move ? move.node : null) === node);
    return [
      { title: 'On its way', possible: at(null) },
      { title: `Once ${from} has sent it`, possible: at('sender') },
      { title: `Once ${to} has got it`, possible: at('receiver') },
    ].filter((group) => group.possible.length > 0);
  }

  let list: HTMLElement;

  /** Makes a move. Its button then disappears, so the focus moves to the message first. */
  async function make(move: MessageAction): Promise<void> {
    list.querySelector<HTMLElement>('[aria-expanded="true"]')?.focus({ preventScroll: true });
    await attempt.make(move);
  }

  const show = (element: HTMLElement) => element.parentElement!.scrollIntoView({ block: 'nearest' });
  const focusIfStepping = (element: HTMLElement) => element.querySelector('button')!.focus({ preventScroll: true });
</script>

<ol aria-label="Messages" bind:this={list}>
  {#each lines as line (line[0].number)}
    {@const message = line[0]}
    {@const { number, from, to, says, sentAt, isLost } = message}
    {@const place = indexOfMove(number)}
    <li class:chosen={number === chosen}>
      {#if line.length > 1}
        <button type="button" class="line dim" onclick={() => line.forEach((one) => unfolded.add(one.number))}>
          <span class="time">…</span>
          <span class="more">Show {line.length} more like those above</span>
        </button>
      {:else}
        <button
          type="button"
          class="line"
          aria-expanded={number === chosen}
          onclick={() => (attempt.chosen = number === chosen && !isStepping ? null : number)}
        >
          <span class="time dim">{(sentAt / 1_000).toFixed(1)} s</span>
          <span class="what"><span class="way">{from} → {to}</span> <b>{says}</b></span>
          {#if isLost}<span class="alarm small">lost</span>{/if}
          {#if place >= 0}<b class="numbered"><span class="unseen">move</span> {place + 1}</b>{/if}
        </button>
      {/if}
      {#if number === chosen}
        <div class="choices" {@attach show}>
          {#if isStepping}
            <p class="beside wrap" {@attach focusIfStepping}>
              <Button look="main" onclick={() => attempt.step(1)}>Leave it as it is</Button>
              <Button look="plain" disabled={message === messages[0]} onclick={() => attempt.step(-1)}>Back</Button>
            </p>
          {/if}
          {#if place >= 0}
            <p><Button onclick={() => void attempt.undo(moves[place]!)}>Undo this move</Button></p>
          {:else}
            {#each groupsOf(message) as { title, possible } (title)}
              <div role="group" aria-label={title}>
                <p class="dim small" aria-hidden="true">{title}</p>
                <p class="beside wrap">
                  {#each possible as move (move.do)}
                    <Button onclick={() => void make(move)}>{orderOf(move, message)}</Button>
                  {/each}
                </p>
              </div>
            {:else}
              <p class="dim">In this puzzle, you can’t change this message.</p>
            {/each}
          {/if}
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    border-top: 1px solid var(--line);
    /* The list of moves covers the foot of the window. */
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
    min-height: var(--touch);
    padding: var(--gap-1) var(--gap-2);
    outline-offset: -2px;
    text-align: start;
  }

  @media (hover: hover) {
    li:not(.chosen) .line:hover {
      background: var(--sunk);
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

  .numbered {
    flex: none;
    margin: 0;
  }

  .choices {
    display: grid;
    gap: var(--gap-2);
    padding: 0 var(--gap-2) var(--gap-3);
  }
</style>
