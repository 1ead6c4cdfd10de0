<script lang="ts">
  import { site } from '../../route.ts';

  /** Stands in for a room's address and QR code in the serverless demo, where only this browser's tabs can join. */
  const { code: roomCode }: { code?: string } = $props();

  /** In another site's frame, a page has separate storage, so other tabs can't find its room. */
  const isFramed = window !== window.top;
</script>

{#if isFramed}
  <p><a href={site.home} target="_blank" rel="noopener">Open Netsplit in a tab of its own</a></p>
{:else if roomCode}
  <!-- `noopener`, or the new tab would start with a copy of this one's `sessionStorage`, and so of its node's id. -->
  <p>
    <a href={site.student(roomCode)} target="_blank" rel="noopener">Open a second tab as a student</a>
  </p>
{/if}
<p class="muted">
  {isFramed ? 'Nobody else can join here.' : 'Only tabs of this browser can join here.'} To teach a class on its own devices,
  run Netsplit on your computer: it takes Node.js and
  <span class="mono">npm start</span>.
</p>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch-target-size);
  }
</style>
