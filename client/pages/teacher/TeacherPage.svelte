<script lang="ts">
  import { site } from '../../route.ts';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../session/teacher/teacher-snapshot.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import Help from '../../views/page/Help.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import Notice from '../../views/notices/Notice.svelte';
  import PhaseNotice from '../../views/notices/PhaseNotice.svelte';
  import RoomNotices from '../../views/notices/RoomNotices.svelte';
  import { SPACE_TIME_KEYS } from '../../views/spacetime/keys.ts';
  import { setHidden } from '../../views/hidden-words.ts';
  import WordsMenu from './hiding/WordsMenu.svelte';
  import ClassPanel from './room/ClassPanel.svelte';
  import EmptyRoom from './room/EmptyRoom.svelte';
  import LabList from './lab/LabList.svelte';
  import LabPanel from './lab/LabPanel.svelte';
  import { loadView } from './lab/lab-view.ts';
  import LinkMatrix from './network/LinkMatrix.svelte';
  import LessonBar from './presenting/LessonBar.svelte';
  import { SECOND_WINDOW } from './presenting/presenter.svelte.ts';
  import RoundStatus from './lab/RoundStatus.svelte';
  import HowToJoin from './room/HowToJoin.svelte';
  import PlanSlide from './plan/PlanSlide.svelte';
  import LabCover from './lab/LabCover.svelte';
  import SaveLesson from './saved-lesson/SaveLesson.svelte';
  import SelectionPanel from './network/SelectionPanel.svelte';
  import Stage from '../../views/stage/Stage.svelte';
  import { TeacherPageState, VIEWS } from './teacher-page-state.svelte.ts';
  import StudentRaftChooser from './watch/leader/StudentRaftChooser.svelte';
  import ToolBar from './network/ToolBar.svelte';
  import { WATCH_STAGES } from './watch/stages.ts';

  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    classSnapshot: ClassSnapshot;
    /** The moment at which moving messages are drawn. Null if none are. */
    motion: (() => Milliseconds) | null;
  }
  const props: Props = $props();
  const { snapshot, actions, classSnapshot, motion } = $derived(props);
  const pageState = new TeacherPageState(
    () => props.actions,
    () => props.snapshot,
  );
  pageState.start();
  const { lesson, plan } = $derived(snapshot);
  const { hidden } = $derived(snapshot.network.choices);
  setHidden(() => hidden);
  const nameOf = (id: NodeId) =>
    snapshot.nodes.find((node) => node.id === id)?.name ?? classSnapshot.formerNameOf?.(id);
  /** The exercise on the projector. A lab or another view hides it here, but it stays on the phones. */
  const exercise = $derived(lesson || pageState.view ? null : snapshot.network.choices.exercise);
  const loadExercise = () => import('../../views/Exercise.svelte');
  const loadPlanPanel = () => import('./plan/PlanPanel.svelte');
  const offline = $derived(snapshot.server !== 'connected');
  const wrongKey = $derived(snapshot.phase.at === 'refused' && snapshot.phase.code === 'wrong-key');
  const linksMissing = $derived(classSnapshot.scene.links.some(({ fromA }) => fromA !== 'open' && fromA !== 'cut'));
  const { cover, presenter } = pageState;
  const { isPresenting, areToolsAway } = $derived(pageState);
  const hasNodes = $derived(snapshot.nodes.length > 0);
  const watched = $derived(pageState.shownWatch);
  // Loads the views ahead while the server is there, because all of them must also work without it.
  $effect(() => {
    if (hasNodes) for (const load of Object.values(WATCH_STAGES)) load().catch(() => {});
  });

  /**
   * The teacher's link at this page's own origin, where the browser has stored the plan. The Teach link may name
   * another origin.
   */
  function secondWindowUrl(): string {
    const url = new URL(site.teacher(snapshot.code, new URL(actions.teachUrl()).hash.slice(1)), location.href);
    url.search = SECOND_WINDOW;
    return url.href;
  }

  const PHASES = {
    ask: 'what do you expect?',
    answers: 'what you expect',
    play: 'it happens',
    result: 'what happened',
  } as const;
  const PICTURE = 'picture';
  const VIEW_OPTIONS = [
    { value: PICTURE, name: 'Picture' },
    ...VIEWS.map(({ name, title, key }) => ({
      value: name,
      name: title,
      title: `${title} (${key.toUpperCase()})`,
    })),
  ];
  const KEYS = [
    { key: '→ or Page Down', does: 'in a lab, a plan or on the board: next; ← or Page Up goes back' },
    { key: 'End', does: 'in a result: skip to the whole picture' },
    { key: 'P', does: 'in a lab or a plan: keep the tools in sight, or let them go again' },
    { key: 'N', does: 'in a plan: your notes' },
    { key: 'Q', does: 'show the QR code to the class' },
    { key: 'C', does: 'the class and its settings, next to the picture' },
    ...VIEWS.map(({ key, title }) => ({
      key: key.toUpperCase(),
      does: `${title}, or the picture`,
    })),
    { key: 'A', does: 'who wrote these words, and hide them; ← and → go to other words' },
    { key: 'V', does: 'select: nodes, links; drag a node and it stays there' },
    { key: 'W', does: 'wall: draw a line, or choose a side with Space and split with Enter' },
    { key: 'L', does: 'lasso: draw around some nodes' },
    { key: 'X', does: 'cut the links or nodes that you click' },
    { key: 'S', does: 'slow them down' },
    { key: 'F', does: 'pause a node for 4 seconds' },
    { key: 'R', does: 'presets' },
    { key: 'H', does: 'heal all links, and undo what students broke' },
    { key: 'Ctrl+Z', does: 'undo your last change' },
    { key: '← ↑ ↓ →', does: 'from node to node, from cell to cell' },
    { key: 'Shift+Enter', does: 'select one more node; Shift and a click do the same' },
    { key: 'Home', does: 'let go of a node that you dragged; so does a double click' },
    { key: 'Esc', does: 'put the tool away, or select nothing; then give the projector back to the class' },
    ...SPACE_TIME_KEYS.map(({ key, does }) => ({ key, does: `in the picture of time: ${does}` })),
    { key: '?', does: 'this help' },
  ];
  const LOOKS = ['joined', 'joining', 'isolated', 'unplugged', 'paused', 'asleep', 'crashed', 'unknown'] as const;

  const asleep = $derived(snapshot.nodes.filter(({ state }) => state === 'asleep').length);
</script>

<svelte:window
  onkeydown={(event) => pageState.onKeydown(event)}
  onpointermove={(event) => presenter.onPointerMove(event)}
  onpointerdowncapture={(event) => presenter.onPointerDown(event, areToolsAway)}
  onclickcapture={(event) => presenter.onClick(event)}
/>
<svelte:head><title>Teach {snapshot.code} · Netsplit</title></svelte:head>

{#snippet asNode()}
  <a href={site.student(snapshot.code)}>Join this room as a node</a>
{/snippet}

{#snippet arrival()}<Boundary what="how to join">
    <EmptyRoom {snapshot} {actions} {pageState} />
  </Boundary>{/snippet}

{#snippet slide()}
  {#if lesson}
    <Boundary what="the lab">
      <LabCover {lesson} {cover} {classSnapshot} open={(settings) => actions.lesson.open(lesson.name, settings)} />
    </Boundary>
  {:else if plan}
    <Boundary what="the plan"><PlanSlide {plan} {snapshot} {pageState} /></Boundary>
  {/if}
{/snippet}

{#snippet exercising()}
  {#if exercise}<LazyComponent what="this step" from={loadExercise} props={{ exercise }} />{/if}
{/snippet}

{#snippet watch()}
  {#if watched}
    <LazyComponent
      what="this view"
      from={WATCH_STAGES[watched]}
      props={{ classSnapshot, motion, pageState, lesson, teacher: { snapshot, actions, pageState } }}
    />
  {/if}
{/snippet}

{#snippet toolbar()}
  <ToolBar
    networkTools={pageState.networkTools}
    canUndo={snapshot.canUndo}
    {offline}
    canAim={pageState.view === null}
  />
  {#if snapshot.network.choices.raft}<StudentRaftChooser
      raft={snapshot.network.choices.raft}
      {actions}
      {offline}
    />{/if}
{/snippet}

{#snippet view()}
  {#if pageState.view === 'links'}
    <Boundary what="the links">
      <LinkMatrix networkTools={pageState.networkTools} scene={classSnapshot.scene} />
    </Boundary>
  {:else if pageState.view !== null && pageState.watched === null}
    {#key pageState.view}
      <LazyComponent
        what="this view"
        from={() => loadView(pageState.view!)}
        props={{ classSnapshot, snapshot, actions, selection: pageState.selection }}
      />
    {/key}
  {/if}
{/snippet}

{#if snapshot.phase.at === 'inside'}
  <div class="room" class:presenting={isPresenting} class:tools-away={areToolsAway}>
    <div class="header tool">
      <PageHeader
        code={snapshot.code}
        subtitle={lesson && lesson.name !== OWN_QUESTION
          ? `${lesson.title} · ${PHASES[lesson.phase]}`
          : (snapshot.room?.name ?? '')}
        onhelp={() => (pageState.helpOpen = true)}
      >
        {#if site.isShared}
          <span class="host dim clip" title={pageState.joinUrl}>{new URL(pageState.joinUrl).host}</span>
        {/if}
        <Button title="How to join (Q)" onclick={() => (pageState.qrOpen = true)}>
          {site.isShared ? 'Show QR' : 'Join in a second tab'}
        </Button>
        {#if asleep > 0 && !areToolsAway}<span data-testid="awake-and-asleep" class="sleepers"
            >{snapshot.nodes.length - asleep} here, {asleep} asleep</span
          >{/if}
        {#snippet navigation()}
          {#if snapshot.nodes.length > 0}
            <Choice
              label="What the stage shows"
              options={VIEW_OPTIONS}
              chosen={cover.isShown ? '' : (pageState.view ?? PICTURE)}
              onchoose={(chosen) => pageState.toggleView(chosen === PICTURE ? null : chosen)}
            />
          {/if}
        {/snippet}
      </PageHeader>
    </div>
    <div class="notices">
      <Boundary what="the notices">
        <RoomNotices {snapshot} links={snapshot.links} {linksMissing} isTeacher />
        {#each snapshot.storageProblems as problem (problem)}<Notice>{problem}</Notice>{/each}
      </Boundary>
    </div>
    <main class="staged">
      <Boundary what="the class">
        <Stage
          label="The mesh as the nodes report it"
          {classSnapshot}
          {motion}
          {lesson}
          {pageState}
          tools={pageState.networkTools}
          {toolbar}
          hasDiagram={!isPresenting || lesson === null || cover.isHidden}
          view={pageState.view === null ? null : view}
          cover={cover.isShown ? slide : exercise ? exercising : !hasNodes ? arrival : watched ? watch : null}
        />
      </Boundary>
      {#if (!watched && !exercise) || lesson || pageState.panel !== 'lab' || pageState.selection.current.kind !== 'nothing'}
        <aside class="tool">
          {#if pageState.selection.current.kind !== 'nothing'}
            <Boundary what="the selection">
              <SelectionPanel {classSnapshot} {pageState} {lesson} {offline} />
            </Boundary>
          {:else}
            <Choice
              label="Beside the stage"
              options={[
                { value: 'lab', name: lesson ? 'Lab' : 'Labs' },
                { value: 'plan', name: plan ? 'Plan' : 'Plans' },
                { value: 'class', name: `Class (${snapshot.nodes.length})`, title: 'Class (C)' },
              ]}
              chosen={pageState.panel}
              onchoose={(panel) => (pageState.panel = panel)}
            />
            {#if pageState.panel === 'class'}
              <Boundary what="the list of students">
                <ClassPanel {snapshot} {actions} {pageState} {offline} {nameOf} now={classSnapshot.scene.at} />
              </Boundary>
            {:else if pageState.panel === 'plan'}
              <LazyComponent what="the plans" from={loadPlanPanel} props={{ view: plan, actions: actions.plan }} />
            {:else if lesson}
              <Boundary what="the lab’s controls">
                <LabPanel {lesson} actions={actions.lesson} {offline}>
                  {#if cover.content}
                    <Button look="plain" onclick={() => cover.show(!cover.isShown)}
                      >Show the {cover.isShown ? 'class' : cover.content}</Button
                    >
                  {:else if isPresenting && !watched}
                    <Button look="plain" onclick={() => cover.show(cover.isHidden)}
                      >{cover.isHidden ? 'Hide' : 'Show'} the timeline</Button
                    >
                  {/if}
                  {#if lesson.shares && lesson.phase === 'play' && watched !== 'board'}
                    <Button onclick={() => pageState.show('board')}>Show the boards</Button>
                  {/if}
                  {#if lesson.phase === 'result'}<SaveLesson {snapshot} {classSnapshot} look="plain" />{/if}
                </LabPanel>
              </Boundary>
            {:else}
              <Boundary what="the labs">
                <LabList
                  {snapshot}
                  {classSnapshot}
                  {actions}
                  {offline}
                  onwatch={(name) => void pageState.watch(name)}
                  onplan={() => (pageState.panel = 'plan')}
                />
              </Boundary>
            {/if}
          {/if}
        </aside>
      {/if}
    </main>
    {#if lesson}
      <div class="round-status" role="region" aria-label="Progress">
        <Boundary what="how far the lab is">
          <RoundStatus {lesson} hasCards={cover.isShown && cover.content === 'teams'} />
        </Boundary>
        {#if lesson.unfolding}<div class="closer beside tool">
            {#if cover.closerLook === null}
              {#if whyNoWhatIf(lesson.name) === undefined}
                <Button onclick={() => cover.lookCloser('what if')}>What if …?</Button>
              {/if}
              <Button
                title="The explanation, sources, other teams and the timeline"
                onclick={() => cover.lookCloser('details')}>Details</Button
              >
            {:else}
              <Button onclick={() => cover.lookCloser(null)}>Back to the steps</Button>
            {/if}
          </div>{/if}
      </div>
    {/if}
    {#if plan || lesson}
      <Boundary what="the plan">
        <LessonBar {snapshot} {actions} {pageState} secondWindowUrl={site.isShared ? secondWindowUrl : null} />
      </Boundary>
    {/if}
  </div>
  <p class="unseen" aria-live="polite">{pageState.announcer.sentence}</p>
  <Boundary what="who wrote this">
    <WordsMenu
      {hidden}
      {nameOf}
      {actions}
      firstWriterOf={(by, words) => pageState.firstWriterOf?.(by, words)}
      takesClicks={pageState.networkTools.tool === 'select'}
    />
  </Boundary>
  {#if pageState.qrOpen}
    <Boundary what="the QR code">
      <Dialog title="Join this room" fullScreen onclose={() => (pageState.qrOpen = false)}>
        <HowToJoin {snapshot} {pageState} />
      </Dialog>
    </Boundary>
  {/if}
  {#if pageState.helpOpen}
    <Help
      keys={KEYS}
      looks={LOOKS}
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
    instead={wrongKey ? asNode : undefined}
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

  /* Transparent, not removed: the keyboard and screen readers reach them, and that brings them back. */
  .tools-away :global(.tool) {
    opacity: 0;
  }

  /* These leave their room to what the class looks at. */
  .tools-away :global(.tool.gives-way) {
    position: absolute;
  }

  .tools-away .staged {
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
