<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { Verdict } from '#src/protocols/membership/peer.ts';
  import type { Standing } from '#src/protocols/raft/grid/standing.ts';
  import { listOf } from '../../../ui/list.ts';
  import { shortNameList } from '../../../views/words/sentences.ts';

  /** What the selected node believes, which needn't be true: who leads the live class, and who is alive. */
  interface Props {
    /** Undefined outside the live class. */
    standing: Standing | undefined;
    verdicts: ReadonlyMap<NodeId, Verdict>;
    nameOf: (id: string) => string;
  }
  const { standing, verdicts, nameOf }: Props = $props();

  function standingText({ role, term, leader }: Standing): string {
    if (role === 'leader') return `It believes that it leads in term ${term}.`;
    if (role === 'candidate') return `It asks for votes in term ${term}.`;
    return leader ? `It follows ${nameOf(leader)} in term ${term}.` : `It knows of no leader in term ${term}.`;
  }

  const verdictsText = $derived.by(() => {
    const namesOf = (wanted: Verdict) =>
      [...verdicts].flatMap(([id, verdict]) => (verdict === wanted ? nameOf(id) : [])).sort();
    const [alive, suspect, dead] = [namesOf('alive'), namesOf('suspect'), namesOf('dead')];
    return listOf([
      `believes ${alive.length} of ${verdicts.size} others alive`,
      ...(suspect.length > 0 ? [`suspects ${shortNameList(suspect)}`] : []),
      ...(dead.length > 0 ? [`believes ${shortNameList(dead)} dead`] : []),
    ]);
  });
</script>

<p class="small" data-testid="node-beliefs">
  {#if standing}{standingText(standing)}{/if}
  {#if verdicts.size > 0}Its failure detector {verdictsText}.{/if}
</p>

<style>
  /* The fields below mustn't move when a belief changes. */
  p {
    min-height: 4.5em;
  }
</style>
