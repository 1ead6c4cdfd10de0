<script lang="ts">
  import { ENGINE_WORDS } from '#src/merge/words.ts';
  import { fieldId, type IntentId } from '#src/merge/intent.ts';
  import type { EnginePicture, BoardActions } from './picture.ts';
  import Field from './Field.svelte';

  /** The board in one engine, and its costs. Rows line up with those of the other engines. */
  interface Props {
    engine: EnginePicture;
    actions: BoardActions;
    selected: readonly IntentId[];
    onselect: (intent: IntentId) => void;
  }
  const { engine, actions, selected, onselect }: Props = $props();
  const { name, fates, fields } = $derived(engine);
  const words = $derived(ENGINE_WORDS[name]);
  const others = $derived(
    [fates.doubled > 0 ? `${fates.doubled} doubled` : '', fates.resurrected > 0 ? `${fates.resurrected} came back` : '']
      .filter((text) => text !== '')
      .join(', '),
  );
  const twice = $derived(new Set(fields.map(({ key }) => key).filter((key, n, all) => all.indexOf(key) !== n)));
</script>

<article aria-label={words.name}>
  <header>
    <h3 title={words.rule}>{words.name}</h3>
    <p class="mono count" class:alarm={fates.lost > 0} class:dim={fates.lost === 0}>
      {fates.lost} lost
    </p>
    {#if engine.ownLost > 0}
      <p class="small alarm rule"><b>{engine.ownLost} of them yours</b></p>
    {/if}
    <p class="tiny dim rule">{words.rule}</p>
    {#if others !== ''}<p class="tiny others">{others}</p>{/if}
  </header>
  {#each fields as field (fieldId(field))}
    <Field engine={name} {field} {actions} ambiguous={twice.has(field.key)} {selected} {onselect} />
  {/each}
</article>

<style>
  article {
    grid-row: 1 / -1;
    display: grid;
    grid-template-rows: subgrid;
    min-width: 0;
    padding: var(--gap-3) var(--gap-4);
    scroll-snap-align: start;
  }

  article:first-child {
    padding-inline-start: var(--gap-5);
  }

  article:not(:last-child) {
    border-inline-end: 1px solid var(--line);
  }

  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-content: start;
    align-items: baseline;
    gap: 0 var(--gap-2);
    padding-bottom: var(--gap-1);
  }

  h3 {
    font-size: var(--size-text);
    font-weight: 650;
  }

  .count {
    font-size: var(--size-tiny);
    font-weight: 600;
    white-space: nowrap;
  }

  .rule,
  .others {
    grid-column: 1 / -1;
  }
</style>
