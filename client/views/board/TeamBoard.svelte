<script lang="ts">
  import { untrack } from 'svelte';
  import type { BoardFocus } from '#src/lesson/lab-kit/lab.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import { classAuthors } from './authors.ts';
  import { editsOfTeam } from './round-board.ts';
  import RoundComparison from './comparison/RoundComparison.svelte';

  /** One team's board below a lab's headline, live or in a recording. A small class is one team. */
  interface Props {
    classSnapshot: ClassSnapshot;
    team: readonly NodeId[];
    focus: BoardFocus | null;
  }
  const props: Props = $props();
  const { scene, formerNameOf } = $derived(props.classSnapshot);
  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));

  const names = $derived(JSON.stringify(scene.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(new Map(JSON.parse(names) as [NodeId, string][]), formerNameOf));

  /** A new scene arrives four times a second, but the round is only replayed again when its fingerprint changes. */
  const latest = $derived(editsOfTeam(boards, props.team, scene.at));
  const fingerprint = $derived(JSON.stringify([props.team, props.focus, latest.length]));
  const round = $derived.by(() => {
    void fingerprint;
    return untrack(() => ({ edits: latest, opener: props.team[0], focus: props.focus }));
  });
  const missingEdits = $derived(boards.edition(boards.editionAt(scene.at) ?? 0).untold(props.team, scene.at));
</script>

{#if round.opener !== undefined && round.edits.length > 0}
  <RoundComparison edits={round.edits} opener={round.opener} focus={round.focus} {authorOf} />
{/if}
{#if missingEdits > 0}
  <p class="alarm">This page lacks {missingEdits} of the edits, so phones may show something else.</p>
{/if}
