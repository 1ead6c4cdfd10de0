<script lang="ts">
  import type { Playback } from '../../session/replay/playback.ts';
  import type { ReplayState } from '../../session/replay/replay.svelte.ts';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import FileButton from '../../ui/FileButton.svelte';
  import ReplayRoom from './ReplayRoom.svelte';

  /** Asks for the file of a recorded lesson, shows the progress of reading it, and then plays it. */
  interface Props {
    state: ReplayState;
    problem: string | null;
    onopen: (file: File) => void;
    /** Runs `act` on the playback, and then updates the page. */
    oncontrol: (act: (playback: Playback) => void) => void;
  }
  const { state: replay, problem, onopen, oncontrol }: Props = $props();

  const FILE_TYPES = '.ndjson,application/x-ndjson';
  const DATE_FORMAT = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
  let isDraggedOver = $state(false);

  function openDroppedFile(event: DragEvent): void {
    event.preventDefault();
    isDraggedOver = false;
    const file = event.dataTransfer?.files[0];
    if (file) onopen(file);
  }
</script>

<svelte:head><title>Replay · Netsplit</title></svelte:head>
<svelte:window
  ondragover={(event) => {
    event.preventDefault();
    isDraggedOver = true;
  }}
  ondragleave={() => (isDraggedOver = false)}
  ondrop={openDroppedFile}
/>

<div class={['room-layout', { over: isDraggedOver }]}>
  {#if replay.status === 'open'}
    {const { head: fileHeader, name: fileName } = $derived(replay.recording)}
    <PageHeader code={fileHeader.room} subtitle="{fileName}, of {DATE_FORMAT.format(fileHeader.exportedAt)}">
      <FileButton accept={FILE_TYPES} {onopen}>Open another</FileButton>
    </PageHeader>
  {:else}
    <PageHeader code="" subtitle="" />
  {/if}
  {#if problem !== null}<p class="problem alarm" role="alert">{problem}</p>{/if}
  {#if replay.status === 'open'}
    {#key replay.recording}
      <Boundary what="this recording">
        <ReplayRoom recording={replay.recording} frame={replay.frame} {oncontrol} />
      </Boundary>
    {/key}
  {:else if replay.status === 'reading'}
    <main class="empty">
      <h1>Reading the recording</h1>
      <progress value={replay.progress} aria-label="Read so far"></progress>
      <p class="muted truncate">{replay.name}</p>
    </main>
  {:else}
    <main class="empty">
      <h1>Look at a lesson again</h1>
      <p class="lead">
        Open a recording that you exported from the teacher’s page. It needs no network: what happened is all in the
        file.
      </p>
      <p><FileButton look="main" accept={FILE_TYPES} {onopen}>Open a recording</FileButton></p>
      <p class="muted">Or drop the file anywhere on this page.</p>
    </main>
  {/if}
</div>

<style>
  .room-layout > :global(main) {
    grid-row: 3;
  }

  .over {
    outline: 3px dashed var(--accent);
    outline-offset: -8px;
  }

  .problem {
    padding: var(--gap-3) var(--gap-5);
    border-bottom: 1px solid var(--border-subtle);
  }

  .empty {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--gap-4);
    padding: var(--gap-6) var(--gap-5);
    text-align: center;
  }

  .lead {
    max-width: 34rem;
    font-size: var(--size-large);
    color: var(--text-muted);
  }

  progress {
    width: min(20rem, 70 * var(--vw));
    accent-color: var(--accent);
  }
</style>
