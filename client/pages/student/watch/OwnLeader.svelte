<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import NodeDisc from '../../../views/marks/NodeDisc.svelte';
  import PullPlug from '../links/PullPlug.svelte';
  import RoleBadge from '../node/RoleBadge.svelte';
  import { ownElection, ownPlugTask } from './own-election.ts';
  import type { OwnWatchProps } from './own-watch.ts';

  /** The plug to pull, and what this node believes about the election, which isn't always the truth. */
  const { snapshot, actions }: OwnWatchProps = $props();
  const { belief, vote } = $derived(ownElection(snapshot));
  const task = $derived(ownPlugTask(snapshot));
</script>

{#snippet role(radius: number)}<RoleBadge {snapshot} node={snapshot.self} {radius} />{/snippet}

<section class="stack" aria-label="My part in the election">
  <div class="task stack">
    {#if task === null}
      <PullPlug {snapshot} {actions} isMain />
    {:else}
      {@const { plugged } = snapshot.self}
      <Button
        look="main"
        disabled={snapshot.imposedFaults.unplugged}
        onclick={() => (plugged ? actions.unplug() : actions.plug())}>{plugged ? 'Pull my plug' : 'Plug me in'}</Button
      >
      <p class="dim">{task}</p>
    {/if}
  </div>
  <div class="me beside">
    <NodeDisc look={snapshot.self.state} size={68} overlay={role} />
    <div>
      <p class="belief" role="status">{belief}</p>
      <p data-testid="own-vote">{vote}</p>
    </div>
  </div>
</section>

<style>
  /* Both parts keep their height, so that nothing moves under somebody's finger during an election. */
  .me {
    gap: var(--gap-5);
    min-height: 7.5rem;
    padding: var(--gap-3) 0 0 var(--gap-2);
  }

  .task {
    max-width: 28rem;
    min-height: 6.25rem;
  }

  .belief {
    font-size: 1.5rem;
    font-weight: 700;
    line-height: 1.15;
  }
</style>
