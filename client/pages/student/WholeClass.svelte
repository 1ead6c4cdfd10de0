<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { RoomCode } from '#src/node/vocabulary.ts';
  import { WholeClassView } from '../../session/observer/class-view.svelte.ts';
  import { StageState } from '../../views/stage/stage-state.svelte.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import Button from '../../ui/Button.svelte';
  import { setHidden } from '../../views/hidden-words.ts';

  /**
   * Shows a student the state of all nodes, as the projector does, if the teacher allows it. For that, the tab joins
   * the room a second time, as an observer: a member that all nodes report to.
   */
  interface Props {
    code: RoomCode;
    /** The student's name, under which the tab also joins as an observer. */
    name: string;
    onclose: () => void;
  }
  const props: Props = $props();
  const classView = untrack(() => new WholeClassView(props.code, props.name));
  const pageState = new StageState();
  const { phase } = $derived(classView.snapshot);
  // Tells the components below which names and words the teacher has hidden.
  setHidden(() => classView.snapshot.hidden);

  onMount(() => {
    classView.start();
    return () => classView.stop();
  });
</script>

<!-- After 'refused', joining may be tried again. 'out' is final, as when the teacher withdraws the permission. -->
{#if phase.status === 'refused' || phase.status === 'out'}
  <div class="said">
    <p>{phase.message}</p>
    <p class="flex-row">
      {#if phase.status === 'refused'}<Button onclick={() => classView.retry()}>Try again</Button>{/if}
      <Button onclick={() => props.onclose()}>Back to what I know</Button>
    </p>
  </div>
{:else if phase.status === 'entering'}
  <p class="muted">Asking all nodes what they see…</p>
{:else}
  <div class="above">
    <Stage label="The room from above" classSnapshot={classView.snapshot} activity={null} {pageState} />
  </div>
{/if}

<style>
  .above {
    display: grid;
    min-height: 0;
    margin-inline: calc(-1 * var(--gap-5));
  }

  .said {
    display: grid;
    place-content: center;
    gap: var(--gap-4);
  }
</style>
