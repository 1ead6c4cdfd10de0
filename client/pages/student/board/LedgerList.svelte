<script lang="ts">
  import { untrack } from 'svelte';
  import { BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
  import type { EngineLoader } from '../../../views/board/comparison/engines.svelte.ts';
  import { FATE_WORDS } from './fate-words.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import { EDIT_FATES, type EditFate } from '#src/protocols/merge/comparison/ledger.ts';
  import Choice from '../../../ui/Choice.svelte';
  import { safeToDraw } from '../../../views/board/drawn-text.ts';
  import type { LedgerFilter, ShownLedger, OpenBoard } from './view-model.ts';

  /**
   * The ledger of the shared board: a sentence for each edit about its fate (lost, replaced, still visible and so on)
   * under one merge engine. The student chooses both, and at first sees what last write wins ('lww') lost.
   */
  const { view, engines }: { view: OpenBoard; engines: EngineLoader } = $props();
  let filter = $state.raw<LedgerFilter>({ engine: 'lww', fate: 'lost' });
  /** Null while the ledger is being worked out. `counts` has the number of edits with each fate. */
  const ledger = $derived(view.ledgerOf(filter));
  const { counts, lines = [], omittedCount = 0 } = $derived<Partial<ShownLedger>>(ledger ?? {});
  const fateOptions = $derived(
    EDIT_FATES.filter((fate) => fate === 'lost' || fate === filter.fate || (counts?.[fate] ?? 0) > 0).map((value) => ({
      value,
      name: `${FATE_WORDS[value].name} ${counts?.[value] ?? '…'}`,
    })),
  );
  const loadStatus = $derived(engines.whyMissing(filter.engine));
  $effect(() => {
    const engineNames = [filter.engine];
    untrack(() => engines.loadInBackground(engineNames));
  });
</script>

<section aria-label="Ledger of edits">
  <header class="flex-row wrap">
    <label class="small">
      <span class="muted">Under</span>
      <select
        value={filter.engine}
        onchange={(event) => (filter = { ...filter, engine: event.currentTarget.value as LedgerFilter['engine'] })}
      >
        {#each BOARD_ENGINES as name (name)}
          <option value={name}>{ENGINE_WORDS[name].name}</option>
        {/each}
      </select>
    </label>
    <Choice
      label="What became of them"
      options={fateOptions}
      chosen={filter.fate}
      onchoose={(fate: EditFate) => (filter = { ...filter, fate })}
    />
  </header>
  <p class="small muted">{FATE_WORDS[filter.fate].explanation}</p>
  <ol>
    {#each lines as line (line.editId)}
      <li data-testid="ledger-entry">
        <span class="tiny muted key">{safeToDraw(line.key)}{line.isOwnEdit ? ' · mine' : ''}</span>
        {safeToDraw(line.sentence)}
      </li>
    {/each}
  </ol>
  {#if 'failed' in loadStatus}
    <p class="small" role="alert">{ENGINE_WORDS[filter.engine].name} couldn’t be loaded: {loadStatus.failed}.</p>
  {:else if lines.length === 0}<p data-testid="ledger-{ledger ? 'empty' : 'loading'}" class="small">
      {ledger ? 'None.' : 'Reading the edits…'}
    </p>{/if}
  {#if omittedCount > 0}<p class="small muted">and {omittedCount} earlier ones</p>{/if}
</section>

<style>
  header {
    gap: var(--gap-1) var(--gap-4);
  }

  select {
    min-height: max(30px, var(--min-control-size));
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
    border-bottom: 1px solid var(--border-subtle);
    overflow-y: clip;
  }

  .key {
    display: block;
  }
</style>
