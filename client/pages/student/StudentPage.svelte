<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isOneNode } from '../../platform/identity/phone-storage.ts';
  import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import PhaseNotice from '../../views/notices/PhaseNotice.svelte';
  import { StudentPageState } from './student-page-state.svelte.ts';
  import StudentRoom from './StudentRoom.svelte';

  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    lab: Snippet;
    header?: Snippet | undefined;
  }
  const props: Props = $props();
  const { snapshot, actions } = $derived(props);
  const pageState = new StudentPageState(
    () => props.actions,
    () => props.snapshot,
  );
  const superseded = $derived(snapshot.phase.at === 'out' && snapshot.phase.code === 'superseded');

  const KEYS = [
    { key: 'P', does: 'pull the plug, or put it back' },
    { key: 'L', does: 'what the class does together, and back to your node' },
    { key: '?', does: 'this help' },
    { key: 'Esc', does: 'close it, or leave a field as it was' },
  ];
  const LOOKS = ['joined', 'joining', 'suspected', 'dead', 'isolated', 'unplugged', 'paused', 'crashed'] as const;
</script>

<svelte:window onkeydown={(event) => pageState.onKeydown(event)} />

{#snippet anew()}
  <Button look="main" onclick={() => actions.startAnew()}
    >{isOneNode() ? 'Continue here' : 'Start as a new node'}</Button
  >
{/snippet}

{#if snapshot.phase.at === 'inside'}
  <StudentRoom {snapshot} {actions} {pageState} lab={props.lab} header={props.header} />
  {#if pageState.helpOpen}
    <LazyComponent
      what="the help"
      from={() => import('../../views/page/Help.svelte')}
      props={{
        keys: KEYS,
        looks: LOOKS,
        intro:
          'This tab is a node. It talks straight to the other tabs of your class, and shows what it knows of them: not the truth, only what has reached it.',
        onclose: () => (pageState.helpOpen = false),
      }}
    />
  {/if}
{:else}
  <PhaseNotice
    phase={snapshot.phase}
    server={snapshot.server}
    code={snapshot.room?.code ?? ''}
    onretry={() => actions.retry()}
    instead={superseded ? anew : undefined}
  />
{/if}
