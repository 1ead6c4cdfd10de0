<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import OwnLinks from '../links/OwnLinks.svelte';
  import { ownPlugSuggestion } from './own-election.ts';
  import type { OwnServiceViewProps } from './own-service-view.ts';
  import OwnLeader from './OwnLeader.svelte';

  /**
   * A student's view of the service that the teacher has chosen (`watching`): leader election or the shared board.
   * It has a status line, the service's own panel, and the node's links. `Student.svelte` adds the board.
   */
  const { snapshot, actions }: OwnServiceViewProps = $props();
  const { self, peers, imposedFaults, watching } = $derived(snapshot);

  const SERVICE_PANELS = {
    leader: { title: 'Leader', Panel: OwnLeader },
    board: { title: 'The class’s board', Panel: null },
  };
  const { title, Panel } = $derived(SERVICE_PANELS[watching ?? 'board']);

  /** Folded links keep the board in sight. This is derived, so that a new snapshot doesn't undo a student's click. */
  const areLinksUnfolded = $derived(watching !== 'board');
  /** Whether the leader's panel shows its own button to unplug this node, so that a second one isn't needed. */
  const hasPlugButtonBelow = $derived(watching === 'leader' && ownPlugSuggestion(snapshot) !== null);

  const reachableCount = $derived(peers.filter(({ link, verdict }) => link === 'open' && verdict !== 'dead').length);
  const status = $derived.by(() => {
    const ifBoard = (sentence: string) => (watching === 'board' ? ` ${sentence}` : '');
    if (imposedFaults.unpluggedBy !== null)
      return `${imposedFaults.unpluggedBy} has pulled your plug. It goes back in by itself.${ifBoard('Write anyway.')}`;
    if (!self.plugged) return `You’re unplugged.${ifBoard('Write anyway: your edits merge when you come back.')}`;
    if (peers.length === 0) return 'You’re the only one here so far.';
    // A large class has a partial mesh, in which a node only has links to a few of the others.
    if (snapshot.isPartial || reachableCount === peers.length)
      return `You have links to ${reachableCount} of the others.`;
    return `You only reach ${reachableCount} of ${peers.length} others.${ifBoard('Go on writing: the boards merge when you meet again.')}`;
  });
</script>

<section class="flex-row">
  <div>
    <h2>{title}</h2>
    <p
      data-testid="own-reach"
      class="muted"
      class:tall={watching === 'board'}
      class:steady={watching !== 'board'}
      role="status"
    >
      {status}
    </p>
  </div>
  {#if !hasPlugButtonBelow}
    <Button disabled={imposedFaults.unplugged} onclick={() => (self.plugged ? actions.unplug() : actions.plug())}>
      {self.plugged ? 'Unplug me' : 'Plug me in'}
    </Button>
  {/if}
</section>
{#if Panel}<Panel {snapshot} {actions} />{/if}
{#if peers.length > 0 && self.state !== 'crashed'}
  <details open={areLinksUnfolded}>
    <summary>My links</summary>
    <OwnLinks {snapshot} {actions} isSmall />
  </details>
{/if}

<style>
  section.flex-row {
    align-items: start;
    justify-content: space-between;
    padding-bottom: 0;
  }

  h2 {
    color: var(--text);
    font-size: var(--size-large);
  }

  details {
    max-width: 40rem;
    padding-inline: var(--gap-5);
  }

  summary {
    align-content: center;
    min-height: var(--touch-target-size);
    font-weight: 600;
    cursor: pointer;
  }

  /* The fields below mustn't move under somebody's finger when the sentence changes. */
  @media (max-width: 599px) {
    .steady {
      min-height: 2.9em;
    }

    .tall {
      min-height: 4.2em;
    }
  }
</style>
