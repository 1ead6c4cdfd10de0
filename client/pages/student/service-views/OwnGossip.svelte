<script lang="ts">
  import { MAX_SHORT_TEXT_LENGTH } from '#src/room/protocol-options.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import Button from '../../../ui/Button.svelte';
  import { listOf } from '../../../ui/list.ts';
  import { RUMOURS } from '../../../session/student/things-to-say.ts';
  import { isLearningAlone } from '../learning-alone.ts';
  import type { OwnServiceViewProps } from './own-service-view.ts';

  /** A student's view of gossip: a form to start a rumour, the rumour that this node has heard, and how it got here. */
  const { snapshot, actions }: OwnServiceViewProps = $props();
  const { rumour: knownRumour, queuedRumour, peers, self } = $derived(snapshot);
  const isOnLearnPage = isLearningAlone();
  /** Rumours usually wait in a queue until the teacher picks one. Without a teacher or a server, nobody could. */
  const startsAtOnce = $derived(isOnLearnPage || snapshot.server !== 'connected');
  const nameOf = (id: string) => peers.find((peer) => peer.id === id)?.name ?? 'somebody';
  /** Is sent if the student types nothing. It changes with each rumour. */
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
  <form class="beside" onsubmit={start}>
    <input
      type="text"
      aria-label="A new rumour"
      placeholder={suggestion}
      autocomplete="off"
      maxlength={MAX_SHORT_TEXT_LENGTH}
      bind:value={draft}
    />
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
    <p class="queue dim" role="status">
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
      <p data-testid="no-rumour" class="rumour dim">You haven’t heard a rumour.</p>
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

  .rumour:not(.dim) {
    color: var(--accent);
  }

  form {
    max-width: 32rem;
  }

  input {
    flex: 1;
    min-width: 0;
    min-height: var(--touch);
    padding: 0 var(--gap-3);
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
  }
</style>
