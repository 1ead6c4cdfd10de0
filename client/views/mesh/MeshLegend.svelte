<script lang="ts">
  import FaultMark from '../marks/FaultMark.svelte';
  import { FAULT_ICON_WORDS, FAULT_ICONS } from '../marks/fault-icons.ts';
  import RoleMark from '../marks/RoleMark.svelte';
  import { lookOfProtocol } from '../marks/protocol-looks.ts';
  import Bricks from './Bricks.svelte';
  import type { DrawnMesh } from './drawn-mesh.ts';
  import { MIN_FLIGHT_MS } from './flights/flight-animation.ts';
  import type { FlightCounts } from './flights/flight-source.ts';
  import Legend from './Legend.svelte';

  /**
   * The legend for the picture of the whole class. It adds Raft's roles, the nodes' faults, the wall of a partition and
   * the moving messages to `Legend.svelte`, each only if the picture shows it now.
   */
  interface Props {
    mesh: DrawnMesh;
    /** The counts of the messages in flight. Null if none are animated. */
    flightCounts: FlightCounts | null;
  }
  const { mesh, flightCounts }: Props = $props();

  /** The roles that need an entry. Followers look like any other node. */
  const roles = $derived(
    (['leader', 'candidate'] as const).filter((role) => mesh.nodes.some((node) => node.role?.role === role)),
  );
  const showsTerms = $derived(mesh.nodes.some(({ role }) => role !== null && role.term > 0));
  const showsTimeouts = $derived(mesh.nodes.some(({ role }) => (role?.timeoutShareLeft ?? null) !== null));
  const faultIcons = $derived(FAULT_ICONS.filter((icon) => mesh.nodes.some((node) => node.faultIcons.includes(icon))));
</script>

<!-- Healthy nodes (`joined`) and links (`clear`) need no entry. The wall's entry covers the links across it. -->
<Legend
  nodes={mesh.nodes.filter(({ look }) => look !== 'joined')}
  links={mesh.links.filter(({ look, isAcrossWall }) => look !== 'clear' && !isAcrossWall)}
>
  {#each roles as role (role)}
    {@const topPx = role === 'leader' ? 17 : 11}
    <li>
      <svg width="22" height={topPx + 11} viewBox="-11 {-topPx} 22 {topPx + 11}" aria-hidden="true">
        <circle class="node" r="5.5" />
        <RoleMark look={{ role, term: 0, timeoutShareLeft: null }} radius={5.5} />
      </svg>
      {role}
    </li>
  {/each}
  {#if showsTerms}<li>a number is a term</li>{/if}
  {#if showsTimeouts}
    <li>
      <svg width="22" height="22" viewBox="-11 -11 22 22" aria-hidden="true">
        <circle class="node" r="9.5" />
        <RoleMark look={{ role: 'follower', term: 0, timeoutShareLeft: 0.7 }} radius={9.5} />
      </svg>
      election timeout
    </li>
  {/if}
  {#each faultIcons as icon (icon)}
    <li>
      <svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true">
        <FaultMark {icon} />
      </svg>
      {FAULT_ICON_WORDS[icon]}
    </li>
  {/each}
  {#if mesh.isPartitioned}
    <li>
      <svg width="30" height="16" viewBox="0 -8 30 16" aria-hidden="true">
        <Bricks from={{ x: 0, y: 0 }} to={{ x: 30, y: 0 }} />
      </svg>
      nothing passes
    </li>
  {/if}
  {#if flightCounts !== null}
    {#each flightCounts.protocols as protocol (protocol)}
      {@const { name, color } = lookOfProtocol(protocol)}
      <li>
        <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
          <circle r="4.5" style:fill={color} />
        </svg>
        {name}
      </li>
    {/each}
    <li>
      <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
        <circle class="reply" r="4.5" />
      </svg>
      hollow: a reply
    </li>
    <li>
      <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
        <path class="lost" d="M-4-4l8 8m0-8l-8 8" />
      </svg>
      lost
    </li>
    <!-- The class `tool` hides an entry while the teacher's tools are put away. -->
    <li class="tool" title="They are drawn for {MIN_FLIGHT_MS} ms, so that their way can be seen.">
      quick messages are drawn slower
    </li>
    {#if flightCounts.drawnCount < flightCounts.totalCount}<li class="tool">
        {flightCounts.drawnCount} of {flightCounts.totalCount} drawn
      </li>{/if}
  {/if}
</Legend>

<style>
  .node {
    fill: var(--surface);
    stroke: var(--node-color);
    stroke-width: 1.8;
  }

  .reply {
    fill: var(--surface);
    stroke: var(--text-muted);
    stroke-width: 1.8;
  }

  .lost {
    stroke: var(--alarm);
    stroke-width: 2;
  }
</style>
