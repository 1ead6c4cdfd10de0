<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClassRound } from '#src/simulator/what-if/round-to-change.ts';
  import { playAgain, playInBackground, roundToChange } from '../../session/loading/simulator.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import WhatIf from './WhatIf.svelte';
  import SimulatorFailed from '../SimulatorFailed.svelte';

  /** The round that the class has just played, or a simulated one like it, to change one message after the other. */
  interface Props {
    lab: string;
    played: ClassRound;
    /** The result that the page already shows. */
    headline: string | null;
    /** Whether to mark the messages that change the ending. */
    hasMarks?: boolean;
  }
  const { lab, played, headline, hasMarks = true }: Props = $props();

  // `played` is replaced many times a second, but only its recording can change: that arrives after the result.
  const isRecorded = $derived(played.recorded !== null);
  const finding = $derived.by(() => {
    void isRecorded;
    const found = untrack(() => roundToChange(lab, played));
    found.catch(reportError);
    return found;
  });
</script>

{#await finding}
  <p class="dim" role="status">The simulator is playing the round …</p>
{:then found}
  <Boundary what="this round">
    {#if found === null}
      <p role="status">
        The simulator can’t repeat this round, and none of its own with these settings came to an end.
      </p>
    {:else}
      {@const { round, isSimulated, hasOtherOutcome } = found}
      <div class="stack">
        {#if isSimulated}
          <p data-testid="simulated-round" role="status">
            <b>This is a simulated round like yours</b>, because the simulator can’t repeat yours exactly. Its
            {round.nodes} nodes run the lab’s own protocol with the same settings.
            {#if hasOtherOutcome}It points to another answer than yours did.{/if}
          </p>
        {/if}
        <WhatIf
          play={playAgain(lab, round)}
          {headline}
          tryChanges={hasMarks ? (signal) => playInBackground(lab, round, signal) : null}
        />
      </div>
    {/if}
  </Boundary>
{:catch}
  <SimulatorFailed />
{/await}
