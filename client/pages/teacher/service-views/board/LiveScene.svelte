<script lang="ts">
  import type { Snippet } from 'svelte';
  import { pictureOf } from '#src/lesson/board-scene/picture.ts';
  import { type BoardScene, MAX_TASK_LENGTH } from '#src/room/board-scene.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { liveClassOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import { currentItemOf } from '../../../../session/teacher/plan/taught-plans.ts';
  import Button from '../../../../ui/Button.svelte';
  import ConfirmButton from '../../../../ui/ConfirmButton.svelte';
  import SceneView from '../../../../views/board/scene/SceneView.svelte';
  import { sceneWording } from '../../../../views/board/scene/wording.ts';
  import UnplugSwitch from '../../network/UnplugSwitch.svelte';
  import BackButton from '../../presenting/BackButton.svelte';
  import NextButton from '../../presenting/NextButton.svelte';
  import OnPhones from '../OnPhones.svelte';
  import type { TeacherControls } from '../service-view.ts';

  /**
   * The board's scene on the projector, with the teacher's buttons below it. The scene is a guided exercise: the class
   * writes a list for a `task`, is split in two, and merges it again. `scene.reached` is its furthest step so far.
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

  /** What the current step shows, as plain data. `edition` says which board the scene uses: each wipe begins one. */
  const picture = $derived.by(() => {
    const { traceIndex, formerNameOf } = classSnapshot;
    const liveClass = liveClassOf(traceIndex, scene.edition, snapshot.nodes, classSnapshot.classMoment.at);
    const nameOf = (id: NodeId) => snapshot.nodes.find((node) => node.id === id)?.name ?? formerNameOf?.(id);
    return pictureOf(scene, liveClass, sceneWording(snapshot.roomState.choices.hidden, nameOf));
  });

  const { clicker } = $derived(pageState);
  const { isPending } = $derived(clicker.request);
  /** The text in the task's input. Null unless the teacher is editing the task. */
  let taskDraft = $state<string | null>(null);

  /** Sends a request unless one is pending, from this toolbar or the `clicker`, which handles ‘Next’ and ‘Back’. */
  async function sendIfIdle(sendRequest: () => Promise<string | null>): Promise<void> {
    if (!isPending) await clicker.request.track(sendRequest());
  }

  /** With a lesson plan, the bar at the bottom of the page has ‘Next’ and ‘Back’, and says what went wrong. */
  const hasOwnNavigation = $derived(snapshot.plan === null);
  const problem = $derived((hasOwnNavigation ? clicker.problem : null) ?? pageState.networkTools.problem);

  /** A task that was refused stays in its input. */
  function saveTask(event: SubmitEvent): void {
    event.preventDefault();
    const text = taskDraft!.trim();
    if (text === '') taskDraft = null;
    else
      void sendIfIdle(async () => {
        const refusal = await actions.scene.setTask(text);
        if (refusal === null) taskDraft = null;
        return refusal;
      });
  }
</script>

<div class="stage">
  <section aria-label="The class’s board"><div class="picture"><SceneView {picture} fitsBox /></div></section>
  {@render children()}
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  <div class="flex-row wrap tool" role="toolbar" aria-label="Tools for the board">
    {#if taskDraft !== null}
      <form class="flex-row" onsubmit={saveTask}>
        <input
          aria-label="The task"
          maxlength={MAX_TASK_LENGTH}
          bind:value={taskDraft}
          {@attach (input) => input.select()}
        />
        <Button type="submit" disabled={isPending}>{isPending ? 'One moment…' : 'Set the task'}</Button>
        <Button look="plain" onclick={() => (taskDraft = null)}>Cancel</Button>
      </form>
    {:else}
      <Button look="plain" disabled={offline} onclick={() => void sendIfIdle(actions.scene.showFreeBoard)}
        >Free board</Button
      >
      {#if scene.reached === 0}
        <Button look="plain" disabled={offline} onclick={() => (taskDraft = scene.task)}>Change the task</Button>
        <Button
          look="plain"
          disabled={offline}
          title="Choose the sides yourself (W)"
          onclick={() => pageState.pickTool('wall')}>Draw a wall</Button
        >
      {/if}
      <ConfirmButton
        look="plain"
        label="Start again"
        question="This wipes the board on every phone."
        confirm="Wipe it"
        disabled={offline}
        onconfirm={() => void sendIfIdle(actions.scene.restart)}
      />
      {#if currentItemOf(snapshot.plan) === null}<OnPhones name="board" {teacher} />{/if}
      {#if scene.reached === 0}<UnplugSwitch {snapshot} {actions} />{/if}
      {#if hasOwnNavigation}
        <span class="onward flex-row">
          <BackButton {clicker} />
          <NextButton {clicker} />
        </span>
      {/if}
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

  .onward {
    margin-inline-start: auto;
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
