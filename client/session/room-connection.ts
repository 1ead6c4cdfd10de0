import type { ActAnswer, Admission } from '#src/room/control-plane.ts';
import { type NetworkDocument, UNTOUCHED } from '#src/room/document.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import type { Cancel } from '#src/runtime/host.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import type { RefusalCode } from '#src/wire/refusals.ts';
import type { Member, Present, Refusal, RoomInfo, Signal } from '#src/wire/signaling-messages.ts';
import { animalName } from '../platform/animals.ts';
import { webRtcSupported } from '../platform/connection.ts';
import { iceSetupFor, relayMemory, serverAddress } from '../platform/ice.ts';
import { IdentityHolder } from '../platform/identity.ts';
import { Mesh, type MeshOptions } from '../platform/mesh.ts';
import { SignalingClient, type SignalingListener } from '../platform/signaling-client.ts';
import { TabTimers } from '../platform/timers.ts';
import type { Phase, ServerView } from './snapshots.ts';

/** Long enough to help a busy server, and too short to notice. */
const RETRY_MS: Milliseconds = 1_000;

/** After these errors, this tab must not retry, not even on request. */
const FINAL: ReadonlySet<RefusalCode> = new Set(['removed', 'superseded', 'room-ended', 'god-view-off']);

/** After these errors, it soon retries. A full disk may take longer, so a person is told. */
const UNNOTICED: ReadonlySet<RefusalCode> = new Set(['too-fast', 'closing']);
const PASSING: ReadonlySet<RefusalCode> = new Set([...UNNOTICED, 'not-saved']);

/** One of several nodes in a page. */
export interface Seat {
  /** The key under which the page stores its identity. */
  readonly keptAs: string;
  /** Called when another tab has taken that identity. */
  readonly rejoinAsNewNode: () => void;
}

/** A message from a teacher's page to a node while the server is away. */
export interface TeacherMessage {
  readonly document?: NetworkDocument;
  readonly act?: NodeOrder;
}

export interface RoomConnectionOptions extends Pick<
  MeshOptions,
  'room' | 'changed' | 'reported' | 'telemetry' | 'willChoose'
> {
  readonly kind: 'node' | 'observer';
  readonly seat?: Seat | undefined;
  /** The teacher's key. An observer without it can only watch. */
  readonly key?: string;
  readonly name: (holder: IdentityHolder) => string;
  /** The tab's identity is certain, but it hasn't joined the room yet. */
  readonly ready?: () => void;
  /** For the first time or again. */
  readonly admitted?: () => void;
  readonly network?: (document: NetworkDocument) => void;
  /** Returns null, or a sentence that says why it failed. */
  readonly act?: (act: NodeOrder) => string | null | Promise<string | null>;
  /** The server has lost its connection to that node. */
  readonly lostSight?: (id: NodeId) => void;
  /** The teacher has just removed somebody. */
  readonly removed?: () => void;
  /** The page is closing. Messages sent now may still arrive. */
  readonly leaving?: () => void;
}

/** A tab's presence in a room: claims an identity, joins, and rejoins whenever the server returns. */
export class RoomConnection implements SignalingListener {
  readonly code: RoomCode;
  readonly timers = new TabTimers();
  readonly signaling: SignalingClient;
  readonly holder: IdentityHolder;
  readonly mesh: Mesh;
  phase: Phase = { at: 'entering' };
  server: ServerView = 'connecting';
  roomInfo: RoomInfo | null = null;
  admission: Admission | null = null;
  document: NetworkDocument = UNTOUCHED;

  #options: RoomConnectionOptions;
  /** No other tab has this one's identity. */
  #isCertain = false;
  #retry: Cancel | null = null;
  #stopped = false;
  #onAdmitted!: () => void;
  /** Resolves once the tab has its ticket, and can sign. */
  readonly whenAdmitted = new Promise<void>((resolve) => (this.#onAdmitted = resolve));

  constructor(options: RoomConnectionOptions) {
    const { room, kind, seat, changed, reported, telemetry, willChoose } = options;
    this.#options = options;
    this.code = room;
    this.signaling = new SignalingClient(this, room);
    this.holder = new IdentityHolder(seat?.keptAs ?? kind);
    const { id, incarnation } = this.holder.identity;
    this.mesh = new Mesh({
      self: { id, incarnation, name: '', role: kind, plugged: true, present: true },
      room,
      timers: this.timers,
      signer: this.holder,
      post: this.signaling,
      changed,
      hasTicket: (member) => this.holder.hasTicket(member),
      ...(reported && { reported }),
      ...(telemetry && { telemetry }),
      ...(willChoose && { willChoose }),
      teacherMessage: (what) => this.#taught(what as unknown as TeacherMessage),
    });
    this.mesh.relayMemory = relayMemory;
  }

  get self(): Member {
    return this.mesh.selfMember();
  }

  start(): void {
    if (!webRtcSupported()) return this.#at({ at: 'no-webrtc' });
    this.timers.start();
    this.signaling.start();
    addEventListener('pagehide', this.#onPageHide);
    addEventListener('pageshow', this.#onPageShow);
    void this.#identify();
  }

  stop(): void {
    this.#stopped = true;
    removeEventListener('pagehide', this.#onPageHide);
    removeEventListener('pageshow', this.#onPageShow);
    this.#retry?.();
    this.mesh.stop();
    this.signaling.leave();
    this.holder.release();
    this.timers.stop();
  }

  /** Tells peers at once, and the server when it's there. */
  present(change: { name?: string; plugged?: boolean }): void {
    this.mesh.setSelf({ ...this.self, ...change });
    if (this.signaling.connected) void this.#tellServer(change);
    this.#options.changed();
  }

  async #tellServer(change: Present): Promise<void> {
    const answer = await this.signaling.present(change);
    // Somebody was faster with this name. To get a free one, it joins again.
    if (!answer.ok && answer.refusal.code === 'name-taken') void this.enter();
  }

  /** For others, a restarted node is like a reloaded page. */
  renew(): void {
    this.holder.renew();
    const { incarnation } = this.holder.identity;
    this.mesh.revive({ ...this.self, incarnation });
    void this.enter();
    this.#options.changed();
  }

  async enter(): Promise<void> {
    if (!this.#isCertain || this.server !== 'connected' || this.phase.at === 'out') return;
    const { room, key } = this.#options;
    const { id, incarnation, name, role, plugged } = this.self;
    const request = { room, id, incarnation, name, role, plugged, ...(key !== undefined && { key }) };
    const answer = await this.signaling.enter(request, this.holder.keys);
    if (this.#stopped) return;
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
    this.mesh.takeMember(member);
    const goneInThisLife = before?.present === true && before.incarnation === member.incarnation;
    if (goneInThisLife && !member.present) this.#options.lostSight?.(member.id);
  }

  gone(id: NodeId): void {
    this.mesh.takeGone(id);
    this.#options.lostSight?.(id);
  }

  removed(ids: readonly NodeId[]): void {
    this.mesh.takeRemoved(ids);
    this.#options.removed?.();
  }

  /** Its lost connection was already reported. */
  expired(id: NodeId): void {
    this.mesh.takeUnlisted(id);
  }

  room(room: RoomInfo): void {
    this.roomInfo = room;
    this.#options.changed();
  }

  signal(from: NodeId, nonce: string, signal: Signal): void {
    this.mesh.takeSignal('server', from, nonce, signal);
  }

  network(document: NetworkDocument): void {
    if (document.version <= this.document.version) return;
    this.document = document;
    this.#options.network?.(document);
    this.#options.changed();
  }

  async act(act: NodeOrder): Promise<ActAnswer> {
    const { act: obey } = this.#options;
    const message = obey ? await obey(act) : 'This tab takes no orders.';
    return message === null ? { ok: true } : { ok: false, message };
  }

  #taught({ document, act }: TeacherMessage): void {
    if (document) this.network(document);
    if (act) void this.act(act);
  }

  /** If a single message is rejected, nothing changes. If joining is rejected, the tab has to react. */
  refused(refusal: Refusal): void {
    if (this.signaling.connected) return;
    if (FINAL.has(refusal.code)) return this.out(refusal);
    if (refusal.code === 'id-taken') return this.startAnew();
    if (PASSING.has(refusal.code)) {
      this.#retry?.();
      this.#retry = this.timers.after(RETRY_MS, () => void this.enter());
    }
    if (!UNNOTICED.has(refusal.code)) this.#at({ at: 'refused', ...refusal });
  }

  out(refusal: Refusal): void {
    this.mesh.stop();
    this.signaling.stop();
    this.#at({ at: 'out', ...refusal });
  }

  /** A page with a single node reloads, so that nothing of the old one stays. */
  startAnew(): void {
    this.holder.forget();
    const { seat } = this.#options;
    if (seat) seat.rejoinAsNewNode();
    else location.reload();
  }

  async #identify(): Promise<void> {
    await this.holder.claim(this.timers);
    if (this.#stopped) return;
    const { id, incarnation } = this.holder.identity;
    this.mesh.setSelf({ ...this.self, id, incarnation, name: this.#options.name(this.holder) });
    this.#isCertain = true;
    this.#options.ready?.();
    void this.enter();
  }

  #admit(admission: Admission, wanted: string): void {
    const relayBefore = this.admission?.ice.relay;
    this.admission = admission;
    this.holder.admitted(admission);
    this.#onAdmitted();
    this.roomInfo = admission.room;
    this.mesh.ice = iceSetupFor(admission.ice, serverAddress(location, admission.joinUrls));
    this.network(admission.network);
    if (this.mesh.takeRemoved(admission.removed)) this.#options.removed?.();
    this.mesh.takeRoster(admission.members);
    if (relayBefore && relayBefore.instance !== admission.ice.relay?.instance) this.mesh.renewRelayedLinks();
    this.#at({ at: 'inside' });
    this.#options.admitted?.();
    // Unless it has just chosen another name, it takes the one that it was given.
    const given = admission.members.find(({ id }) => id === this.self.id)?.name;
    if (given && given !== wanted && this.self.name === wanted) this.mesh.setSelf({ ...this.self, name: given });
  }

  #at(phase: Phase): void {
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

/** Enough for the few nodes that left before somebody joined. */
const STRANGER_LETTERS = 4;

export function nameOf(holder: IdentityHolder): string {
  const { chosenName, givenName } = holder.identity;
  if (chosenName !== undefined) return chosenName;
  if (givenName === undefined) holder.give(animalName(new Set()));
  return holder.identity.givenName!;
}

/** Another animal is easier to call across a room than a number. Null if nobody else has this tab's name. */
export function anotherName(holder: IdentityHolder, self: Member, others: readonly Member[]): string | null {
  if (holder.identity.chosenName !== undefined || !others.some(({ name }) => name === self.name)) return null;
  const another = animalName(new Set(others.map(({ name }) => name)));
  holder.give(another);
  return another;
}

/** Edits of nodes that this page has never met still need an author. */
export function nameOfStranger(id: NodeId): string {
  return `closed tab ${id.slice(-STRANGER_LETTERS)}`;
}
