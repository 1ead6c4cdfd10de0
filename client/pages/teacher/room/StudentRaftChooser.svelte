<script lang="ts">
  import type { ProtocolOptions } from '#src/room/protocol-options.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import FileButton from '../../../ui/FileButton.svelte';
  import { getHidden } from '../../../views/hidden-words.ts';
  import { raftAuthorOf } from './raft-author.ts';

  /** Uploads a student's implementation of Raft, on which all nodes then run the live class's election. */
  interface Props {
    /** The student's Raft that is in use: its `code`, and in `by` the name of its file. Null for the built-in Raft. */
    raft: ProtocolOptions['raft'];
    actions: TeacherActions;
    offline: boolean;
  }
  const { raft, actions, offline }: Props = $props();
  const hidden = getHidden();
  let problem = $state<string | null>(null);

  const useRaft = async (raft: ProtocolOptions['raft']) => {
    problem = await actions.change({ do: 'choose', choices: { raft } });
  };

  async function useFile(file: File): Promise<void> {
    await useRaft({ by: file.name.replace(/\.\w+$/, ''), code: await file.text() });
  }
</script>

{#if raft}
  <p class="small flex-row wrap">
    <span data-testid="student-raft">The class runs <b>{raftAuthorOf(hidden(), raft)}</b>’s Raft.</span>
    <Button disabled={offline} onclick={() => useRaft(null)}>Back to our own</Button>
  </p>
{:else}
  <p>
    <FileButton look="plain" disabled={offline} accept=".ts,.js" onopen={useFile}>Run a student’s Raft…</FileButton>
  </p>
{/if}
{#if problem}<p class="alarm small" role="alert">{problem}</p>{/if}
