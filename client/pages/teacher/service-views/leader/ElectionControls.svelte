<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_ELECTION_SLOWNESS, type ProtocolOptions } from '#src/room/protocol-options.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import { serviceOf } from '#src/room/lesson.ts';
  import Button from '../../../../ui/Button.svelte';
  import type { NumberFieldSpec } from '../../../../ui/field.ts';
  import NumberField from '../../../../ui/NumberField.svelte';
  import { PendingChanges } from '../../pending-changes.svelte.ts';
  import StudentRaftChooser from './StudentRaftChooser.svelte';
  import type { TeacherControls } from '../service-view.ts';
  import { isRaftRunning, needsElection, nextElectionOrder } from './next-election.ts';
  import { logTable, mostUpToDate } from './log-table.ts';

  /**
   * The teacher's controls for the class's Raft: begin an election, slow it down, or create a new cluster once the old
   * one has lost its majority. The first election begins by itself.
   */
  const { classSnapshot, teacher }: { classSnapshot: ClassSnapshot; teacher: TeacherControls } = $props();
  const { snapshot, actions } = $derived(teacher);
  const { nodes } = $derived(classSnapshot.classMoment);
  const { choices: options } = $derived(snapshot.roomState);
  const offline = $derived(snapshot.server !== 'connected');
  /** A node is `present` while it's connected to the server. */
  const disabled = $derived(offline || !nodes.some(({ present }) => present));
  const optionChanges = new PendingChanges<ProtocolOptions>(
    () => options,
    (changed) => actions.change({ do: 'choose', choices: changed }),
  );
  /** Only the logs' last entries matter here. */
  const LOG_COLUMN_COUNT = 1;
  const logs = $derived(logTable(nodes, classSnapshot.traceIndex, classSnapshot.classMoment.at, LOG_COLUMN_COUNT));
  const mostUpToDateNode = $derived(mostUpToDate(logs));
  const SLOWNESS_FIELD: NumberFieldSpec<'electionSlowness'> = {
    name: 'electionSlowness',
    label: 'Slowed down',
    unit: '×',
    scale: 1,
    placeholder: '',
    stops: [1, 2, 3, 4, 5, 7, 10, 15, MAX_ELECTION_SLOWNESS],
    min: 1,
    max: MAX_ELECTION_SLOWNESS,
  };

  /** The phones show the election, and no lab is open. */
  const isFreePlay = $derived(serviceOf(snapshot.roomState.lesson.activity) === 'leader');
  const mustElect = $derived(
    isFreePlay && !disabled && needsElection(classSnapshot.classMoment, classSnapshot.traceIndex, options.election),
  );
  $effect(() => {
    if (mustElect) untrack(elect);
  });

  /** Setting the option `election` orders one node to begin a new election. */
  function elect(): void {
    const election = nextElectionOrder(nodes, mostUpToDateNode, options.election);
    if (election) void optionChanges.set({ election });
  }

  /**
   * Tells one node (`by`) to create a new Raft configuration with itself as the only voter. `epoch` numbers the
   * configurations. The other nodes get a vote as they join, even if they had none in the old one.
   */
  async function createNewConfiguration(): Promise<void> {
    const order = nextElectionOrder(nodes, mostUpToDateNode, options.election);
    if (order === null) return;
    const { epoch, by } = order;
    optionChanges.problem = await actions.change({ do: 'refound', epoch, by });
  }
</script>

<Button {disabled} onclick={elect}>{isRaftRunning(nodes) ? 'Re-elect' : 'Elect a leader'}</Button>
<div class="slowness">
  <NumberField
    field={SLOWNESS_FIELD}
    {disabled}
    value={optionChanges.current.electionSlowness}
    onset={(electionSlowness = 1) => void optionChanges.set({ electionSlowness })}
  />
</div>
<StudentRaftChooser raft={options.raft} {actions} {offline} />
{#if optionChanges.problem}<p class="alarm" role="alert">{optionChanges.problem}</p>{/if}
{#if logs.lacksMajority}
  <div class="stuck flex-row">
    <p>
      <span data-testid="too-few-voters" class="alarm" role="status"
        >Too few voters are left, so nothing can be decided until enough of them are back.</span
      >
      {mostUpToDateNode
        ? `If they are gone for good, ${mostUpToDateNode.name}, who knows most, can found a new group. Anything that only the others knew is lost.`
        : 'If they won’t come back, found a new group with those who are here. Anything that the old group knew is lost.'}
    </p>
    <Button {disabled} onclick={() => void createNewConfiguration()}>Found a new group</Button>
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
