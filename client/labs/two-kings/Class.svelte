<script lang="ts">
  import { Edits } from '../../stage/edits.svelte.ts';
  import type { ClassViewProps } from '../../stage/lab-view.ts';
  import Button from '../../ui/Button.svelte';
  import type { Field } from '../../ui/field.ts';
  import NumberField from '../../ui/NumberField.svelte';
  import { MAX_SLOWNESS, type RoomChoices } from '#src/room/choices.ts';
  import { electionSummary, isElecting, newGroup } from './group.ts';
  import { logTable, mostInformed } from './log-table.ts';
  import Logs from './Logs.svelte';

  /** Raft's leader, and all logs side by side. A teacher can begin an election here, and slow it down. */
  const { seen, snapshot, actions, selection }: ClassViewProps = $props();

  const { traceIndex } = $derived(seen);
  const { nodes } = $derived(seen.scene);
  const { choices } = $derived(snapshot.network);
  const disabled = $derived(snapshot.server !== 'connected' || !nodes.some(({ present }) => present));
  const edits = new Edits<RoomChoices>(
    () => choices,
    (made) => actions.change({ do: 'choose', choices: made }),
  );
  const logs = $derived(seen.version > 0 ? logTable(nodes, traceIndex, seen.scene.at, 1) : null);
  const informed = $derived(logs && mostInformed(logs));
  const SLOWNESS: Field<'electionSlowness'> = {
    ...{ name: 'electionSlowness', label: 'Slowed down', unit: '×', scale: 1, placeholder: '' },
    ...{ stops: [1, 2, 3, 4, 5, 7, 10, 15, MAX_SLOWNESS], min: 1, max: MAX_SLOWNESS },
  };

  function elect(): void {
    const election = newGroup(nodes, informed, choices.election);
    if (election) void edits.set({ election });
  }

  /** The others get a vote as they join, even if they had none in the old group. */
  async function refound(): Promise<void> {
    const founding = newGroup(nodes, informed, choices.election);
    if (founding === null) return;
    const { turn, by } = founding;
    edits.problem = await actions.change({ do: 'refound', turn, by });
  }
</script>

<div class="stack">
  <div class="election beside wrap">
    <b role="status">{electionSummary(nodes)}</b>
    <Button {disabled} onclick={elect}>{isElecting(nodes) ? 'Re-elect' : 'Elect a leader'}</Button>
    <NumberField
      field={SLOWNESS}
      {disabled}
      value={edits.shown.electionSlowness}
      onset={(electionSlowness = 1) => void edits.set({ electionSlowness })}
    />
  </div>
  {#if edits.problem}<p class="alarm" role="alert">{edits.problem}</p>{/if}
  {#if logs?.isStuck}
    <p class="alarm" role="status">Too few voters are left, so nothing can be decided until enough of them are back.</p>
    <p class="beside wrap">
      {informed
        ? `If they are gone for good, ${informed.name}, who knows most, can found a new group. Anything that only the others knew is lost.`
        : 'If they won’t come back, found a new group with those who are here. Anything that the old group knew is lost.'}
      <Button {disabled} onclick={() => void refound()}>Found a new group</Button>
    </p>
  {/if}
  <Logs nodes={snapshot.nodes} {traceIndex} time={seen.scene.at} version={seen.version} selected={selection.nodes} />
</div>

<style>
  .election {
    gap: var(--gap-2) var(--gap-5);
  }

  .election :global(.field) {
    width: min(22rem, 100%);
  }
</style>
