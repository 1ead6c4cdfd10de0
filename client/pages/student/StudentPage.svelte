<script lang="ts">
  import type { Snippet } from 'svelte';
  import { tabsShareOneNode } from '../../platform/identity/phone-storage.ts';
  import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import PhaseNotice from '../../views/notices/PhaseNotice.svelte';
  import { StudentPageState } from './student-page-state.svelte.ts';
  import StudentRoom from './StudentRoom.svelte';

  /** Draws one snapshot of a student's node: the room and its help, or else why the tab isn't in the room. */
  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** The view of what the class does together: a lab, the live class or an exercise. */
    lab: Snippet;
    /** Replaces the room's header. */
    header?: Snippet | undefined;
  }
  const props: Props = $props();
  const { snapshot, actions } = $derived(props);
  const pageState = new StudentPageState(
    () => props.actions,
    () => props.snapshot,
  );
  /** Whether this tab is out of the room because another tab has taken over its node. */
  const isSuperseded = $derived(snapshot.phase.status === 'out' && snapshot.phase.code === 'superseded');
</script>

<svelte:window onkeydown={(event) => pageState.onKeydown(event)} />

{#snippet startAnewButton()}
  <Button look="main" onclick={() => actions.startAnew()}>
    {tabsShareOneNode() ? 'Continue here' : 'Start as a new node'}
  </Button>
{/snippet}

{#if snapshot.phase.status === 'inside'}
  <StudentRoom {snapshot} {actions} {pageState} lab={props.lab} header={props.header} />
  {#if pageState.helpOpen}
    <LazyComponent
      what="the help"
      from={() => import('./StudentHelp.svelte')}
      props={{ onclose: () => (pageState.helpOpen = false) }}
    />
  {/if}
{:else}
  <PhaseNotice
    phase={snapshot.phase}
    server={snapshot.server}
    code={snapshot.room?.code ?? ''}
    onretry={() => actions.retry()}
    actions={isSuperseded ? startAnewButton : undefined}
  />
{/if}
