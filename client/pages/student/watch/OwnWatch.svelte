<script lang="ts">
  import { isAlone } from '../learning-alone.ts';
  import Button from '../../../ui/Button.svelte';
  import OwnLinks from '../links/OwnLinks.svelte';
  import { ownPlugTask } from './own-election.ts';
  import type { OwnWatchProps } from './own-watch.ts';
  import OwnClocks from './OwnClocks.svelte';
  import OwnGossip from './OwnGossip.svelte';
  import OwnLeader from './OwnLeader.svelte';

  /** A student's part of the demonstration that the teacher has chosen. `Student.svelte` adds the board itself. */
  const { snapshot, actions }: OwnWatchProps = $props();
  const { self, peers, imposedFaults, watching } = $derived(snapshot);

  const PARTS = {
    gossip: { title: 'Gossip', Part: OwnGossip },
    clocks: { title: 'Clocks', Part: OwnClocks },
    leader: { title: 'Leader', Part: OwnLeader },
    board: { title: 'The class’s board', Part: null },
  };
  const { title, Part } = $derived(PARTS[watching ?? 'board']);

  /** On /learn, the picture of the class follows below and must be in sight, so the links start folded. */
  const alone = isAlone();
  /** Derived, so that a new snapshot doesn't undo the student's folding. */
  const startsOpen = $derived(!alone && watching !== 'board');
  const isPlugTheTask = $derived(watching === 'leader' && ownPlugTask(snapshot) !== null);

  const reached = $derived(peers.filter(({ link, verdict }) => link === 'open' && verdict !== 'dead').length);
  const status = $derived.by(() => {
    const onBoard = (sentence: string) => (watching === 'board' ? ` ${sentence}` : '');
    if (imposedFaults.unpluggedBy !== null)
      return `${imposedFaults.unpluggedBy} has pulled your plug. It goes back in by itself.${onBoard('Write anyway.')}`;
    if (!self.plugged) return `You’re unplugged.${onBoard('Write anyway: your edits merge when you come back.')}`;
    if (peers.length === 0) return 'You’re the only one here so far.';
    // In a lecture, a node only has links to a few of the others.
    if (snapshot.partial || reached === peers.length) return `You have links to ${reached} of the others.`;
    return `You only reach ${reached} of ${peers.length} others.${onBoard('Go on writing: the boards merge when you meet again.')}`;
  });
</script>

<section class="beside">
  <div>
    <h2>{title}</h2>
    <p
      data-testid="own-reach"
      class="dim"
      class:tall={watching === 'board'}
      class:steady={watching !== 'board'}
      role="status"
    >
      {status}
    </p>
  </div>
  {#if !isPlugTheTask}
    <Button disabled={imposedFaults.unplugged} onclick={() => (self.plugged ? actions.unplug() : actions.plug())}>
      {self.plugged ? 'Unplug me' : 'Plug me in'}
    </Button>
  {/if}
</section>
{#if Part}<Part {snapshot} {actions} />{/if}
{#if peers.length > 0 && self.state !== 'crashed'}
  <!-- This starts folded above the board, so that the board's fields are in sight. -->
  <details open={startsOpen}>
    <summary>My links</summary>
    <OwnLinks {snapshot} {actions} isSmall />
  </details>
{/if}

<style>
  section.beside {
    align-items: start;
    justify-content: space-between;
    padding-bottom: 0;
  }

  h2 {
    color: var(--ink);
    font-size: var(--size-large);
  }

  details {
    max-width: 40rem;
    padding-inline: var(--gap-5);
  }

  summary {
    align-content: center;
    min-height: var(--touch);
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
