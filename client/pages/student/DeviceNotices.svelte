<script lang="ts">
  import Notice from '../../views/notices/Notice.svelte';

  interface Props {
    /** The node has no links, though nobody has cut any. */
    reachesNobody: boolean;
  }
  const { reachesNobody }: Props = $props();

  /** Apple exempts Safari from this permission, and with it the browsers of iPhones and iPads, which are built on it. */
  const needsLocalNetwork = /Macintosh.*(Chrome|Firefox)\//.test(navigator.userAgent);
</script>

{#if reachesNobody && needsLocalNetwork}
  <Notice>
    Your browser may not be allowed to find devices on this network. Open this page in Safari, or allow it in System
    Settings, Privacy &amp; Security, Local Network.
  </Notice>
{/if}
