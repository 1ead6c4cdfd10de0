<!-- @component Edits the rule of one direction of a link, or of several directions at once. -->
<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import type { Rule } from '#src/node/network/link-rule.ts';
  import { ruleWords } from '../../../views/words/rule-words.ts';
  import { PendingChanges } from '../pending-changes.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';
  import { RULE_FIELDS } from './rule-fields.ts';

  interface Props {
    directions: readonly LinkDirection[];
    networkTools: NetworkTools;
    disabled: boolean;
  }
  const { directions, networkTools, disabled }: Props = $props();

  const SHAPES = [
    { value: 'uniform', name: 'even' },
    { value: 'normal', name: 'bell' },
    { value: 'long-tailed', name: 'long tail' },
  ] as const;
  /** The first direction's values. `PendingChanges` only sends changed ones, which then apply to all directions. */
  const base = $derived<Rule>(directions[0] === undefined ? {} : networkTools.ruleOf(directions[0]));
  const edits = new PendingChanges<Rule>(() => base, send);
  const rule = $derived(edits.shown);
  const link = $derived(directions.length === 1 ? directions[0] : undefined);
  const reverse = $derived(link === undefined ? null : { from: link.to, to: link.from });
  const key = $derived(directions.map(({ from, to }) => `${from}${to}`).join());
  const isSymmetric = $derived(reverse !== null && ruleWords(networkTools.ruleOf(reverse)) === ruleWords(base));

  $effect.pre(() => {
    void key;
    edits.discard();
  });

  function send(changed: Rule): Promise<string | null> {
    const rules = directions.map((direction) => ({
      ...withoutUnmetDependencies({ ...networkTools.ruleOf(direction), ...changed }),
      ...direction,
    }));
    return networkTools.send([{ do: 'links', rules }]);
  }

  /** Drops settings that need another one, such as bursts without loss. The server would reject them. */
  function withoutUnmetDependencies(all: Rule): Rule {
    const entries = Object.entries(all).filter(([, value]) => value !== undefined && value !== false);
    const kept = new Map(entries);
    for (const { name, dependsOn } of RULE_FIELDS)
      if (dependsOn !== undefined && (all[dependsOn] ?? 0) === 0) kept.delete(name);
    return Object.fromEntries(kept) as Rule;
  }

  function copyToReverse(): void {
    if (reverse !== null)
      void networkTools.perform([{ do: 'links', rules: [{ ...withoutUnmetDependencies(rule), ...reverse }] }]);
  }

  function clear(): void {
    edits.discard();
    void networkTools.perform([{ do: 'links', rules: directions.map((direction) => ({ ...direction })) }]);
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
  {#if reverse !== null}
    <Button disabled={disabled || isSymmetric} onclick={copyToReverse}>Both ways</Button>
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
