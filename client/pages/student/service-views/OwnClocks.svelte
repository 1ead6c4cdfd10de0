<script lang="ts">
  import { MAX_SHORT_TEXT_LENGTH } from '#src/room/protocol-options.ts';
  import type { NoteVector } from '#src/protocols/notes/notes.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import Button from '../../../ui/Button.svelte';
  import { NOTES } from '../../../session/student/things-to-say.ts';
  import { payloadText } from '../../../views/words/sentences.ts';
  import type { OwnServiceViewProps } from './own-service-view.ts';

  /**
   * A student's view of logical clocks: a form to send a note (a short message), this node's vector clock, and the
   * latest notes with their vector timestamps.
   */
  const { snapshot, actions }: OwnServiceViewProps = $props();
  const { self, peers, clocks, deliveries } = $derived(snapshot);

  const MAX_NOTES_SHOWN = 4;
  const latestNotes = $derived(deliveries.slice(-MAX_NOTES_SHOWN).reverse());
  const nameOf = (id: string) => (id === self.id ? 'You' : (peers.find((peer) => peer.id === id)?.name ?? 'Somebody'));
  const ownNoteCount = $derived(clocks.vector.find(({ id }) => id === self.id)?.count ?? 0);
  /** An example from `NOTES`, which is sent if the student types nothing. The Lamport clock only serves to vary it. */
  const suggestion = $derived(NOTES[(clocks.lamport ?? 0) % NOTES.length]!);
  let draft = $state('');
  let chosenRecipient = $state<NodeId | 'everybody' | null>(null);
  /** The last node that wrote to this one, or else the next name in the alphabet. */
  const defaultRecipient = $derived(
    deliveries.findLast(({ from, to }) => to === self.id && from !== self.id)?.from ??
      (peers.find(({ name }) => name > self.name) ?? peers[0])?.id,
  );
  const recipient = $derived(peers.find(({ id }) => id === (chosenRecipient ?? defaultRecipient))?.id ?? 'everybody');
  let problem = $state<string | null>(null);

  function send(event: SubmitEvent): void {
    event.preventDefault();
    problem = actions.sendNote(draft.trim() || suggestion, recipient === 'everybody' ? null : recipient);
    if (problem === null) draft = '';
  }

  function vectorText(vector: NoteVector): string {
    const entries = Object.entries(vector).map(([id, count]) => `${nameOf(id)}\u00a0${count}`);
    return entries.sort().join(', ');
  }
</script>

<section class="stack" aria-label="Notes">
  <form class="stack" onsubmit={send}>
    <div class="flex-row">
      <input
        type="text"
        aria-label="Your note"
        placeholder={suggestion}
        autocomplete="off"
        maxlength={MAX_SHORT_TEXT_LENGTH}
        bind:value={draft}
      />
      <select aria-label="To" bind:value={() => recipient, (id) => (chosenRecipient = id)}>
        {#each peers as { id, name } (id)}<option value={id}>to {name}</option>{/each}
        <option value="everybody">to everybody</option>
      </select>
    </div>
    <Button type="submit" look="main" disabled={self.state === 'crashed'}>Send the note</Button>
  </form>
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  <p class="small muted">Your vector clock counts the notes that you know of.</p>
  <dl aria-label="Your vector clock">
    <div>
      <dt>You</dt>
      <dd>{ownNoteCount}</dd>
    </div>
    {#each clocks.vector.filter(({ id }) => id !== self.id) as { id, name, count } (id)}
      <div>
        <dt>{name}</dt>
        <dd>{count}</dd>
      </div>
    {/each}
  </dl>
  <!-- `shownWords` gives a placeholder if the teacher has hidden the text or its author. -->
  <ol aria-label="The latest notes">
    {#each latestNotes as note (note.id)}
      <li>
        <b>{nameOf(note.from)}</b> to {note.to === null ? 'everybody' : note.to === self.id ? 'you' : nameOf(note.to)}:
        ‘{shownWords(snapshot.hidden, note.from, payloadText(note.payload))}’
        <span class="small muted">{vectorText(note.vector)}</span>
      </li>
    {/each}
  </ol>
</section>

<style>
  form {
    max-width: 32rem;
  }

  input,
  select {
    flex: 1;
    min-width: 0;
    min-height: var(--touch-target-size);
    padding: 0 var(--gap-3);
    font: inherit;
  }

  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1) var(--gap-4);
    text-align: center;
  }

  dd {
    font-size: 1.6rem;
    font-weight: 700;
    line-height: 1.1;
  }

  li {
    padding-block: var(--gap-1);
    border-top: 1px solid var(--border-subtle);
  }

  li span {
    display: block;
  }
</style>
