<script lang="ts">
  import { untrack } from 'svelte';
  import { site } from '../../route.ts';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../session/teacher/teacher-snapshot.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import Help from '../../views/page/Help.svelte';
  import FullPageNotice from '../../views/page/FullPageNotice.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import Notice from '../../views/notices/Notice.svelte';
  import PhaseNotice from '../../views/notices/PhaseNotice.svelte';
  import RoomNotices from '../../views/notices/RoomNotices.svelte';
  import { SPACE_TIME_KEYS } from '../../views/spacetime/keys.ts';
  import { setHidden } from '../../views/hidden-words.ts';
  import WordsMenu from './hiding/WordsMenu.svelte';
  import ClassPanel from './room/ClassPanel.svelte';
  import StartPage from './room/StartPage.svelte';
  import LabPanel from './lab/LabPanel.svelte';
  import LessonBar from './presenting/LessonBar.svelte';
  import LeadNotice from './presenting/LeadNotice.svelte';
  import PhoneRemote from './presenting/PhoneRemote.svelte';
  import SecondWindowButton from './presenting/SecondWindowButton.svelte';
  import { SECOND_WINDOW_QUERY } from './presenting/presenter.svelte.ts';
  import RoundStatus from './lab/RoundStatus.svelte';
  import HowToJoin from './room/HowToJoin.svelte';
  import PlanSlide from './plan/PlanSlide.svelte';
  import LabCover from './lab/LabCover.svelte';
  import { lessonSaver } from './saved-lesson/lesson-saver.svelte.ts';
  import SelectionPanel from './network/SelectionPanel.svelte';
  import Stage from '../../views/stage/Stage.svelte';
  import { TeacherPageState } from './teacher-page-state.svelte.ts';
  import ToolBar from './network/ToolBar.svelte';
  import ClassPlayTools from './lab/ClassPlayTools.svelte';
  import { inFocusOf } from './live/in-focus.ts';
  import { loadLiveClass, loadPlanPanel } from './view-downloads.ts';

  /**
   * The teacher's page, which is usually on the projector. Its large area, the stage, has the start page, the live
   * class, a slide (`cover`), or the class's faces behind them. The activity is the open lab or question.
   * Elements with the class `tool` are only for the teacher, and fade out while a lab or a lesson plan is being presented.
   */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    /** What the nodes have reported: their trace, and in `classMoment` their current states and links. */
    classSnapshot: ClassSnapshot;
  }
  const props: Props = $props();
  const { snapshot, actions, classSnapshot } = $derived(props);
  const pageState = new TeacherPageState(
    () => props.actions,
    () => props.snapshot,
  );
  pageState.start();
  const { activity, live, exercise, plan } = $derived(snapshot);
  /** The students' names and words that the teacher has hidden. `setHidden` puts them in Svelte's context. */
  const { hidden } = $derived(snapshot.roomState.choices);
  setHidden(() => hidden);
  const nameOf = (id: NodeId) =>
    snapshot.nodes.find((node) => node.id === id)?.name ?? classSnapshot.formerNameOf?.(id);
  const loadExercise = () => import('../../views/Exercise.svelte');
  const offline = $derived(snapshot.server !== 'connected');
  const hasWrongKey = $derived(snapshot.phase.status === 'refused' && snapshot.phase.code === 'wrong-key');
  const { cover, presenter } = pageState;
  const { isPresenting, areToolsFadedOut, showsStart, isLookingCloser } = $derived(pageState);
  /** Without a lab, the class takes that panel's place. */
  const panel = $derived(pageState.panel === 'lab' && !activity ? 'class' : pageState.panel);
  const isLookingBack = $derived(snapshot.roomState.lesson.back > 0);
  const hasNodes = $derived(snapshot.nodes.length > 0);

  const saveLesson = lessonSaver(() => props);
  /** ‘Next’ on a plan's last screen saves the lesson, in the page that leads. */
  const isSaveDue = $derived(snapshot.leadPlace === 'here' && snapshot.controls?.isSaved);
  $effect(() => {
    if (isSaveDue) untrack(saveLesson);
  });

  /**
   * The address of a second teacher's window. It uses this page's origin, so that the two can talk without the server,
   * while `teachUrl()` may name another origin.
   */
  function secondWindowUrl(): string {
    const url = new URL(site.teacher(snapshot.code, new URL(actions.teachUrl()).hash.slice(1)), location.href);
    url.search = SECOND_WINDOW_QUERY;
    return url.href;
  }

  const PHASE_SUBTITLES = {
    ask: 'what do you expect?',
    answers: 'what you expect',
    play: 'it happens',
    result: 'what happened',
  } as const;
  const KEY_HELP = [
    {
      key: '→ or Page Down',
      action: 'in a lab, a plan or the live class: next; ← or Page Up looks back, and changes nothing',
    },
    { key: 'End', action: 'in a result: skip to the whole picture' },
    { key: 'P', action: 'in a lab or a plan: keep the tools in sight, or let them go again' },
    { key: 'N', action: 'in a lab or a plan: your notes' },
    { key: 'Q', action: 'show the QR code to the class' },
    { key: 'C', action: 'the class and its settings, next to the picture' },
    { key: 'G, K, M, E', action: 'in the live class: the lenses Gossip, Clocks, Merge and Leader' },
    { key: 'S', action: 'in the live class: stop all hands, or let them go on' },
    { key: 'A', action: 'who wrote these words, and hide them; ← and → go to other words' },
    { key: 'V', action: 'look closer at the nodes and their links' },
    { key: 'R', action: 'presets' },
    { key: 'H', action: 'heal all links, and undo what students broke' },
    { key: 'Ctrl+Z', action: 'undo your last change' },
    { key: 'Esc', action: 'select nothing; then give the projector back to the class' },
    ...SPACE_TIME_KEYS.map(({ key, action }) => ({ key, action: `in the picture of time: ${action}` })),
    { key: '?', action: 'this help' },
  ];
  /** The states of a node whose symbols the help's legend explains. */
  const LEGEND_LOOKS = [
    'joined',
    'joining',
    'isolated',
    'unplugged',
    'paused',
    'asleep',
    'crashed',
    'unknown',
  ] as const;

  const isAsideAskedFor = $derived(pageState.panel !== 'lab' || pageState.selection.current.kind !== 'nothing');
  const hasAside = $derived(!showsStart && (activity || isAsideAskedFor || !(exercise ?? live)));

  /** Null leaves the stage to the class's faces. */
  function coverOfStage() {
    if (showsStart) return start;
    if (live) return liveView;
    if (cover.isShown) return slide;
    if (exercise) return exerciseView;
    return hasNodes ? null : howToJoin;
  }

  const hasDiagram = $derived(live ? isLookingCloser : coverOfStage() === null);

  const asleepCount = $derived(snapshot.nodes.filter(({ state }) => state === 'asleep').length);
</script>

<svelte:window
  onkeydown={(event) => pageState.onKeydown(event)}
  onpointermove={(event) => presenter.onPointerMove(event)}
  onpointerdowncapture={(event) => presenter.onPointerDown(event, areToolsFadedOut)}
  onclickcapture={(event) => presenter.onClick(event)}
/>
<svelte:head><title>Teach {snapshot.code} · Netsplit</title></svelte:head>

{#snippet joinAsNodeLink()}
  <a href={site.student(snapshot.code)}>Join this room as a node</a>
{/snippet}

{#snippet start()}
  <Boundary what="the start page"><StartPage {snapshot} {classSnapshot} {actions} {pageState} /></Boundary>
{/snippet}

{#snippet howToJoin()}
  <Boundary what="how to join">
    <section class="slide flex-row"><HowToJoin {snapshot} {actions} {pageState} /></section>
  </Boundary>
{/snippet}

{#snippet slide()}
  {#if activity}
    <Boundary what="the lab">
      <LabCover
        {activity}
        {cover}
        {classSnapshot}
        openVariant={snapshot.roomState.lesson.back > 0
          ? null
          : (settings) => actions.press({ do: 'open', item: { lab: activity.name, settings } })}
      />
    </Boundary>
  {:else}
    <Boundary what="the plan"><PlanSlide {snapshot} {actions} {pageState} /></Boundary>
  {/if}
{/snippet}

{#snippet exerciseView()}
  {#if exercise}<LazyComponent what="this step" from={loadExercise} props={{ exercise }} />{/if}
{/snippet}

{#snippet liveView()}
  {#if live}
    <LazyComponent
      what="the live class"
      from={loadLiveClass}
      props={{ view: live, snapshot, actions, nameOf, areToolsFadedOut, page: { pageState, classSnapshot } }}
    />
  {/if}
{/snippet}

{#snippet toolbar()}
  <ToolBar networkTools={pageState.networkTools} canUndo={snapshot.canUndo} {offline} />
{/snippet}

{#if snapshot.phase.status === 'inside' && snapshot.leadPlace === 'awaited' && !offline}
  <FullPageNotice
    title="Your lesson is back in a few seconds"
    explanation="Another tab or computer was leading it, and may still reconnect. If it doesn’t, this tab takes over. You needn’t do anything."
  />
{:else if snapshot.phase.status === 'inside'}
  <div class={['room-layout', { presenting: isPresenting, 'tools-away': areToolsFadedOut, live }]}>
    <div class="header tool">
      <PageHeader
        code={snapshot.code}
        subtitle={activity && activity.name !== OWN_QUESTION
          ? `${activity.title} · ${PHASE_SUBTITLES[activity.phase]}`
          : (snapshot.room?.name ?? '')}
        onhelp={() => (pageState.helpOpen = true)}
      >
        {#if pageState.isIdle && !showsStart}<Button onclick={() => pageState.showStart()}>
            Back to the start
          </Button>{/if}
        {#if site.hasServer && !presenter.isSecondWindow && !pageState.isIdle && !pageState.isAwaitingTunnel}
          <span class="host muted truncate" title={pageState.joinUrl}>{new URL(pageState.joinUrl).host}</span>
        {/if}
        {#if !showsStart}
          <Button title="How to join (Q)" onclick={() => (pageState.qrDialog = 'plain')}>
            {site.hasServer ? 'Show QR' : 'Join in a second tab'}
          </Button>
        {/if}
        {#if site.hasServer && presenter.isSecondWindow}<PhoneRemote
            {snapshot}
            {actions}
            joinUrl={pageState.joinUrl}
          />{/if}
        {#if asleepCount > 0 && !areToolsFadedOut}<span data-testid="awake-and-asleep" class="sleepers">
            {snapshot.nodes.length - asleepCount} here, {asleepCount} asleep
          </span>{/if}
      </PageHeader>
    </div>
    <div>
      <Boundary what="the notices">
        <RoomNotices {snapshot} links={snapshot.links} isTeacher />
        <LeadNotice place="notices" {snapshot} {actions} />
        {#each snapshot.storageProblems as problem (problem)}<Notice>{problem}</Notice>{/each}
      </Boundary>
    </div>
    <main class="stage-layout">
      <Boundary what="the class">
        <Stage
          label="The nodes, as they report"
          {classSnapshot}
          {activity}
          {pageState}
          {toolbar}
          {hasDiagram}
          inFocus={live && inFocusOf(live.activity, pageState.selection, nameOf)}
          cover={coverOfStage()}
        />
      </Boundary>
      {#if hasAside}
        <aside class="tool">
          {#if pageState.selection.current.kind !== 'nothing'}
            <Boundary what="the selection">
              <SelectionPanel {snapshot} {classSnapshot} {pageState} />
            </Boundary>
          {:else}
            <Choice
              label="Beside the stage"
              options={[
                ...(activity ? [{ value: 'lab', name: 'Lab' } as const] : []),
                { value: 'plan', name: plan ? 'Plan' : 'Plans' },
                { value: 'class', name: `Class (${snapshot.nodes.length})`, title: 'Class (C)' },
              ]}
              chosen={panel}
              onchoose={(chosen) => (pageState.panel = chosen)}
            />
            {#if panel === 'class'}
              <Boundary what="the list of students">
                <ClassPanel {snapshot} {actions} {pageState} {offline} {nameOf} now={classSnapshot.classMoment.at} />
              </Boundary>
              <!-- During a lesson, the bar has this button. -->
              {#if site.hasServer && !presenter.isSecondWindow && !pageState.hasLessonBar}
                <section class="stack">
                  <p class="muted">
                    A second window is for your own screen. It has your notes, and makes your phone a remote control.
                  </p>
                  <p><SecondWindowButton url={secondWindowUrl} look="normal" /></p>
                </section>
              {/if}
            {:else if panel === 'plan'}
              <LazyComponent
                what="the plans"
                from={loadPlanPanel}
                props={{ view: plan, controls: snapshot.controls, actions }}
              />
            {:else if activity}
              <Boundary what="the lab’s controls">
                {#if activity.classRound && activity.phase !== 'result' && !isLookingBack}<ClassPlayTools
                    {activity}
                    {snapshot}
                    {actions}
                    onchoosesides={() => pageState.showNetwork()}
                  />{/if}
                <LabPanel
                  {activity}
                  lesson={{ controls: snapshot.controls, isLookingBack, press: (button) => actions.press(button) }}
                >
                  {#if cover.content}
                    <Button look="plain" onclick={() => cover.setShown(!cover.isShown)}>
                      Show the {cover.isShown ? 'class' : cover.content}
                    </Button>
                  {/if}
                  {#if activity.phase === 'result'}<Button look="plain" onclick={saveLesson}>
                      Save the lesson
                    </Button>{/if}
                </LabPanel>
              </Boundary>
            {/if}
          {/if}
        </aside>
      {/if}
    </main>
    {#if activity}
      <div class="round-status" role="region" aria-label="Progress">
        <Boundary what="how far the lab is">
          {#if !isLookingBack || activity.phase === 'result'}
            <RoundStatus
              {activity}
              isVoteByHand={snapshot.simulatedSettings.handVotes}
              areTeamsShown={cover.isShown && cover.content === 'teams'}
            />
          {/if}
        </Boundary>
        <!-- `unfolding` is set while a result is explained in steps. A detour leaves these steps for another slide. -->
        {#if activity.unfolding}<div class="closer flex-row tool">
            {#if cover.detour === null}
              {#if whyNoWhatIf(activity.name) === undefined}
                <Button onclick={() => cover.openDetour('what if')}>What if …?</Button>
              {/if}
              <Button title="The explanation, sources and other teams" onclick={() => cover.openDetour('details')}>
                Details
              </Button>
            {:else}
              <Button onclick={() => cover.openDetour(null)}>Back to the steps</Button>
            {/if}
          </div>{/if}
      </div>
    {/if}
    {#if pageState.hasLessonBar}
      <Boundary what="the plan">
        <LessonBar {snapshot} {actions} {pageState} secondWindowUrl={site.hasServer ? secondWindowUrl : null} />
      </Boundary>
    {/if}
  </div>
  <p class="visually-hidden" aria-live="polite">{pageState.announcer.sentence}</p>
  <Boundary what="who wrote this">
    <WordsMenu {hidden} {nameOf} {actions} originalWriterOf={(by, words) => pageState.originalWriterOf?.(by, words)} />
  </Boundary>
  {#if pageState.qrDialog}
    <Boundary what="the QR code">
      <Dialog title="Join this room" fullScreen onclose={() => (pageState.qrDialog = null)}>
        <HowToJoin
          {snapshot}
          {actions}
          {pageState}
          hasAdvice={pageState.qrDialog === 'advice'}
          title={pageState.qrDialog === 'new address' ? 'The address has changed. Please scan again.' : undefined}
        />
      </Dialog>
    </Boundary>
  {/if}
  {#if pageState.helpOpen}
    <Help
      keys={KEY_HELP}
      looks={LEGEND_LOOKS}
      intro="Every node reports its own links to this page over a connection that no fault touches. You see what they report, so the two ends of a link may disagree."
      onclose={() => (pageState.helpOpen = false)}
    />
  {/if}
{:else}
  <PhaseNotice
    phase={snapshot.phase}
    server={snapshot.server}
    code={snapshot.code}
    onretry={() => actions.retry()}
    actions={hasWrongKey ? joinAsNodeLink : undefined}
  />
{/if}

<style>
  .round-status {
    position: relative;
    padding-inline: var(--slide-margin);
    font-size: 1.3rem;
  }

  .closer {
    padding-bottom: var(--gap-1);
    font-size: var(--size-text);
  }

  .tools-away .closer {
    position: absolute;
    bottom: 0;
  }

  /* Tools are only made transparent, so the keyboard and screen readers still reach them, which brings them back. */
  .tools-away :global(.tool) {
    opacity: 0;
  }

  /* A tool with the class `gives-way` also gives up its space while it's away. */
  .tools-away :global(.tool.gives-way) {
    position: absolute;
  }

  .tools-away .stage-layout {
    position: relative;
    grid-template-columns: minmax(0, 1fr);
  }

  .tools-away aside {
    position: absolute;
    inset: 0 0 0 auto;
    z-index: 1;
    width: var(--aside-width);
  }

  /* A slide has nothing to press, so it can also take the header's place. */
  .tools-away:has(:global(.slide)) .header {
    position: relative;
    z-index: 2;
    height: 0;
  }

  .tools-away:has(:global(.slide)) aside {
    top: 57px;
  }

  /* The live class's faces are clicked, so they mustn't move when the tools come. Its bar has what the header offers. */
  .live.presenting .header {
    display: none;
  }

  .live.presenting {
    grid-template-rows: auto minmax(0, 1fr);
  }

  .sleepers {
    font-weight: 700;
    white-space: nowrap;
  }

  @media (max-width: 599px) {
    .host {
      display: none;
    }
  }
</style>
