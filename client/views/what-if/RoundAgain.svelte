<script lang="ts">
  import { untrack } from 'svelte';
  import type { RealRound } from '#src/simulator/what-if/round-to-change.ts';
  import { playAgain, playInBackground, roundToChange } from '../../session/loading/simulator.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import WhatIf from './WhatIf.svelte';
  import SimulatorFailed from '../SimulatorFailed.svelte';

  /**
   * Opens ‘What if …?’, in which people change what happened to a round's messages. The simulator first reproduces the
   * round that the class has just played or, if it can't, plays one like it.
   */
  interface Props {
    /** The lab's name. */
    lab: string;
    /** The round that the class has played, with its recorded delays and timers once these have arrived. */
    realRound: RealRound;
    /** The sentence with which the page already shows the round's result. */
    headline: string | null;
    /** Whether to mark the messages that change the ending. */
    hasMarks?: boolean;
  }
  const { lab, realRound, headline, hasMarks = true }: Props = $props();

  // The parent passes a new `realRound` object many times a second, but all that ever changes is that its recording
  // arrives, or that a name is hidden. So the simulator is only asked again when `roundKey` changes.
  const roundKey = $derived(JSON.stringify(realRound.recorded?.names ?? realRound.names));
  const roundPromise = $derived.by(() => {
    void roundKey;
    const promise = untrack(() => roundToChange(lab, realRound));
    promise.catch(reportError);
    return promise;
  });
</script>

{#await roundPromise}
  <p class="muted" role="status">The simulator is playing the round …</p>
{:then found}
  <Boundary what="this round">
    {#if found === null}
      <p role="status">
        The simulator can’t repeat this round, and none of its own with these settings came to an end.
      </p>
    {:else}
      {const { round, isSimulated: isOnlySimilar, hasOtherOutcome } = $derived(found)}
      <div class="stack">
        {#if isOnlySimilar}
          <p data-testid="simulated-round" role="status">
            <b>This is a simulated round like yours</b>, because the simulator can’t repeat yours exactly. Its
            {round.nodes} nodes run the lab’s own protocol with the same settings.
            {#if hasOtherOutcome}It points to another answer than yours did.{/if}
          </p>
        {/if}
        <WhatIf
          play={playAgain(lab, round)}
          {headline}
          startWorker={hasMarks ? (signal) => playInBackground(lab, round, signal) : null}
        />
      </div>
    {/if}
  </Boundary>
{:catch}
  <SimulatorFailed />
{/await}
