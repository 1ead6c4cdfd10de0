<script lang="ts">
  import { LABS } from '#src/course/contents.ts';
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import Choice from '../../../../ui/Choice.svelte';
  import type { MotionCount } from '../../../../views/mesh/flights/flight-source.ts';
  import MeshLegend from '../../../../views/mesh/MeshLegend.svelte';
  import { getElectionWatch } from '../../../../views/stage/raft-checks/election-context.ts';
  import ElectionProblems from '../../../../views/stage/raft-checks/ElectionProblems.svelte';
  import Ballot from './Ballot.svelte';
  import { electionMesh, MAX_SMALL_CLASS } from './election-mesh.ts';
  import { electionStory } from './election-story.ts';
  import ElectionControls from './ElectionControls.svelte';
  import { classElectorate, labElectorates } from './electorate.ts';
  import Logs from './Logs.svelte';
  import type { WatchProps } from '../watch.ts';
  import WatchLayout from '../WatchLayout.svelte';

  /** The election of the class's Raft or, while ‘Two kings’ is open, that of the lab. */
  const watch: WatchProps = $props();
  const { classSnapshot, pageState, lesson, teacher, motion } = $derived(watch);
  const { scene, traceIndex, version } = $derived(classSnapshot);
  const electionWatch = getElectionWatch();

  const lab = $derived(LABS.some(({ name, watch }) => name === lesson?.name && watch === 'leader') ? lesson : null);
  const electorates = $derived.by(() => {
    // The sentence may have to name a leader that has since left the room.
    if (lab === null)
      return [classElectorate(traceIndex, [...new Set([...scene.nodes.map(({ id }) => id), ...traceIndex.nodes()])])];
    const round = { name: lab.name, round: lab.round, needsMajority: lab.settings['by'] === 'a majority' };
    const teams = lab.groups.map((team) => team.map(({ id }) => id));
    return labElectorates(traceIndex, round, teams.length > 0 ? teams : [[]], scene.at);
  });
  /** The sentence is about the team of the selected node, or else the first. */
  const team = $derived(
    Math.max(
      0,
      electorates.findIndex(({ nodes }) => nodes.includes(pageState.selection.nodes[0]!)),
    ),
  );
  const story = $derived(electionStory(electorates[team]!, traceIndex, scene));
  const sentence = $derived(electorates.length > 1 ? `Team ${team + 1}: ${story.sentence}` : story.sentence);

  const tool = $derived(teacher?.pageState.networkTools.tool);
  const aimsAtLinks = $derived(tool === 'cut' || tool === 'slow');
  const mesh = $derived(electionMesh(electorates, traceIndex, scene, lab, aimsAtLinks));

  const PANELS = [
    { value: 'votes', name: 'Votes' },
    { value: 'logs', name: 'Logs' },
  ] as const;
  let panel = $state<'votes' | 'logs'>('votes');
  const showsLogs = $derived(panel === 'logs' && lab === null);

  function showInTime(events: readonly TraceEvent[]): void {
    pageState.showInTime(events);
    teacher?.pageState.show(null);
  }
</script>

{#snippet controls()}
  {#if teacher}<ElectionControls {classSnapshot} {teacher} />{/if}
{/snippet}

{#snippet legend(count: MotionCount | null)}
  <!-- A large class needs the space that explaining its messages would take. -->
  <MeshLegend {mesh} count={mesh.nodes.length > MAX_SMALL_CLASS ? null : count} />{/snippet}

<WatchLayout
  {legend}
  name="leader"
  {watch}
  {sentence}
  {mesh}
  protocol={lab?.name ?? 'election'}
  meshShare={showsLogs ? 0.38 : 0.6}
  controls={lab === null ? controls : undefined}
>
  <div class="stack">
    {#if lab === null}
      <div class="tool">
        <Choice label="Beside the class" options={PANELS} chosen={panel} onchoose={(name) => (panel = name)} />
      </div>
    {/if}
    {#if showsLogs}
      <ElectionProblems watch={electionWatch} {version} {scene} onshow={showInTime} />
      <Logs nodes={scene.nodes} {traceIndex} time={scene.at} {version} selected={pageState.selection.nodes} />
    {:else}
      {#if lab === null}<ElectionProblems watch={electionWatch} {version} {scene} onshow={showInTime} onlyAlarms />{/if}
      <Ballot
        {story}
        at={scene.at}
        {motion}
        hint={teacher && !lab
          ? 'Unplug the leader, and this stopwatch runs until the next one.'
          : 'This stopwatch starts when the leader is lost.'}
      />
      {#if electorates.length > 1}<p class="dim tool">Select a node to follow its team.</p>{/if}
    {/if}
  </div>
</WatchLayout>
