<script lang="ts">
  import { MAX_SHORT_TEXT_LENGTH } from '#src/room/choices.ts';
  import { shortened } from '#src/node/trace/shortened.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import Button from '../../../ui/Button.svelte';
  import { listOf } from '../../../ui/list.ts';
  import { RUMOURS } from '../../../session/student/things-to-say.ts';
  import { isAlone } from '../learning-alone.ts';
  import type { OwnWatchProps } from './own-watch.ts';

  /** A way to start a rumour, and the one that this node has heard, and from whom. */
  const { snapshot, actions }: OwnWatchProps = $props();
  const { rumour: heard, queuedRumour, peers, self } = $derived(snapshot);
  const alone = isAlone();
  /** Without a teacher or a server, nobody could pick it from a queue. */
  const startsAtOnce = $derived(alone || snapshot.server !== 'connected');
  const nameOf = (id: string) => peers.find((peer) => peer.id === id)?.name ?? 'somebody';
  const suggestion = $derived(RUMOURS[(heard?.rumour.number ?? 0) % RUMOURS.length]!);
  /** Keeps the sentence about the queue to two lines. */
  const MAX_QUOTED = 24;
  let draft = $state('');
  let problem = $state<string | null>(null);

  const routeText = $derived.by(() => {
    if (heard === null) return '';
    const { from, hops, hasAsked, told } = heard;
    const hopsText = `It has come over ${hops === 1 ? 'one link' : `${hops} links`}.`;
    const originText =
      from === null
        ? 'You started it.'
        : `${hasAsked ? `You asked ${nameOf(from)} for news` : `${nameOf(from)} told you`}. ${hopsText}`;
    if (told === null) return `${originText} You’re about to pass it on.`;
    return `${originText} ${told.length === 0 ? 'You had nobody else to tell.' : `You told ${listOf(told.map(nameOf))}.`}`;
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
      disabled={!snapshot.isReadyForRumours || (startsAtOnce && heard?.isFresh === true)}>Start a rumour</Button
    >
  </form>
  {#if problem}
    <p class="queue alarm" role="alert">{problem}</p>
  {:else if !alone}
    <p class="queue dim" role="status">
      {#if queuedRumour !== null}
        Your ‘{shortened(shownWords(snapshot.hidden, self.id, queuedRumour), MAX_QUOTED)}’ is in the queue, until your
        teacher picks it.
      {:else if !startsAtOnce}
        One rumour spreads at a time. The others wait in a queue.
      {/if}
    </p>
  {/if}
  <div class="heard" role="status">
    {#if heard}
      <p data-testid="heard-rumour" class="rumour">
        ‘{shortened(shownWords(snapshot.hidden, heard.rumour.origin, heard.rumour.text))}’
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
