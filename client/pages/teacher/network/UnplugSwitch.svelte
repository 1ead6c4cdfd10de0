<script lang="ts">
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Switch from '../../../ui/Switch.svelte';
  import { PendingChanges } from '../pending-changes.svelte.ts';

  /**
   * Lets the teacher allow students to pull classmates' plugs. It has no effect during a lab, so it isn't shown then.
   */
  const { snapshot, actions }: { snapshot: TeacherSnapshot; actions: Pick<TeacherActions, 'change'> } = $props();

  const edits = new PendingChanges<{ studentsMayUnplug: boolean }>(
    () => ({ studentsMayUnplug: snapshot.network.choices.studentsMayUnplug }),
    (choices) => actions.change({ do: 'choose', choices }),
  );
  const on = $derived(edits.problem === null ? edits.shown : snapshot.network.choices);
</script>

{#if snapshot.lesson === null}
  <div>
    <Switch
      on={on.studentsMayUnplug}
      label="Students may unplug each other"
      disabled={snapshot.server !== 'connected'}
      onchange={(studentsMayUnplug) => void edits.set({ studentsMayUnplug })}
    />
    {#if edits.problem}<p class="alarm small" role="alert">{edits.problem}</p>{/if}
  </div>
{/if}
