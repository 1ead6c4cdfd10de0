<script lang="ts">
  import type { LiveChange } from '#src/lesson/lead/press.ts';
  import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import { enginesOf, HOP_TIMES_MS, type LiveSettings, SHARED } from '#src/room/live/live-class.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import PresetMenu from '../network/PresetMenu.svelte';
  import UnplugSwitch from '../network/UnplugSwitch.svelte';
  import StudentRaftChooser from '../room/StudentRaftChooser.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

  /** The teacher's tools in the live class. Plugs and walls need no button, because the picture takes those. */
  interface Props {
    view: LiveView;
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState | undefined;
    /** What a click on a link does. */
    fault: 'cuts' | 'slow';
    onchange: (change: LiveChange) => void;
  }
  let { view, snapshot, actions, pageState, fault = $bindable(), onchange }: Props = $props();
  const { activity, panel } = $derived(view);
  const offline = $derived(snapshot.server !== 'connected');
  const { shares, paused } = $derived(activity);
  const set = (settings: LiveSettings) => onchange({ do: 'set', settings });
  let nextShares = $derived(shares);

  const hopTimesMs = $derived([...new Set([...HOP_TIMES_MS, activity.hopMs])].sort((a, b) => a - b));
</script>

<div class={['flex-row wrap', { spread: !pageState?.isLookingCloser }]} role="group" aria-label="The network">
  <Button title="Or draw a wall across the links" onclick={() => onchange({ do: 'split' })}>Split</Button>
  <Button title="Also undoes what students have broken (H)" onclick={() => onchange({ do: 'heal' })}>Heal</Button>
  <Button
    title="Stop all hands: phones say ‘Look at the projector’, and the nodes run on (S)"
    aria-pressed={paused}
    onclick={() => set({ paused: !paused })}
  >
    Stop
  </Button>
  {#if pageState}
    <Button
      title="One node or link: its faults, beliefs and messages (V)"
      aria-pressed={pageState.isLookingCloser}
      onclick={() => pageState.toggleLookingCloser()}
    >
      Look closer
    </Button>
  {/if}
  {#if pageState?.isLookingCloser}
    <PresetMenu networkTools={pageState.networkTools} {offline} hasWalls={false} />
  {:else}
    {#if activity.lens === 'merge' && shares === 'list'}
      <select
        aria-label="The round"
        title="In round 2, students may also move things to the front"
        bind:value={() => activity.mayMove, (mayMove) => set({ mayMove })}
      >
        <option value={false}>Round 1</option>
        <option value={true}>Round 2</option>
      </select>
      <select aria-label="Why?" bind:value={() => activity.why, (why) => set({ why, paused: paused || why !== null })}>
        <option value={null}>{activity.why === null ? 'Why?' : 'The lists'}</option>
        {#each enginesOf(activity) as engine (engine)}<option value={engine}>{ENGINE_WORDS[engine].name}</option>{/each}
      </select>
    {:else if panel?.kind !== 'texts'}
      <div class="flex-row">
        <span class="muted">Click a link to</span>
        <Button aria-pressed={fault === 'cuts'} onclick={() => (fault = 'cuts')}>Cut</Button>
        <Button aria-pressed={fault === 'slow'} onclick={() => (fault = 'slow')}>Slow</Button>
      </div>
    {/if}
    <label class="flex-row">
      A hop takes
      <select bind:value={() => activity.hopMs, (hopMs) => set({ hopMs })}>
        {#each hopTimesMs as ms (ms)}<option value={ms}>{ms === 0 ? 'no delay' : `${ms / 1_000} s`}</option>{/each}
      </select>
    </label>
    <UnplugSwitch {snapshot} {actions} />
    {#if activity.lens === 'leader'}
      <ConfirmButton
        label="Start afresh"
        question=""
        confirm="Forget all terms"
        onconfirm={() => onchange({ do: 'new election' })}
      >
        {#if pageState}<StudentRaftChooser raft={snapshot.roomState.choices.raft} {actions} {offline} />{/if}
      </ConfirmButton>
    {:else}
      <ConfirmButton
        label="New list or text"
        question=""
        confirm="Begin it"
        onconfirm={() => set({ shares: nextShares })}
      >
        <select aria-label="What the class shares" bind:value={nextShares}>
          {#each SHARED as name (name)}<option value={name}>An empty {name}</option>{/each}
        </select>
      </ConfirmButton>
    {/if}
  {/if}
</div>
{#if pageState?.networkTools.problem}<p class="alarm" role="alert">{pageState.networkTools.problem}</p>{/if}

<style>
  .spread {
    justify-content: space-between;
  }

  select {
    min-height: max(36px, var(--min-control-size));
    font: inherit;
  }

  /* The question takes the button's place, and mustn't push the picture up. */
  div :global(.confirm) {
    padding-block: 0;
  }

  div :global(.confirm > p:first-child) {
    display: none;
  }
</style>
