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
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
    flex: none;
    white-space: nowrap;
    transition: background var(--swift);
  }

  button:hover:not(:disabled) {
    background: var(--sunk);
  }

  .main,
  .normal[aria-pressed='true'],
  .normal[aria-pressed='true']:hover {
    background: var(--ink);
    border-color: var(--ink);
    color: var(--surface);
  }

  .main {
    min-height: var(--touch);
    padding-inline: 20px;
    font-weight: 600;
  }

  .main:hover:not(:disabled) {
    background: var(--ink-2);
  }

  .plain {
    border-color: transparent;
    background: none;
    color: var(--ink-2);
  }

  .danger {
    color: var(--alarm);
    border-color: var(--alarm);
  }

  button:disabled {
    color: var(--ink-2);
    background: none;
    border-style: dashed;
    border-color: var(--mark);
  }

  @media (pointer: coarse), (max-width: 899px) {
    button {
      min-height: var(--touch);
      min-width: var(--touch);
      padding-inline: 11px;
    }
  }
</style>
