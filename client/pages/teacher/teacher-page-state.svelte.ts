// The UI state of the teacher's page: the view on the stage (the page's large area), the open panel and dialogs, and
// the keyboard shortcuts. A service is something that a class plays with outside a lab: leader or board.
// Looking at one only changes this page.

import { LABS } from '#src/course/contents.ts';
import { SERVICE_TITLES, SERVICES, type Service } from '#src/room/protocol-options.ts';
import { LENSES } from '#src/room/live/live-class.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { moveOfKind, type Press } from '#src/lesson/lead/press.ts';
import { currentItemOf } from '#src/lesson/plan/plan.ts';
import type { TeacherActions, TeacherSnapshot } from '../../session/teacher/teacher-snapshot.ts';
import { tick, untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import { Announcer } from '../../ui/announcer.svelte.ts';
import { clickerKey } from '../../ui/dom/clicker.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';
import { NetworkTools, type Tool, TOOLS } from './network/network-tools.svelte.ts';
import { Presenter } from './presenting/presenter.svelte.ts';
import { Cover, StageState } from '../../views/stage/stage-state.svelte.ts';

const LENS_KEYS = { gossip: 'g', clocks: 'k', merge: 'm', leader: 'e' };
const SERVICE_KEYS = { leader: 'e', board: 'm' };

/** What the stage can show in place of the picture of the mesh, each with its keyboard shortcut. */
export const VIEWS = [
  ...SERVICES.map((name) => ({ name, title: SERVICE_TITLES[name], key: SERVICE_KEYS[name] })),
  { name: 'links', title: 'Links', key: 't' },
  ...LABS.flatMap(({ name, view }) => (view ? [{ name, ...view }] : [])),
] as const;

export class TeacherPageState extends StageState {
  readonly networkTools: NetworkTools;
  /** The lesson is an earlier class's, so the projector says how to join. */
  readonly hasClassEnded = $derived.by(() => this.#snapshot().controls?.hasClassEnded ?? false);
  /** Whether the bar with ‘Next’ is on the page. It's there whenever it has something to offer or to say. */
  readonly hasLessonBar = $derived.by(() => {
    const { plan, activity, controls } = this.#snapshot();
    const { next = null, waitsFor = null, confirmation = null, problem = null } = controls ?? {};
    return [plan, activity, next, waitsFor, confirmation, problem].some((part) => part !== null);
  });
  /** The name of one of `VIEWS`. Null for the picture of the mesh. */
  view = $state<string | null>(null);
  readonly chosenService = $derived(SERVICES.find((name) => name === this.view) ?? null);
  panel = $state<'lab' | 'plan' | 'class'>('lab');
  /** The slide of a lab or a lesson plan, which covers the view while it's shown. */
  readonly cover = new Cover(
    () => this.#snapshot().activity,
    () => planSlideKey(this.#snapshot()),
  );
  /** The service on the stage: `chosenService`, unless a slide covers it or the room is empty. */
  readonly shownService = $derived.by(() =>
    this.cover.isShown || this.#snapshot().nodes.length === 0 ? null : this.chosenService,
  );
  /** The teacher has left the start page for the class's network. */
  #hasLeftStart = $state(false);
  /** No activity is open. */
  readonly isIdle = $derived.by(() => {
    const { activity, live, exercise, service } = this.#snapshot();
    return (activity ?? live ?? exercise ?? service) === null;
  });
  readonly showsStart = $derived(this.isIdle && !this.#hasLeftStart && !this.cover.isShown);
  /** While something is selected in the live class, a click on its picture selects, and breaks nothing. */
  readonly isLookingCloser = $derived.by(
    () => this.#snapshot().live !== null && this.selection.current.kind !== 'nothing',
  );
  qrOpen = $state(false);
  helpOpen = $state(false);
  readonly presenter = new Presenter();
  /** A narrower window can't be a projector, so it never presents. */
  readonly #isWide = new MediaQuery('min-width: 900px');
  /** A lab or a lesson plan runs, so the stage takes the whole width, and the teacher's tools may fade out. */
  readonly isPresenting = $derived.by(() => {
    const { activity, live, roomState } = this.#snapshot();
    const isRunning = activity !== null || live !== null || currentItemOf(roomState) !== null;
    return (isRunning || this.cover.isShown) && this.#isWide.current && !this.presenter.areToolsPinned;
  });
  /** Whether the teacher's tools have faded out. They stay while one of them is in use. */
  readonly areToolsFadedOut = $derived.by(() => {
    // Before a plan's first item (index -1), its panel opens by itself, which doesn't count as using a tool.
    const isPanelAskedFor = this.panel === 'plan' ? this.#snapshot().plan?.itemIndex !== -1 : this.panel !== 'lab';
    const isInUse =
      this.networkTools.tool !== 'select' ||
      this.networkTools.problem !== null ||
      this.selection.current.kind !== 'nothing' ||
      isPanelAskedFor ||
      (this.view !== null && this.chosenService === null) ||
      // The teacher has left a result's explanation for its details, or for ‘What if?’.
      this.cover.detour !== null;
    return this.isPresenting && !this.presenter.areToolsRevealed && !isInUse;
  });
  #chosenJoinUrl = $state<string | null>(null);
  /** Why nodes couldn't be removed from the room. */
  removalProblem = $state<string | null>(null);
  /** Set while the shared text board is shown. Finds who wrote erased words that the node `by` has typed again. */
  originalWriterOf: ((by: NodeId, words: string) => NodeId | undefined) | null = null;
  readonly announcer = new Announcer();
  readonly #actions: () => TeacherActions;
  readonly #snapshot: () => TeacherSnapshot;
  /** If the teacher picked a tool while the board was shown, the page returns there once a partition is drawn. */
  #viewAfterSplit: 'board' | null = null;
  #knownNames = new Map<NodeId, string>();
  /** The nodes that are already there when the page opens aren't announced as having joined. */
  #hasSeenRoster = false;

  constructor(actions: () => TeacherActions, snapshot: () => TeacherSnapshot) {
    super();
    this.#actions = actions;
    this.#snapshot = snapshot;
    this.networkTools = new NetworkTools(
      this.selection,
      () => snapshot().nodes,
      () => snapshot().roomState,
      actions,
      () => this.#onSplit(),
    );
  }

  /** A lab that is being played decides for itself which links are drawn. */
  get #canToggleLinks(): boolean {
    return !this.#snapshot().activity?.groups.length;
  }

  /** How to use the active tool. Empty if it needs no hint. */
  get toolHint(): string {
    const { hint } = TOOLS.find(({ tool }) => tool === this.networkTools.tool)!;
    return this.networkTools.changesLinks && this.#canToggleLinks ? `${hint} D draws the links.` : hint;
  }

  /** Makes the page follow the class. Call it while a component is being set up, because it has effects. */
  start(): void {
    const itemIndex = $derived(this.#snapshot().plan?.itemIndex);
    /** The service that goes with the lesson's screen. */
    const followedService = $derived.by(() => {
      const { activity, service } = this.#snapshot();
      return activity ? (LABS.find(({ name }) => name === activity.name)?.service ?? null) : service;
    });
    const screenKey = $derived.by(() => {
      const { activity, roomState } = this.#snapshot();
      return [roomState.lesson.activity?.id, activity?.name].join();
    });
    // Whatever service the teacher was looking at, the stage returns to the lesson when that moves on.
    $effect(() => {
      void screenKey;
      const service = followedService;
      if (service !== null || untrack(() => this.chosenService) !== null) this.view = service;
    });
    // The stage switches to each new item of the plan, whatever the teacher was looking at.
    $effect(() => {
      if (itemIndex === -1) this.panel = 'plan';
      else if (itemIndex !== undefined) untrack(() => this.#clearStage(followedService));
    });
    // Whatever the class does, the page comes back to its start afterwards.
    $effect(() => void (this.isIdle || (this.#hasLeftStart = false)));
    // The live class has tools of its own.
    const isLive = $derived(this.#snapshot().live !== null);
    $effect(() => void (isLive && untrack(() => this.#clearStage(null))));
    // The diagram follows the present again when the teacher next looks closer.
    $effect(() => void (isLive && !this.isLookingCloser && this.selectEvent(null)));
    // Speaker's notes that were opened for one plan mustn't stay open on the projector for the next.
    const hasPlan = $derived(itemIndex !== undefined);
    $effect(() => {
      void hasPlan;
      this.presenter.showsSpeakerNotes = this.presenter.isSecondWindow;
    });
    // An announcement stays in the page, and mustn't keep a name that has been hidden since.
    const hiddenNames = $derived(JSON.stringify(this.#snapshot().roomState.choices.hidden.names));
    $effect(() => {
      void hiddenNames;
      return () => this.announcer.clear();
    });
    $effect(() => this.#announceRosterChanges());
  }

  get joinUrl(): string {
    const { joinUrls } = this.#snapshot();
    return joinUrls.find((url) => url === this.#chosenJoinUrl) ?? joinUrls[0]!;
  }

  set joinUrl(url: string) {
    this.#chosenJoinUrl = url;
  }

  async removeNodes(ids: readonly NodeId[]): Promise<void> {
    this.removalProblem = await this.#actions().removeNodes(ids);
    if (this.removalProblem === null) this.selection.clear();
  }

  /** Announces to screen readers which nodes have joined or left, and deselects those that have left. */
  #announceRosterChanges(): void {
    const { nodes, phase } = this.#snapshot();
    if (phase.status !== 'inside') return;
    const namesById = new Map(nodes.map((node) => [node.id, node.name]));
    this.selection.keepOnly(new Set(namesById.keys()));
    if (this.#hasSeenRoster) {
      for (const [id, name] of namesById) if (!this.#knownNames.has(id)) this.announcer.announce(name, 'joined');
      for (const [id, name] of this.#knownNames) if (!namesById.has(id)) this.announcer.announce(name, 'left');
    }
    this.#hasSeenRoster = true;
    this.#knownNames = namesById;
  }

  /** Makes a move of the lesson. The bar says what has come of it. */
  press(move: Press['move']): void {
    if (this.isPresenting && (move === 'next' || move === 'back')) this.resetTools();
    void this.#actions().press(move);
  }

  #clearStage(service: Service | null): void {
    this.view = service;
    this.qrOpen = false;
    this.resetTools();
  }

  /** Resets the panel, the network tool and the selection, each of which would keep the tools visible. */
  resetTools(): void {
    this.panel = 'lab';
    this.networkTools.selectTool('select');
    this.selection.clear();
  }

  #onSplit(): void {
    if (this.isPresenting || this.#viewAfterSplit !== null) this.networkTools.selectTool('select');
    if (this.#viewAfterSplit !== null) this.showView(this.#viewAfterSplit);
  }

  /** Shows a view, or the mesh if that view is already shown. */
  toggleView(view: string | null): void {
    this.showView(view === this.view && !this.cover.isShown && !this.showsStart ? null : view);
  }

  showView(view: string | null): void {
    this.#viewAfterSplit = null;
    this.view = view;
    this.#uncover();
  }

  showStart(): void {
    this.#clearStage(null);
    this.cover.setShown(false);
    this.#hasLeftStart = false;
  }

  #uncover(): void {
    this.#hasLeftStart = this.isIdle;
    this.cover.setShown(false);
  }

  /** Looking closer begins at the first seat whose node is here. */
  toggleLookingCloser(): void {
    const { live, nodes } = this.#snapshot();
    const first = live?.activity.seats.find(({ id }) => nodes.some((node) => node.id === id));
    if (this.isLookingCloser) this.networkTools.cancel();
    else if (first) this.selection.selectNode(first.id);
  }

  pickTool(tool: Tool): void {
    this.#uncover();
    // Tools need the picture of the mesh, so a view without one is closed. All services but the board have one.
    if (this.view !== null && (this.chosenService === null || this.chosenService === 'board')) {
      this.#viewAfterSplit = this.view === 'board' ? 'board' : null;
      this.view = null;
    }
    this.networkTools.selectTool(tool);
  }

  onKeydown(event: KeyboardEvent): void {
    if (this.#snapshot().phase.status !== 'inside') return;
    this.presenter.onKeydown(event);
    if (this.#handleLessonKey(event)) return event.preventDefault();
    const isConnected = this.#snapshot().server === 'connected';
    if (isConnected && isUndo(event)) {
      event.preventDefault();
      if (this.#snapshot().canUndo) void this.networkTools.undo();
      return;
    }
    // Q also closes the QR dialog. That's handled first, because `shortcut` ignores keys in a dialog.
    if (this.qrOpen && event.key.toLowerCase() === 'q') this.qrOpen = false;
    const key = shortcut(event);
    if (key === null) return;
    if (this.#snapshot().live && this.#handleLiveKey(key)) return event.preventDefault();
    const tool = TOOLS.find((each) => each.key === key.toUpperCase())?.tool;
    const view = VIEWS.find((each) => each.key === key);
    if (tool !== undefined) this.pickTool(isConnected ? tool : 'select');
    else if (view) this.toggleView(view.name);
    else if (key === 'c' && this.showsStart) this.showView(null);
    else if (key === 'c') this.panel = this.panel === 'class' ? 'lab' : 'class';
    else if (key === 'd' && this.#canToggleLinks) this.showsLinks = !this.showsLinks;
    else if (key === 'h') void this.networkTools.heal();
    else if (key === 'r') {
      if (this.showsStart) this.showView(null);
      this.presenter.revealTools(null);
      void tick().then(() => document.querySelector<HTMLElement>('[data-presets]')?.click());
    } else if (key === 'p') this.presenter.areToolsPinned = !this.presenter.areToolsPinned;
    else if (key === 'q') this.qrOpen = true;
    else if (key === '?') this.helpOpen = true;
    else if (key === 'Escape') this.#escape();
    else return;
    event.preventDefault();
  }

  /** The keys of the other views and tools do nothing in the live class. Returns false for those that work everywhere. */
  #handleLiveKey(key: string): boolean {
    const lens = LENSES.find((name) => LENS_KEYS[name] === key);
    if (lens) this.press({ do: 'change live class', change: { do: 'set', settings: { lens } } });
    else if (key === 'h') this.press({ do: 'change live class', change: { do: 'heal' } });
    else if (key === 'v') this.toggleLookingCloser();
    return /^[a-z]$/.test(key) && !'acpqr'.includes(key);
  }

  /** Handles a key of the lesson's bar. Returns whether it has done so. */
  #handleLessonKey(event: KeyboardEvent): boolean {
    const { controls } = this.#snapshot();
    const [direction, key] = [clickerKey(event), shortcut(event)];
    if (direction !== null && (this.hasLessonBar || controls?.[direction])) this.press(direction);
    else if (key === 'End' && controls && moveOfKind(controls, 'last slide')) this.press('last slide');
    else if (key === 'n' && this.hasLessonBar) this.presenter.showsSpeakerNotes = !this.presenter.showsSpeakerNotes;
    else return false;
    return true;
  }

  /** Cancels the tool or the selection. If there is neither, it hides the tools and returns to what is presented. */
  #escape(): void {
    const isIdle = this.networkTools.tool === 'select' && this.selection.current.kind === 'nothing';
    this.networkTools.cancel();
    this.hoveredLinkKey = null;
    if (!isIdle || !this.isPresenting) return;
    this.resetTools();
    this.presenter.hideTools();
    this.cover.openDetour(null);
    if (this.chosenService === null) this.view = null;
  }
}

/**
 * A key that identifies the slide that says how to join, or a plan's last one. Null if neither is due. A plan has a
 * slide before its first item and after its last, unless the class is busy with something else.
 */
function planSlideKey(snapshot: TeacherSnapshot): string | null {
  const { plan, nodes, roomState } = snapshot;
  if (nodes.length === 0) return null;
  if (snapshot.controls?.hasClassEnded) return 'new class';
  const isBusy = roomState.lesson.activity !== null || roomState.lesson.back > 0;
  return plan === null || currentItemOf(roomState) !== null || isBusy ? null : `${plan.itemIndex} ${plan.plan.title}`;
}

/** In a text field, Ctrl+Z belongs to the field. */
function isUndo(event: KeyboardEvent): boolean {
  if (event.key.toLowerCase() !== 'z' || event.shiftKey || !(event.ctrlKey || event.metaKey)) return false;
  const { target } = event;
  return !(target instanceof Element && target.closest('input, textarea, dialog'));
}
