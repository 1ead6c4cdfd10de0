<script lang="ts">
  import type { Service } from '#src/room/protocol-options.ts';
  import { serviceOf } from '#src/room/lesson.ts';
  import MoveButton from '../presenting/MoveButton.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { TeacherControls } from './service-view.ts';

  /**
   * A button that opens a service (leader or board) for the class, or takes it away. It's hidden during
   * a lab.
   */
  const { name, teacher }: { name: Service; teacher: TeacherControls } = $props();
  const { snapshot, actions } = $derived(teacher);
  const { activity } = $derived(snapshot.roomState.lesson);
</script>

{#if serviceOf(activity) === name}
  <MoveButton kind="close" controls={snapshot.controls} onpress={(kind) => actions.press(kind)} />
{:else if activity?.kind !== 'lab'}
  <Button look="main" onclick={() => void actions.press({ do: 'open free play', service: name })}
    >Put it on the phones</Button
  >
{/if}
