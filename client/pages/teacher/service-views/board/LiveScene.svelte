<script lang="ts">
  import type { Snippet } from 'svelte';
  import { pictureOf } from '#src/lesson/board-scene/picture.ts';
  import { type BoardScene, MAX_TASK_LENGTH } from '#src/room/board-scene.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { liveClassOf } from '#src/lesson/observer/live-class.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import type { MoveKind } from '#src/lesson/lead/press.ts';
  import { currentItemOf } from '#src/lesson/plan/plan.ts';
  import Button from '../../../../ui/Button.svelte';
  import SceneView from '../../../../views/board/scene/SceneView.svelte';
  import { sceneWording } from '../../../../views/board/scene/wording.ts';
  import UnplugSwitch from '../../network/UnplugSwitch.svelte';
  import MoveButton from '../../presenting/MoveButton.svelte';
  import OnPhones from '../OnPhones.svelte';
  import type { TeacherControls } from '../service-view.ts';

  /**
   * The board's scene on the projector, with the teacher's buttons below it. The scene is a guided exercise: the class
   * writes a list for a `task`, is split in two, and merges it again.
   */
  interface Props {
    scene: BoardScene;
    classSnapshot: ClassSnapshot;
    teacher: TeacherControls;
    /** Notices, below the scene. */
    children: Snippet;
  }
  const { scene, classSnapshot, teacher, children }: Props = $props();
  const { snapshot, actions, pageState } = $derived(teacher);
  const offline = $derived(snapshot.server !== 'connected');

  /** What the current step shows, as plain data. */
  const picture = $derived.by(() => {
    const { traceIndex, formerNameOf } = classSnapshot;
    const liveClass = liveClassOf(traceIndex, scene, snapshot.nodes, classSnapshot.classMoment.at);
    const nameOf = (id: NodeId) => snapshot.nodes.find((node) => node.id === id)?.name ?? formerNameOf?.(id);
    return pictureOf(scene, liveClass, sceneWording(snapshot.roomState.choices.hidden, nameOf));
  });

  const { controls } = $derived(snapshot);
  const { problem } = $derived(pageState.networkTools);
  const onpress = (kind: MoveKind) => actions.press(kind);
  const isBeforeSplit = $derived(scene.step === 0 && snapshot.roomState.lesson.back === 0);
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

<div class="stage">
  <section aria-label="The class’s board"><div class="picture"><SceneView {picture} fitsBox /></div></section>
  {@render children()}
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  <div class="flex-row wrap tool" role="toolbar" aria-label="Tools for the board">
    {#if taskDraft !== null}
      <form class="flex-row" onsubmit={(event) => void saveTask(event)}>
        <input
          aria-label="The task"
          maxlength={MAX_TASK_LENGTH}
          bind:value={taskDraft}
          {@attach (input) => input.select()}
        />
        <Button type="submit">Set the task</Button>
        <Button look="plain" onclick={() => (taskDraft = null)}>Cancel</Button>
      </form>
    {:else if snapshot.roomState.lesson.back === 0}
      <MoveButton kind="free board" {controls} {onpress} />
      {#if isBeforeSplit}
        <Button look="plain" onclick={() => (taskDraft = scene.task)}>Change the task</Button>
        <Button
          look="plain"
          disabled={offline}
          title="Choose the sides yourself (W)"
          onclick={() => pageState.pickTool('wall')}>Draw a wall</Button
        >
      {/if}
      <MoveButton kind="restart scene" {controls} {onpress} />
      {#if currentItemOf(snapshot.roomState) === null}<OnPhones name="board" {teacher} />{/if}
      {#if isBeforeSplit}<UnplugSwitch {snapshot} {actions} />{/if}
    {/if}
  </div>
</div>

<style>
  .stage {
    display: flex;
    flex-direction: column;
    gap: var(--gap-1);
    height: 100%;
    padding: var(--gap-4) clamp(var(--gap-4), 3 * var(--vw), 56px) var(--gap-1);
  }

  section {
    flex: 1 1 0;
    container-type: size;
    min-height: 0;
  }

  /* The picture is laid out for 54 by 24 em, so it looks the same on every projector. */
  .picture {
    height: 100%;
    font-size: min(100cqw / 54, 100cqh / 24);
  }

  [role='toolbar'] > :global(:first-child:not(form)) {
    margin-inline-start: -15px;
  }

  form {
    flex: 1;
  }

  input {
    flex: 1;
    min-width: 0;
    min-height: max(36px, var(--min-control-size));
    padding-inline: var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  @media (max-width: 899px) {
    section {
      flex-basis: 44rem;
    }

    .picture {
      font-size: var(--size-text);
    }
  }
</style>
