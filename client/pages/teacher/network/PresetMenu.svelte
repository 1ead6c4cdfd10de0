<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import PresetPicture from './PresetPicture.svelte';
  import { NEED_HINTS, canApply, type Preset, PRESETS } from './presets.ts';

  /**
   * A menu of ready-made faults, such as a partition or flaky Wi-Fi. The page's handler for the key R finds the menu's
   * button by `data-presets`.
   */
  interface Props {
    networkTools: NetworkTools;
    offline: boolean;
    hasWalls?: boolean;
  }
  const { networkTools, offline, hasWalls = true }: Props = $props();
  const id = $props.id();
  /** The nodes and the link that a preset would be applied to. */
  const target = $derived(networkTools.presetTarget);
  let menu = $state<HTMLElement>();

  function apply(preset: Preset): void {
    menu?.hidePopover();
    networkTools.applyPreset(preset);
  }
</script>

<Button popovertarget={id} title="Presets (R)" data-presets disabled={offline}>Presets</Button>
<div bind:this={menu} {id} popover="auto" class="menu" aria-label="Presets">
  <ul>
    {#each PRESETS.filter(({ isWall }) => hasWalls || !isWall) as preset (preset.id)}
      {const isApplicable = $derived(canApply(preset, target))}
      <li>
        <button type="button" disabled={!isApplicable} onclick={() => apply(preset)}>
          <PresetPicture id={preset.id} />
          <span>
            <b>{preset.name}</b>
            <span class="small muted what">{preset.description}</span>
            {#if !isApplicable}<span class="small ask">{NEED_HINTS[preset.needs]}</span>{/if}
          </span>
        </button>
      </li>
    {/each}
  </ul>
</div>

<style>
  .menu {
    inset: auto;
    position: fixed;
    top: 112px;
    left: max(16px, min(27 * var(--vw), 420px));
    width: min(680px, calc(100 * var(--vw) - 32px));
    max-height: calc(100 * var(--vh) - 140px);
    margin: 0;
    padding: var(--gap-3);
    overflow: auto;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
    gap: 2px var(--gap-3);
  }

  li button {
    display: flex;
    align-items: start;
    gap: var(--gap-3);
    width: 100%;
    height: 100%;
    min-height: 64px;
    padding: var(--gap-2);
    border-radius: var(--radius);
    text-align: start;
  }

  li button:hover:not(:disabled) {
    background: var(--surface-sunken);
  }

  b,
  .what,
  .ask {
    display: block;
  }

  .ask {
    color: var(--accent);
  }

  @media (max-width: 599px) {
    .menu {
      left: 16px;
      top: 72px;
      max-height: calc(100 * var(--vh) - 90px);
    }
  }
</style>
