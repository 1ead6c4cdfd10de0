<!-- @component A row of buttons of which exactly one is pressed, like tabs. -->
<script lang="ts" generics="Value extends string">
  interface Props {
    label: string;
    options: readonly { readonly value: Value; readonly name: string; readonly title?: string }[];
    chosen: Value;
    disabled?: boolean;
    onchoose: (value: Value) => void;
  }
  const { label, options, chosen, disabled = false, onchoose }: Props = $props();
</script>

<div role="group" aria-label={label}>
  {#each options as { value, name, title = name } (value)}
    <button
      type="button"
      class="small truncate"
      {title}
      aria-pressed={value === chosen}
      {disabled}
      onclick={() => onchoose(value)}
    >
      {name}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    min-width: 0;
  }

  button {
    min-width: max(30px, var(--min-control-size));
    min-height: max(30px, var(--min-control-size));
    padding: 2px 8px;
    border-bottom: 2px solid transparent;
    color: var(--text-muted);
  }

  [aria-pressed='true'] {
    border-bottom-color: var(--accent);
    color: var(--text);
  }
</style>
