<script lang="ts">
  import Button from '../ui/Button.svelte';
  import Choice from '../ui/Choice.svelte';
  import NumberField from '../ui/NumberField.svelte';
  import type { Rule } from '#src/network/link-rule.ts';
  import { ruleWords } from '../views/rule-words.ts';
  import { Edits } from './edits.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import type { LinkDirection } from './network-steps.ts';
  import { RULE_FIELDS } from './rule-fields.ts';

  interface Props {
    ways: readonly LinkDirection[];
    networkTools: NetworkTools;
    disabled: boolean;
  }
  const { ways, networkTools, disabled }: Props = $props();

  const SHAPES = [
    { value: 'uniform', name: 'even' },
    { value: 'normal', name: 'bell' },
    { value: 'long-tailed', name: 'long tail' },
  ] as const;
  /** The first direction's values. `Edits` only sends changed ones, which then apply to all directions. */
  const base = $derived<Rule>(ways[0] === undefined ? {} : networkTools.ruleOf(ways[0]));
  const edits = new Edits<Rule>(() => base, send);
  const rule = $derived(edits.shown);
  const link = $derived(ways.length === 1 ? ways[0] : undefined);
  const back = $derived(link === undefined ? null : { from: link.to, to: link.from });
  const key = $derived(ways.map(({ from, to }) => `${from}${to}`).join());
  const asBack = $derived(back !== null && ruleWords(networkTools.ruleOf(back)) === ruleWords(base));

  $effect.pre(() => {
    void key;
    edits.forget();
  });

  function send(changed: Rule): Promise<string | null> {
    const rules = ways.map((way) => ({
      ...without({ ...networkTools.ruleOf(way), ...changed }),
      ...way,
    }));
    return networkTools.send([{ do: 'links', rules }]);
  }

  /** Drops settings that need another one, such as bursts without loss. The server would reject them. */
  function without(all: Rule): Rule {
    const said = Object.entries(all).filter(([, value]) => value !== undefined && value !== false);
    const kept = new Map(said);
    for (const { name, dependsOn } of RULE_FIELDS)
      if (dependsOn !== undefined && (all[dependsOn] ?? 0) === 0) kept.delete(name);
    return Object.fromEntries(kept) as Rule;
  }

  function bothWays(): void {
    if (back !== null) void networkTools.do([{ do: 'links', rules: [{ ...without(rule), ...back }] }]);
  }

  function clear(): void {
    edits.forget();
    void networkTools.do([{ do: 'links', rules: ways.map((way) => ({ ...way })) }]);
  }
</script>

{#each RULE_FIELDS as field (field.name)}
  {#if field.dependsOn === undefined || (rule[field.dependsOn] ?? 0) > 0}
    <NumberField
      {field}
      {disabled}
      value={rule[field.name]}
      onset={(value) => void edits.set({ [field.name]: value })}
    />
  {/if}
  {#if field.name === 'jitterMs' && (rule.jitterMs ?? 0) > 0}
    <div class="shape">
      <Choice
        label="Shape of the spread"
        options={SHAPES}
        chosen={rule.latencyShape ?? 'uniform'}
        {disabled}
        onchoose={(latencyShape) => void edits.set({ latencyShape })}
      />
    </div>
  {/if}
{/each}
<div class="acts">
  <Button aria-pressed={rule.cut === true} {disabled} onclick={() => void edits.set({ cut: rule.cut !== true })}
    >Cut</Button
  >
  <Button
    aria-pressed={rule.blackhole === true}
    {disabled}
    onclick={() => void edits.set({ blackhole: rule.blackhole !== true })}>Black hole</Button
  >
  {#if back !== null}
    <Button disabled={disabled || asBack} onclick={bothWays}>Both ways</Button>
  {/if}
  <Button look="plain" disabled={disabled || ruleWords(rule) === 'nothing'} onclick={clear}>Clear</Button>
</div>
<div role="alert">
  {#if edits.problem}<p class="alarm small">{edits.problem}</p>{/if}
</div>

<style>
  .shape {
    margin-inline-start: calc(5.6rem + 4px);
  }
</style>
