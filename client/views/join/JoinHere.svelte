<script lang="ts">
  import { site } from '../../route.ts';

  /**
   * Takes the place of the room's address and QR code where there is no server, so that only tabs of this browser can
   * join. `code` is the room's code, if there is a room yet.
   */
  const { code }: { code?: string } = $props();

  /** In another site's frame, a page has separate storage, so other tabs can't find its room. */
  const isFramed = window !== window.top;
</script>

{#if isFramed}
  <p><a href={site.home} target="_blank" rel="noopener">Open Netsplit in a tab of its own</a></p>
{:else if code}
  <!-- `noopener`, or the new tab would start with a copy of this one's identity. -->
  <p>
    <a href={site.student(code)} target="_blank" rel="noopener">Open a second tab as a student</a>
  </p>
{/if}
<p class="dim">
  {isFramed ? 'Nobody else can join here.' : 'Only tabs of this browser can join here.'} To teach a class on its own devices,
  run Netsplit on your computer: it takes Node.js and
  <span class="mono">npm start</span>.
</p>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch);
  }
</style>
