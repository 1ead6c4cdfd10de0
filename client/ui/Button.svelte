<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    /** `main` for the main action, `plain` without a border, `danger` for what can't be undone. */
    look?: 'normal' | 'main' | 'plain' | 'danger';
    children: Snippet;
  }
  const { look = 'normal', type = 'button', children, ...rest }: Props = $props();
</script>

<button {type} class={look} {...rest}>{@render children()}</button>

<style>
  button {
    min-height: 36px;
    padding: 5px 14px;
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    flex: none;
    white-space: nowrap;
    transition: background var(--duration-fast);
  }

  button:hover:not(:disabled) {
    background: var(--surface-sunken);
  }

  .main,
  .normal[aria-pressed='true'],
  .normal[aria-pressed='true']:hover {
    background: var(--text);
    border-color: var(--text);
    color: var(--surface);
  }

  .main {
    min-height: var(--touch-target-size);
    padding-inline: 20px;
    font-weight: 600;
  }

  .main:hover:not(:disabled) {
    background: var(--text-muted);
  }

  .plain {
    border-color: transparent;
    background: none;
    color: var(--text-muted);
  }

  .danger {
    color: var(--alarm);
    border-color: var(--alarm);
  }

  button:disabled {
    color: var(--text-muted);
    background: none;
    border-style: dashed;
    border-color: var(--border-strong);
  }

  @media (pointer: coarse), (max-width: 899px) {
    button {
      min-height: var(--touch-target-size);
      min-width: var(--touch-target-size);
      padding-inline: 11px;
    }
  }
</style>
