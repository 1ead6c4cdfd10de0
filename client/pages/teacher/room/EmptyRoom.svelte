<script lang="ts">
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import { site } from '../../../route.ts';
  import JoinHere from '../../../views/join/JoinHere.svelte';
  import OtherAddresses from '../../../views/join/OtherAddresses.svelte';
  import QrCode from '../../../views/join/QrCode.svelte';
  import TryItAlone from '../../../views/join/TryItAlone.svelte';
  import { PendingChanges } from '../pending-changes.svelte.ts';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
  }
  const { snapshot, actions, pageState }: Props = $props();

  const classmates = new PendingChanges(
    () => snapshot.classmates,
    (changes) => actions.classmates(changes),
  );
  const isComing = $derived(classmates.isSaving);
</script>

<div class="empty beside wrap">
  {#if site.isShared}
    <div class="qr"><QrCode text={pageState.joinUrl} label="QR code of {pageState.joinUrl}" /></div>
  {/if}
  <div class="words">
    <h2 data-testid="empty-room">Nobody is here yet.</h2>
    {#if site.isShared}
      <p class="dim">Open this link on a second device, or in a second tab:</p>
      <p class="mono">
        <a href={site.student(snapshot.code)} target="_blank" rel="noopener">{pageState.joinUrl}</a>
      </p>
      <p class="code">{snapshot.code}</p>
      <OtherAddresses
        joinUrls={snapshot.joinUrls}
        joinUrl={pageState.joinUrl}
        onchoose={(url) => (pageState.joinUrl = url)}
      />
    {:else}
      <JoinHere code={snapshot.code} />
    {/if}
    <div class="alone">
      <p class="dim">Or rehearse with simulated students:</p>
      <TryItAlone
        label={isComing ? 'They are coming…' : 'Try it alone'}
        disabled={isComing}
        onstart={(settings) => void classmates.set(settings)}
      />
    </div>
    {#if classmates.problem}<p class="alarm small" role="alert">{classmates.problem}</p>{/if}
  </div>
</div>

<style>
  .empty {
    height: 100%;
    padding: var(--gap-4);
    overflow: auto;
    align-content: safe center;
    justify-content: center;
    gap: var(--gap-5) 56px;
  }

  .qr {
    width: min(46 * var(--vh), 34 * var(--vw));
    min-width: min(240px, 100%);
    max-width: 100%;
    aspect-ratio: 1;
  }

  .words {
    flex: 0 1 24rem;
    min-width: 0;
  }

  .alone {
    margin-top: var(--gap-4);
    border-top: 1px solid var(--line);
  }

  h2 {
    font-size: var(--size-title);
    color: var(--ink);
    letter-spacing: -0.02em;
  }

  p {
    margin-top: var(--gap-3);
  }

  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch);
  }

  .code {
    font-size: 3.5rem;
    line-height: 1.1;
  }
</style>
