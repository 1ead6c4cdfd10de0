<script lang="ts">
  import type { NodeOrder } from '#src/node/network/node-condition.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { MomentNode } from '#src/lesson/observer/class-moment.ts';
  import Button from '../../../ui/Button.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import type { NodeFaults } from '../../../views/words/rule-words.ts';
  import { PendingChanges } from '../pending-changes.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import { changeToSetCut, directionsTouching } from './network-changes.ts';
  import { CONDITION_FIELDS, CLOCK_JUMP_FIELD, PAUSE_FIELD } from './rule-fields.ts';

  /**
   * Injects faults into the selected nodes. A node's condition is its lasting faults: unplugged, clock offset, drift,
   * omissions. An order, sent as an `act`, happens once: pause, clock jump, crash, restart.
   */
  interface Props {
    nodes: readonly MomentNode[];
    networkTools: NetworkTools;
    /** What the switch ‘Unplug’ works on, if not on the nodes' conditions. */
    plug?: { readonly isOut: boolean; readonly setOut: (isOut: boolean) => void } | undefined;
    disabled: boolean;
  }
  const { nodes, networkTools, plug, disabled }: Props = $props();

  const ids = $derived(nodes.map(({ id }) => id));
  /** The first node's condition is shown, but changes apply to all selected nodes. */
  const confirmedCondition = $derived<NodeFaults>(nodes[0]?.condition ?? {});
  const edits = new PendingChanges<NodeFaults>(() => confirmedCondition, sendCondition);
  const isUnplugged = $derived(edits.current.unplugged === true || plug?.isOut === true);
  const directions = $derived(directionsTouching(ids, networkTools.nodeIds));
  const areAllLinksCut = $derived(
    directions.length > 0 && directions.every((direction) => networkTools.ruleOf(direction).cut === true),
  );
  const selectionKey = $derived(ids.join());
  const DEFAULT_PAUSE_MS = 4_000;
  let jumpMs = $state(5_000);
  let pauseMs = $state(DEFAULT_PAUSE_MS);

  // Pending edits belong to the previous selection, so they're dropped when the selection changes.
  $effect.pre(() => {
    void selectionKey;
    edits.discard();
  });

  /** Sends undefined values as 0, which clears the fault. */
  function sendCondition(changed: NodeFaults): Promise<string | null> {
    const fields = Object.fromEntries(Object.entries(changed).map(([field, value]) => [field, value ?? 0]));
    return networkTools.send(ids.map((id) => ({ do: 'node', condition: { ...fields, id } })));
  }

  function setUnplugged(unplugged: boolean): void {
    plug?.setOut(unplugged);
    if (!plug || edits.current.unplugged) void edits.set({ unplugged });
  }

  const sendOrderToAll = (orderFor: (id: NodeId) => NodeOrder): void =>
    void networkTools.sendAndReport(ids.map((id) => ({ do: 'act', act: orderFor(id) })));
</script>

<Switch on={isUnplugged} label={isUnplugged ? 'Unplugged by you' : 'Unplug'} {disabled} onchange={setUnplugged} />
{#each CONDITION_FIELDS as field (field.name)}
  <NumberField
    {field}
    {disabled}
    value={edits.current[field.name]}
    onset={(value) => void edits.set({ [field.name]: value })}
  />
{/each}
<NumberField field={PAUSE_FIELD} {disabled} value={pauseMs} onset={(ms = DEFAULT_PAUSE_MS) => (pauseMs = ms)}>
  <Button {disabled} onclick={() => sendOrderToAll((id) => ({ do: 'pause', ms: pauseMs, id }))}>Pause for</Button>
</NumberField>
<NumberField field={CLOCK_JUMP_FIELD} {disabled} value={jumpMs} onset={(ms = 0) => (jumpMs = ms)}>
  <Button {disabled} onclick={() => sendOrderToAll((id) => ({ do: 'jump', byMs: jumpMs, id }))}>Jump clock</Button>
</NumberField>
<div class="acts">
  <Button {disabled} onclick={() => sendOrderToAll((id) => ({ do: 'crash', id }))}>Crash</Button>
  <Button {disabled} onclick={() => sendOrderToAll((id) => ({ do: 'restart', keepDisk: true, id }))}>Restart</Button>
  <Button {disabled} onclick={() => sendOrderToAll((id) => ({ do: 'restart', keepDisk: false, id }))}>
    Restart, empty disk
  </Button>
  <Button
    {disabled}
    aria-pressed={areAllLinksCut}
    onclick={() => void networkTools.sendAndReport([changeToSetCut(directions, networkTools.ruleOf, !areAllLinksCut)])}
  >
    {areAllLinksCut ? 'Heal its links' : 'Cut its links'}
  </Button>
</div>
<div role="alert">
  {#if edits.problem}<p class="alarm small">{edits.problem}</p>{/if}
</div>
