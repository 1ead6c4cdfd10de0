<script lang="ts">
  import { shownWords } from '#src/room/hidden.ts';
  import type { StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../ui/Button.svelte';
  import { payloadText } from '../../views/words/sentences.ts';
  import { timeOfDay } from '../../platform/time-words.ts';
  import { MAX_BROADCAST_LENGTH, type StudentPageState } from './student-page-state.svelte.ts';

  /** A form to broadcast a message to the whole class, and the list of messages that this node has delivered. */
  interface Props {
    snapshot: StudentSnapshot;
    pageState: StudentPageState;
  }
  const { snapshot, pageState }: Props = $props();
  const hasCrashed = $derived(snapshot.self.state === 'crashed');
  const newestFirst = $derived(snapshot.deliveries.toReversed());
  /** About a screenful. A longer list is slow to lay out and paint when messages come fast. */
  const INITIAL_LIST_LENGTH = 12;
  let showsAll = $state(false);
  const listedDeliveries = $derived(showsAll ? newestFirst : newestFirst.slice(0, INITIAL_LIST_LENGTH));
  const olderCount = $derived(newestFirst.length - listedDeliveries.length);

  function send(event: SubmitEvent): void {
    event.preventDefault();
    pageState.send();
  }
</script>

<section aria-labelledby="say">
  <h2 id="say">Say something to all</h2>
  <form class="flex-row" onsubmit={send}>
    <input
      type="text"
      aria-labelledby="say"
      placeholder={hasCrashed ? 'I have crashed' : 'Hello, everybody'}
      disabled={hasCrashed}
      autocomplete="off"
      maxlength={MAX_BROADCAST_LENGTH}
      bind:value={pageState.draft}
    />
    <Button type="submit" look="main" disabled={hasCrashed}>Send</Button>
  </form>
  <h3 class="small muted">What has reached me</h3>
  {#if newestFirst.length === 0}
    <p class="muted">
      {hasCrashed
        ? 'Nothing that I remember.'
        : 'Nothing yet. Your neighbours pass on what you send, until everybody has it.'}
    </p>
  {:else}
    <ol>
      {#each listedDeliveries as delivery (delivery.id)}
        <!-- `shownWords` gives a placeholder if the teacher has hidden the text or its author. -->
        {@const text = shownWords(snapshot.hidden, delivery.from, payloadText(delivery.payload))}
        <li>
          <span class="from">
            <b class="truncate" title={delivery.fromName}>
              {delivery.from === snapshot.self.id ? 'Me' : delivery.fromName}
            </b>
            <time class="mono tiny muted">{timeOfDay(delivery.receivedAt)}</time>
          </span>
          <span class="text" title={text}>{text}</span>
        </li>
      {/each}
    </ol>
    {#if olderCount > 0}
      <div class="older">
        <Button look="plain" onclick={() => (showsAll = true)}>Show {olderCount} older</Button>
      </div>
    {/if}
  {/if}
</section>

<style>
  form {
    margin: var(--gap-2) 0 var(--gap-5);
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

  input:disabled {
    background: none;
    border-style: dashed;
  }

  h3 {
    font-weight: 600;
    margin-bottom: var(--gap-1);
  }

  li {
    padding-block: var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
  }

  .from {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    gap: var(--gap-3);
  }

  time {
    white-space: nowrap;
  }

  .older {
    padding-block: var(--gap-2);
  }

  .text {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 4;
    line-clamp: 4;
    overflow: hidden;
  }
</style>
