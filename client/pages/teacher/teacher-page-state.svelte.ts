// What the teacher's page keeps for itself: the view on the stage, the open panel and dialogs, and its keyboard
// shortcuts.

import { LABS } from '#src/course/contents.ts';
import { WATCH_TITLES, WATCHES, type Watch } from '#src/room/choices.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { currentStepOf } from '../../session/teacher/plan/taught-plans.ts';
import type { TeacherActions, TeacherSnapshot } from '../../session/teacher/teacher-snapshot.ts';
import { untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import { Announcer } from '../../ui/announcer.svelte.ts';
import { clickerKey } from '../../ui/dom/clicker.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';
import { NetworkTools, type Tool, TOOLS } from './network/network-tools.svelte.ts';
import { Clicker } from './presenting/clicker.svelte.ts';
import { Presenter } from './presenting/presenter.svelte.ts';
import { Cover, StageState } from '../../views/stage/stage-state.svelte.ts';

const WATCH_KEYS = { gossip: 'g', clocks: 'k', leader: 'e', board: 'm' };

export const VIEWS = [
  ...WATCHES.map((name) => ({ name, title: WATCH_TITLES[name], key: WATCH_KEYS[name] })),
  { name: 'links', title: 'Links', key: 't' },
  ...LABS.flatMap(({ name, view }) => (view ? [{ name, ...view }] : [])),
] as const;

export class TeacherPageState extends StageState {
  readonly networkTools: NetworkTools;
  readonly clicker: Clicker;
  /** One of `VIEWS` by name; null for the picture. */
  view = $state<string | null>(null);
  /** `view`, if it's one of the four demonstrations in `WATCHES`. Otherwise null. */
  readonly watched = $derived(WATCHES.find((name) => name === this.view) ?? null);
  panel = $state<'lab' | 'plan' | 'class'>('lab');
  readonly cover = new Cover(
    () => this.#snapshot().lesson,
    () => planSlideOf(this.#snapshot()),
  );
  /** The demonstration on the stage: `watched`, unless a slide covers it or the room is empty. */
  readonly shownWatch = $derived.by(() =>
    this.cover.isShown || this.#snapshot().nodes.length === 0 ? null : this.watched,
  );
  qrOpen = $state(false);
  helpOpen = $state(false);
  readonly presenter = new Presenter();
  /** A narrower page is no projector, and has its tools below the stage. */
  readonly #isWide = new MediaQuery('min-width: 900px');
  /** A lab or a plan runs, so this page belongs to the class. */
  readonly isPresenting = $derived.by(() => {
    const { lesson, plan } = this.#snapshot();
    const isRunning = lesson !== null || currentStepOf(plan) !== null;
    return (isRunning || this.cover.isShown) && this.#isWide.current && !this.presenter.keepsTools;
  });
  readonly areToolsAway = $derived.by(() => {
    // A plan that is about to begin has its steps beside the stage without being asked.
    const isPanelAskedFor = this.panel === 'plan' ? this.#snapshot().plan?.at !== -1 : this.panel !== 'lab';
    const isInUse =
      this.networkTools.tool !== 'select' ||
      this.networkTools.problem !== null ||
      this.selection.current.kind !== 'nothing' ||
      isPanelAskedFor ||
      (this.view !== null && this.watched === null) ||
      this.cover.closerLook !== null;
    return this.isPresenting && !this.presenter.isReaching && !isInUse;
  });
  #chosenUrl = $state<string | null>(null);
  problem = $state<string | null>(null);
  /** Set while the board is shown: who wrote words that another node has only restored. */
  firstWriterOf: ((by: NodeId, words: string) => NodeId | undefined) | null = null;
  readonly announcer = new Announcer();
  readonly #actions: () => TeacherActions;
  readonly #snapshot: () => TeacherSnapshot;
  /** If the teacher picked a tool while the board was shown, the page returns to the board once the wall is drawn. */
  #viewAfterWall: 'board' | null = null;
  /** The demonstrations that this page has requested, oldest first, until the room's state confirms them. */
  #requestedWatches: (Watch | null)[] = [];
  #knownNames = new Map<NodeId, string>();
  /** The first roster isn't announced. */
  #hasSeenRoster = false;

  constructor(actions: () => TeacherActions, snapshot: () => TeacherSnapshot) {
    super();
    this.#actions = actions;
    this.#snapshot = snapshot;
    this.networkTools = new NetworkTools(
      this.selection,
      () => snapshot().nodes,
      () => snapshot().network,
      actions,
      () => this.#onSplit(),
    );
    this.clicker = new Clicker(actions, snapshot, () => this.isPresenting && this.putToolsDown());
  }

  /** Makes the page follow the class. Call it while a component is being set up, because it has effects. */
  start(): void {
    this.clicker.start();
    const labName = $derived(this.#snapshot().lesson?.name);
    const planStep = $derived(this.#snapshot().plan?.at);
    /** The demonstration that the projector switches to: the open lab's, or else the one that the phones show. */
    const followed = $derived(
      labName === undefined
        ? this.#snapshot().network.choices.watching
        : (LABS.find(({ name }) => name === labName)?.watch ?? null),
    );
    $effect(() => {
      // A lab brings its picture back, even if the phones showed the same one before.
      const isInLab = labName !== undefined;
      const name = followed;
      untrack(() => this.#follow(name, isInLab));
    });
    // A new step of the plan shows itself, whatever the teacher was looking at.
    $effect(() => {
      if (planStep === -1) this.panel = 'plan';
      else if (planStep !== undefined) untrack(() => this.#showStep(followed));
    });
    // Notes that were shown for one plan mustn't bring the next one's to the projector.
    const hasPlan = $derived(planStep !== undefined);
    $effect(() => {
      void hasPlan;
      this.presenter.showsNotes = this.presenter.isSecondWindow;
    });
    $effect(() => this.#watchRoster());
    $effect(() => () => this.announcer.stop());
  }

  get joinUrl(): string {
    const { joinUrls } = this.#snapshot();
    return joinUrls.find((url) => url === this.#chosenUrl) ?? joinUrls[0]!;
  }

  set joinUrl(url: string) {
    this.#chosenUrl = url;
  }

  async remove(ids: readonly NodeId[]): Promise<void> {
    this.problem = await this.#actions().remove(ids);
    if (this.problem === null) this.selection.clear();
  }

  /** Announces to screen readers which nodes have joined or left, and deselects those that have left. */
  #watchRoster(): void {
    const { nodes, phase } = this.#snapshot();
    if (phase.at !== 'inside') return;
    const now = new Map(nodes.map((node) => [node.id, node.name]));
    this.selection.keepOnly(new Set(now.keys()));
    if (this.#hasSeenRoster) {
      for (const [id, name] of now) if (!this.#knownNames.has(id)) this.announcer.note(name, 'joined');
      for (const [id, name] of this.#knownNames) if (!now.has(id)) this.announcer.note(name, 'left');
    }
    this.#hasSeenRoster = true;
    this.#knownNames = now;
  }

  /** Puts a demonstration on the projector and on the phones. Null takes it away from both. */
  async watch(watching: Watch | null): Promise<void> {
    this.show(watching);
    const { choices } = this.#snapshot().network;
    const expected = [choices.watching, ...this.#requestedWatches].at(-1);
    if (expected === watching && !choices.exercise) return;
    this.#requestedWatches.push(watching);
    const actions = this.#actions();
    const problem = await (watching === 'board'
      ? actions.scene.open()
      : actions.change({ do: 'choose', choices: { watching, exercise: null } }));
    this.networkTools.problem = problem;
    if (problem !== null) this.#requestedWatches = [];
  }

  /**
   * Shows the room's current demonstration, unless this page has requested it: then it was already shown at the click,
   * and the teacher may have moved on since.
   */
  #follow(watching: Watch | null, isInLab: boolean): void {
    const request = isInLab ? -1 : this.#requestedWatches.indexOf(watching);
    this.#requestedWatches = request < 0 ? [] : this.#requestedWatches.slice(request + 1);
    if (request < 0 && (watching !== null || this.watched !== null)) this.view = watching;
  }

  /** Clears the stage for a new step of a plan. */
  #showStep(watching: Watch | null): void {
    this.view = watching;
    this.qrOpen = false;
    this.putToolsDown();
  }

  /** Ends whatever keeps the tools on the projector. */
  putToolsDown(): void {
    this.panel = 'lab';
    this.networkTools.selectTool('select');
    this.selection.clear();
  }

  #onSplit(): void {
    if (this.isPresenting || this.#viewAfterWall !== null) this.networkTools.selectTool('select');
    if (this.#viewAfterWall !== null) this.show(this.#viewAfterWall);
  }

  toggleView(view: string | null): void {
    this.show(view === this.view && !this.cover.isShown ? null : view);
    const { lesson, server } = this.#snapshot();
    if (this.watched !== null && lesson === null && server === 'connected') void this.watch(this.watched);
  }

  show(view: string | null): void {
    this.#viewAfterWall = null;
    this.view = view;
    this.cover.show(false);
  }

  pickTool(tool: Tool): void {
    this.cover.show(false);
    // Tools need the picture of the class. All demonstrations but the board have it, so only other views are closed.
    if (this.view !== null && (this.watched === null || this.watched === 'board')) {
      this.#viewAfterWall = this.view === 'board' ? 'board' : null;
      this.view = null;
    }
    this.networkTools.selectTool(tool);
  }

  onKeydown(event: KeyboardEvent): void {
    if (this.#snapshot().phase.at !== 'inside') return;
    this.presenter.onKeydown(event);
    if (this.#takeLessonKey(event)) return event.preventDefault();
    const mayChange = this.#snapshot().server === 'connected';
    if (mayChange && isUndo(event)) {
      event.preventDefault();
      if (this.#snapshot().canUndo) void this.networkTools.undo();
      return;
    }
    // Q also closes the QR dialog. That's handled first, because `shortcut` ignores keys in a dialog.
    if (this.qrOpen && event.key.toLowerCase() === 'q') this.qrOpen = false;
    const key = shortcut(event);
    if (key === null) return;
    const tool = TOOLS.find((each) => each.key === key.toUpperCase())?.tool;
    const view = VIEWS.find((each) => each.key === key);
    if (tool !== undefined) this.pickTool(mayChange ? tool : 'select');
    else if (view) this.toggleView(view.name);
    else if (key === 'c') this.panel = this.panel === 'class' ? 'lab' : 'class';
    else if (key === 'h') void this.networkTools.heal();
    else if (key === 'r') {
      this.presenter.reach(null);
      document.querySelector<HTMLElement>('[data-presets]')?.click();
    } else if (key === 'p') this.presenter.keepsTools = !this.presenter.keepsTools;
    else if (key === 'q') this.qrOpen = true;
    else if (key === '?') this.helpOpen = true;
    else if (key === 'Escape') this.#escape();
    else return;
    event.preventDefault();
  }

  /** These keys only work while their buttons are on the page. @returns whether it was one of them */
  #takeLessonKey(event: KeyboardEvent): boolean {
    const { plan, lesson } = this.#snapshot();
    const hasBar = plan !== null || lesson !== null;
    const isOnScene = this.shownWatch === 'board' && this.clicker.next !== null;
    const [direction, key] = [clickerKey(event), shortcut(event)];
    if (direction !== null && (hasBar || isOnScene)) this.clicker.press(direction);
    else if (key === 'End' && this.clicker.next?.kind === 'unfold') this.clicker.skipToEnd();
    else if (key === 'n' && hasBar) this.presenter.showsNotes = !this.presenter.showsNotes;
    else return false;
    return true;
  }

  /** Puts down the tool or the selection. If there is neither, it gives the projector back to the class. */
  #escape(): void {
    const isIdle = this.networkTools.tool === 'select' && this.selection.current.kind === 'nothing';
    this.networkTools.cancel();
    this.hoveredLink = null;
    if (!isIdle || !this.isPresenting) return;
    this.putToolsDown();
    this.presenter.putAway();
    this.cover.lookCloser(null);
    if (this.watched === null) this.view = null;
  }
}

/** A plan has a slide before its first step and after its last, unless the class is busy with something else. */
function planSlideOf({ plan, nodes, network: { choices } }: TeacherSnapshot): string | null {
  const isBusy = choices.watching !== null || Boolean(choices.exercise);
  if (plan === null || currentStepOf(plan) !== null || nodes.length === 0 || isBusy) return null;
  return `${plan.at} ${plan.plan.title}`;
}

/** In a text field, Ctrl+Z belongs to the field. */
function isUndo(event: KeyboardEvent): boolean {
  if (event.key.toLowerCase() !== 'z' || event.shiftKey || !(event.ctrlKey || event.metaKey)) return false;
  const { target } = event;
  return !(target instanceof Element && target.closest('input, textarea, dialog'));
}
