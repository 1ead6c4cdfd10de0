<script lang="ts">
  import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import RoleMark from '../../../views/marks/RoleMark.svelte';
  import type { DrawnNode } from '../../../views/mesh/drawn-parts.ts';

  interface Props {
    snapshot: StudentSnapshot;
    node: Pick<DrawnNode, 'id'>;
    radius: number;
  }
  const { snapshot, node, radius }: Props = $props();
  const election = $derived(snapshot.election);
  const runs = $derived(snapshot.self.state === 'joined');
</script>

{#if election && node.id === snapshot.self.id}
  <RoleMark
    look={{ ...election, timeoutShareLeft: runs ? (election.timer?.share ?? null) : null }}
    {radius}
    withTerm={runs}
  />
{:else if election && node.id === election.leader}
  <RoleMark look={{ role: 'leader', term: election.term, timeoutShareLeft: null }} {radius} />
{/if}
