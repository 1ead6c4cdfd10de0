<script lang="ts">
  import { onMount } from 'svelte';
  import Switch from '../../ui/Switch.svelte';
  import { ScreenOn } from './screen-on.svelte.ts';

  const screenOn = new ScreenOn();
  let section: HTMLElement;

  onMount(() => {
    // The video waits for a tap.
    if (!screenOn.usesVideo) screenOn.update();
    return () => screenOn.stop();
  });

  /** A tap on the switch is left to the switch. Otherwise it would start the video, and its click would stop it. */
  function onTap({ target }: TouchEvent): void {
    if (!section.contains(target as Node)) screenOn.update();
  }
</script>

<svelte:window ontouchend={onTap} />
<svelte:document onvisibilitychange={() => screenOn.update()} />

<section bind:this={section} aria-label="My screen">
  <Switch on={screenOn.isOn} label="Keep the screen on" onchange={(on) => screenOn.choose(on)} />
  <p class="small dim">
    Your node is paused while the screen is off.
    {#if screenOn.usesVideo}This plays a silent video, and may stop your music.{/if}
  </p>
</section>
