import type { ActAnswer, Admission } from '#src/room/control-plane.ts';
import { shownName } from '#src/room/hidden.ts';
import { type RoomState, UNTOUCHED } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { SUPERSEDED_TEXT } from '#src/node/wire/refusal-texts.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import type { Member, Present, Refusal, RoomInfo, Signal } from '#src/node/wire/signaling-messages.ts';
import { animalName } from '../../platform/identity/animal-names.ts';
import { iceSetupFor, relayMemory, serverAddress } from '../../platform/webrtc/ice.ts';
import { IdentityHolder } from '../../platform/identity/identity.ts';
import { BYE_FLUSH_MS } from '../../platform/webrtc/link.ts';
import { Mesh, type MeshOptions } from '../../platform/webrtc/mesh.ts';
import { SignalingClient, type SignalingListener } from '../../platform/signaling/signaling-client.ts';
import type { Device } from './device.ts';
import type { Waking } from './waking.ts';

export type ServerView = 'connecting' | 'connected' | 'gone';

export type JoinPhase =
  | { readonly at: 'no-webrtc' }
  | { readonly at: 'entering' }
  | { readonly at: 'inside' }
  /** Trying again may help. */
  | { readonly at: 'refused'; readonly code: RefusalCode; readonly message: string }
  /** Out for good: removed, superseded, or the room has ended. */
  | { readonly at: 'out'; readonly code: RefusalCode; readonly message: string };

/** The delay before joining again: long enough to relieve a busy server, and too short for anybody to notice. */
const RETRY_MS: Milliseconds = 1_000;

/** After these errors, this tab must not retry, not even on request. */
const FINAL_REFUSALS: ReadonlySet<RefusalCode> = new Set(['removed', 'superseded', 'room-ended', 'god-view-off']);

/**
 * After these errors, the tab soon retries without a word. A full disk (`not-saved`) may take longer, so it's shown.
 */
const SILENT_REFUSALS: ReadonlySet<RefusalCode> = new Set(['too-fast', 'closing']);
const TRANSIENT_REFUSALS: ReadonlySet<RefusalCode> = new Set([...SILENT_REFUSALS, 'not-saved', 'server-full']);

const SUPERSEDED: Refusal = { code: 'superseded', message: SUPERSEDED_TEXT };

/** A message from a teacher's page to a node while the server is away. */
export interface TeacherMessage {
  readonly roomState?: RoomState;
  readonly act?: NodeOrder;
}

export interface RoomConnectionOptions extends Pick<
  MeshOptions,
  'room' | 'changed' | 'reported' | 'telemetry' | 'willChoose'
> {
  readonly kind: 'node' | 'observer';
  readonly device: Device;
  /** The teacher's key. An observer without it can only watch. */
  readonly key?: string;
  readonly name: (identityHolder: IdentityHolder) => string;
  /** Called once the tab has claimed its identity, before it joins the room. */
  readonly ready?: () => void;
  /** Called whenever the server admits the tab, for the first time or again. */
  readonly admitted?: () => void;
  readonly network?: (roomState: RoomState) => void;
  /** Returns null, or a sentence that says why it failed. */
  readonly act?: (act: NodeOrder) => string | null | Promise<string | null>;
  /** The server has lost its connection to that node. */
  readonly memberDisconnected?: (id: NodeId) => void;
  /** The teacher has just removed somebody. */
  readonly removed?: () => void;
  /** The page is closing. Messages sent now may still arrive. */
  readonly leaving?: () => void;
  /** Another tab continues this node. */
  readonly superseded?: () => void;
}

/** A tab's presence in a room: claims an identity, joins, and rejoins whenever the server returns. */
export class RoomConnection implements SignalingListener {
  readonly code: RoomCode;
  readonly timers: Device['timers'];
  readonly signaling: SignalingClient;
  readonly identityHolder: IdentityHolder;
  readonly mesh: Mesh;
  phase: JoinPhase = { at: 'entering' };
  server: ServerView = 'connecting';
  roomInfo: RoomInfo | null = null;
  admission: Admission | null = null;
  roomState: RoomState = UNTOUCHED;
  /** It's loaded once the tab has been admitted. */
  waking: Waking | undefined;

  #options: RoomConnectionOptions;
  /** No other tab has this one's identity. */
  #hasClaimedIdentity = false;
  #cancelRetry: Cancel | null = null;
  #detach: Cancel | undefined;
  #stopped = false;
  #onAdmitted!: () => void;
  /** Resolves once the tab has its ticket, and can sign. */
  readonly whenAdmitted = new Promise<void>((resolve) => (this.#onAdmitted = resolve));

  constructor(options: RoomConnectionOptions) {
    const { room, kind, device, changed, reported, telemetry, willChoose } = options;
    this.#options = options;
    this.code = room;
    this.timers = device.timers;
    this.signaling = new SignalingClient(this, device.server);
    this.identityHolder = new IdentityHolder(device.storageName, device.phone);
    const { id, incarnation } = this.identityHolder.identity;
    this.mesh = new Mesh({
      self: { id, incarnation, name: '', role: kind, plugged: true, present: true },
      room,
      timers: this.timers,
      network: device.network,
      signer: this.identityHolder,
      signaling: this.signaling,
      changed,
      hasTicket: (member) => this.identityHolder.hasTicket(member),
      ...(reported && { reported }),
      ...(telemetry && { telemetry }),
      ...(willChoose && { willChoose }),
      teacherMessage: (what) => this.#onTeacherMessage(what as unknown as TeacherMessage),
    });
    this.mesh.relayMemory = relayMemory;
    this.mesh.shownName = (id, name) => shownName(this.roomState.choices.hidden, id, name);
  }

  get self(): Member {
    return this.mesh.selfMember();
  }

  start(): void {
    if (!this.mesh.network.isAvailable) return this.#setPhase({ at: 'no-webrtc' });
    this.timers.start();
    this.signaling.start();
    addEventListener('pagehide', this.#onPageHide);
    addEventListener('pageshow', this.#onPageShow);
    addEventListener('storage', this.stepBackIfSuperseded);
    void this.#identify();
  }

  stop(): void {
    this.#stopped = true;
    removeEventListener('pagehide', this.#onPageHide);
    removeEventListener('pageshow', this.#onPageShow);
    removeEventListener('storage', this.stepBackIfSuperseded);
    this.waking?.stop();
    this.#cancelRetry?.();
    this.#detach?.();
    this.mesh.stop();
    this.signaling.leave();
    this.identityHolder.release();
    // Links close once their bye is on its way. Without the timers, their connections would stay open for good.
    this.timers.after(2 * BYE_FLUSH_MS, () => this.timers.stop());
  }

  /** Announces a new name or plug state: to the peers at once, and to the server if it's connected. */
  announce(change: { name?: string; plugged?: boolean }): void {
    this.mesh.setSelf({ ...this.self, ...change });
    if (this.signaling.connected) void this.#sendPresence(change);
    this.#options.changed();
  }

  async #sendPresence(change: Present): Promise<void> {
    const answer = await this.signaling.present(change);
    // Another tab has taken this name first. Joining again gets a free one.
    if (!answer.ok && answer.refusal.code === 'name-taken') void this.enter();
  }

  /** Starts a new incarnation. To the others, a restarted node looks like a reloaded page. */
  renew(): void {
    this.identityHolder.renew();
    const { incarnation } = this.identityHolder.identity;
    this.mesh.revive({ ...this.self, incarnation });
    void this.enter();
    this.#options.changed();
  }

  /** Replaces a socket that may be dead. That doesn't mean that the server is gone. */
  reconnect(): void {
    this.signaling.stop();
    this.server = 'connecting';
    this.signaling.start();
  }

  /** On a phone, only the newest tab is the node. */
  readonly stepBackIfSuperseded = (): void => {
    if (this.#options.device.phone?.isSuperseded && this.#hasClaimedIdentity && this.phase.at !== 'out')
      this.out(SUPERSEDED);
  };

  async enter(): Promise<void> {
    this.stepBackIfSuperseded();
    if (!this.#hasClaimedIdentity || this.server !== 'connected' || this.phase.at === 'out') return;
    const { room, key, device } = this.#options;
    const takesOver = this.admission !== null || device.phone !== undefined;
    const { id, incarnation, name, role, plugged } = this.self;
    const request = { room, id, incarnation, name, role, plugged, takesOver, ...(key !== undefined && { key }) };
    const answer = await this.signaling.enter(request, this.identityHolder.keys);
    if (this.#stopped || (this.phase as JoinPhase).at === 'out') return;
    if (answer.ok) this.#admit(answer, name);
    else this.refused(answer.refusal);
  }

  connected(): void {
    this.server = 'connected';
    void this.enter();
    this.#options.changed();
  }

  disconnected(): void {
    this.server = 'gone';
    this.#options.changed();
  }

  member(member: Member): void {
    const before = this.mesh.member(member.id);
    this.mesh.updateMember(member);
    const wasPresentInThisIncarnation = before?.present === true && before.incarnation === member.incarnation;
    if (wasPresentInThisIncarnation && !member.present) this.#options.memberDisconnected?.(member.id);
  }

  gone(id: NodeId): void {
    this.mesh.dropMember(id);
    this.#options.memberDisconnected?.(id);
  }

  removed(ids: readonly NodeId[]): void {
    this.mesh.banMembers(ids);
    this.#options.removed?.();
  }

  /** The server has dropped a member that stayed away. `memberDisconnected` was already called for it. */
  expired(id: NodeId): void {
    this.mesh.markUnlisted(id);
  }

  room(room: RoomInfo): void {
    this.roomInfo = room;
    this.#options.changed();
  }

  signal(from: NodeId, nonce: string, signal: Signal): void {
    this.mesh.receiveSignal('server', from, nonce, signal);
  }

  network(roomState: RoomState): void {
    if (roomState.version <= this.roomState.version) return;
    this.roomState = roomState;
    this.#options.network?.(roomState);
    this.#options.changed();
  }

  async act(act: NodeOrder): Promise<ActAnswer> {
    const { act: perform } = this.#options;
    const message = perform ? await perform(act) : 'This tab takes no orders.';
    return message === null ? { ok: true } : { ok: false, message };
  }

  #onTeacherMessage({ roomState, act }: TeacherMessage): void {
    if (roomState) this.network(roomState);
    if (act) void this.act(act);
  }

  /** If a single message is rejected, nothing changes. If joining is rejected, the tab has to react. */
  refused(refusal: Refusal): void {
    if (this.signaling.connected) return;
    if (FINAL_REFUSALS.has(refusal.code)) return this.out(refusal);
    if (refusal.code === 'id-taken') return this.startAnew();
    if (TRANSIENT_REFUSALS.has(refusal.code)) {
      this.#cancelRetry?.();
      this.#cancelRetry = this.timers.after(RETRY_MS, () => void this.enter());
    }
    if (!SILENT_REFUSALS.has(refusal.code)) this.#setPhase({ at: 'refused', ...refusal });
  }

  out(refusal: Refusal): void {
    this.mesh.stop();
    this.signaling.stop();
    if (refusal.code === 'removed') this.identityHolder.leaveToThisTab();
    if (refusal.code === 'superseded') this.#options.superseded?.();
    this.#setPhase({ at: 'out', ...refusal });
  }

  /**
   * Joins as a new node. The device reloads for that, so that nothing of the old one stays. A phone's tab that has
   * stepped back can't make the phone forget its node, and so takes it back.
   */
  startAnew(): void {
    this.identityHolder.forget();
    this.#options.device.startAnew();
  }

  async #identify(): Promise<void> {
    await this.identityHolder.claim(this.timers);
    if (this.#stopped) return;
    const { id, incarnation } = this.identityHolder.identity;
    this.mesh.setSelf({ ...this.self, id, incarnation, name: this.#options.name(this.identityHolder) });
    this.#hasClaimedIdentity = true;
    this.#detach = this.mesh.network.attach(id);
    this.#options.ready?.();
    void this.enter();
  }

  #admit(admission: Admission, requestedName: string): void {
    const relayBefore = this.admission?.ice.relay;
    this.admission = admission;
    this.identityHolder.admitted(admission);
    this.#onAdmitted();
    this.roomInfo = admission.room;
    this.mesh.ice = iceSetupFor(admission.ice, serverAddress(location, admission.joinUrls));
    this.network(admission.network);
    if (this.mesh.banMembers(admission.removed)) this.#options.removed?.();
    this.mesh.setRoster(admission.members);
    if (relayBefore && relayBefore.instance !== admission.ice.relay?.instance) this.mesh.renewRelayedLinks();
    this.#setPhase({ at: 'inside' });
    this.#options.admitted?.();
    if (this.waking) this.waking.admitted();
    else void this.#watchWaking();
    // The tab takes the name that the server assigned, unless its student has just chosen another.
    const assignedName = admission.members.find(({ id }) => id === this.self.id)?.name;
    if (assignedName && assignedName !== requestedName && this.self.name === requestedName)
      this.mesh.setSelf({ ...this.self, name: assignedName });
  }

  async #watchWaking(): Promise<void> {
    const { device, changed } = this.#options;
    // If it can't be loaded, the next admission tries again.
    const loaded = await device.loadWaking?.().catch(() => {});
    if (!loaded || this.waking || this.#stopped) return;
    this.waking = new loaded.Waking(this, changed);
    this.waking.start();
  }

  #setPhase(phase: JoinPhase): void {
    this.phase = phase;
    this.#options.changed();
  }

  #onPageHide = (): void => {
    this.#options.leaving?.();
    this.mesh.abandon();
    this.signaling.leave();
  };

  /** A page from the back-forward cache has no connections. */
  #onPageShow = (event: PageTransitionEvent): void => {
    if (event.persisted) location.reload();
  };
}

/** How much of its id names an unknown node: enough to tell apart the few that left before this tab joined. */
const ID_SUFFIX_LENGTH = 4;

export function nameOf(identityHolder: IdentityHolder): string {
  const { chosenName, givenName } = identityHolder.identity;
  if (chosenName !== undefined) return chosenName;
  if (givenName === undefined) identityHolder.setGivenName(animalName(new Set()));
  return identityHolder.identity.givenName!;
}

/**
 * A new name if somebody else has this tab's name, and otherwise null. It's another animal, because that is easier to
 * call across a room than a name with a number.
 */
export function anotherName(identityHolder: IdentityHolder, self: Member, others: readonly Member[]): string | null {
  if (identityHolder.identity.chosenName !== undefined || !others.some(({ name }) => name === self.name)) return null;
  const another = animalName(new Set(others.map(({ name }) => name)));
  identityHolder.setGivenName(another);
  return another;
}

/** A name for a node that this page has never met, such as the author of an old edit. */
export function nameOfUnknownNode(id: NodeId): string {
  return `closed tab ${id.slice(-ID_SUFFIX_LENGTH)}`;
}
