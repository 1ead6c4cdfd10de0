<script lang="ts">
  import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import RoleMark from '../../../views/marks/RoleMark.svelte';
  import type { DrawnNode } from '../../../views/mesh/drawn-parts.ts';

  /**
   * Marks a node's symbol with its role in Raft, as far as the student's node knows: for itself, its role, term and
   * election timeout, and for the node that it takes for the leader, that role. Other nodes get no mark.
   */
  interface Props {
    snapshot: StudentSnapshot;
    node: Pick<DrawnNode, 'id'>;
    /** The radius of the node's symbol. */
    radius: number;
  }
  const { snapshot, node, radius }: Props = $props();
  const election = $derived(snapshot.election);
  const isRunning = $derived(snapshot.self.state === 'joined');
</script>

{#if election && node.id === snapshot.self.id}
  <RoleMark
    look={{ ...election, timeoutShareLeft: isRunning ? (election.timer?.share ?? null) : null }}
    {radius}
    withTerm={isRunning}
  />
{:else if election && node.id === election.leader}
  <RoleMark look={{ role: 'leader', term: election.term, timeoutShareLeft: null }} {radius} />
{/if}
