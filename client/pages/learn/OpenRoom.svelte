<script lang="ts">
  import type { Plan } from '#src/lesson/plan/plan.ts';
  import { lobby } from '../../session/connection/lobby.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';

  /**
   * Creates a room for somebody who takes the course alone, and then starts the lesson plan at its entry `itemIndex`.
   * The simulated class's modules only load after that, so that the course map loads fast.
   */
  const { plan, itemIndex }: { plan: Plan; itemIndex: number } = $props();
  const loadClass = () => import('./OwnClass.svelte');
</script>

{#await lobby.createRoom({ isPersistent: false })}
  <p class="muted" role="status">Your class is on its way…</p>
{:then room}
  <Boundary what="your class">
    {#if room.ok}
      <LazyComponent what="your class" from={loadClass} props={{ plan, itemIndex, room: room.value }} />
    {:else}
      <p class="alarm" role="alert">{room.problem}</p>
    {/if}
  </Boundary>
{/await}

<style>
  p {
    padding: var(--gap-3) var(--gap-5);
  }
</style>
