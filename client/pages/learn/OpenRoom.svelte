<script lang="ts">
  import type { Plan } from '#src/lesson/plan/plan.ts';
  import { lobby } from '../../session/connection/lobby.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';

  /** Creates a room for a learner. The code of the class is only loaded after that, so the course map loads fast. */
  const { plan, step }: { plan: Plan; step: number } = $props();
  const loadClass = () => import('./OwnClass.svelte');
</script>

{#await lobby.createRoom({ isKept: false })}
  <p class="dim" role="status">Your class is on its way…</p>
{:then room}
  <Boundary what="your class">
    {#if room.ok}
      <LazyComponent what="your class" from={loadClass} props={{ plan, step, room: room.value }} />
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
