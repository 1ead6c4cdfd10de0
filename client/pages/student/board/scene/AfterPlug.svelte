<script lang="ts">
  import { untrack } from 'svelte';
  import { listKey, thingEdits, phraseOf } from '#src/lesson/board-scene/edits.ts';
  import { type Naming, quoted } from '#src/lesson/board-scene/words.ts';
  import { type Edit, type EditId, editIdOf } from '#src/protocols/merge/edit.ts';
  import type { BoardCrdt } from '#src/room/protocol-options.ts';
  import type { SelfView } from '../../../../session/student/snapshot/student-snapshot.ts';
  import type { OpenBoard } from '../view-model.ts';

  /**
   * Part of the board's scene, a demonstration in which each student adds a thing to a shared list. Tells a student who
   * is back on the network whether last write wins would have kept what they added while they were off it (unplugged).
   */
  interface Props {
    view: OpenBoard;
    self: SelfView;
    /** How to quote students' words, without those that the teacher has hidden. */
    wording: Naming;
    isShown: boolean;
  }
  const { view, self, wording, isShown }: Props = $props();

  /** The edits that added a thing in the scene's first act, 'together', before the class is split. */
  const allThingEdits = $derived(thingEdits(view.edits(), 'together'));
  const ownEdits = $derived(allThingEdits.filter(({ author }) => author.node === self.id));

  /** For each of the student's edits, whether the node was unplugged when the edit appeared. A reload forgets this. */
  let wasUnplugged = $state.raw(new Map<EditId, boolean>());
  $effect(() => {
    const newEdits = ownEdits.filter((edit) => !wasUnplugged.has(editIdOf(edit)));
    const isUnplugged = untrack(() => !self.plugged);
    if (newEdits.length > 0)
      wasUnplugged = new Map([...wasUnplugged, ...newEdits.map((edit) => [editIdOf(edit), isUnplugged] as const)]);
  });

  const unpluggedEdits = $derived(
    isShown && self.plugged ? ownEdits.filter((edit) => wasUnplugged.get(editIdOf(edit))) : [],
  );
  const isKeptBy = (engine: 'lww' | BoardCrdt, edit: Edit) =>
    view.editsOnList(engine, listKey('together')).has(editIdOf(edit));

  const FATES = {
    kept: 'Last write wins kept it. The CRDT kept it.',
    lost: 'Last write wins lost it, because somebody saved a list without it later. The CRDT kept it.',
    removed: 'Since then, somebody has removed it.',
  };

  function fateOf(edit: Edit): keyof typeof FATES {
    if (!isKeptBy(view.crdt, edit)) return 'removed';
    return isKeptBy('lww', edit) ? 'kept' : 'lost';
  }
</script>

{#each unpluggedEdits as edit (editIdOf(edit))}
  {@const fate = fateOf(edit)}
  <p data-testid="own-thing-{fate}" role="status">
    <b>You wrote {quoted(phraseOf(edit), wording)} while unplugged.</b>
    {FATES[fate]}
  </p>
{/each}
