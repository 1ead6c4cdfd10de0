<script lang="ts">
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
  import Button from '../../../ui/Button.svelte';
  import { getHidden } from '../../hidden-words.ts';
  import { timeToTheSecond } from '../../../platform/time-words.ts';
  import { MAX_LINES, problemLines } from './election-problems.ts';
  import type { ElectionWatch } from './election-watch.ts';

  /** Lists competing leaders and violations of Raft's invariants, as far as the events that reached this page show. */
  interface Props {
    /** Checks Raft's invariants in the trace, and keeps the violations. */
    watch: ElectionWatch;
    /** Increases whenever the trace changes. `watch` isn't reactive, so reading this makes the list update. */
    version: number;
    /** The nodes as they are at the time that the page shows. */
    classMoment: Pick<ClassMoment, 'nodes' | 'at'>;
    /** Shows a problem's events, oldest first, in the space-time diagram. */
    onshow: (events: readonly TraceEvent[]) => void;
  }
  const props: Props = $props();
  const { watch, version, classMoment } = $derived(props);
  const hidden = getHidden();

  const namesById = $derived(new Map<string, string>(classMoment.nodes.map(({ id, name }) => [id, name])));
  const nameOf = (id: string): string => namesById.get(id) ?? 'someone who left';
  /** A line `isAlarm` unless it's about competing leaders, which Raft allows in different terms. */
  const lines = $derived(version >= 0 ? problemLines(classMoment, watch, nameOf, hidden()) : []);
  const omittedCount = $derived(Math.max(0, lines.length - MAX_LINES));
  const showsAllClear = $derived(
    lines.every(({ isAlarm }) => !isAlarm) &&
      // Some node runs Raft.
      classMoment.nodes.some(({ electionState }) => electionState !== null),
  );
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (reason: a long list scrolls, and a keyboard must reach it) -->
<div class="problems stack" aria-live="polite" tabindex={lines.length > 0 ? 0 : undefined}>
  {#each lines.slice(0, MAX_LINES) as { key, text, isAlarm, rule, since, events } (key)}
    <div class={['line', { alarm: isAlarm }]}>
      <p data-testid="election-problem-{isAlarm ? 'alarm' : 'harmless'}" class="what">{text}</p>
      <p class="small why">
        {#if rule !== null}<span data-testid="broken-raft-rule">Must never be: {rule}.</span>{/if}
        <span class="when flex-row muted">
          {#if since !== null}<span>since {timeToTheSecond(since)}</span>{/if}
          {#if events.length > 0}
            <Button look="plain" onclick={() => props.onshow(events)}>Show in time</Button>
          {/if}
        </span>
      </p>
    </div>
  {/each}
  {#if omittedCount > 0}<p class="small muted">and {omittedCount} more before</p>{/if}
  {#if showsAllClear}<p data-testid="no-rule-broken" class="small muted">
      As far as this page has heard, no rule of Raft was broken.
    </p>{/if}
</div>

<style>
  /* Any higher, the lines would leave too little room for the faces on a small projector. */
  .problems:not(:empty) {
    max-height: calc(12 * var(--vh));
    overflow-y: auto;
    padding-block: var(--gap-2);
  }

  .what {
    font-weight: 700;
    line-height: 1.3;
  }

  .line {
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--border-strong);
  }

  .line.alarm {
    border-color: var(--alarm);
    color: inherit;
  }

  .alarm .what {
    color: var(--alarm);
  }

  .why {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: var(--gap-2);
  }

  .when :global(button) {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
