<script lang="ts">
  import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import Button from '../../../ui/Button.svelte';
  import EditableText from '../../../ui/EditableText.svelte';
  import NodeDisc from '../../../views/marks/NodeDisc.svelte';
  import { ownStatus } from './about-me.ts';
  import Plug from './Plug.svelte';
  import type { StudentPageState } from '../student-page-state.svelte.ts';

  /**
   * The student's own node: its symbol, its name and status, and the switch that unplugs it from the network. After a
   * crash, there are buttons to restart it instead.
   */
  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    pageState: StudentPageState;
  }
  const { snapshot, actions, pageState }: Props = $props();
  const status = $derived(ownStatus(snapshot));
  let renameProblem = $state<string | null>(null);
  /** Whether the teacher has injected faults into this node or its links. Their list only loads if so. */
  const hasTeacherChanges = $derived(
    Object.values(snapshot.imposedFaults).some(Boolean) || snapshot.peers.some(({ cutBy }) => cutBy === 'teacher'),
  );
</script>

<section aria-label="My node">
  <div class="me">
    <NodeDisc look={snapshot.self.state} face={snapshot.self.face} size={76} />
    <div>
      <h2>
        <EditableText
          value={snapshot.self.name}
          label="my name"
          maxLength={MAX_NAME_LENGTH}
          onsave={(name) => (renameProblem = actions.rename(name))}
        />
      </h2>
      <div role="alert">
        {#if renameProblem}<p class="alarm small">{renameProblem}</p>{/if}
      </div>
      <p class="muted" role="status">
        {status.plain}
        {#if status.alarm}<span class="alarm">{status.alarm}</span>{/if}
      </p>
    </div>
  </div>
  {#if snapshot.self.state === 'crashed'}
    <div class="restart flex-row wrap">
      <Button look="main" onclick={() => actions.restart(/* keepDisk */ true)}>Restart</Button>
      {#if snapshot.diskProblem === null}
        <Button onclick={() => actions.restart(/* keepDisk */ false)}>Restart with an empty disk</Button>
      {/if}
    </div>
  {:else if pageState.offersPlug}
    <!-- If the teacher or a classmate has pulled the plug, it's held: the student can't put it back. -->
    <Plug
      plugged={pageState.plugged}
      isHeld={snapshot.imposedFaults.unplugged}
      pulledBy={snapshot.imposedFaults.unpluggedBy}
      onclick={() => pageState.togglePlug()}
    />
  {/if}
  {#if hasTeacherChanges}
    <LazyComponent what="your teacher’s changes" from={() => import('./TeacherChanges.svelte')} props={{ snapshot }} />
  {/if}
</section>

<style>
  .me {
    display: grid;
    grid-template-columns: 76px minmax(0, 1fr);
    gap: var(--gap-4);
    align-items: center;
    margin-block: 14px 18px;
  }

  h2 {
    color: var(--text);
    font-weight: 700;
    font-size: var(--size-title);
    letter-spacing: -0.02em;
    line-height: 1.1;
  }

  /* Students see their own name in full, however long it is. */
  h2 :global(.truncate) {
    overflow: visible;
    overflow-wrap: anywhere;
    white-space: normal;
  }

  .restart {
    align-content: center;
    min-height: 72px;
  }

  .alarm {
    display: block;
  }
</style>
