<script lang="ts">
  import { LABS } from '#src/course/contents.ts';
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import Choice from '../../../../ui/Choice.svelte';
  import type { DrawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import type { FlightCounts } from '../../../../views/mesh/flights/flight-source.ts';
  import MeshLegend from '../../../../views/mesh/MeshLegend.svelte';
  import { getElectionWatch } from '../../../../views/stage/raft-checks/election-context.ts';
  import ElectionProblems from '../../../../views/stage/raft-checks/ElectionProblems.svelte';
  import Ballot from './Ballot.svelte';
  import { electionMesh, MAX_SMALL_CLASS_SIZE } from './election-mesh.ts';
  import { electionCommentary } from './election-commentary.ts';
  import ElectionControls from './ElectionControls.svelte';
  import { classElectorate, labElectorates } from './electorate.ts';
  import Logs from './Logs.svelte';
  import type { ServiceViewProps } from '../service-view.ts';
  import ServiceViewLayout from '../ServiceViewLayout.svelte';

  /** Shows leader election in the class, or in the teams of ‘Two kings’. An electorate's nodes elect one leader. */
  const viewProps: ServiceViewProps = $props();
  const { classSnapshot, pageState, activity, teacher, animationTime } = $derived(viewProps);
  /** `classMoment` is the class at the time shown. `version` rises whenever the trace gets new events. */
  const { classMoment, traceIndex, version } = $derived(classSnapshot);
  /** Checks the trace against Raft's rules, for `ElectionProblems` to report. */
  const electionWatch = getElectionWatch();

  /** The open lab, if it's about leaders. Otherwise this is null, and the class's Raft is shown. */
  const lab = $derived(
    LABS.some(({ name, service }) => name === activity?.name && service === 'leader') ? activity : null,
  );
  const electorates = $derived.by(() => {
    // The headline may have to name a leader that has since left the room.
    if (lab === null)
      return [
        classElectorate(traceIndex, [...new Set([...classMoment.nodes.map(({ id }) => id), ...traceIndex.nodes()])]),
      ];
    // The lab's setting `by` says how its leaders are chosen.
    const labRound = { name: lab.name, round: lab.round, needsMajority: lab.settings['by'] === 'a majority' };
    const teams = lab.groups.map((team) => team.map(({ id }) => id));
    // Before the teams are drawn up, one empty team takes their place.
    return labElectorates(traceIndex, labRound, teams.length > 0 ? teams : [[]], classMoment.at);
  });
  /** The headline is about the team of the selected node, or else about the first team. */
  const teamIndex = $derived(
    Math.max(
      0,
      electorates.findIndex(({ nodes }) => nodes.includes(pageState.selection.nodes[0]!)),
    ),
  );
  const commentary = $derived(electionCommentary(electorates[teamIndex]!, traceIndex, classMoment));
  const headline = $derived(
    electorates.length > 1 ? `Team ${teamIndex + 1}: ${commentary.sentence}` : commentary.sentence,
  );

  const isLinkToolActive = $derived(teacher?.pageState.networkTools.changesLinks ?? false);
  const mesh = $derived(electionMesh(electorates, traceIndex, classMoment, lab, isLinkToolActive));

  const PANELS = [
    { value: 'votes', name: 'Votes' },
    { value: 'logs', name: 'Logs' },
  ] as const;
  let panel = $state<'votes' | 'logs'>('votes');
  const showsLogs = $derived(panel === 'logs' && lab === null);

  /** Selects these events, and switches to the default view, whose timeline shows them. */
  function showInTimeline(events: readonly TraceEvent[]): void {
    pageState.showInDiagram(events);
    teacher?.pageState.showView(null);
  }
</script>

{#snippet controls()}
  {#if teacher}<ElectionControls {classSnapshot} {teacher} />{/if}
{/snippet}

{#snippet legend(shownMesh: DrawnMesh, flightCounts: FlightCounts | null)}
  <!-- A large class needs the space, so its legend leaves the messages out. -->
  <MeshLegend
    mesh={shownMesh}
    flightCounts={mesh.nodes.length > MAX_SMALL_CLASS_SIZE ? null : flightCounts}
  />{/snippet}

<ServiceViewLayout
  {legend}
  service="leader"
  {viewProps}
  {headline}
  {mesh}
  protocol={lab?.name ?? 'election'}
  meshShare={showsLogs ? 0.38 : 0.52}
  controls={lab === null ? controls : undefined}
>
  {#if lab === null}
    <div class="tool">
      <Choice label="Beside the class" options={PANELS} chosen={panel} onchoose={(name) => (panel = name)} />
    </div>
  {/if}
  {#if showsLogs}
    <ElectionProblems watch={electionWatch} {version} {classMoment} onshow={showInTimeline} />
    <Logs nodes={classMoment.nodes} {traceIndex} time={classMoment.at} {version} selected={pageState.selection.nodes} />
  {:else}
    {#if lab === null}<ElectionProblems
        watch={electionWatch}
        {version}
        {classMoment}
        onshow={showInTimeline}
        onlyViolations
      />{/if}
    <Ballot
      cast={classMoment.nodes}
      {commentary}
      at={classMoment.at}
      {animationTime}
      hint={teacher && !lab
        ? 'Unplug the leader, and this stopwatch runs until the next one.'
        : 'This stopwatch starts when the leader is lost.'}
    />
    {#if electorates.length > 1}<p class="muted tool">Select a node to follow its team.</p>{/if}
  {/if}
</ServiceViewLayout>
