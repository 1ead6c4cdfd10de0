<script lang="ts">
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import Notice from '../../../views/notices/Notice.svelte';

  /** On a teacher's page that doesn't lead the lesson: says so, and offers to take over. */
  interface Props {
    snapshot: Pick<TeacherSnapshot, 'leadPlace' | 'server'>;
    actions: Pick<TeacherActions, 'takeLead'>;
    /** In a side panel it's always shown. As a notice, it only appears if the leading page is silent. */
    place: 'panel' | 'notices';
  }
  const { snapshot, actions, place }: Props = $props();
  const isOffline = $derived(snapshot.server !== 'connected');
  let problem = $state<string | null>(null);
</script>

{#snippet takeOver()}
  <Button disabled={isOffline} onclick={async () => (problem = await actions.takeLead())}>Lead from here</Button>
  {#if problem}<span class="alarm" role="alert">{problem}</span>{/if}
{/snippet}

{#if place === 'notices' && snapshot.leadPlace === 'silent'}
  <Notice action={takeOver}>
    The page that leads this lesson doesn’t answer. It may be closed or asleep.
    {isOffline ? 'This one can take over once the server is back.' : ''}
  </Notice>
{:else if place === 'panel' && snapshot.leadPlace === 'elsewhere'}
  <section class="stack">
    <p class="muted">
      Another page leads this lesson, and this one sends it your presses. If you take over, simulated students join
      anew, so a running round may start over.
    </p>
    <p>{@render takeOver()}</p>
  </section>
{/if}
