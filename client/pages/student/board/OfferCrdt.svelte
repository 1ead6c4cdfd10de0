<script lang="ts">
  import { untrack } from 'svelte';
  import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
  import { MAX_OFFER_BYTES } from '#src/protocols/board/notes.ts';
  import { site } from '../../../route.ts';
  import { ownCode } from '../../../sandbox/own-code.ts';
  import { offeredCrdt, saveOfferedCrdt } from '../../../session/student/board/crdt-offer.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import Button from '../../../ui/Button.svelte';

  /** Lets a student offer the code that they have written in this browser, for the teacher's comparison. */
  const { studentNode }: { studentNode: StudentNode } = $props();
  const { self } = untrack(() => studentNode.roomConnection.mesh);

  const readCode = () => ownCode(CRDT_PROJECT)?.changed[CRDT_FILE] ?? null;
  let written = $state(readCode());
  let offered = $state(offeredCrdt(self));
  const isTooLong = $derived(new Blob([written ?? '']).size > MAX_OFFER_BYTES);

  function offer(code: string | null): void {
    const { node, board } = studentNode;
    if (!node || !board) return;
    node.dispatch(() => board.noteOffer(code));
    saveOfferedCrdt(self, code);
    offered = code;
  }
</script>

<!-- The editor is in another tab, so the code is read again when the storage changes or this tab gets the focus. -->
<svelte:window onstorage={() => (written = readCode())} onfocus={() => (written = readCode())} />

<details open={untrack(() => written !== null)}>
  <summary>Merge it with your own code</summary>
  <div class="stack">
    <p class="small" role="status">
      {#if offered !== null}
        You have offered your CRDT. If your teacher chooses it, the projector shows what it makes of the class’s edits.
      {:else}
        <a href={site.write(CRDT_PROJECT)} target="_blank">Build a CRDT</a> in this browser, and offer it here. Your teacher
        can then show what it makes of the class’s edits.
      {/if}
    </p>
    {#if isTooLong}
      <p class="small alarm">Your file is too long to offer. Shorten it to {MAX_OFFER_BYTES / 1_000} KB.</p>
    {/if}
    <p class="beside wrap">
      {#if written !== null && written !== offered && !isTooLong}
        <Button onclick={() => offer(written)}>{offered === null ? 'Offer my CRDT' : 'Offer my new version'}</Button>
      {/if}
      {#if offered !== null}<Button onclick={() => offer(null)}>Take my offer back</Button>{/if}
    </p>
  </div>
</details>
