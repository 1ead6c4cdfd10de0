<script lang="ts">
  import { untrack } from 'svelte';
  import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import Field from './Field.svelte';
  import type { BoardActions, OpenBoard } from './picture.ts';

  /** A node's board in a lab with a focus: the one text that its student may type in, and afterwards the comparison. */
  interface Props {
    view: OpenBoard;
    actions: BoardActions;
    lesson: LessonView;
  }
  const { view, actions, lesson }: Props = $props();
  const { edition } = $derived(view);
  const { opener, phase } = $derived(lesson);

  const key = $derived(phase === 'play' ? lesson.role?.typesIn : undefined);
  const field = $derived(view.fields.find((each) => each.kind === 'text' && each.key === key));

  /**
   * `focus` only depends on this, because `lesson` is replaced several times a second but keeps its focus in a round.
   */
  const round = $derived(lesson.round);
  const focus = $derived.by(() => {
    void round;
    return untrack(() => lesson.focus);
  });
  const edits = $derived(phase === 'result' ? view.edits() : []);

  const loadComparison = () => import('../../../views/board/comparison/RoundComparison.svelte');
  // During the round, because the server may be gone by its end.
  loadComparison().catch(() => {});
</script>

{#if field}
  <div class="board">
    {#key key}
      <Field {field} {edition} {actions} ambiguous={false} />
    {/key}
  </div>
{:else if opener !== null && edits.length > 0}
  <div class="board stack">
    <h2>How my board was merged</h2>
    <LazyComponent
      what="the comparison"
      from={loadComparison}
      props={{ edits, opener, focus, authorOf: view.authorOf }}
    />
  </div>
{/if}

<style>
  .board {
    --text-height: 14em;
    max-width: 40rem;
    margin-inline: auto;
    padding: var(--gap-3) var(--gap-5) var(--gap-5);
  }

  /* This page's sections have margins, but the board already has some. */
  .board :global(section) {
    padding: 0;
  }
</style>
