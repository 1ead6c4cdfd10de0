<script lang="ts">
  import { problemText } from '#src/lesson/lead/press.ts';
  import type { Prompter } from '#src/lesson/lead/prompter.ts';
  import type { RemoteContact } from '../../session/remote/remote.svelte.ts';

  /** The line above the remote's buttons. It says the one thing that matters most before the next press. */
  const { contact, prompter }: { contact: RemoteContact; prompter: Prompter | null } = $props();
  const controls = $derived(prompter?.controls);
</script>

<div role="status">
  {#if contact.status === 'connecting'}
    <p class="muted">Connecting…</p>
  {:else if contact.status === 'cut off'}
    <p data-testid="remote-cut-off">
      <b class="alarm">This phone is cut off from the server.</b>
      Check its Wi-Fi. It keeps trying, and your computer can go on without it.
    </p>
  {:else if contact.status === 'refused' && contact.refusal.code === 'no-lead'}
    <p>
      <b class="alarm">The projector’s page doesn’t answer.</b>
      Wake your computer, or open the Teach link again.
    </p>
  {:else if contact.status === 'refused'}
    <p class="alarm">{contact.refusal.message}</p>
  {:else if controls?.problem}
    <p class="alarm">{problemText(controls.problem)}</p>
  {:else if controls?.confirmation && !controls.confirmation.isForNext}
    <p><b class="alarm">{controls.confirmation.prompt}.</b> Your computer is asking this.</p>
  {:else if controls?.hasClassEnded}
    <p><b>This room still has an earlier lesson.</b> To save it or go on with it, use your computer.</p>
  {:else if controls?.next?.kind === 'forward'}
    <p data-testid="looking-back"><b class="looking-back">Looking back.</b> Only the projector has gone back.</p>
  {:else if controls?.waitsFor}
    <p class="muted">Waiting for {controls.waitsFor}…</p>
  {:else if prompter?.votes}
    <p data-testid="answered"><b>{prompter.votes.answeredCount} of {prompter.votes.expectedCount} answered</b></p>
  {/if}
</div>

<style>
  div {
    display: grid;
    align-items: center;
    min-height: 2rem;
  }

  b {
    display: block;
    font-size: var(--size-large);
  }

  .looking-back {
    color: var(--accent);
  }
</style>
