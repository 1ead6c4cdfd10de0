<script lang="ts">
  import { untrack } from 'svelte';
  import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import { BoardSession } from '../board/board-session.svelte.ts';
  import MissingBoard from '../board/MissingBoard.svelte';
  import SharedText from '../board/SharedText.svelte';
  import OfferCrdt from './OfferCrdt.svelte';

  /** This node's replica of the live class's text, to type in. */
  const props: { studentNode: StudentNode; isReadOnly: boolean } = $props();
  const session = untrack(() => new BoardSession(props.studentNode));
  $effect(() => untrack(() => session.start()));
</script>

{#if session.state.status === 'open'}
  <!-- A new text gets a new input, which also ends a word that the keyboard is composing. -->
  {#key session.state.edition}
    <SharedText
      textKey={TEXT_KEY}
      label="The class’s text"
      caption="Yjs, a CRDT library, merges it."
      board={session.state}
      actions={session}
      isReadOnly={props.isReadOnly}
    />
  {/key}
  <OfferCrdt studentNode={props.studentNode} />
{:else}
  <MissingBoard {session} />
{/if}
