<script lang="ts">
  import { untrack } from 'svelte';
  import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
  import { MAX_OFFER_BYTES } from '#src/protocols/board/annotations.ts';
  import { site } from '../../../route.ts';
  import { loadOwnCode } from '../../../sandbox/own-code.ts';
  import { offeredCrdt, saveOfferedCrdt } from '../../../session/student/board/crdt-offer.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import Button from '../../../ui/Button.svelte';

  /**
   * Lets a student offer the CRDT that they have written in this browser (the project ‘Build a CRDT’) to the teacher,
   * who can run it on the class's edits beside the built-in merge engines.
   */
  const { studentNode }: { studentNode: StudentNode } = $props();
  const { self } = untrack(() => studentNode.roomConnection.mesh);

  /** The student's source text. Null if they haven't changed the code that the project starts with. */
  const readCode = () => loadOwnCode(CRDT_PROJECT)?.changed[CRDT_FILE] ?? null;
  let savedCode = $state(readCode());
  /** The source text that the teacher has been offered. Null if there's none. */
  let offeredCode = $state(offeredCrdt(self));
  const isTooLong = $derived(new Blob([savedCode ?? '']).size > MAX_OFFER_BYTES);

  /** Records the offer in the node's trace, which the teacher's page reads. Null takes the offer back. */
  function offer(code: string | null): void {
    const { node, board } = studentNode;
    if (!node || !board) return;
    node.dispatch(() => board.telemetry.recordOffer(code));
    saveOfferedCrdt(self, code);
    offeredCode = code;
  }
</script>

<!-- The editor is in another tab, so the code is read again when the storage changes or this tab gets the focus. -->
<svelte:window onstorage={() => (savedCode = readCode())} onfocus={() => (savedCode = readCode())} />

<details open={untrack(() => savedCode !== null)}>
  <summary>Merge it with your own code</summary>
  <div class="stack">
    <p class="small" role="status">
      {#if offeredCode !== null}
        You have offered your CRDT. If your teacher chooses it, the projector shows what it makes of the class’s edits.
      {:else}
        <a href={site.write(CRDT_PROJECT)} target="_blank">Build a CRDT</a> in this browser, and offer it here. Your teacher
        can then show what it makes of the class’s edits.
      {/if}
    </p>
    {#if isTooLong}
      <p class="small alarm">Your file is too long to offer. Shorten it to {MAX_OFFER_BYTES / 1_000} KB.</p>
    {/if}
    <p class="flex-row wrap">
      {#if savedCode !== null && savedCode !== offeredCode && !isTooLong}
        <Button onclick={() => offer(savedCode)}>
          {offeredCode === null ? 'Offer my CRDT' : 'Offer my new version'}
        </Button>
      {/if}
      {#if offeredCode !== null}<Button onclick={() => offer(null)}>Take my offer back</Button>{/if}
    </p>
  </div>
</details>
