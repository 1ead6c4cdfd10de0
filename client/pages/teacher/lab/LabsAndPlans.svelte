<script lang="ts">
  import type { LabPage } from '#src/course/handbook/page.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Choice from '../../../ui/Choice.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import LabGallery from '../../../views/handbook/LabGallery.svelte';
  import { loadPlanPanel } from '../view-downloads.ts';

  /** The dialog in which a teacher chooses a lab, as in the handbook, or a plan. */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    onclose: () => void;
  }
  const { snapshot, actions, onclose }: Props = $props();

  const PARTS = [
    { value: 'labs', name: 'Labs' },
    { value: 'plans', name: 'Plans' },
  ] as const;
  let part = $state<'labs' | 'plans'>('labs');
  let query = $state('');

  /** Without the server, the labs go without their pictures. */
  let pages = $state.raw<ReadonlyMap<string, LabPage> | null>(null);
  import('#src/course/handbook/page.ts')
    .then(({ loadAllPages }) => loadAllPages())
    .then(
      (loaded) => (pages = loaded),
      () => {},
    );

  // A plan that has just been chosen has a slide and a bar of its own.
  let hadPlan = true;
  $effect(() => {
    if (snapshot.plan && !hadPlan) onclose();
    hadPlan = snapshot.plan !== null;
  });

  /** The lesson's bar says how the download goes. */
  function open(lab: string): void {
    void actions.press({ do: 'open', item: { lab } });
    onclose();
  }
</script>

<Dialog title="All labs and plans" fullScreen {onclose}>
  <Choice label="What to choose" options={PARTS} chosen={part} onchoose={(chosen) => (part = chosen)} />
  <div class="stack">
    {#if part === 'plans'}
      <LazyComponent
        what="the plans"
        from={loadPlanPanel}
        props={{ view: snapshot.plan, controls: snapshot.controls, actions }}
      />
    {:else}
      {#if snapshot.server !== 'connected'}<p data-testid="labs-need-server" class="muted">
          Labs are loaded from the server, so until it’s back you can only open those that are here already: your
          plan’s, and those that you have played.
        </p>{/if}
      <LabGallery {pages} bind:query playedNames={snapshot.rounds.map(({ name }) => name)} onchoose={open} />
    {/if}
  </div>
</Dialog>

<style>
  .stack {
    flex: none;
    padding-block: var(--gap-4);
  }

  .stack > :global(section) {
    margin-bottom: var(--gap-5);
  }
</style>
