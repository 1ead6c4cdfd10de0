<script lang="ts">
  import type { NodeOrder } from '#src/node/network/node-condition.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { SceneNode } from '#src/lesson/observer/class-moment.ts';
  import Button from '../../../ui/Button.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import type { Condition } from '../../../views/words/rule-words.ts';
  import { PendingChanges } from '../pending-changes.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import { cutLinks, directionsOf } from './network-steps.ts';
  import { CONDITION_FIELDS, JUMP, PAUSE } from './rule-fields.ts';

  interface Props {
    nodes: readonly SceneNode[];
    networkTools: NetworkTools;
    disabled: boolean;
  }
  const { nodes, networkTools, disabled }: Props = $props();

  const ids = $derived(nodes.map(({ id }) => id));
  /** The first node's values. Changes apply to all selected nodes. */
  const base = $derived<Condition>(nodes[0]?.condition ?? {});
  const edits = new PendingChanges<Condition>(() => base, send);
  const directions = $derived(directionsOf(ids, networkTools.ids));
  const allCut = $derived(
    directions.length > 0 && directions.every((direction) => networkTools.ruleOf(direction).cut === true),
  );
  const key = $derived(ids.join());
  let jumpMs = $state(5_000);
  let pauseMs = $state(4_000);

  $effect.pre(() => {
    void key;
    edits.discard();
  });

  /** Sends undefined values as 0, which clears the fault. */
  function send(changed: Condition): Promise<string | null> {
    const fields = Object.fromEntries(Object.entries(changed).map(([field, value]) => [field, value ?? 0]));
    return networkTools.send(ids.map((id) => ({ do: 'node', condition: { ...fields, id } })));
  }

  const orderAll = (actOf: (id: NodeId) => NodeOrder): void =>
    void networkTools.perform(ids.map((id) => ({ do: 'act', act: actOf(id) })));
</script>

<Switch
  on={edits.shown.unplugged === true}
  label={edits.shown.unplugged === true ? 'Unplugged by you' : 'Unplug'}
  {disabled}
  onchange={(unplugged) => void edits.set({ unplugged })}
/>
{#each CONDITION_FIELDS as field (field.name)}
  <NumberField
    {field}
    {disabled}
    value={edits.shown[field.name]}
    onset={(value) => void edits.set({ [field.name]: value })}
  />
{/each}
<NumberField field={PAUSE} {disabled} value={pauseMs} onset={(ms = 4_000) => (pauseMs = ms)}>
  <Button {disabled} onclick={() => orderAll((id) => ({ do: 'pause', ms: pauseMs, id }))}>Pause for</Button>
</NumberField>
<NumberField field={JUMP} {disabled} value={jumpMs} onset={(ms = 0) => (jumpMs = ms)}>
  <Button {disabled} onclick={() => orderAll((id) => ({ do: 'jump', byMs: jumpMs, id }))}>Jump clock</Button>
</NumberField>
<div class="acts">
  <Button {disabled} onclick={() => orderAll((id) => ({ do: 'crash', id }))}>Crash</Button>
  <Button {disabled} onclick={() => orderAll((id) => ({ do: 'restart', keepDisk: true, id }))}>Restart</Button>
  <Button {disabled} onclick={() => orderAll((id) => ({ do: 'restart', keepDisk: false, id }))}
    >Restart, empty disk</Button
  >
  <Button
    {disabled}
    aria-pressed={allCut}
    onclick={() => void networkTools.perform([cutLinks(directions, networkTools.ruleOf, !allCut)])}
  >
    {allCut ? 'Heal its links' : 'Cut its links'}
  </Button>
</div>
<div role="alert">
  {#if edits.problem}<p class="alarm small">{edits.problem}</p>{/if}
</div>
