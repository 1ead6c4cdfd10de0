<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import NodeDisc from '../../../views/marks/NodeDisc.svelte';
  import PullPlug from '../links/PullPlug.svelte';
  import RoleBadge from '../node/RoleBadge.svelte';
  import { electionSentences, ownPlugSuggestion } from './own-election.ts';
  import type { OwnServiceViewProps } from './own-service-view.ts';

  /**
   * A student's view of leader election: a button to unplug the leader or their own node from the network, and what
   * this node believes about the election, which isn't always the truth.
   */
  const { snapshot, actions }: OwnServiceViewProps = $props();
  const { belief, vote } = $derived(electionSentences(snapshot));
  /** Null if the student is to unplug the leader instead of this node. */
  const plugSuggestion = $derived(ownPlugSuggestion(snapshot));
</script>

{#snippet roleBadge(radius: number)}<RoleBadge {snapshot} node={snapshot.self} {radius} />{/snippet}

<section class="stack" aria-label="My part in the election">
  <div class="task stack">
    {#if plugSuggestion === null}
      <PullPlug {snapshot} {actions} isMain />
    {:else}
      {@const { plugged } = snapshot.self}
      <!-- The button is disabled while the teacher or a classmate keeps this node unplugged. -->
      <Button
        look="main"
        disabled={snapshot.imposedFaults.unplugged}
        onclick={() => (plugged ? actions.unplug() : actions.plug())}>{plugged ? 'Pull my plug' : 'Plug me in'}</Button
      >
      <p class="muted">{plugSuggestion}</p>
    {/if}
  </div>
  <div class="me flex-row">
    <NodeDisc look={snapshot.self.state} face={snapshot.self.face} size={68} overlay={roleBadge} />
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
