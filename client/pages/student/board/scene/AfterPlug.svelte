<script lang="ts">
  import { untrack } from 'svelte';
  import { thingEdits, wordsOf } from '#src/lesson/board-scene/edits.ts';
  import { keptByLastWriteWins } from '#src/lesson/board-scene/judge.ts';
  import { type Naming, quoted } from '#src/lesson/board-scene/words.ts';
  import { type EditId, idOf } from '#src/protocols/merge/edit.ts';
  import type { SelfView } from '../../../../session/student/snapshot/student-snapshot.ts';
  import type { OpenBoard } from '../picture.ts';

  /** Tells a student who has come back what became of the things that they added while unplugged. */
  const { view, self, wording, isShown }: { view: OpenBoard; self: SelfView; wording: Naming; isShown: boolean } =
    $props();

  const things = $derived(thingEdits(view.edits(), 'together'));
  const own = $derived(things.filter(({ author }) => author.node === self.id));

  /** Whether the plug was out when each of the student's things appeared. A reload forgets it. */
  let wasAway = $state.raw(new Map<EditId, boolean>());
  $effect(() => {
    const fresh = own.filter((edit) => !wasAway.has(idOf(edit)));
    const isAway = untrack(() => !self.plugged);
    if (fresh.length > 0) wasAway = new Map([...wasAway, ...fresh.map((edit) => [idOf(edit), isAway] as const)]);
  });

  const away = $derived(isShown && self.plugged ? own.filter((edit) => wasAway.get(idOf(edit))) : []);
  const kept = $derived(away.length > 0 ? keptByLastWriteWins('together', things) : null);
</script>

{#each away as edit (idOf(edit))}
  {@const isKept = kept!.has(idOf(edit))}
  <p data-testid="own-thing-{isKept ? 'kept' : 'lost'}" role="status">
    <b>You wrote {quoted(wordsOf(edit), wording)} while unplugged.</b>
    {isKept ? 'Last write wins kept it.' : 'Last write wins lost it, because somebody saved a list without it later.'} The
    CRDT kept it.
  </p>
{/each}
