<script lang="ts">
  interface Props {
    on: boolean;
    label: string;
    disabled?: boolean;
    onchange: (on: boolean) => void;
  }
  const { on, label, disabled = false, onchange }: Props = $props();
</script>

<button type="button" role="switch" aria-checked={on} {disabled} onclick={() => onchange(!on)}>
  <span>{label}</span>
  <span class="track" aria-hidden="true"><span class="thumb"></span></span>
</button>

<style>
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-3);
    width: 100%;
    min-height: max(36px, var(--min-control-size));
    text-align: start;
  }

  .track {
    width: 40px;
    height: 22px;
    flex: none;
    border: 1.5px solid var(--border-strong);
    border-radius: 11px;
    background: var(--surface-raised);
  }

  .thumb {
    display: block;
    width: 13px;
    height: 13px;
    margin: 3px;
    border-radius: 50%;
    background: var(--border-strong);
    transition: translate var(--duration-fast);
  }

  [aria-checked='true'] .track {
    background: var(--accent);
    border-color: var(--accent);
  }

  [aria-checked='true'] .thumb {
    translate: 18px;
    background: var(--surface);
  }

  @media (forced-colors: active) {
    [aria-checked='true'] .track {
      background: Highlight;
      forced-color-adjust: none;
    }
  }
</style>
