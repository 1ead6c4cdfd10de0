<script lang="ts">
  import { MOVE_EVERY_MS } from '#src/protocols/list/moves.ts';
  import { SHARED_THINGS } from '#src/protocols/list/things.ts';
  import { trueTime } from '../../../platform/time/true-time.ts';
  import type { OwnLiveView } from '../../../session/student/live/tab-live.ts';
  import type { StudentActions } from '../../../session/student/snapshot/student-snapshot.ts';
  import { ticking } from '../../../ui/ticking.ts';
  import Tile from '../../../views/live/Tile.svelte';

  /** The buttons of the list. The one for the student's own thing keeps its place when the second round brings three more. */
  const { view, actions }: { view: OwnLiveView; actions: StudentActions } = $props();
  const { thing, mayMove, paused, nextMoveAt } = $derived(view);

  // The clock only ticks during a wait.
  const waitMs = $derived(nextMoveAt > trueTime() ? Math.min(MOVE_EVERY_MS, nextMoveAt - ticking(trueTime)) : 0);
  const disabled = $derived(paused || waitMs > 0 || view.isPending);
</script>

<div class="moves" style:--waited="{100 * (1 - waitMs / MOVE_EVERY_MS)}%">
  <div>
    <p class="small">{waitMs > 0 && !paused ? `Your next edit in ${Math.ceil(waitMs / 1_000)} s` : 'Your thing'}</p>
    {#if thing}
      <button
        type="button"
        class={['own', { waiting: waitMs > 0 && !paused }]}
        aria-label={thing.isOn ? `Take the ${thing.name} off` : `Put the ${thing.name} on`}
        {disabled}
        onclick={() => actions.moveThing(thing.isOn ? 'off' : 'on')}
      >
        <Tile name={thing.name} size={38} isOwn />{thing.isOn ? 'Take it off' : 'Put it on'}
      </button>
    {/if}
  </div>
  {#if mayMove}
    <div>
      <p class="small">Move to the front</p>
      <div class="flex-row shared">
        {#each SHARED_THINGS as name (name)}
          <button
            type="button"
            aria-label="Move the {name} to the front"
            {disabled}
            onclick={() => actions.moveThing('front', name)}
          >
            <Tile {name} size={38} />
          </button>
        {/each}
      </div>
    </div>
  {/if}
</div>

<style>
  .moves {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--gap-2);
    height: 68px;
    /* A quick second tap mustn't zoom the page. */
    touch-action: manipulation;
  }

  p {
    height: 20px;
    font-weight: 700;
    line-height: 20px;
  }

  .shared {
    gap: var(--gap-1);
  }

  button {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--gap-2);
    width: 100%;
    height: 48px;
    overflow: hidden;
    border: 2px solid var(--text);
    border-radius: var(--radius);
    background: var(--surface-raised);
    font-size: var(--size-large);
    font-weight: 700;
  }

  button:disabled {
    border-color: var(--border-strong);
    opacity: 0.55;
  }

  .waiting::after {
    position: absolute;
    bottom: 0;
    left: 0;
    width: var(--waited);
    height: 4px;
    background: var(--text);
    content: '';
  }
</style>
