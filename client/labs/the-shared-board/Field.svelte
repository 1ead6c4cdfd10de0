<script lang="ts">
  import { ENGINE_WORDS } from '#src/merge/words.ts';
  import type { EngineName } from '#src/merge/engine.ts';
  import type { BoardAction, IntentId } from '#src/merge/intent.ts';
  import { type FieldPicture, type BoardActions } from './picture.ts';
  import InPlace from './InPlace.svelte';
  import Items from './Items.svelte';
  import LostPieces from './LostPieces.svelte';
  import TextInPlace from './TextInPlace.svelte';

  /** A field as one engine shows it, with what that engine has lost. */
  interface Props {
    engine: EngineName;
    field: FieldPicture;
    actions: BoardActions;
    /** A field of another kind has the same name. */
    ambiguous: boolean;
    /** The highlighted edits. */
    selected: readonly IntentId[];
    onselect: (intent: IntentId) => void;
  }
  const { engine, field, actions, ambiguous, selected, onselect }: Props = $props();
  const { kind, key, shown } = $derived(field);
  const siblings = $derived(kind === 'value' && (shown?.length ?? 0) > 1);
  let refused = $state<string | null>(null);

  function edit(deed: BoardAction): string | null {
    return actions.edit([deed]);
  }
</script>

<div class="field" class:apart={field.apart}>
  <h4 class="tiny dim">
    <span class="clip" title={key}>{key}{ambiguous ? ` · ${kind}` : ''}</span>
    {#if field.apart}<span class="mark" title="Not what most engines show">≠</span>{/if}
  </h4>
  {#if shown === null}
    <p class="dim" title="This engine knows nothing of it">–</p>
  {:else if kind === 'value'}
    <div class:siblings>
      {#each shown as each, n (n)}
        <InPlace value={each} label={key} choosing={siblings} onsave={(value) => edit({ do: 'set', key, value })} />
      {/each}
    </div>
    {#if siblings}<p class="tiny dim">all kept: press one to choose it</p>{/if}
  {:else if kind === 'counter'}
    <div class="beside">
      <span class="figure">{shown[0]}</span>
      {#each [-1, 1] as by (by)}
        <button
          type="button"
          aria-label="{by > 0 ? '+1' : '−1'} {key}"
          onclick={() => (refused = edit({ do: 'increment', key, by }))}>{by > 0 ? '+1' : '−1'}</button
        >
      {/each}
    </div>
  {:else if kind === 'text'}
    <TextInPlace {engine} fieldKey={key} text={String(shown[0])} {actions} />
  {:else}
    <Items {field} onedit={(deed) => (refused = edit(deed))} />
  {/if}
  {#if refused !== null}<p class="tiny alarm" role="alert">{refused}</p>{/if}
  <LostPieces lost={field.lost} more={field.moreLost} why={ENGINE_WORDS[engine].why} {selected} {onselect} />
</div>

<style>
  .field {
    min-width: 0;
    padding-block: 5px;
  }

  h4 {
    display: flex;
    align-items: baseline;
    gap: var(--gap-1);
    font-weight: 400;
    line-height: 1.3;
  }

  .mark {
    flex: none;
    padding-inline: 4px;
    border-radius: 4px;
    background: var(--hue-amber);
    color: var(--surface);
    font-weight: 700;
    line-height: 1.2;
  }

  .siblings {
    padding-inline-start: var(--gap-2);
    border-inline-start: 3px solid var(--hue-amber);
  }

  /* Text that becomes an input when it's pressed. */
  .field :global(.in-place) {
    display: block;
    width: 100%;
    padding: 1px var(--gap-1);
    margin-inline: calc(-1px - var(--gap-1));
    border: 1px solid transparent;
    border-radius: 4px;
    background: none;
    text-align: start;
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }

  .field :global(button.in-place) {
    cursor: text;
  }

  .field :global(.in-place:is(:hover, :not(button))) {
    border-color: var(--mark);
  }

  .field :global(.in-place:not(button)) {
    background: var(--raised);
  }

  .field :global(.in-place[aria-invalid='true']) {
    border-color: var(--alarm);
  }

  .figure {
    font: 600 var(--size-text) / 1.75 var(--font-mono);
    font-feature-settings: 'tnum';
  }

  button {
    min-width: 32px;
    min-height: 26px;
    padding: 0 6px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    color: var(--ink-2);
    font: 500 var(--size-tiny) var(--font-mono);
  }

  button:hover {
    border-color: var(--mark);
    color: var(--ink);
  }

  @media (pointer: coarse) {
    button {
      min-width: var(--touch);
      min-height: 36px;
    }
  }
</style>
