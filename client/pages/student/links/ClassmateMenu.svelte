<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A menu of classmates, with the button that acts on the chosen one. */
  interface Props {
    /** A question without its question mark, such as 'Whose plug'. */
    label: string;
    classmates: readonly { readonly id: string; readonly name: string }[];
    chosenId: string | undefined;
    onchoose: (id: string) => void;
    /** The button. */
    children: Snippet;
  }
  const { label, classmates, chosenId, onchoose, children }: Props = $props();
</script>

<div class="flex-row">
  <select aria-label={label} bind:value={() => chosenId ?? '', onchoose}>
    <option value="" disabled>{label}?</option>
    {#each classmates as { id, name } (id)}<option value={id}>{name}</option>{/each}
  </select>
  {@render children()}
</div>

<style>
  div {
    max-width: 28rem;
  }

  select {
    flex: 1;
    min-width: 0;
    align-self: stretch;
    padding-inline: var(--gap-2);
    font: inherit;
  }
</style>
