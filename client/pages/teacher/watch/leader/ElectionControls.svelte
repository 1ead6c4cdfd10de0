<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_SLOWNESS, type RoomChoices } from '#src/room/choices.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import Button from '../../../../ui/Button.svelte';
  import type { NumberFieldSpec } from '../../../../ui/field.ts';
  import NumberField from '../../../../ui/NumberField.svelte';
  import { PendingChanges } from '../../pending-changes.svelte.ts';
  import StudentRaftChooser from './StudentRaftChooser.svelte';
  import type { TeacherControls } from '../watch.ts';
  import { isElecting, needsElection, nextElectionOrder } from './next-election.ts';
  import { logTable, mostUpToDate } from './log-table.ts';

  /** The teacher begins an election here, and slows it down. The first one begins by itself. */
  const { classSnapshot, teacher }: { classSnapshot: ClassSnapshot; teacher: TeacherControls } = $props();
  const { snapshot, actions } = $derived(teacher);
  const { nodes } = $derived(classSnapshot.scene);
  const { choices } = $derived(snapshot.network);
  const offline = $derived(snapshot.server !== 'connected');
  const disabled = $derived(offline || !nodes.some(({ present }) => present));
  const edits = new PendingChanges<RoomChoices>(
    () => choices,
    (changed) => actions.change({ do: 'choose', choices: changed }),
  );
  const logs = $derived(logTable(nodes, classSnapshot.traceIndex, classSnapshot.scene.at, 1));
  const mostUpToDateNode = $derived(mostUpToDate(logs));
  const SLOWNESS: NumberFieldSpec<'electionSlowness'> = {
    name: 'electionSlowness',
    label: 'Slowed down',
    unit: '×',
    scale: 1,
    placeholder: '',
    stops: [1, 2, 3, 4, 5, 7, 10, 15, MAX_SLOWNESS],
    min: 1,
    max: MAX_SLOWNESS,
  };

  const isFreePlay = $derived(choices.watching === 'leader' && snapshot.lesson === null);
  const mustElect = $derived(
    isFreePlay && !disabled && needsElection(classSnapshot.scene, classSnapshot.traceIndex, choices.election),
  );
  $effect(() => {
    if (mustElect) untrack(elect);
  });

  function elect(): void {
    const election = nextElectionOrder(nodes, mostUpToDateNode, choices.election);
    if (election) void edits.set({ election });
  }

  /**
   * Founds a new configuration with one node. The others get a vote as they join, even if they had none in the old one.
   */
  async function refound(): Promise<void> {
    const founding = nextElectionOrder(nodes, mostUpToDateNode, choices.election);
    if (founding === null) return;
    const { epoch, by } = founding;
    edits.problem = await actions.change({ do: 'refound', epoch, by });
  }
</script>

<Button {disabled} onclick={elect}>{isElecting(nodes) ? 'Re-elect' : 'Elect a leader'}</Button>
<div class="slowness">
  <NumberField
    field={SLOWNESS}
    {disabled}
    value={edits.shown.electionSlowness}
    onset={(electionSlowness = 1) => void edits.set({ electionSlowness })}
  />
</div>
<StudentRaftChooser raft={choices.raft} {actions} {offline} />
{#if edits.problem}<p class="alarm" role="alert">{edits.problem}</p>{/if}
{#if logs.isStuck}
  <div class="stuck beside">
    <p>
      <span data-testid="too-few-voters" class="alarm" role="status"
        >Too few voters are left, so nothing can be decided until enough of them are back.</span
      >
      {mostUpToDateNode
        ? `If they are gone for good, ${mostUpToDateNode.name}, who knows most, can found a new group. Anything that only the others knew is lost.`
        : 'If they won’t come back, found a new group with those who are here. Anything that the old group knew is lost.'}
    </p>
    <Button {disabled} onclick={() => void refound()}>Found a new group</Button>
  </div>
{/if}

<style>
  .slowness {
    width: min(22rem, 100%);
  }

  .stuck {
    flex-basis: 100%;
  }
</style>
