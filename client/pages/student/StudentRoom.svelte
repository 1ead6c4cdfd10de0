<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { SERVICE_TITLES } from '#src/room/protocol-options.ts';

  import WriteLink from './lab/WriteLink.svelte';
  import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
  import { isPhoneOrTablet } from '../../platform/wake-lock.ts';
  import Clocks from './node/Clocks.svelte';
  import NodeDisc from '../../views/marks/NodeDisc.svelte';
  import OtherClocks from './node/OtherClocks.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import Switch from '../../ui/Switch.svelte';
  import PeerList from './links/PeerList.svelte';
  import RoomNotices from '../../views/notices/RoomNotices.svelte';
  import Notice from '../../views/notices/Notice.svelte';
  import { DISK_PROBLEM_TEXTS } from './disk-words.ts';
  import EmptyRoom from './EmptyRoom.svelte';
  import DeviceNotices from './DeviceNotices.svelte';
  import OwnNode from './node/OwnNode.svelte';
  import Broadcasts from './Broadcasts.svelte';
  import { PAGE_PARTS, type StudentPageState } from './student-page-state.svelte.ts';

  /**
   * The layout of a student's page inside a room. It has three parts: the student's own node ('me'), its links ('mesh')
   * and broadcasts ('say'). A fourth part, 'lab', shows whatever the class does together: an activity (a lab or a
   * question), an exercise (such as a puzzle), or free play (such as on the board).
   */
  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    pageState: StudentPageState;
    /** The content of the part 'lab'. While it's shown, it replaces all other parts of the page. */
    lab: Snippet;
    /** Replaces the room's header and notices. */
    header?: Snippet | undefined;
  }
  const { snapshot, actions, pageState, lab, header }: Props = $props();

  const code = $derived(snapshot.room?.code ?? '');
  /** Derived, so that the document's title is only set when it changes, and not with every snapshot. */
  const title = $derived(`${snapshot.self.name} · ${code} · Netsplit`);
  // `godView` is the teacher's permission to see the state of all nodes, as the projector does.
  const showsWholeClass = $derived(pageState.showsWholeClass && snapshot.room?.godView === true);
  /** What changes all the time isn't drawn behind the lab, which needs a slow phone's time for itself. */
  const showsLab = $derived(pageState.part === 'lab');
  const hasCrashed = $derived(snapshot.self.state === 'crashed');
  const hasElection = $derived(snapshot.election !== null);
  /** Loaded with the first election, because most lessons have none. */
  let electionViews = $state.raw<typeof import('./node/election-parts.ts') | null>(null);
  $effect(() => {
    if (hasElection)
      void import('./node/election-parts.ts').then(
        (module) => (electionViews = module),
        () => {},
      );
  });
  /** Null while the class does nothing together. */
  const labPartTitle = $derived.by(() => {
    const { activity, live, exercise, watching: service } = snapshot;
    if (activity) return 'Lab';
    if (live) return 'Live';
    return exercise ? 'Exercise' : service && SERVICE_TITLES[service];
  });
  /** Changes with the activity's phase, the exercise or the service. Each change brings up the part 'lab'. */
  const labPartKey = $derived(
    snapshot.activity
      ? `${snapshot.activity.round} ${snapshot.activity.phase}`
      : (snapshot.exercise?.name ?? labPartTitle),
  );
  /** The last lab that was open, whose code editor stays linked after it has closed. A mere question has no code. */
  let latestLab = $state.raw<{ readonly name: string; readonly title: string } | null>(null);
  $effect(() => {
    if (labPartKey !== null) pageState.part = 'lab';
    else if (untrack(() => latestLab !== null || pageState.part === 'lab')) pageState.part = 'me';
    const activity = untrack(() => snapshot.activity);
    if (activity?.isLab && !activity.classRound) latestLab = activity;
  });
  /** Whether the node has no open link ('isolated'), although not all its links were cut on purpose. */
  const reachesNobody = $derived(
    snapshot.self.state === 'isolated' && snapshot.peers.some(({ link }) => link !== 'cut'),
  );
  const parts = $derived(
    labPartTitle === null ? PAGE_PARTS : [...PAGE_PARTS, { part: 'lab', label: labPartTitle } as const],
  );
  /** Whether a link that should be open isn't. In a large class's partial mesh, most are closed on purpose. */
  const linksMissing = $derived(
    snapshot.peers.some(({ link }) => link !== 'open' && (link !== 'closed' || !snapshot.isPartial)),
  );
</script>

<svelte:head><title>{title}</title></svelte:head>

{#snippet roleBadge(radius: number)}
  {#if electionViews}<electionViews.RoleBadge {snapshot} node={snapshot.self} {radius} />{/if}
{/snippet}

<div class="page">
  {#if header}{@render header()}{:else}
    <PageHeader {code} subtitle={snapshot.room?.name ?? ''} onhelp={() => (pageState.helpOpen = true)}>
      <div class="wide">
        {#if labPartTitle !== null}
          <Button onclick={() => pageState.toggleLab()}>
            {showsLab ? 'Back to my node' : labPartTitle}
          </Button>
        {/if}
      </div>
    </PageHeader>
    <div class="notices">
      <Boundary what="the notices">
        <RoomNotices {snapshot} links={snapshot.peers} {linksMissing} />
        <DeviceNotices {reachesNobody} />
        {#if snapshot.diskProblem !== null}<Notice>{DISK_PROBLEM_TEXTS[snapshot.diskProblem]}</Notice>{/if}
      </Boundary>
    </div>
  {/if}
  <main data-part={pageState.part}>
    {#if showsLab}<div class="lab part">
        <Boundary what="what the class does">{@render lab()}</Boundary>
      </div>{/if}
    <div class="me part">
      <Boundary what="your node">
        <OwnNode {snapshot} {actions} {pageState} badge={roleBadge} />
      </Boundary>
      {#if !header && isPhoneOrTablet()}
        <div class="screen">
          <LazyComponent what="the screen’s switch" from={() => import('./KeepScreenOn.svelte')} props={{}} />
        </div>
      {/if}
      <Boundary what="the election">
        {#if electionViews}<electionViews.Leader {snapshot} />{/if}
      </Boundary>
      {#if latestLab && snapshot.activity === null}
        <section aria-labelledby="latest">
          <h2 id="latest">{latestLab.title}</h2>
          <WriteLink lab={latestLab.name} server={snapshot.server} />
        </section>
      {/if}
      <section aria-labelledby="clocks">
        <h2 id="clocks">My wall clock</h2>
        {#if !showsLab}<Boundary what="the clocks">
            <Clocks clocks={snapshot.clocks} />
            {#if snapshot.otherClocks.length > 0}<OtherClocks clocks={snapshot.otherClocks} />{/if}
          </Boundary>{/if}
      </section>
      <section aria-labelledby="peers" class="peers">
        <h2 id="peers">Who I believe is there</h2>
        {#if hasCrashed}
          <p class="muted">I know of nobody any more.</p>
        {:else if snapshot.peers.length === 0}
          <p class="muted wide">Nobody yet.</p>
          <div class="narrow"><EmptyRoom {code} /></div>
        {:else if !showsLab}
          <Boundary what="your classmates">
            <PeerList peers={snapshot.peers} partial={snapshot.isPartial} />
          </Boundary>
        {/if}
      </section>
    </div>
    <section class="mesh part" aria-labelledby="mesh">
      <header class="flex-row wrap">
        <h2 id="mesh">{showsWholeClass ? 'The room from above' : 'The mesh as I know it'}</h2>
        {#if snapshot.room?.godView}
          <Switch
            on={pageState.showsWholeClass}
            label="See everything"
            onchange={(on) => (pageState.showsWholeClass = on)}
          />
        {/if}
      </header>
      {#if showsWholeClass && snapshot.room}
        <LazyComponent
          what="the view from above"
          from={() => import('./WholeClass.svelte')}
          props={{
            code: snapshot.room.code,
            name: snapshot.self.name,
            onclose: () => (pageState.showsWholeClass = false),
          }}
        />
      {:else if hasCrashed}
        <div class="lone">
          <NodeDisc look="crashed" face={snapshot.self.face} size={96} />
          <p class="muted">
            My links are closed and nobody was told. The others find out by themselves, each in its own time.
          </p>
        </div>
      {:else if snapshot.peers.length === 0}
        <div class="lone">
          <NodeDisc look={snapshot.self.state} face={snapshot.self.face} size={96} />
          <EmptyRoom {code} />
        </div>
      {:else if !showsLab}
        <LazyComponent what="my links" from={() => import('./links/OwnLinks.svelte')} props={{ snapshot, actions }} />
      {/if}
    </section>
    <div class="say part"><Boundary what="the messages"><Broadcasts {snapshot} {pageState} /></Boundary></div>
  </main>
  <nav aria-label="Parts of this page">
    {#each parts as { part, label } (part)}
      <button
        type="button"
        aria-current={pageState.part === part ? 'true' : undefined}
        onclick={() => (pageState.part = part)}>{label}</button
      >
    {/each}
  </nav>
</div>

<style>
  .page {
    height: var(--page-height, 100dvh);
    display: grid;
    grid-template: auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
  }

  main {
    grid-row: 3;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }

  .part {
    /* A change in one part causes no layout or painting in the others. */
    contain: layout paint style;
    position: relative;
    min-width: 0;
    min-height: 0;
    overflow: hidden auto;
  }

  .page :global(section) {
    padding: var(--gap-4) var(--gap-5);
  }

  .me :global(section:not(:last-child)) {
    border-bottom: 1px solid var(--border-subtle);
  }

  /* Reserves space for the switch while it loads, so that nothing moves under a finger. */
  .screen {
    min-height: calc(var(--touch-target-size) + 4.25rem);
    display: grid;
    align-content: center;
    border-bottom: 1px solid var(--border-subtle);
  }

  .screen > :global(section) {
    padding-block: 0 var(--gap-2);
  }

  .me h2 {
    margin-bottom: var(--gap-2);
  }

  .mesh header {
    justify-content: space-between;
  }

  .mesh {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    gap: var(--gap-2);
  }

  .lab {
    grid-area: 1 / 1 / -1 / -1;
  }

  /* Hidden parts keep their layout, so that a tap shows them quickly, even on an old phone. */
  [data-part='lab'] > .part:not(.lab) {
    grid-area: 1 / 1;
    visibility: hidden;
    content-visibility: hidden;
    /* Before iOS 18, the hidden parts would otherwise take height from the lab. */
    contain: strict;
  }

  .lone {
    place-self: center;
    display: grid;
    gap: var(--gap-5);
    max-width: 24rem;
  }

  nav {
    grid-row: 4;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    border-top: 1px solid var(--border-subtle);
    padding-bottom: env(safe-area-inset-bottom);
  }

  nav button {
    min-height: 52px;
    color: var(--text-muted);
  }

  nav button:focus-visible {
    outline-offset: -4px;
  }

  nav [aria-current] {
    color: var(--text);
    font-weight: 700;
    box-shadow: inset 0 2px var(--text);
  }

  @media (max-width: 899px) {
    .wide {
      display: none;
    }

    .part {
      grid-area: 1 / 1;
    }

    [data-part='me'] > .part:not(.me),
    [data-part='mesh'] > .part:not(.mesh),
    [data-part='say'] > .part:not(.say) {
      visibility: hidden;
      content-visibility: hidden;
    }
  }

  @media (min-width: 900px) {
    .narrow,
    nav {
      display: none;
    }

    main {
      grid-template: minmax(0, 1fr) minmax(220px, 40%) / 380px minmax(0, 1fr);
    }

    .me {
      grid-row: 1 / 3;
      border-inline-end: 1px solid var(--border-subtle);
    }

    .say {
      border-top: 1px solid var(--border-subtle);
    }
  }

  @media (min-width: 1280px) {
    main {
      grid-template: minmax(0, 1fr) / 400px minmax(0, 1fr) 340px;
    }

    .me {
      grid-row: auto;
    }

    .say {
      border-top: 0;
      border-inline-start: 1px solid var(--border-subtle);
    }
  }

  @media (min-width: 1800px) {
    main {
      grid-template-columns: 460px minmax(0, 1fr) 420px;
    }
  }
</style>
