// The UI state of the teacher's page: what its stage (the large area) shows, the open panel and dialogs, and the
// keyboard shortcuts.

import { LENSES } from '#src/room/live/live-class.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { buttonOfKind, type Press } from '#src/lesson/lead/press.ts';
import { currentItemOf } from '#src/lesson/plan/plan.ts';
import type { TeacherActions, TeacherSnapshot } from '../../session/teacher/teacher-snapshot.ts';
import { tick, untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import { Announcer } from '../../ui/announcer.svelte.ts';
import { clickerKey } from '../../ui/dom/clicker.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';
import { NetworkTools } from './network/network-tools.svelte.ts';
import { Presenter } from './presenting/presenter.svelte.ts';
import { Cover, StageState } from '../../views/stage/stage-state.svelte.ts';

const LENS_KEYS = { gossip: 'g', clocks: 'k', merge: 'm', leader: 'e' };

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
  panel = $state<'lab' | 'plan' | 'class'>('lab');
  /** The slide of a lab or a lesson plan, which covers the class while it's shown. */
  readonly cover = new Cover(
    () => this.#snapshot().activity,
    () => planSlideKey(this.#snapshot()),
  );
  /** The teacher has left the start page for the class's network. */
  #hasLeftStart = $state(false);
  /** No activity is open. */
  readonly isIdle = $derived.by(() => {
    const { activity, live, exercise } = this.#snapshot();
    return (activity ?? live ?? exercise) === null;
  });
  readonly showsStart = $derived(this.isIdle && !this.#hasLeftStart && !this.cover.isShown);
  /** While something is selected in the live class, a click on its picture selects, and breaks nothing. */
  readonly isLookingCloser = $derived.by(
    () => this.#snapshot().live !== null && this.selection.current.kind !== 'nothing',
  );
  /** Why the QR code fills the screen: it was asked for, with or without advice, or the tunnel has a new address. */
  qrDialog = $state<'plain' | 'advice' | 'new address' | null>(null);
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
      this.networkTools.problem !== null ||
      this.selection.current.kind !== 'nothing' ||
      isPanelAskedFor ||
      // The teacher has left a result's explanation for its details, or for ‘What if?’.
      this.cover.detour !== null;
    return this.isPresenting && !this.presenter.areToolsRevealed && !isInUse;
  });
  #chosenJoinUrl = $state<string | null>(null);
  /** Why nodes couldn't be removed from the room. */
  removalProblem = $state<string | null>(null);
  /** Set while the live class shares a text. Finds who wrote erased words that the node `by` has typed again. */
  originalWriterOf: ((by: NodeId, words: string) => NodeId | undefined) | null = null;
  readonly announcer = new Announcer();
  readonly #actions: () => TeacherActions;
  readonly #snapshot: () => TeacherSnapshot;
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
    );
  }

  /** Makes the page follow the class. Call it while a component is being set up, because it has effects. */
  start(): void {
    const itemIndex = $derived(this.#snapshot().plan?.itemIndex);
    // The stage switches to each new item of the plan, whatever the teacher was looking at.
    $effect(() => {
      if (itemIndex === -1) this.panel = 'plan';
      else if (itemIndex !== undefined) untrack(() => this.#clearStage());
    });
    // Whatever the class does, the page comes back to its start afterwards.
    $effect(() => void (this.isIdle || (this.#hasLeftStart = false)));
    // The live class has tools of its own.
    const isLive = $derived(this.#snapshot().live !== null);
    $effect(() => void (isLive && untrack(() => this.#clearStage())));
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
    // Pages at a tunnel's old address can't be told the new one, so the projector has to.
    let lastTunnelUrl: string | undefined;
    $effect(() => {
      const url = this.#snapshot().tunnel?.joinUrl;
      if (!url || url === lastTunnelUrl) return;
      this.#chosenJoinUrl = null;
      if (lastTunnelUrl !== undefined) this.qrDialog = 'new address';
      lastTunnelUrl = url;
    });
  }

  /** The addresses at which students can join, the most likely to work first. */
  get joinUrls(): readonly string[] {
    const { joinUrls, tunnel } = this.#snapshot();
    if (!tunnel?.joinUrl) return joinUrls;
    return [tunnel.joinUrl, ...joinUrls.filter((url) => new URL(url).hostname !== 'localhost')];
  }

  /** Students who scanned the computer's own address meanwhile would get nowhere, so the page shows none. */
  get isAwaitingTunnel(): boolean {
    return this.#snapshot().tunnel?.joinUrl === null && this.#chosenJoinUrl !== this.joinUrl;
  }

  get joinUrl(): string {
    const { joinUrls } = this;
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

  /** Presses a button of the lesson. The bar says what has come of it. */
  press(button: Press['button']): void {
    if (this.isPresenting && (button === 'next' || button === 'back')) this.resetTools();
    void this.#actions().press(button);
  }

  #clearStage(): void {
    this.qrDialog = null;
    this.resetTools();
  }

  /** Resets the panel and the selection, each of which would keep the tools visible. */
  resetTools(): void {
    this.panel = 'lab';
    this.networkTools.cancel();
  }

  showStart(): void {
    this.#clearStage();
    this.cover.setShown(false);
    this.#hasLeftStart = false;
  }

  /** Shows the class's faces in place of the start page or a slide. */
  showNetwork(): void {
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

  onKeydown(event: KeyboardEvent): void {
    if (this.#snapshot().phase.status !== 'inside') return;
    this.presenter.onKeydown(event);
    if (this.#handleLessonKey(event)) return event.preventDefault();
    if (this.#snapshot().server === 'connected' && isUndo(event)) {
      event.preventDefault();
      if (this.#snapshot().canUndo) void this.networkTools.undo();
      return;
    }
    // Q also closes the QR dialog. That's handled first, because `shortcut` ignores keys in a dialog.
    if (event.key.toLowerCase() === 'q') this.qrDialog = null;
    const key = shortcut(event);
    if (key === null) return;
    if (this.#snapshot().live && this.#handleLiveKey(key)) return event.preventDefault();
    if (key === 'c' && this.showsStart) this.showNetwork();
    else if (key === 'c') this.panel = this.panel === 'class' ? 'lab' : 'class';
    else if (key === 'v') this.showNetwork();
    else if (key === 'h') void this.networkTools.heal();
    else if (key === 'r') {
      if (this.showsStart) this.showNetwork();
      this.presenter.revealTools(null);
      void tick().then(() => document.querySelector<HTMLElement>('[data-presets]')?.click());
    } else if (key === 'p') this.presenter.areToolsPinned = !this.presenter.areToolsPinned;
    else if (key === 'q') this.qrDialog = 'plain';
    else if (key === '?') this.helpOpen = true;
    else if (key === 'Escape') this.#escape();
    else return;
    event.preventDefault();
  }

  /** Returns whether the key is one of the live class's own. */
  #handleLiveKey(key: string): boolean {
    const lens = LENSES.find((name) => LENS_KEYS[name] === key);
    const paused = !this.#snapshot().live?.activity.paused;
    if (lens) this.press({ do: 'change live class', change: { do: 'set', settings: { lens } } });
    else if (key === 'h') this.press({ do: 'change live class', change: { do: 'heal' } });
    else if (key === 's') this.press({ do: 'change live class', change: { do: 'set', settings: { paused } } });
    else if (key === 'v') this.toggleLookingCloser();
    else return false;
    return true;
  }

  /** Handles a key of the lesson's bar. Returns whether it has done so. */
  #handleLessonKey(event: KeyboardEvent): boolean {
    const { controls } = this.#snapshot();
    const [direction, key] = [clickerKey(event), shortcut(event)];
    if (direction !== null && (this.hasLessonBar || controls?.[direction])) this.press(direction);
    else if (key === 'End' && controls && buttonOfKind(controls, 'last slide')) this.press('last slide');
    else if (key === 'n' && this.hasLessonBar) this.presenter.showsSpeakerNotes = !this.presenter.showsSpeakerNotes;
    else return false;
    return true;
  }

  /** Cancels the selection. If there is none, it hides the tools and returns to what is presented. */
  #escape(): void {
    const isIdle = this.selection.current.kind === 'nothing';
    this.networkTools.cancel();
    if (!isIdle || !this.isPresenting) return;
    this.resetTools();
    this.presenter.hideTools();
    this.cover.openDetour(null);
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
