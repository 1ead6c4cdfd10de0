<!-- @component Edits the rule (latency, loss and other faults) of one direction of a link. -->
<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import type { LinkFaults } from '#src/node/network/link-rule.ts';
  import { ruleWords } from '../../../views/words/rule-words.ts';
  import { PendingChanges } from '../pending-changes.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';
  import { RULE_FIELDS } from './rule-fields.ts';

  interface Props {
    direction: LinkDirection;
    networkTools: NetworkTools;
    disabled: boolean;
  }
  const { direction, networkTools, disabled }: Props = $props();

  const LATENCY_SHAPES = [
    { value: 'uniform', name: 'even' },
    { value: 'normal', name: 'bell' },
    { value: 'long-tailed', name: 'long tail' },
  ] as const;
  const confirmedRule = $derived<LinkFaults>(networkTools.ruleOf(direction));
  const edits = new PendingChanges<LinkFaults>(() => confirmedRule, sendChanges);
  const rule = $derived(edits.current);
  const reverse = $derived({ from: direction.to, to: direction.from });
  const selectionKey = $derived(direction.from + direction.to);
  const isSymmetric = $derived(ruleWords(networkTools.ruleOf(reverse)) === ruleWords(confirmedRule));

  // Pending edits belong to the previous selection, so they're dropped when the selection changes.
  $effect.pre(() => {
    void selectionKey;
    edits.discard();
  });

  function sendChanges(changed: LinkFaults): Promise<string | null> {
    const changedRule = withoutUnmetDependencies({ ...networkTools.ruleOf(direction), ...changed });
    return networkTools.send([{ do: 'links', rules: [{ ...changedRule, ...direction }] }]);
  }

  /** Drops settings that need another one, such as bursts without loss. The server would reject them. */
  function withoutUnmetDependencies(fullRule: LinkFaults): LinkFaults {
    const entries = Object.entries(fullRule).filter(([, value]) => value !== undefined && value !== false);
    const fields = new Map(entries);
    for (const { name, dependsOn } of RULE_FIELDS)
      if (dependsOn !== undefined && (fullRule[dependsOn] ?? 0) === 0) fields.delete(name);
    return Object.fromEntries(fields) as LinkFaults;
  }

  function copyToReverse(): void {
    void networkTools.sendAndReport([{ do: 'links', rules: [{ ...withoutUnmetDependencies(rule), ...reverse }] }]);
  }

  /** A rule that only names its direction has no faults, and replaces the previous one. */
  function clearRules(): void {
    edits.discard();
    void networkTools.sendAndReport([{ do: 'links', rules: [{ ...direction }] }]);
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
        options={LATENCY_SHAPES}
        chosen={rule.latencyShape ?? 'uniform'}
        {disabled}
        onchoose={(latencyShape) => void edits.set({ latencyShape })}
      />
    </div>
  {/if}
{/each}
<div class="acts">
  <Button aria-pressed={rule.cut === true} {disabled} onclick={() => void edits.set({ cut: rule.cut !== true })}>
    Cut
  </Button>
  <Button
    aria-pressed={rule.blackhole === true}
    {disabled}
    onclick={() => void edits.set({ blackhole: rule.blackhole !== true })}
  >
    Black hole
  </Button>
  <Button disabled={disabled || isSymmetric} onclick={copyToReverse}>Both ways</Button>
  <Button look="plain" disabled={disabled || ruleWords(rule) === 'nothing'} onclick={clearRules}>Clear</Button>
</div>
<div role="alert">
  {#if edits.problem}<p class="alarm small">{edits.problem}</p>{/if}
</div>

<style>
  .shape {
    margin-inline-start: calc(5.6rem + 4px);
  }
</style>
