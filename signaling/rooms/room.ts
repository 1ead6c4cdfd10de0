import { applyChange, type ChangeResult, withPulls } from '#src/room/change.ts';
import { type NetworkChange, type RoomState, UNTOUCHED } from '#src/room/room-state.ts';
import { NO_LESSON } from '#src/room/lesson/lesson.ts';
import { freeName, problemWithName } from '#src/room/identity/names.ts';
import { objectionToPull, PULLS_REMEMBERED_MS } from '#src/room/plugs/pull-rules.ts';
import { type Pull, PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { type RefusalCode, REFUSALS } from '#src/node/wire/refusals.ts';
import { MAX_CAPACITY, MAX_ONLOOKERS, MAX_TEACHERS } from '#src/node/wire/signaling-limits.ts';
import type { Enter, Member, Present, Refusal, RoomInfo, Settings } from '#src/node/wire/signaling-messages.ts';
import type { Limits } from '../limits/limits.ts';
import type { Post, RoomRecord, Seat, Session, StoredRoom } from './stored-room.ts';
import { memorySizeOf } from './memory-size.ts';

/** A tab's request for a seat. Its signature and the teacher's key have already been checked. */
export interface Claim extends Pick<Enter, 'id' | 'publicKey' | 'incarnation' | 'name' | 'role' | 'plugged'> {
  readonly ticket: string;
  readonly key: 'none' | 'right' | 'wrong';
}

/** Each kind of observer has its own seats, so watching students never lock their teacher out. */
const MAX_SEATS = { observer: MAX_TEACHERS, onlooker: MAX_ONLOOKERS } as const;

function postOf({ role, key }: Pick<Claim, 'role' | 'key'>): Post {
  if (role === 'node') return 'node';
  return key === 'right' ? 'observer' : 'onlooker';
}

/** Caches the size of each state. A state is never changed, and many copies of a room share it. */
const weights = new WeakMap<RoomState, number>();

/** One class. Changes are made to a copy, which counts once it's written. README.md has the rules. */
export class Room {
  /** What has changed since this copy was made. `presence` is only who is connected, which a restart may forget. */
  changed: 'nothing' | 'presence' | 'record' = 'nothing';
  #record: RoomRecord;
  #seats: Map<NodeId, Seat>;
  #gone: readonly NodeId[];
  #limits: Limits;

  constructor({ record, seats, gone }: StoredRoom, limits: Limits) {
    this.#record = record;
    this.#seats = new Map(seats.map((seat) => [seat.id, seat]));
    this.#gone = gone;
    this.#limits = limits;
  }

  copy(): Room {
    return new Room(this.stored(), this.#limits);
  }

  stored(): StoredRoom {
    return { record: this.#record, seats: [...this.#seats.values()], gone: [...this.#gone] };
  }

  get code(): RoomCode {
    return this.#record.code;
  }

  get key(): string {
    return this.#record.key;
  }

  get ended(): boolean {
    return this.#record.ended;
  }

  /** The state that every tab gets: link rules, faults, and what the class is doing. */
  get network(): RoomState {
    return this.#record.network;
  }

  get owner(): string {
    return this.#record.owner;
  }

  /** The bytes that its state takes in memory. */
  get weight(): number {
    const weight = weights.get(this.network) ?? memorySizeOf(this.network);
    weights.set(this.network, weight);
    return weight;
  }

  get seatCount(): number {
    return this.#seats.size;
  }

  /** There's no seat for another node, not even that of one without links. */
  get full(): boolean {
    const taken = this.count('node');
    return taken >= this.#record.capacity && !(taken === this.#record.capacity && this.#longestUnlinked());
  }

  /** Nodes that have left or were removed, the latest last. Those whose seats expired may still be in the mesh. */
  get gone(): readonly NodeId[] {
    return this.#gone;
  }

  info(): RoomInfo {
    const { code, name, locked, capacity, godView } = this.#record;
    return { code, name, locked, capacity, godView };
  }

  seats(): Iterable<Seat> {
    return this.#seats.values();
  }

  seat(id: NodeId): Seat | undefined {
    return this.#seats.get(id);
  }

  members(): Member[] {
    return [...this.#seats.values()].flatMap(({ member }) => member ?? []);
  }

  count(...posts: readonly Post[]): number {
    let count = 0;
    for (const { post } of this.#seats.values()) if (posts.includes(post)) count++;
    return count;
  }

  /** With their names. A node that isn't back yet has its id instead. */
  nodes(): ReadonlyMap<NodeId, string> {
    const nodes = new Map<NodeId, string>();
    for (const { id, post, member } of this.#seats.values()) if (post === 'node') nodes.set(id, member?.name ?? id);
    return nodes;
  }

  #otherNames(id: NodeId): string[] {
    return [...this.nodes()].flatMap(([other, name]) => (other === id ? [] : [name]));
  }

  /** The latest last. */
  get removed(): readonly NodeId[] {
    return this.#record.removed;
  }

  isRemoved(id: NodeId): boolean {
    return this.#record.removed.includes(id);
  }

  /** Gives the tab its seat, in place of an older connection with the same id. Returns why it was refused, or null. */
  admit(claim: Claim, session: Session, now: Milliseconds): RefusalCode | null {
    const refusal = this.#reasonToRefuse(claim);
    if (refusal) return refusal;
    this.#freeSeatFor(claim);
    const { id, publicKey, ticket, role, incarnation, plugged } = claim;
    const post = postOf(claim);
    const name = post === 'node' ? freeName(claim.name, this.#otherNames(id)) : claim.name;
    if (this.#seats.get(id)?.post !== post) this.#remember({ id, publicKey, seatedAs: post }, now);
    else if (now - this.#record.lastUsedAt > this.#limits.noteUseEveryMs) this.#updateRecord({ lastUsedAt: now });
    const teaches = post === 'observer' ? { teaches: true } : {};
    const member = { id, name, role, incarnation, plugged, present: true, ticket, ...teaches };
    this.#gone = this.#gone.filter((other) => other !== id);
    this.#seat({ id, publicKey, post, member, session, awaySince: now });
    return null;
  }

  #reasonToRefuse(claim: Claim): RefusalCode | null {
    const { ended, godView, locked, known, capacity } = this.#record;
    if (ended) return 'room-ended';
    const post = postOf(claim);
    if (claim.key === 'wrong') return 'wrong-key';
    if (post === 'onlooker' && !godView) return 'god-view-off';
    if (this.isRemoved(claim.id)) return 'removed';
    // Two keys can have the same id. It stays with the first one, even while that tab reloads.
    const person = known.find(({ id }) => id === claim.id);
    if (person && person.publicKey !== claim.publicKey) return 'id-taken';
    if (this.#seats.get(claim.id)?.post === post) return null;
    const { mayReturnAs = post } = person ?? { mayReturnAs: null };
    if (locked && mayReturnAs !== post && claim.key !== 'right') return 'room-locked';
    // Otherwise, two tabs without links would take each other's seat forever.
    const needsSpace = person?.hasYielded && this.count('node') >= capacity;
    if (post === 'node') return this.full || needsSpace ? 'room-full' : null;
    const here = [...this.#seats.values()].filter((other) => other.post === post && other.session);
    return here.length >= MAX_SEATS[post] ? 'too-many-observers' : null;
  }

  /** If all seats are taken, frees that of a node without links, or of a disconnected observer. */
  #freeSeatFor(claim: Claim): void {
    const post = postOf(claim);
    if (this.#seats.get(claim.id)?.post === post) return;
    if (this.count(post) < (post === 'node' ? this.#record.capacity : MAX_SEATS[post])) return;
    const away = [...this.#seats.values()].find((seat) => seat.post === post && !seat.session);
    const id = post === 'node' ? this.#longestUnlinked() : away?.id;
    if (!id) return;
    this.leave(id);
    const known = this.#record.known.map((person) => (person.id === id ? { ...person, hasYielded: true } : person));
    this.#updateRecord({ known });
  }

  /** Undefined unless all teacher's pages agree. One that was just opened hasn't had the time to link to everybody. */
  #longestUnlinked(): NodeId | undefined {
    const pages = [...this.#seats.values()].filter(({ post, session }) => post === 'observer' && session);
    const isUnlinked = (id: NodeId) =>
      this.#seats.get(id)?.post === 'node' && pages.every(({ unlinked }) => unlinked?.includes(id));
    return pages[0]?.unlinked?.find(isUnlinked);
  }

  #remember(person: Omit<RoomRecord['known'][number], 'joinedAt'>, now: Milliseconds): void {
    const { joinedAt = now, mayReturnAs } = this.#record.known.find(({ id }) => id === person.id) ?? {};
    const known = [...this.#record.known.filter(({ id }) => id !== person.id), { ...person, joinedAt, mayReturnAs }];
    const oldest = known.findIndex(({ seatedAs }) => seatedAs === null);
    if (known.length > this.#limits.acquaintances && oldest >= 0) known.splice(oldest, 1);
    this.#updateRecord({ known, lastUsedAt: now });
  }

  /** Updates a member's name or plug. Returns why the name was refused, or null. */
  describe(id: NodeId, change: Present): RefusalCode | null {
    const seat = this.#seats.get(id);
    if (!seat?.member) return null;
    const { name = seat.member.name, plugged = seat.member.plugged } = change;
    const { unlinked = seat.unlinked, asleep = seat.asleep } = change;
    const isSameMember = name === seat.member.name && plugged === seat.member.plugged;
    if (isSameMember && unlinked === seat.unlinked && asleep === seat.asleep) return null;
    const problem = seat.post === 'node' ? problemWithName(name, this.#otherNames(id)) : null;
    if (problem === null) this.#seat({ ...seat, member: { ...seat.member, name, plugged }, unlinked, asleep });
    return problem;
  }

  /** The socket closed without a `leave`. Keeps the seat for a while, unless another socket has taken it over. */
  lose(id: NodeId, socket: string, now: Milliseconds): void {
    const seat = this.#seats.get(id);
    if (seat?.session?.socket !== socket) return;
    const member = seat.member && { ...seat.member, present: false };
    this.#seat({ ...seat, member, session: null, awaySince: now });
  }

  leave(id: NodeId): void {
    if (this.#free(id)) this.#markGone(id);
  }

  /** `expire` frees the seats of these nodes. */
  expired(now: Milliseconds): NodeId[] {
    const { awayGraceMs, sleepGraceMs } = this.#limits;
    const seats = [...this.#seats.values()];
    // In a full room, somebody who is awake may be waiting for the seat.
    const hasSpace = this.count('node') < this.#record.capacity;
    const sleepers = new Set(hasSpace ? seats.flatMap(({ session, asleep = [] }) => (session ? asleep : [])) : []);
    return seats
      .filter(
        ({ id, session, awaySince }) => !session && now - awaySince >= (sleepers.has(id) ? sleepGraceMs : awayGraceMs),
      )
      .map(({ id }) => id);
  }

  expire(now: Milliseconds): void {
    for (const id of this.expired(now)) this.#free(id);
  }

  /** If students may no longer watch the whole class, their seats are freed. */
  set(settings: Settings): void {
    const was = this.#record;
    const { name = was.name, locked = was.locked } = settings;
    const { capacity = was.capacity, godView = was.godView } = settings;
    this.#updateRecord({ name, locked, capacity, godView });
    if (settings.locked) this.closeLock(settings.listed);
    if (this.#record.godView) return;
    for (const { id, post } of [...this.#seats.values()]) if (post === 'onlooker') this.leave(id);
  }

  /**
   * From now on, a locked room only admits those whom the teacher can see at this moment. So nobody can keep spare ids
   * for later.
   *
   * @param listed the nodes on the teacher's page. A sleeping phone is there even after it has lost its seat.
   */
  closeLock(listed: readonly NodeId[] = []): void {
    if (!this.#record.locked) return;
    const known = this.#record.known.map((person) => {
      const mayReturnAs = person.seatedAs ?? (listed.includes(person.id) ? 'node' : null);
      return { ...person, mayReturnAs };
    });
    this.#updateRecord({ known });
  }

  /**
   * Works for any id: others may still be linked to a node that has lost its seat, and that this room has forgotten.
   *
   * @returns false if it has been removed already
   */
  remove(id: NodeId): boolean {
    if (this.isRemoved(id)) return false;
    this.#free(id);
    this.#markGone(id);
    this.#updateRecord({
      known: this.#record.known.filter((person) => person.id !== id),
      removed: [...this.#record.removed, id].slice(-this.#limits.removals),
    });
    return true;
  }

  end(): void {
    this.#seats.clear();
    this.#updateRecord({ ended: true, known: [], removed: [], recentPulls: [], network: UNTOUCHED });
  }

  applyNetworkChange(change: NetworkChange, now: Milliseconds): ChangeResult {
    const changed = applyChange(this.network, change, this.nodes(), now);
    if (changed.ok && changed.roomState !== this.network) this.#updateRecord({ network: changed.roomState });
    return changed;
  }

  /** Frees the memory of its state. The class and its other settings stay. */
  dropLessonAndRules(now: Milliseconds): void {
    const { network } = this;
    const version = network.version + 1;
    const { turn, number } = network.choices.lesson ?? NO_LESSON;
    const choices = { ...network.choices, lesson: { ...NO_LESSON, turn: turn + 1, number } };
    const title = 'loses the lab and the link rules, because the server is short of memory';
    this.#updateRecord({ network: { ...network, version, editedIn: version, rules: [], choices, title, at: now } });
  }

  /** @returns why it was refused, or null */
  pullPlug(by: NodeId, id: NodeId, now: Milliseconds): Refusal | null {
    const [puller, victim] = [this.#seats.get(by)?.member, this.#seats.get(id)?.member];
    if (puller?.role !== 'node') return { code: 'not-allowed', message: 'Only a node can pull a classmate’s plug.' };
    if (victim?.role !== 'node' || !victim.present) return { code: 'unknown-node', message: REFUSALS['unknown-node'] };
    const { network, known, recentPulls } = this.#record;
    const recent = recentPulls.filter(({ at }) => now - at < PULLS_REMEMBERED_MS);
    const refusal = objectionToPull(
      {
        puller: { id: by, joinedAt: known.find((person) => person.id === by)?.joinedAt ?? 0 },
        victim,
        choices: network.choices,
        classSize: this.count('node'),
        current: network.pulls,
        recent,
      },
      now,
    );
    if (refusal) return refusal;
    const pull = { id, by, byName: puller.name, at: now };
    this.#updateRecord({
      network: withPulls(network, [...network.pulls, pull], `lets ${puller.name} unplug ${victim.name}`, now),
      recentPulls: [...recent, pull],
    });
    return null;
  }

  /** `endPulls` puts these plugs back in. */
  duePulls(now: Milliseconds): Pull[] {
    return this.network.pulls.filter(({ at }) => now - at >= PULL_MS);
  }

  endPulls(now: Milliseconds): void {
    for (const due of this.duePulls(now)) {
      const name = this.#seats.get(due.id)?.member?.name ?? 'a node';
      const rest = this.network.pulls.filter((pull) => pull !== due);
      this.#updateRecord({ network: withPulls(this.network, rest, `lets ${name}’s plug go back in`, now) });
    }
  }

  #seat(seat: Seat): void {
    this.#seats.set(seat.id, seat);
    if (this.changed === 'nothing') this.changed = 'presence';
  }

  #free(id: NodeId): boolean {
    if (!this.#seats.delete(id)) return false;
    const known = this.#record.known.map((person) => (person.id === id ? { ...person, seatedAs: null } : person));
    this.#updateRecord({ known });
    return true;
  }

  /** Remembers only the latest, because every tab has been told about the others. */
  #markGone(id: NodeId): void {
    this.#gone = [...this.#gone.filter((other) => other !== id), id].slice(-MAX_CAPACITY);
  }

  #updateRecord(some: Partial<RoomRecord>): void {
    this.#record = { ...this.#record, ...some };
    this.changed = 'record';
  }
}
