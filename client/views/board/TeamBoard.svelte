<script lang="ts">
  import { untrack } from 'svelte';
  import type { BoardFocus } from '#src/lesson/lab-kit/lab.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import { classAuthors } from './authors.ts';
  import { editsOfTeam } from './round-board.ts';
  import RoundComparison from './comparison/RoundComparison.svelte';

  /**
   * Shows how the merge engines have merged one team's edits of the shared board, as part of a lab's result on the
   * projector. It works live and in a recording. A small class is one team.
   */
  interface Props {
    classSnapshot: ClassSnapshot;
    team: readonly NodeId[];
    /** How the lab wants its result to be shown. Null for the whole board. */
    focus: BoardFocus | null;
  }
  const props: Props = $props();
  const { classMoment, formerNameOf } = $derived(props.classSnapshot);
  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));

  /** It's a string, so that `authorOf` only changes when a name does. */
  const namesJson = $derived(JSON.stringify(classMoment.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(new Map(JSON.parse(namesJson) as [NodeId, string][]), formerNameOf));

  /** A new `classMoment` arrives four times a second, but the round is only replayed again if `fingerprint` changes. */
  const latestEdits = $derived(editsOfTeam(boards, props.team, classMoment.at));
  const fingerprint = $derived(JSON.stringify([props.team, props.focus, latestEdits.length]));
  const round = $derived.by(() => {
    void fingerprint;
    return untrack(() => ({ edits: latestEdits, opener: props.team[0], focus: props.focus }));
  });
  /** Edits of the board's current edition (each reset starts a new one) that the team has, but this page never got. */
  const missingEditCount = $derived(
    boards.edition(boards.editionAt(classMoment.at) ?? 0).unreportedEditCount(props.team, classMoment.at),
  );
</script>

{#if round.opener !== undefined && round.edits.length > 0}
  <RoundComparison edits={round.edits} opener={round.opener} focus={round.focus} {authorOf} />
{/if}
{#if missingEditCount > 0}
  <p class="alarm">This page lacks {missingEditCount} of the edits, so phones may show something else.</p>
{/if}
