<script lang="ts">
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import QrCode from '../../../views/join/QrCode.svelte';

  /** Shows the link that makes a phone the remote control. It has a key in it, so only the second window offers this. */
  interface Props {
    snapshot: Pick<TeacherSnapshot, 'room' | 'server'>;
    actions: Pick<TeacherActions, 'remoteUrl' | 'changeSettings'>;
    /** The address that the teacher has chosen for students. */
    joinUrl: string;
  }
  const { snapshot, actions, joinUrl }: Props = $props();
  let isOpen = $state(false);
  let outcome = $state<{ readonly problem: string | null } | null>(null);

  function open(): void {
    [isOpen, outcome] = [true, null];
  }

  async function revoke(): Promise<void> {
    const remoteRevocations = (snapshot.room?.remoteRevocations ?? 0) + 1;
    outcome = { problem: await actions.changeSettings({ remoteRevocations }) };
  }
</script>

<Button onclick={open}>Phone remote</Button>
{#if isOpen}
  {const url = $derived(actions.remoteUrl(joinUrl))}
  <Dialog title="Phone remote" onclose={() => (isOpen = false)}>
    <div class="stack">
      <p>
        Scan this with your own phone. <b>Don’t show it to the class:</b> anybody who has it can press Next, read your notes
        and hide words.
      </p>
      <div class="code"><QrCode text={url} label="The QR code of the remote’s link" /></div>
      <p class="mono small link" data-testid="remote-link">{url}</p>
      <ConfirmButton
        label="Revoke"
        question="Every phone with this link stops working, and you get a new one to scan."
        confirm="Yes, revoke it"
        disabled={snapshot.server !== 'connected'}
        onconfirm={() => void revoke()}
      />
      <p role="status" class={{ alarm: outcome?.problem }}>
        {outcome && (outcome.problem ?? 'The old link no longer works. This is the new one.')}
      </p>
    </div>
  </Dialog>
{/if}

<style>
  .code {
    justify-self: center;
    width: min(300px, 100%);
    aspect-ratio: 1;
  }

  .link {
    text-align: center;
    user-select: all;
  }
</style>
