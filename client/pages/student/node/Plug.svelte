<script lang="ts">
  /** A switch, drawn as a plug, that takes the student's node off the network and puts it back. */
  interface Props {
    plugged: boolean;
    /** The teacher or a classmate has pulled the plug, so the student can't put it back. */
    isHeld: boolean;
    /** The name of the classmate who has pulled it. Null if no classmate has. */
    pulledBy: string | null;
    onclick: () => void;
  }
  const { plugged, isHeld, pulledBy, onclick }: Props = $props();
  const labels = $derived.by(() => {
    if (pulledBy !== null) return { state: `Pulled by ${pulledBy}`, hint: 'It goes back in by itself' };
    if (isHeld) return { state: 'Pulled by the teacher', hint: 'It stays out until your teacher lets go' };
    if (plugged) return { state: 'Plugged in', hint: 'Pull it and see who notices' };
    return { state: 'Unplugged', hint: 'Plug it in and see who comes back' };
  });
</script>

<button type="button" role="switch" aria-checked={plugged} aria-label="Plugged in" aria-disabled={isHeld} {onclick}>
  <svg width="84" height="36" viewBox="0 0 84 36" aria-hidden="true">
    <path d={plugged ? 'M2 18h20' : 'M2 26c6 0 5-8 10-8'} />
    <g class={['plug', { pulled: !plugged }]}>
      <path d="M22 8v20h9a10 10 0 0 0 0-20z" />
      <path d="M41 13h9M41 23h9" />
    </g>
    <path d="M52 6v24M52 18h30" />
  </svg>
  <span class="words" aria-hidden="true">
    <b>{labels.state}</b>
    <span class="small muted">{labels.hint}</span>
  </span>
  {#if !isHeld}<kbd class="muted" aria-hidden="true">P</kbd>{/if}
</button>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 14px;
    width: 100%;
    min-height: 72px;
    padding: 12px 16px;
    border: 1px solid var(--border-strong);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
    text-align: start;
    transition: background var(--duration-fast);
  }

  [aria-disabled='true'] {
    cursor: default;
  }

  button:not([aria-disabled='true']):hover {
    background: var(--surface-sunken);
  }

  [aria-checked='false'] {
    background: none;
    border-style: dashed;
  }

  :focus-visible {
    border-radius: var(--radius-large);
  }

  svg {
    flex: none;
    fill: none;
    stroke: var(--text);
    stroke-width: 2.2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .plug {
    transition: transform var(--duration-slow) ease-out;
  }

  .pulled {
    transform: translateX(-11px);
  }

  .words {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
  }

  @media (hover: none) {
    kbd {
      display: none;
    }
  }
</style>
