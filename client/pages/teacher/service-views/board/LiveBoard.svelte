<script lang="ts">
  import { EXAMPLE_GROUPS } from '#src/protocols/merge/comparison/examples.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import { BOARD_CRDTS, type SomeOptions } from '#src/room/protocol-options.ts';
  import ClassBoard from '../../../../views/board/ClassBoard.svelte';
  import { simulatedEdits, simulatedPair } from '../../../../session/teacher/simulated-edits.ts';
  import ProjectedExample from '../../../../views/playground/ProjectedExample.svelte';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import Button from '../../../../ui/Button.svelte';
  import ConfirmButton from '../../../../ui/ConfirmButton.svelte';
  import { PRESETS } from '../../network/presets.ts';
  import UnplugSwitch from '../../network/UnplugSwitch.svelte';
  import MoveButton from '../../presenting/MoveButton.svelte';
  import OnPhones from '../OnPhones.svelte';
  import { activeSimulatedStudents, type TeacherControls } from '../service-view.ts';
  import Erasures from './Erasures.svelte';

  /**
   * The board, a text that the whole class edits, on the projector, with the teacher's buttons to split and heal the
   * class. Raising `boardEdition` wipes the board.
   */
  interface Props {
    classSnapshot: ClassSnapshot;
    teacher: TeacherControls;
  }
  const { classSnapshot, teacher }: Props = $props();
  const { snapshot, actions, pageState } = $derived(teacher);
  const { networkTools } = $derived(pageState);
  const { boardEdition, boardCrdt } = $derived(snapshot.roomState.choices);
  const offline = $derived(snapshot.server !== 'connected');
  const isInLab = $derived(snapshot.roomState.lesson.activity?.kind === 'lab');
  const cannotSplit = $derived(offline || snapshot.nodes.length < 2);
  const simulatedNodes = $derived(activeSimulatedStudents(snapshot));
  let nextBoardCrdt = $derived(boardCrdt);
  let simulateClickCount = 0;
  /** The name of the prepared example of a merge that is shown instead of the class's board. Empty for none. */
  let exampleName = $state('');

  async function setOptions(choices: SomeOptions): Promise<void> {
    networkTools.problem = await actions.change({ do: 'choose', choices });
  }

  /**
   * Makes two simulated students of one team each add a sentence to their text (`key`). They're from opposite ends of
   * the team, so a split into halves is likely to separate them. Each further click takes the next pair.
   */
  function simulateEdits(): void {
    const orders = simulatedPair(simulatedNodes, snapshot.nodes, simulateClickCount).map(
      ({ id, key }, index) =>
        ({ do: 'act', act: { do: 'edit', id, actions: simulatedEdits(2 * simulateClickCount + index, key) } }) as const,
    );
    simulateClickCount += 1;
    void networkTools.sendAndReport(orders);
  }

  const emptyHint = $derived(
    snapshot.service === 'board' || isInLab
      ? 'Write something on your phones. Then split the class, go on writing on both sides, and heal it.'
      : 'Put it on the phones, and everybody can write.',
  );
</script>

<div class="stage">
  <div class="flex-row wrap" role="toolbar" aria-label="Tools for the board">
    {#if exampleName !== ''}
      <Button onclick={() => (exampleName = '')}>Back to the class’s board</Button>
    {:else}
      <Button
        disabled={cannotSplit}
        onclick={() => networkTools.applyPreset(PRESETS.find(({ id }) => id === 'clean-cut')!)}>Split in two</Button
      >
      <Button disabled={cannotSplit} title="Draw a wall (W)" onclick={() => pageState.pickTool('wall')}
        >Draw a wall</Button
      >
      <Button
        disabled={offline}
        title="Heal all links, and undo what students broke (H)"
        onclick={() => void networkTools.heal()}>Heal</Button
      >
      <!-- Simulated students that are `alive` write by themselves. -->
      {#if simulatedNodes.length > 0 && !snapshot.simulatedSettings.alive}<Button onclick={simulateEdits}
          >Let simulated students write</Button
        >{/if}
      {#if !isInLab}
        <ConfirmButton
          label="New board"
          question="This wipes the board on every phone."
          confirm="Wipe it"
          disabled={offline}
          onconfirm={() => void setOptions({ boardEdition: boardEdition + 1, boardCrdt: nextBoardCrdt })}
        >
          <select aria-label="The CRDT that phones write in" bind:value={nextBoardCrdt}>
            {#each BOARD_CRDTS as name (name)}<option value={name}>{ENGINE_WORDS[name].name}</option>{/each}
          </select>
        </ConfirmButton>
      {/if}
      <MoveButton
        kind="class labs"
        look="normal"
        controls={snapshot.controls}
        onpress={(kind) => actions.press(kind)}
      />
      <OnPhones name="board" {teacher} />
      <UnplugSwitch {snapshot} {actions} />
    {/if}
    <select aria-label="Classic examples" bind:value={exampleName}>
      <option value="">Classic examples…</option>
      {#each EXAMPLE_GROUPS as { title, examples } (title)}
        <optgroup label={title}>
          {#each examples as { name, title } (name)}<option value={name}>{title}</option>{/each}
        </optgroup>
      {/each}
    </select>
  </div>
  {#if networkTools.problem}<p class="alarm" role="alert">{networkTools.problem}</p>{/if}
  {#if exampleName === ''}
    {#if !isInLab}<Erasures {classSnapshot} {teacher} />{/if}
    <ClassBoard {classSnapshot} edition={boardEdition} crdt={isInLab ? 'crdt' : boardCrdt} {emptyHint} />
  {:else}
    <ProjectedExample name={exampleName} onnext={(next) => (exampleName = next)} />
  {/if}
</div>

<style>
  select {
    min-height: max(30px, var(--min-control-size));
    max-width: 12rem;
    align-self: stretch;
    padding-inline: var(--gap-2);
    font: inherit;
  }

  .stage {
    display: flex;
    flex-direction: column;
    gap: var(--gap-3);
    min-height: 100%;
    padding: var(--gap-3) clamp(var(--gap-4), 2.5 * var(--vw), 40px) var(--gap-4);
  }
</style>
