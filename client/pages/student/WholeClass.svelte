<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { RoomCode } from '#src/node/vocabulary.ts';
  import { GodView, liveAnimationTime } from '../../session/observer/class-view.svelte.ts';
  import { StageState } from '../../views/stage/stage-state.svelte.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import Button from '../../ui/Button.svelte';
  import { setHidden } from '../../views/hidden-words.ts';

  interface Props {
    code: RoomCode;
    name: string;
    onclose: () => void;
  }
  const props: Props = $props();
  const view = untrack(() => new GodView(props.code, props.name));
  const pageState = new StageState();
  const { phase } = $derived(view.snapshot);
  setHidden(() => view.snapshot.hidden);

  onMount(() => {
    view.start();
    return () => view.stop();
  });
</script>

{#if phase.at === 'refused' || phase.at === 'out'}
  <div class="said">
    <p>{phase.message}</p>
    <p class="beside">
      {#if phase.at === 'refused'}<Button onclick={() => view.retry()}>Try again</Button>{/if}
      <Button onclick={() => props.onclose()}>Back to what I know</Button>
    </p>
  </div>
{:else if phase.at === 'entering'}
  <p class="dim">Asking all nodes what they see…</p>
{:else}
  <div class="above">
    <Stage
      label="The room from above"
      classSnapshot={view.snapshot}
      motion={liveAnimationTime}
      lesson={null}
      {pageState}
    />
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
