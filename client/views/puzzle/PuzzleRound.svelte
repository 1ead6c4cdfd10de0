<script lang="ts">
  import { untrack } from 'svelte';
  import type { AnyPuzzle } from '#src/lesson/lab-kit/puzzle.ts';
  import { playPuzzle } from '../../session/loading/simulator.ts';
  import Button from '../../ui/Button.svelte';
  import { Attempt } from './attempt.svelte.ts';
  import { moveCountText, allowedMovesSentence, moveSentence } from './move-texts.ts';
  import { timeScaleOf } from './puzzle-layout.ts';
  import PuzzleMessages from './PuzzleMessages.svelte';
  import TimelinePicture from '../timeline/TimelinePicture.svelte';
  import { timelineSoFar } from './timeline-so-far.ts';
  import SimulatorFailed from '../SimulatorFailed.svelte';

  /**
   * Plays a puzzle: a simulated round of a protocol, which the player makes fail with a few moves, such as losing or
   * delaying a message. It shows the round as a space-time diagram (`round.story`) and as a list of messages, with the
   * moves so far and their result. While `isStepping`, the player sees nothing after the selected message.
   */
  const { name, puzzle, onsolved }: { name: string; puzzle: AnyPuzzle; onsolved: () => void } = $props();

  const movesNeeded = untrack(() => puzzle.solution.length);
  const attempt = new Attempt((moves) => playPuzzle(name, moves), movesNeeded);
  void untrack(() => attempt.startOver());
  const { round, selectedNumber, isStepping } = $derived(attempt);
  const isSolved = $derived(round?.isSolved === true);
  /** Negative if the player has made more moves than the shortest solution has. */
  const movesLeft = $derived(movesNeeded - (round?.moves.length ?? 0));
  /** Only browser tests read this, in a `data-testid`. */
  const progress = $derived.by(() => {
    if (isSolved) return 'solved';
    if (movesLeft <= 0) return 'failed';
    return movesLeft < movesNeeded ? 'begun' : 'untouched';
  });

  $effect(() => {
    if (isSolved) untrack(onsolved);
  });

  let movesHeightPx = $state(0);
  /** Focuses the success message, because the list of messages has gone, and with it the button that had the focus. */
  function focusSuccess(element: HTMLElement): void {
    element.focus({ preventScroll: true });
    element.scrollIntoView({ block: 'center' });
  }
</script>

<section aria-label="Puzzle" aria-busy={attempt.isBusy}>
  <div class="stack">
    <h2>{puzzle.goal}</h2>
    <p>{puzzle.setup}</p>
    <p>
      You are the network. It takes <b>{moveCountText(movesNeeded)}</b>. {puzzle.allowedMoves
        ? allowedMovesSentence(puzzle.allowedMoves)
        : ''}
    </p>
    {#if attempt.hasSimulatorFailed}
      <SimulatorFailed />
    {:else if round === null}
      <p class="muted">Playing the round…</p>
    {/if}
  </div>
  {#if round}
    <div class={['round', { solved: isSolved }]} style:--moves="{movesHeightPx}px">
      <div class="picture">
        <TimelinePicture
          timeline={isStepping ? timelineSoFar(round.story, selectedNumber!) : round.story}
          scale={timeScaleOf(round.story, round.messages)}
          hasCaptions={false}
          {selectedNumber}
          onselectmessage={(number) => (attempt.selectedNumber = number)}
        />
      </div>
      {#if !isSolved}
        <div class="messages">
          <p class="lead">
            {isStepping ? 'Decide what happens to each message.' : 'Select a message to make a move.'}
          </p>
          <PuzzleMessages {attempt} />
          <p class="mode">
            {#if isStepping}
              <Button look="plain" onclick={() => (attempt.isStepping = false)}>Show the whole round</Button>
            {:else}
              <Button onclick={() => void attempt.beginStepping()}>Decide about one message after the other</Button>
            {/if}
          </p>
        </div>
      {/if}
      <div class="moves" bind:offsetHeight={movesHeightPx}>
        <ol aria-label="Your moves">
          {#each round.moves as move, i (move.message)}
            <li>
              <b class="number-badge">{i + 1}</b>
              <span>
                {moveSentence(
                  move,
                  round.messages.find(({ number }) => number === move.message)!,
                )}
              </span>
              <Button look="plain" aria-label="Undo move {i + 1}" onclick={() => void attempt.undo(move)}>Undo</Button>
            </li>
          {/each}
          {#if movesLeft > 0 && round.moves.length > 0}
            <li class="muted open">
              <b class="number-badge">{round.moves.length + 1}</b>
              <span data-testid="next-move">Select a message for your next move.</span>
            </li>
          {/if}
        </ol>
        <div role="status" class="stack">
          {#if attempt.droppedMoveCount > 0}
            <p class="muted">
              That took back {moveCountText(attempt.droppedMoveCount)} on messages that are different now.
            </p>
          {/if}
          {#if !isStepping}
            <p data-testid="puzzle-result-{progress}">
              {#if !isSolved}
                <b class={{ alarm: movesLeft <= 0 }}>
                  {movesLeft <= 0 ? 'Not yet.' : movesLeft < movesNeeded ? 'So far:' : 'Without a move:'}
                </b>
              {/if}
              {round.result ?? 'The round can’t finish.'}
            </p>
          {/if}
          {#if isSolved}
            <p class="good" tabindex="-1" {@attach focusSuccess}>
              <b data-testid="puzzle-solved">You did it in {moveCountText(round.moves.length)}.</b>
              {movesLeft < 0 ? `It can be done in ${moveCountText(movesNeeded)}.` : ''}
            </p>
            <p class="why">{puzzle.explanation}</p>
          {:else if attempt.deservesHint}
            <details>
              <summary>Hint</summary>
              <span>{puzzle.hint}</span>
            </details>
          {/if}
        </div>
        {#if isSolved || (movesLeft <= 0 && round.moves.length > 1)}
          <p><Button onclick={() => void attempt.startOver()}>Start again</Button></p>
        {/if}
      </div>
    </div>
  {/if}
</section>

<style>
  section {
    container-type: inline-size;
    padding: 0;
  }

  h2 {
    color: var(--text);
    font-size: 1.35rem;
    font-weight: 700;
  }

  section > .stack,
  .why {
    max-width: 46rem;
  }

  .round {
    /* `PuzzleMessages` scrolls its rows clear of this height, which the sticky list of moves covers. */
    --covered: var(--moves);
  }

  .picture {
    display: grid;
    margin-block: var(--gap-2) var(--gap-3);
  }

  .lead {
    padding-bottom: var(--gap-2);
    font-weight: 600;
  }

  .mode {
    border-top: 1px solid var(--border-subtle);
  }

  .mode > :global(button) {
    white-space: normal;
  }

  /* The list of moves stays in sight while the messages scroll, so that the player sees each move's result. */
  .moves {
    position: sticky;
    bottom: 0;
    display: grid;
    gap: var(--gap-1);
    max-height: calc(45 * var(--vh));
    padding-block: var(--gap-1) var(--gap-3);
    overflow-y: auto;
    border-top: 1px solid var(--border-strong);
    background: var(--surface);
  }

  .solved .moves {
    position: static;
    gap: var(--gap-2);
    max-height: none;
    overflow: visible;
  }

  .moves li {
    display: flex;
    align-items: center;
    min-height: 36px;
    line-height: 1.2;
  }

  .moves li span {
    flex: 1;
  }

  .number-badge {
    flex: none;
  }

  .open .number-badge {
    border: 1px dashed var(--border-strong);
    background: none;
    color: inherit;
  }

  summary {
    float: left;
    min-height: 0;
    margin: -10px var(--gap-2) -10px 0;
    padding-block: 10px;
    color: var(--accent);
    font-weight: 700;
  }

  .good {
    outline: none;
    color: var(--good);
    font-size: 1.35rem;
  }

  .why {
    font-size: var(--size-large);
  }

  @container (min-width: 900px) {
    .round {
      --covered: 0px;

      display: grid;
      grid-template: 'picture messages' auto 'moves messages' 1fr / minmax(0, 1fr) 24rem;
      column-gap: var(--gap-6);
    }

    .round.solved {
      grid-template: 'picture moves' auto / minmax(0, 1fr) 24rem;
    }

    .picture {
      grid-area: picture;
      min-height: clamp(17rem, 36 * var(--vh), 26rem);
    }

    .messages {
      grid-area: messages;
      display: flex;
      flex-direction: column;
      max-height: calc(68 * var(--vh));
    }

    .messages > :global(ol) {
      overflow-y: auto;
    }

    .moves {
      grid-area: moves;
      position: static;
      align-content: start;
      max-height: none;
      overflow: visible;
      border-top-color: var(--border-subtle);
    }

    .solved .moves {
      border-top: 0;
    }
  }
</style>
