<script lang="ts">
  import type { RecordedRound } from '#src/simulator/recorded-round.ts';
  import { playAgain } from '../session/simulator.ts';
  import WhatIf from './WhatIf.svelte';

  /** The round that the class has just played, to change one message after the other. */
  interface Props {
    lab: string;
    recorded: RecordedRound;
    /** The result that the page already shows. */
    headline: string | null;
  }
  const { lab, recorded, headline }: Props = $props();
</script>

{#key recorded}<WhatIf play={playAgain(lab, recorded)} {headline} />{/key}
