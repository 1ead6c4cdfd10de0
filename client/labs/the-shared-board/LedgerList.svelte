<script lang="ts">
  import { FATE_WORDS } from '#src/labs/the-shared-board/words.ts';
  import { ENGINE_WORDS } from '#src/merge/words.ts';
  import { FATES, type Fate } from '#src/merge/ledger.ts';
  import type { IntentId } from '#src/merge/intent.ts';
  import { type BoardPicture, type LedgerFocus, type LedgerLine } from './picture.ts';
  import Choice from '../../ui/Choice.svelte';

  /** Says in sentences what happened to the edits in one engine. */
  interface Props {
    picture: BoardPicture;
    selected: readonly IntentId[];
    onfocus: (focus: LedgerFocus) => void;
    onselect: (line: LedgerLine) => void;
  }
  const { picture, selected, onfocus, onselect }: Props = $props();
  const { engines, focus, lines, moreLines } = $derived(picture);
  const fates = $derived(engines.find(({ name }) => name === focus.engine)?.fates);
  const options = $derived(
    FATES.filter((fate) => fate === 'lost' || fate === focus.fate || (fates?.[fate] ?? 0) > 0).map((value) => ({
      value,
      name: `${FATE_WORDS[value].name} ${fates?.[value] ?? 0}`,
    })),
  );

  function reveal(line: HTMLElement): void {
    if (line.getAttribute('aria-pressed') === 'true') line.scrollIntoView({ block: 'nearest' });
  }
</script>

<section aria-labelledby="ledger">
  <header class="beside wrap">
    <h2 id="ledger">Ledger of writes</h2>
    <label class="small">
      <span class="dim">under</span>
      <select
        value={focus.engine}
        onchange={(event) => onfocus({ ...focus, engine: event.currentTarget.value as LedgerFocus['engine'] })}
      >
        {#each engines as { name } (name)}
          <option value={name}>{ENGINE_WORDS[name].name}</option>
        {/each}
      </select>
    </label>
    <Choice
      label="What became of them"
      {options}
      chosen={focus.fate}
      onchoose={(fate: Fate) => onfocus({ ...focus, fate })}
    />
  </header>
  <p class="small dim">{FATE_WORDS[focus.fate].means}</p>
  <ol>
    {#each lines as line (line.intent)}
      <li>
        <button
          type="button"
          aria-pressed={selected[0] === line.intent}
          onclick={() => onselect(line)}
          {@attach reveal}
        >
          <span class="tiny dim key">{line.key}{line.mine ? ' · mine' : ''}</span>
          {line.sentence}
        </button>
      </li>
    {/each}
  </ol>
  {#if lines.length === 0}<p class="small">None.</p>{/if}
  {#if moreLines > 0}<p class="small dim">and {moreLines} earlier ones</p>{/if}
</section>

<style>
  header {
    gap: var(--gap-1) var(--gap-4);
  }

  select {
    min-height: max(30px, var(--finger));
    max-width: 14rem;
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
    color: inherit;
    font: inherit;
  }

  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    gap: 0 var(--gap-6);
    margin-top: var(--gap-1);
  }

  li {
    border-bottom: 1px solid var(--line);
  }

  button {
    width: 100%;
    min-height: max(32px, var(--finger));
    padding: var(--gap-1) var(--gap-2);
    margin-inline: calc(-1 * var(--gap-2));
    border-radius: 4px;
    text-align: start;
  }

  button:hover {
    background: var(--sunk);
  }

  [aria-pressed='true'] {
    background: var(--sunk);
    box-shadow: inset 3px 0 var(--alarm);
  }

  .key {
    display: block;
  }
</style>
