<script lang="ts">
  import { counted } from '#src/lesson/lab-kit/wording.ts';
  import type { LiveChange } from '#src/lesson/lead/press.ts';
  import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { shownName } from '#src/room/hidden.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import { raftAuthorOf } from '../room/raft-author.ts';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import Invitation from './Invitation.svelte';
  import LiveSlide from './LiveSlide.svelte';
  import LiveTools from './LiveTools.svelte';

  /** The live class with the teacher's tools. */
  interface Props {
    view: LiveView;
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    nameOf: (id: NodeId) => string | undefined;
    areToolsFadedOut: boolean;
    /** Only the teacher's page can look closer, and restore an erased text. */
    page?: { readonly pageState: TeacherPageState; readonly classSnapshot: ClassSnapshot };
  }
  const { view, snapshot, actions, nameOf, areToolsFadedOut, page }: Props = $props();
  const { activity } = $derived(view);
  const { nodes, roomState } = $derived(snapshot);
  const pageState = $derived(page?.pageState);
  let fault = $state<'cuts' | 'slow'>('cuts');
  const onchange = (change: LiveChange) => void actions.press({ do: 'change live class', change });
  /** Under ‘Merge’, the list's menus take the place of that choice. */
  const isList = $derived(activity.lens === 'merge' && activity.shares === 'list');
  const controls = $derived({
    fault: isList ? ('cuts' as const) : fault,
    onchange,
    selection: pageState?.isLookingCloser ? pageState.selection : null,
  });

  const note = $derived.by(() => {
    const { hidden, raft } = roomState.choices;
    const pull = roomState.pulls.findLast(({ id }) => nodes.some((node) => node.id === id && !node.plugged));
    if (pull) return `${shownName(hidden, pull.by, pull.byName)} unplugged ${nameOf(pull.id)}.`;
    if (raft === null || activity.lens !== 'leader') return '';
    const stoppedCount = [...view.standings.values()].filter((standing) => standing?.problem).length;
    const whose = `${raftAuthorOf(hidden, raft)}’s Raft`;
    return stoppedCount > 0 ? `${whose} has stopped on ${counted(stoppedCount, 'node')}.` : `The class runs ${whose}.`;
  });
</script>

<LiveSlide {view} {nodes} faults={roomState} {nameOf} {note} {controls} {areToolsFadedOut}>
  {#snippet alert()}
    {#if activity.studentsUntil !== undefined && !activity.paused}<Invitation endsAt={activity.studentsUntil} />{/if}
    {#if page && activity.shares === 'text'}
      <LazyComponent
        what="the notices of erasures"
        from={() => import('./text/Erasures.svelte')}
        props={{ ...page, snapshot, actions }}
      />
    {/if}
  {/snippet}
  {#snippet tools()}
    <LiveTools {view} {snapshot} {actions} {pageState} bind:fault {onchange} />
  {/snippet}
</LiveSlide>
