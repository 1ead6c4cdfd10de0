<script lang="ts">
  import { MAX_SHORT_TEXT_LENGTH } from '#src/room/protocol-options.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import Button from '../../../ui/Button.svelte';
  import { listOf } from '../../../ui/list.ts';
  import { RUMOURS } from '../../../session/student/things-to-say.ts';
  import { isLearningAlone } from '../learning-alone.ts';
  import type { OwnServiceViewProps } from './own-service-view.ts';

  /**
   * A student's view of gossip: a form to start a rumour, the rumour that this node has heard, and how it got here.
   * `shownWords` gives a placeholder for a text that the teacher has hidden.
   */
  const { snapshot, actions }: OwnServiceViewProps = $props();
  const { rumour: knownRumour, queuedRumour, peers, self } = $derived(snapshot);
  const isOnLearnPage = isLearningAlone();
  /** A rumour usually waits in a queue until the teacher picks it, but that needs a teacher and a server. */
  const startsAtOnce = $derived(isOnLearnPage || snapshot.server !== 'connected');
  const nameOf = (id: string) => peers.find((peer) => peer.id === id)?.name ?? 'somebody';
  /** An example from `RUMOURS`, which is sent if the student types nothing. It changes with each rumour. */
  const suggestion = $derived(RUMOURS[(knownRumour?.rumour.number ?? 0) % RUMOURS.length]!);
  /** Keeps the sentence about the queue to two lines. */
  const MAX_QUOTED_LENGTH = 24;
  let draft = $state('');
  let problem = $state<string | null>(null);

  /** Says from whom the rumour came, by push or by pull, and to whom this node has passed it on. */
  const routeText = $derived.by(() => {
    if (knownRumour === null) return '';
    const { from, hops, wasPulled, pushedTo } = knownRumour;
    const hopsText = `It has come over ${hops === 1 ? 'one link' : `${hops} links`}.`;
    const originText =
      from === null
        ? 'You started it.'
        : `${wasPulled ? `You asked ${nameOf(from)} for news` : `${nameOf(from)} told you`}. ${hopsText}`;
    if (pushedTo === null) return `${originText} You’re about to pass it on.`;
    return `${originText} ${pushedTo.length === 0 ? 'You had nobody else to tell.' : `You told ${listOf(pushedTo.map(nameOf))}.`}`;
  });

  function start(event: SubmitEvent): void {
    event.preventDefault();
    problem = actions.startRumour(draft.trim() || suggestion, startsAtOnce ? 'now' : 'when picked');
    if (problem === null) draft = '';
  }
</script>

<section class="stack" aria-label="The rumour">
  <form class="flex-row" onsubmit={start}>
    <input
      type="text"
      aria-label="A new rumour"
      placeholder={suggestion}
      autocomplete="off"
      maxlength={MAX_SHORT_TEXT_LENGTH}
      bind:value={draft}
    />
    <!-- The gossip protocol's code must have loaded, and the last rumour mustn't be too recent. -->
    <Button
      type="submit"
      look="main"
      disabled={!snapshot.isReadyForRumours || (startsAtOnce && knownRumour?.isCoolingDown === true)}
      >Start a rumour</Button
    >
  </form>
  {#if problem}
    <p class="queue alarm" role="alert">{problem}</p>
  {:else if !isOnLearnPage}
    <p class="queue muted" role="status">
      {#if queuedRumour !== null}
        Your ‘{shortened(shownWords(snapshot.hidden, self.id, queuedRumour), MAX_QUOTED_LENGTH)}’ is in the queue, until
        your teacher picks it.
      {:else if !startsAtOnce}
        One rumour spreads at a time. The others wait in a queue.
      {/if}
    </p>
  {/if}
  <div class="heard" role="status">
    {#if knownRumour}
      <p data-testid="heard-rumour" class="rumour">
        ‘{shortened(shownWords(snapshot.hidden, knownRumour.rumour.origin, knownRumour.rumour.text))}’
      </p>
      <p data-testid="rumour-route">{routeText}</p>
    {:else}
      <p data-testid="no-rumour" class="rumour muted">You haven’t heard a rumour.</p>
    {/if}
  </div>
</section>

<style>
  /* The links below mustn't move under somebody's finger when a rumour arrives. */
  .heard {
    min-height: 6.5rem;
  }

  .queue {
    min-height: 2.9em;
  }

  .rumour {
    font-size: 1.5rem;
    font-weight: 700;
  }

  .rumour:not(.muted) {
    color: var(--accent);
  }

  form {
    max-width: 32rem;
  }

  input {
    flex: 1;
    min-width: 0;
    min-height: var(--touch-target-size);
    padding: 0 var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }
</style>
