<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import UnplugSwitch from '../network/UnplugSwitch.svelte';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import { MAX_TASK_LENGTH } from '#src/room/activity/class-round.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';

  /** The teacher's tools for a class lab, in the side panel. */
  interface Props {
    activity: TeacherActivityView;
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    /** Shows the class's faces, where the teacher can wall some off. */
    onchoosesides: () => void;
  }
  const { activity, snapshot, actions, onchoosesides }: Props = $props();
  const { task, wall } = $derived(activity.classRound!);
  const isBeforeWall = $derived(activity.phase === 'play' && !activity.steps[0]!.isDone && wall === null);

  /** The text in the task's input. Null unless the teacher is editing the task. */
  let taskDraft = $state<string | null>(null);

  /** A task that was refused stays in its input. */
  async function saveTask(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const task = taskDraft!.trim();
    const problem = task === '' ? null : await actions.press({ do: 'set task', task });
    // The teacher may have typed on meanwhile.
    if (problem === null && taskDraft?.trim() === task) taskDraft = null;
  }
</script>

<section class="flex-row wrap" aria-label="Tools for the board">
  {#if taskDraft !== null}
    <form class="flex-row wrap" onsubmit={(event) => void saveTask(event)}>
      <input
        aria-label="The task"
        maxlength={MAX_TASK_LENGTH}
        bind:value={taskDraft}
        {@attach (input) => input.select()}
      />
      <Button type="submit">Set the task</Button>
      <Button look="plain" onclick={() => (taskDraft = null)}>Cancel</Button>
    </form>
  {:else}
    <Button onclick={() => (taskDraft = task)}>Change the task</Button>
  {/if}
  {#if isBeforeWall}
    <Button disabled={snapshot.server !== 'connected'} onclick={onchoosesides}>Choose the sides</Button>
  {/if}
  <UnplugSwitch {snapshot} {actions} />
</section>

<style>
  input {
    flex: 1 0 100%;
    min-width: 0;
    min-height: max(36px, var(--min-control-size));
    padding-inline: var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }
</style>
