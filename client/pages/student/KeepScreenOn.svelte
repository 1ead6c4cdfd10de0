<script lang="ts">
  import { onMount } from 'svelte';
  import Switch from '../../ui/Switch.svelte';
  import { ScreenOn } from '../../views/page/screen-on.svelte.ts';

  /**
   * A switch that keeps a phone's screen on, because a phone that locks pauses its node. Where the browser has no wake
   * lock, a silent video plays instead.
   */

  const screenOn = new ScreenOn();
  let section: HTMLElement;

  onMount(() => {
    // `update` takes the wake lock now. Browsers only play a video after a tap, so the video waits for `onTap`.
    if (!screenOn.usesVideo) screenOn.update();
    return () => screenOn.stop();
  });

  /** Ignores taps on the switch. Otherwise the touch would start the video, and the click after it would stop it. */
  function onTap({ target }: TouchEvent): void {
    if (!section.contains(target as Node)) screenOn.update();
  }
</script>

<svelte:window ontouchend={onTap} />
<svelte:document onvisibilitychange={() => screenOn.update()} />

<section bind:this={section} aria-label="My screen">
  <Switch on={screenOn.isOn} label="Keep the screen on" onchange={(on) => screenOn.setWanted(on)} />
  <p class="small muted">
    Your node is paused while the screen is off.
    {#if screenOn.usesVideo}This plays a silent video, and may stop your music.{/if}
  </p>
</section>
