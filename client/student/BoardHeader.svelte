<script lang="ts">
  import type { StudentActions, StudentSnapshot } from '../session/snapshots.ts';
  import Button from '../ui/Button.svelte';

  /** Above the board when no lab is open: whom this node's edits reach, and its plug. */
  const { snapshot, actions }: { snapshot: StudentSnapshot; actions: StudentActions } = $props();
  const { self, peers, orders } = $derived(snapshot);
  const reached = $derived(peers.filter(({ link, verdict }) => link === 'open' && verdict !== 'dead').length);
  const status = $derived.by(() => {
    if (!self.plugged) return 'You’re unplugged. Write anyway: your edits merge when you come back.';
    if (peers.length === 0) return 'You’re the only one here so far.';
    // In a lecture, a node only has links to a few of the others.
    if (snapshot.partial || reached === peers.length) return 'What you write reaches everybody you’re connected with.';
    return `You only reach ${reached} of ${peers.length} others. Go on writing: the boards merge when you meet again.`;
  });
</script>

<section class="beside">
  <div>
    <h2>The class’s board</h2>
    <p class="dim" role="status">{status}</p>
  </div>
  <Button disabled={orders.unplugged} onclick={() => (self.plugged ? actions.unplug() : actions.plug())}>
    {self.plugged ? 'Unplug me' : 'Plug me in'}
  </Button>
</section>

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

  /* The fields below mustn't move under somebody's finger when the sentence changes. */
  @media (max-width: 599px) {
    p {
      min-height: 3lh;
    }
  }
</style>
