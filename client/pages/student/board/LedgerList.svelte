<script lang="ts">
  import { untrack } from 'svelte';
  import { ENGINES } from '#src/protocols/merge/engine.ts';
  import type { EngineLoader } from '../../../views/board/comparison/engines.svelte.ts';
  import { FATE_WORDS } from './fate-words.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import { FATES, type Fate } from '#src/protocols/merge/comparison/ledger.ts';
  import Choice from '../../../ui/Choice.svelte';
  import { legible } from '../../../views/board/drawn-text.ts';
  import type { LedgerFocus, LedgerPicture, OpenBoard } from './picture.ts';

  /** Says in sentences what happened to the edits in one engine. */
  const { view, engines }: { view: OpenBoard; engines: EngineLoader } = $props();
  let focus = $state.raw<LedgerFocus>({ engine: 'lww', fate: 'lost' });
  const ledger = $derived(view.ledgerOf(focus));
  const { counts, lines = [], moreLines = 0 } = $derived<Partial<LedgerPicture>>(ledger ?? {});
  const options = $derived(
    FATES.filter((fate) => fate === 'lost' || fate === focus.fate || (counts?.[fate] ?? 0) > 0).map((value) => ({
      value,
      name: `${FATE_WORDS[value].name} ${counts?.[value] ?? '…'}`,
    })),
  );
  const missing = $derived(engines.whyMissing(focus.engine));
  $effect(() => {
    const names = [focus.engine];
    untrack(() => engines.loadInBackground(names));
  });
</script>

<section aria-label="Ledger of edits">
  <header class="beside wrap">
    <label class="small">
      <span class="dim">Under</span>
      <select
        value={focus.engine}
        onchange={(event) => (focus = { ...focus, engine: event.currentTarget.value as LedgerFocus['engine'] })}
      >
        {#each ENGINES as name (name)}
          <option value={name}>{ENGINE_WORDS[name].name}</option>
        {/each}
      </select>
    </label>
    <Choice
      label="What became of them"
      {options}
      chosen={focus.fate}
      onchoose={(fate: Fate) => (focus = { ...focus, fate })}
    />
  </header>
  <p class="small dim">{FATE_WORDS[focus.fate].means}</p>
  <ol>
    {#each lines as line (line.edit)}
      <li data-testid="ledger-entry">
        <span class="tiny dim key">{legible(line.key)}{line.mine ? ' · mine' : ''}</span>
        {legible(line.sentence)}
      </li>
    {/each}
  </ol>
  {#if 'failed' in missing}
    <p class="small" role="alert">{ENGINE_WORDS[focus.engine].name} couldn’t be loaded: {missing.failed}.</p>
  {:else if lines.length === 0}<p data-testid="ledger-{ledger ? 'empty' : 'loading'}" class="small">
      {ledger ? 'None.' : 'Reading the edits…'}
    </p>{/if}
  {#if moreLines > 0}<p class="small dim">and {moreLines} earlier ones</p>{/if}
</section>

<style>
  header {
    gap: var(--gap-1) var(--gap-4);
  }

  select {
    min-height: max(30px, var(--finger));
    max-width: 14rem;
    font: inherit;
  }

  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    gap: 0 var(--gap-6);
    margin-top: var(--gap-1);
  }

  li {
    padding-block: var(--gap-1);
    border-bottom: 1px solid var(--line);
    overflow-y: clip;
  }

  .key {
    display: block;
  }
</style>
