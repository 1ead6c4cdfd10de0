<script lang="ts">
  import type { OtherClockView } from '../../../session/student/snapshot/other-clocks.ts';
  import { driftWords, offsetWords } from '../../../views/words/peer-words.ts';

  /** A collapsible table of the other nodes' clock offsets and drifts. It's only rendered while it's open. */
  const { clocks }: { clocks: readonly OtherClockView[] } = $props();
  let open = $state(false);
</script>

<details bind:open>
  <summary class="small">Other clocks against mine</summary>
  {#if open}
    <table class="small">
      <tbody>
        {#each clocks as clock (clock.id)}
          <tr>
            <th scope="row" class="truncate" title={clock.name}>{clock.name}</th>
            <td>
              <span>{offsetWords(clock)}</span>
              <span class="muted">{driftWords(clock)}</span>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="tiny muted">
      I ask each what time it is: once a second until I know its clock, then now and then. Half of what the answer takes
      is the error. A drift takes minutes to show: the longer I watch, the surer I am.
    </p>
  {/if}
</details>

<style>
  details {
    margin-top: var(--gap-2);
  }

  table {
    width: 100%;
    table-layout: fixed;
  }

  th {
    width: 34%;
    padding: 5px var(--gap-3) 5px 0;
    font-weight: 600;
    vertical-align: top;
  }

  td {
    padding-block: 5px;
    text-align: end;
    font-variant-numeric: tabular-nums;
  }

  td span {
    display: block;
  }

  p {
    margin-top: var(--gap-2);
  }
</style>
