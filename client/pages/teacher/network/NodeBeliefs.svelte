<script lang="ts">
  import { verdictsOf } from '#src/lesson/observer/beliefs.ts';
  import type { MomentNode } from '#src/lesson/observer/class-moment.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { Verdict } from '#src/protocols/membership/peer.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import type { TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import { listOf } from '../../../ui/list.ts';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import NodeLog from './NodeLog.svelte';

  /** What the selected node believes, which needn't be true: who is alive, who leads, and what its Raft log holds. */
  interface Props {
    node: MomentNode;
    snapshot: TeacherSnapshot;
    nameOf: (id: string) => string;
  }
  const { node, snapshot, nameOf }: Props = $props();
  /** Two lines of the side panel. */
  const MAX_SHOWN_ENTRIES = 20;

  const { live, roomState } = $derived(snapshot);
  /** A node that is asleep or has crashed reports no beliefs. */
  const doubts = $derived(snapshot.beliefs.get(node.id));
  const verdicts = $derived(doubts && verdictsOf(node.id, doubts, snapshot.nodes));
  const standing = $derived(verdicts && live?.standings.get(node.id));
  const rivalId = $derived(live?.twoLeaders?.ids.includes(node.id) && live.twoLeaders.ids.find((id) => id !== node.id));

  const electionText = $derived.by(() => {
    if (!standing) return '';
    const { role, term, leader } = standing;
    if (role === 'leader') return `It believes that it leads in term ${term}.`;
    if (role === 'candidate') return `It asks for votes in term ${term}.`;
    return leader ? `It follows ${nameOf(leader)} in term ${term}.` : `It knows of no leader in term ${term}.`;
  });

  function verdictsText(all: ReadonlyMap<NodeId, Verdict>): string {
    const namesOf = (wanted: Verdict) =>
      [...all].flatMap(([id, verdict]) => (verdict === wanted ? nameOf(id) : [])).sort();
    const [alive, suspect, dead] = [namesOf('alive'), namesOf('suspect'), namesOf('dead')];
    return listOf([
      `believes ${alive.length} of ${all.size} others alive`,
      ...(suspect.length > 0 ? [`suspects ${shortNameList(suspect)}`] : []),
      ...(dead.length > 0 ? [`believes ${shortNameList(dead)} dead`] : []),
    ]);
  }
</script>

<div class="stack">
  <p class="small" data-testid="node-beliefs">
    {electionText}
    {#if verdicts?.size}Its failure detector {verdictsText(verdicts)}.{/if}
  </p>
  {#if rivalId}
    <p class="small alarm" data-testid="two-leaders">
      It and {nameOf(rivalId)} have both claimed to lead in term {live!.twoLeaders!.term}, which breaks election safety.
    </p>
  {/if}
  {#if standing?.problem}
    <p class="small alarm" data-testid="raft-stopped">
      The student’s Raft has stopped here, so it runs ours. {shownWords(
        roomState.choices.hidden,
        node.id,
        standing.problem,
      )}
    </p>
  {/if}
  {#if standing?.logTerms}
    <!-- A committed entry begins the next configuration, whose log is empty again. -->
    <NodeLog terms={standing.logTerms.split(' ', MAX_SHOWN_ENTRIES).map(Number)} />
  {:else if standing}
    <p class="small muted">Its Raft log is empty. Here, a log only carries the next change of voters.</p>
  {/if}
</div>

<style>
  .stack {
    gap: var(--gap-2);
    margin-bottom: var(--gap-3);
  }
</style>
