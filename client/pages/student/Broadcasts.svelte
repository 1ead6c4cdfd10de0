<script lang="ts">
  import { shownWords } from '#src/room/hidden.ts';
  import type { StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../ui/Button.svelte';
  import { payloadText } from '../../views/words/sentences.ts';
  import { timeOfDay } from '../../views/words/time-words.ts';
  import { MAX_SAY_LENGTH, type StudentPageState } from './student-page-state.svelte.ts';

  interface Props {
    snapshot: StudentSnapshot;
    pageState: StudentPageState;
  }
  const { snapshot, pageState }: Props = $props();
  const crashed = $derived(snapshot.self.state === 'crashed');
  const newestFirst = $derived(snapshot.deliveries.toReversed());
  /** About a screenful. A longer list is slow to lay out and paint when messages come fast. */
  const INITIALLY_SHOWN = 12;
  let showsAll = $state(false);
  const shown = $derived(showsAll ? newestFirst : newestFirst.slice(0, INITIALLY_SHOWN));
  const older = $derived(newestFirst.length - shown.length);

  function send(event: SubmitEvent): void {
    event.preventDefault();
    pageState.say();
  }
</script>

<section aria-labelledby="say">
  <h2 id="say">Say something to all</h2>
  <form class="beside" onsubmit={send}>
    <input
      type="text"
      aria-labelledby="say"
      placeholder={crashed ? 'I have crashed' : 'Hello, everybody'}
      disabled={crashed}
      autocomplete="off"
      maxlength={MAX_SAY_LENGTH}
      bind:value={pageState.draft}
    />
    <Button type="submit" look="main" disabled={crashed}>Send</Button>
  </form>
  <h3 class="small dim">What has reached me</h3>
  {#if newestFirst.length === 0}
    <p class="dim">
      {crashed
        ? 'Nothing that I remember.'
        : 'Nothing yet. Your neighbours pass on what you send, until everybody has it.'}
    </p>
  {:else}
    <ol>
      {#each shown as delivery (delivery.id)}
        {@const text = shownWords(snapshot.hidden, delivery.from, payloadText(delivery.payload))}
        <li>
          <span class="from">
            <b class="clip" title={delivery.fromName}>
              {delivery.from === snapshot.self.id ? 'Me' : delivery.fromName}
            </b>
            <time class="mono tiny dim">{timeOfDay(delivery.receivedAt)}</time>
          </span>
          <span class="text" title={text}>{text}</span>
        </li>
      {/each}
    </ol>
    {#if older > 0}
      <div class="older">
        <Button look="plain" onclick={() => (showsAll = true)}>Show {older} older</Button>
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
    min-height: var(--touch);
    padding: 0 var(--gap-3);
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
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
    border-bottom: 1px solid var(--line);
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
