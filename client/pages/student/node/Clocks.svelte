<script lang="ts">
  import { scrollable } from '../../../ui/dom/scrollable.ts';
  import type { ClocksView } from '../../../session/student/snapshot/student-snapshot.ts';
  import { timeToTheMinute, timeToTheSecond } from '../../../platform/time-words.ts';

  /**
   * This node's wall clock, Lamport clock and vector clock. The logical clocks only count notes, which are the messages
   * that students write. An idle page is rarely redrawn, so it leaves out the seconds.
   */
  const { clocks }: { clocks: ClocksView } = $props();
</script>

<dl>
  <div>
    <dt>Time of day</dt>
    <dd class="mono strong">
      {clocks.isIdle ? timeToTheMinute(clocks.wallClockMs) : timeToTheSecond(clocks.wallClockMs)}
    </dd>
  </div>
  <div>
    <dt title="Goes up with each note that I write, and catches up with those that I read">Lamport clock</dt>
    <dd class="mono strong">{clocks.lamport ?? '–'}</dd>
  </div>
  <div class="vector">
    <dt>Vector clock <span class="small muted">how many notes of each I know of</span></dt>
    <dd {@attach scrollable}>
      {#each clocks.vector as entry, i (entry.id)}
        {@const isOwnEntry = i === 0}
        <span class:strong={isOwnEntry}
          ><span class="truncate" title={entry.name}>{entry.name}</span>
          <span class="mono">{entry.count}</span></span
        >
      {:else}–{/each}
    </dd>
  </div>
</dl>

<style>
  dl {
    contain: layout paint style;
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--gap-3) var(--gap-5);
  }

  .vector {
    grid-column: 1 / -1;
  }

  .vector dd {
    display: grid;
    /* Three columns on a phone. */
    grid-template-columns: repeat(auto-fill, minmax(6.4rem, 1fr));
    column-gap: var(--gap-4);
    font-size: var(--size-small);
    line-height: 1.6;
    max-height: 16rem;
    overflow: hidden auto;
  }

  .vector dd > span {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-2);
    min-width: 0;
  }

  .strong {
    font-weight: 650;
  }
</style>
