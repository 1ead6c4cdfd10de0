<script lang="ts">
  import { untrack } from 'svelte';
  import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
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
    /** The class's nodes at the time shown (`classMoment`), and the events that they have reported (`traceIndex`). */
    classSnapshot: ClassSnapshot;
    team: readonly NodeId[];
    /** How the lab wants its result to be shown. */
    focus: BoardFocus;
  }
  const props: Props = $props();
  const { classMoment, formerNameOf } = $derived(props.classSnapshot);
  /** The board in each of its editions. Each reset of the board starts a new edition. */
  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));

  /** `authorOf` gives a node's name and colour. It's derived from a string, so it only changes when a name does. */
  const namesJson = $derived(JSON.stringify(classMoment.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(new Map(JSON.parse(namesJson) as [NodeId, string][]), formerNameOf));

  /** A new `classMoment` arrives four times a second, but the round is only replayed again if `replayKey` changes. */
  const latestEdits = $derived(editsOfTeam(boards, props.team, classMoment.at));
  const replayKey = $derived(JSON.stringify([props.team, props.focus, latestEdits.length]));
  const round = $derived.by(() => {
    void replayKey;
    // The `opener` is the node that has written the round's initial content.
    return untrack(() => ({ edits: latestEdits, opener: props.team[0], focus: props.focus }));
  });
  /** How many of the team's edits have never reached this page. */
  const missingEditCount = $derived(
    boards.edition(boards.editionAt(classMoment.at) ?? 0).missingEditCount(props.team, classMoment.at),
  );
</script>

{#if round.opener !== undefined && round.edits.length > 0}
  <RoundComparison edits={round.edits} opener={round.opener} focus={round.focus} {authorOf} />
{/if}
{#if missingEditCount > 0}
  <p class="alarm">This page lacks {missingEditCount} of the edits, so phones may show something else.</p>
{/if}
