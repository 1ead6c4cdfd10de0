<script lang="ts">
  import type { Hideable, RemoteSession } from '../../session/remote/remote.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';

  /** Lets the teacher hide an insult without walking back to the computer. */
  const { session, onclose }: { session: RemoteSession; onclose: () => void } = $props();
  const { hideables, hidingProblem } = $derived(session);
</script>

{#snippet list(entries: readonly Hideable[], whenEmpty: string)}
  <ul>
    {#each entries as entry (`${entry.by} ${entry.words}`)}
      {const name = $derived(entry.name ?? 'Somebody who has left')}
      <li class="flex-row">
        <p>
          {entry.words ?? name}
          {#if entry.words !== null}<span class="small muted">{name}</span>{/if}
        </p>
        <Button
          disabled={entry.isHidden}
          aria-label={entry.isHidden ? undefined : `Hide ${entry.words ?? name}`}
          onclick={() => session.hide(entry)}
        >
          {entry.isHidden ? 'Hidden' : 'Hide'}
        </Button>
      </li>
    {:else}
      <li class="flex-row muted">{whenEmpty}</li>
    {/each}
  </ul>
{/snippet}

<Dialog title="Hide rude words" fullScreen {onclose}>
  <p class="muted">To show something again, look under ‘Class’ on your computer.</p>
  <div class="lists">
    {#if hideables}
      <h3>On the projector now</h3>
      {@render list(
        hideables.filter(({ words }) => words !== null),
        'It shows nothing that a student wrote.',
      )}
      <h3>All that a student writes</h3>
      {@render list(
        hideables.filter(({ words }) => words === null),
        'Nobody has joined yet.',
      )}
    {:else if hidingProblem === null}
      <p class="muted">Asking the projector’s page…</p>
    {/if}
  </div>
  <p class="alarm" role="alert">{hidingProblem}</p>
  <Button onclick={() => session.listWords()}>Update the list</Button>
</Dialog>

<style>
  .lists {
    flex: 1 1 0;
    margin-block: var(--gap-3);
    overflow-y: auto;
  }

  h3 {
    margin-bottom: var(--gap-2);
    font-size: var(--size-text);
  }

  ul {
    margin-bottom: var(--gap-5);
  }

  li {
    padding-block: var(--gap-2);
    border-top: 1px solid var(--border-subtle);
  }

  li p {
    flex: 1;
  }

  li span {
    display: block;
  }

  li :global(button) {
    width: 5.5rem;
  }
</style>
