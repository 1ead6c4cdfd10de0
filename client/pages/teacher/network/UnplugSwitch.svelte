<script lang="ts">
  import { isTeamLabOpen } from '#src/room/plugs/pulled-plugs.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Switch from '../../../ui/Switch.svelte';
  import { PendingChanges } from '../pending-changes.svelte.ts';

  /**
   * A switch that lets students unplug each other's nodes, which cuts all of a node's links. It has no effect during a
   * team lab, so it isn't shown then.
   */
  const { snapshot, actions }: { snapshot: TeacherSnapshot; actions: Pick<TeacherActions, 'change'> } = $props();

  /** The room's `choices` are the options that the teacher sets, and the change `choose` sets some of them. */
  const pending = new PendingChanges<{ studentsMayUnplug: boolean }>(
    () => ({ studentsMayUnplug: snapshot.roomState.choices.studentsMayUnplug }),
    (choices) => actions.change({ do: 'choose', choices }),
  );
  /** If the server rejects the change, the switch goes back to the confirmed value. */
  const displayedOptions = $derived(pending.problem === null ? pending.current : snapshot.roomState.choices);
</script>

{#if !isTeamLabOpen(snapshot.roomState)}
  <div>
    <Switch
      on={displayedOptions.studentsMayUnplug}
      label="Students may unplug each other"
      disabled={snapshot.server !== 'connected'}
      onchange={(studentsMayUnplug) => void pending.set({ studentsMayUnplug })}
    />
    {#if pending.problem}<p class="alarm small" role="alert">{pending.problem}</p>{/if}
  </div>
{/if}
