<script lang="ts">
  import Notice from '../../views/notices/Notice.svelte';

  /** Tells a student whose node has no links that macOS may be denying their browser access to the local network. */
  interface Props {
    /** True if the node has no open link, and that isn't because somebody has cut them all. */
    reachesNobody: boolean;
  }
  const { reachesNobody }: Props = $props();

  /** On a Mac, Chrome and Firefox need the Local Network permission. Safari and all iOS browsers are exempt. */
  const needsLanPermission = /Macintosh.*(Chrome|Firefox)\//.test(navigator.userAgent);
</script>

{#if reachesNobody && needsLanPermission}
  <Notice>
    Your browser may not be allowed to find devices on this network. Open this page in Safari, or allow it in System
    Settings, Privacy &amp; Security, Local Network.
  </Notice>
{/if}
