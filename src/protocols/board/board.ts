import * as v from 'valibot';
import { HybridClock } from '../../node/clocks/hybrid.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { splitIntoMessages, MAX_BATCH_ITEMS } from '../gossip/messages.ts';
import { SyncSchedule } from '../gossip/sync-schedule.ts';
import { encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import {
  boardSchema,
  decodeEditsOf,
  decodeObserverSync,
  encodeEdit,
  hybridFieldOf,
  MAX_BATCH_EDITS,
  type BoardMessage,
  type WireEdit,
  type BatchHead,
  type BoardMessageOf,
  type ObserverSync,
  type PushedBatch,
  type EditBatch,
} from './messages.ts';
import { effectSchema, type EngineEffect } from '../merge/effect.ts';
import type { EngineName } from '../merge/engine.ts';
import { BoardEngine, type EngineFactory } from '../merge/engines.ts';
import {
  checkedAction,
  EditRefused,
  editIdOf,
  isRemoval,
  type BoardAction,
  type Edit,
  type EditId,
} from '../merge/edit.ts';
import {
  replicaKeyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  MAX_WRITING_INCARNATION,
  parseReplicaKey,
  type Replica,
  type ReplicaKey,
  type VersionVector,
} from '../../node/replica.ts';
import { chainEndsOf, copyOf, headOf, isSameBytes, type BatchLog, signedTextOf } from './batches.ts';
import { type IsSigned, SignedLog } from './signed-log.ts';
import { EarlyBatches, type DecodedBatch } from './early-batches.ts';
import { Requests } from './requests.ts';
import { EditSender, type SenderHost } from './spreading.ts';
import { SyncLimits } from './sync-limits.ts';
import type { Ledger } from '../merge/comparison/ledger.ts';
import { type EditLog, EditStore, type LoggedEdit, MAX_BYTES_FOR_OWN_EDITS, MAX_BOARD_BYTES } from './log.ts';
import { type Arrival, ARRIVAL_KIND, editAnnotationDetail, seenAnnotationDetail, OFFER_KIND } from './annotations.ts';

/**
 * The shared board: a document of fields, such as texts and counters, that every node replicates and edits. This
 * protocol gives each edit to every merge engine (a way of merging, such as last write wins or a CRDT), and sends it to
 * the other nodes, by Plumtree and anti-entropy.
 *
 * An author is one incarnation of a node. It signs its edits in batches, and a batch's signed part is its head. An edit
 * is on its author's disk, with all that it builds on, before any other node hears of it. Others store it a moment
 * later, because a write for each edit would hold it up at every hop. An author that signs two different edits with one
 * number has forked, and all of its edits are dropped (`batches.ts`).
 *
 *     a                                        b
 *     | -- tell: signed edit batches ------> |  new to b: applied, and passed on along its author's tree
 *     | <-------- checksum of b's digest --- |  once a second, with one neighbour
 *     | -- digest: what a has -------------> |  if a's has another checksum
 *     | <---------- repair: what a lacks --- |  in parts; a asks again if there's more
 *     | <---------- digest: what b has ----- |  if b lacks something
 *     | -- repair: what b lacks -----------> |
 *     | <---------- graft, prune ----------- |  whose batches b wants pushed from now on, and whose not
 */

/** A node stops writing at this many edits, below `MAX_EDITS`, so that others' concurrent edits still fit. */
const FULL_BOARD_EDITS = 0.9 * MAX_EDITS;

/** The most visible content in any engine: about 40 pages. */
export const MAX_CONTENT_BYTES = 128 * 1024;

/**
 * A node stops writing when this many letters were typed, and accepts others' edits up to twice as many. Engines keep
 * even erased letters, and this many take about 40 MB.
 */
const FULL_BOARD_LETTERS = 200_000;

/** The visible content is only measured after this many changes, because measuring is slow. */
const MEASURE_EVERY_CHANGES = 16;

/** The time between two syncs. Lost edits are found within a few periods. */
const SYNC_PERIOD_MS: Milliseconds = 1_000;

/**
 * While edits keep coming, checksums never match, and a lost edit soon shows as a gap before another. So a busy board
 * only sends its digest this often, and less often still once the digest is long.
 */
const BUSY_SYNC_PERIOD_MS = { min: 5_000, perAuthor: 50 };

/** The wait for a sync after a repair or a new link: the last reply has arrived by then, and nobody notices it. */
const QUICK_SYNC_MS: Milliseconds = 150;

/** Others' edits are collected for this long, and stored in one write: about five of them in a typing class. */
const STORE_WITHIN_MS: Milliseconds = 250;

/**
 * Why a batch wasn't taken. An `early` one depends on an edit that hasn't arrived yet. An `invalid` one is unreadable or
 * falsely signed, and the rest of its message isn't read.
 */
type Obstacle = 'early' | 'invalid';

export class Board implements Protocol<BoardMessage> {
  /** If each team of a lab has its own board: this team's members. Other nodes may read the board, but not write. */
  team: readonly NodeId[] | null = null;
  ownName: () => string | undefined = () => undefined;
  /** In the live class's grid: the nodes above and below this one. */
  columnNeighbours: readonly NodeId[] = [];
  /** Whether the trace says from whom each new batch came. A class that types has too many for that. */
  recordsArrivals = false;
  /** Null unless `recordsArrivals` is set. */
  latestArrival: Arrival | null = null;
  readonly self: Replica;
  readonly host: Host<BoardMessage>;
  /** The running engines, each at the index of its factory. */
  #engines: readonly BoardEngine[];
  #factories: readonly EngineFactory[];
  /** Ticks even if no running engine uses it, because a later replay of the edits may need it. */
  readonly #hybridClock = new HybridClock(() => this.host.wallClock());
  #signed = new SignedLog();
  /** By author: encoded edits that are in no batch yet. Other nodes' edits only pass through during `load`. */
  readonly #unsignedEdits = new Map<ReplicaKey, Uint8Array[]>();
  readonly store: EditStore;
  #cancelStoreTimer: Cancel | null = null;
  readonly #syncSchedule: SyncSchedule;
  readonly #syncLimits: SyncLimits;
  /** Includes new neighbours, which may connect this node to a whole other part of the room. */
  readonly #syncSoonWith = new Set<NodeId>();
  /** Since when all syncs have been with those. Null if the last one was with a random neighbour. */
  #servesWaitingSince: Milliseconds | null = null;
  sender: EditSender;
  #requests: Requests;
  /** When an edit was last made here, or pushed to here. Repairs don't count: after a heal, more syncs must follow them. */
  #liveEditAt: Milliseconds = -Infinity;
  #syncedAt: Milliseconds = -Infinity;
  /** What the last `has` annotation has left an observer with. Null if the next one must be whole. */
  #reported: { readonly seen: VersionVector; readonly changeCount: number } | null = null;
  /** Holds back batches that have arrived before an edit that they depend on. */
  readonly earlyBatches: EarlyBatches;
  #cancelReleaseTimer: Cancel | null = null;
  /** The highest edition that `advanceToEdition` was given. */
  #wantedEdition = 0;
  #hasStarted = false;
  readonly #listeners = new Set<() => void>();
  /** An engine whose visible content has reached the limit. */
  #overfullEngine: EngineName | undefined;
  #changeCount = 0;

  constructor(host: Host<BoardMessage>, factories: readonly EngineFactory[]) {
    this.host = host;
    this.self = { node: host.self, incarnation: host.incarnation };
    this.#factories = factories;
    this.#engines = factories.map((factory) => this.#newEngine(factory));
    this.earlyBatches = new EarlyBatches(host, (from) => this.#syncSoon(from));
    this.store = new EditStore(host.disk);
    this.#syncSchedule = new SyncSchedule(host, () => this.#syncWithNeighbour());
    this.#syncLimits = new SyncLimits(host, () => this.store.bytes);
    this.sender = this.#newSender();
    this.#requests = this.#newRequests();
  }

  start(): void {
    this.#hasStarted = true;
    if (this.#wantedEdition > this.edition) this.store.wipe(this.#wantedEdition);
    this.#load();
    this.#syncSchedule.start(SYNC_PERIOD_MS);
  }

  stop(): void {
    this.storeNow();
    this.#syncSchedule.stop();
    this.earlyBatches.clear();
    this.sender.stop();
    this.#requests.stop();
  }

  /** How often the teacher has cleared the board. Nodes with different editions ignore each other. */
  get edition(): number {
    return this.store.edition;
  }

  /** Begins an empty board, unless this node has this edition or a later one. It may be called before `start`. */
  advanceToEdition(edition: number): void {
    this.#wantedEdition = Math.max(this.#wantedEdition, edition);
    if (!this.#hasStarted || edition <= this.edition) return;
    this.sender.stop();
    this.sender = this.#newSender();
    this.#requests.stop();
    this.#requests = this.#newRequests();
    this.earlyBatches.clear();
    this.#unsignedEdits.clear();
    this.store.wipe(edition);
    this.#reload();
  }

  /** Runs these engines from now on. A new engine is given the operations that the log has for it. */
  useEngines(factories: readonly EngineFactory[]): void {
    const running = new Map(this.#factories.map((factory, index) => [factory, this.#engines[index]!]));
    for (const [factory, { engine }] of running) if (!factories.includes(factory)) engine.dispose();
    this.#factories = factories;
    this.#engines = factories.map((factory) => {
      const engine = running.get(factory) ?? this.#newEngine(factory);
      if (!running.has(factory)) engine.receiveAll(this.records);
      return engine;
    });
    this.#measureContent();
    this.#notifyChanged();
  }

  /** Makes an edit at this node. Throws an `EditRefused` if that's impossible, and then nothing has changed. */
  edit(input: unknown, onDurable: (id: EditId) => void = () => {}) {
    const action = checkedAction(input);
    this.#assertWritable(action);
    const number = (this.#log.seen.get(replicaKeyOf(this.self)) ?? 0) + 1;
    const seen = new Map(this.#log.seen).set(replicaKeyOf(this.self), number);
    const edit = { author: this.self, number, seen, wallClockMs: this.host.wallClock(), action };
    const id = editIdOf(edit);
    const effects = this.#applyOwnEdit(edit);
    const wireEdit = {
      ...this.self,
      number,
      causes: this.#log.causesOfNext(this.self),
      wallClockMs: edit.wallClockMs,
      action,
      effects,
      ...this.#nameFieldIfChanged(),
      ...hybridFieldOf(this.#hybridClock.tick(), edit.wallClockMs),
    };
    this.#log.append(wireEdit);
    this.#addToLedgers(this.#log.records.at(-1)!);
    const bytes = encodeEdit(wireEdit);
    this.#addUnsigned(wireEdit, bytes);
    this.store.append([bytes]);
    this.host.record('edit', editAnnotationDetail(this.edition, edit));
    this.#liveEditAt = this.host.monotonic();
    this.sender.sendOwnEdit();
    this.host.disk.whenDurable(() => {
      this.host.record('acknowledged', { edit: id });
      onDurable(id);
    });
    this.#notifyChanged();
    return { edit: id, at: edit.wallClockMs };
  }

  receive(from: NodeId, message: BoardMessage): void {
    if ((message.edition ?? 0) !== this.edition) return;
    // Nodes outside the team may only send what a reader needs.
    if (message.type === 'prune' || message.type === 'graft') return this.sender.receive(from, message);
    if (message.type === 'want') return this.sender.receiveWant(from, message);
    if (!this.#isInTeam(from) && message.type !== 'digest' && message.type !== 'checksum') return;
    switch (message.type) {
      case 'offer':
        return this.#receiveOffer(from, message);
      case 'checksum':
        return this.#receiveChecksum(from, message);
      case 'tell':
        return this.#receiveTell(from, message);
      case 'digest':
        return this.receiveDigest(from, message);
      case 'repair':
        return this.#receiveRepair(from, message);
      case 'evidence':
        return this.#receiveEvidence(from, message.heads);
    }
  }

  neighbourUp(id: NodeId): void {
    this.sender.neighbourUp();
    this.#syncLimits.neighbourUp(id);
    this.#syncSoon(id);
  }

  neighbourDown(id: NodeId): void {
    this.sender.neighbourDown(id);
    this.#syncSoonWith.delete(id);
    this.#syncLimits.forget(id);
    this.earlyBatches.neighbourDown(id);
  }

  resumed(): void {
    this.#syncSchedule.bringForward(QUICK_SYNC_MS);
  }

  /** Stores others' edits at once. Call it before storing anything that relies on the board having them. */
  storeNow(): void {
    this.#cancelStoreTimer?.();
    this.#cancelStoreTimer = null;
    this.store.flush();
  }

  get engineNames(): readonly EngineName[] {
    return this.#engines.map(({ name }) => name);
  }

  engine(name: EngineName): BoardEngine | undefined {
    return this.#engines.find((engine) => engine.name === name);
  }

  get seen(): VersionVector {
    return this.#log.seen;
  }

  /** What the authors have called themselves in their edits. */
  get authorNames(): ReadonlyMap<NodeId, string> {
    return this.#log.names;
  }

  /** All edits, in order of arrival. Other engines can replay them. */
  get records(): readonly LoggedEdit[] {
    return this.#log.records;
  }

  /** For each engine, its ledger: whether each edit is visible, lost, doubled and so on. */
  ledger(): ReadonlyMap<EngineName, Ledger> {
    return new Map(this.#engines.map(({ name, engine, ledgerKeeper }) => [name, ledgerKeeper.ledger(engine.fields())]));
  }

  /**
   * Records in the trace which edits this node has, for observers such as the teacher's page. It only lists what has
   * changed, until the changes add up to the whole. So an observer that has missed one catches up.
   *
   * @param isWhole for an observer that has only just come
   */
  recordSeenEdits(isWhole = false): void {
    const before = isWhole ? null : this.#reported;
    const changes = new Map([...this.seen].filter(([key, count]) => count !== before?.seen.get(key)));
    const changeCount = (before?.changeCount ?? Infinity) + changes.size;
    const isPartial = changeCount < this.seen.size;
    this.#reported = { seen: new Map(this.seen), changeCount: isPartial ? changeCount : 0 };
    const detail = seenAnnotationDetail(this.edition, isPartial ? changes : this.seen, this.#signed.forks.size);
    this.host.record('has', { ...detail, ...(isPartial && { isPartial }) });
  }

  /**
   * Answers the digest of a teacher's page with the first batches that it lacks. It only tells what is on the disk, as
   * to any node. Evidence of a fork is all that it takes from the page.
   */
  answerObserver(observer: NodeId, frame: Uint8Array, reply: (frame: Uint8Array) => void): void {
    const question = decodeObserverSync(frame);
    if (question?.edition !== this.edition) return;
    this.#receiveEvidence(observer, question.heads);
    const [batches = []] = splitIntoMessages(this.batches.missing(question).slice(0, MAX_BATCH_ITEMS), encodedBytes);
    const heads = this.batches.evidenceFor(question);
    const answer: ObserverSync = { edition: this.edition, ...this.batches.digest(), heads, batches };
    this.host.disk.whenDurable(() => reply(encodeBody(answer)));
  }

  /** Sends the teacher's page the source of a CRDT that this node's student has written. Null withdraws it. */
  recordOffer(code: string | null): void {
    this.host.record(OFFER_KIND, { code });
  }

  onChange(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #newEngine(factory: EngineFactory): BoardEngine {
    const { host, self } = this;
    return new BoardEngine(factory({ self, wallClock: () => host.wallClock() }), () => host.monotonic());
  }

  #newSender(): EditSender {
    return new EditSender(
      this.#hostWithEdition(),
      () => this.#signOwnEdits(),
      () => this.columnNeighbours,
    );
  }

  #newRequests(): Requests {
    return new Requests(this.#hostWithEdition(), (author) =>
      this.#signed.hasForked(author) ? Infinity : this.batches.editCountOf(author),
    );
  }

  #hostWithEdition(): SenderHost {
    const { host } = this;
    return {
      self: host.self,
      neighbours: () => host.neighbours(),
      monotonic: () => host.monotonic(),
      random: () => host.random(),
      after: (ms, callback) => host.after(ms, callback),
      send: (to, message) => this.send(to, message),
    };
  }

  send(to: NodeId, message: BoardMessage): void {
    if (this.edition > 0) message.edition = this.edition;
    if (message.type === 'tell') this.#syncLimits.notePushed(to, message.batches);
    this.host.send(to, message);
  }

  get #log(): EditLog {
    return this.#signed.edits;
  }

  get batches(): BatchLog {
    return this.#signed.batches;
  }

  /** Gives everything on the disk to empty logs and engines. Its signatures were checked before it was stored. */
  #load(): void {
    const stored = this.store.load();
    for (const entry of stored) if ('fork' in entry) this.#signed.forks.set(replicaKeyOf(entry.fork[0]), entry.fork);
    this.#inTransaction(() => {
      for (const entry of stored) {
        if ('head' in entry && this.#unsignedEdits.has(replicaKeyOf(entry.head))) this.#closeBatch(entry.head);
        if (!('edit' in entry) || this.#signed.hasForked(entry.edit) || !this.#log.append(entry.edit)) continue;
        this.#addUnsigned(entry.edit, entry.bytes);
        this.#applyRecord(this.#log.records.at(-1)!);
      }
    });
    // An earlier incarnation may have crashed before it could sign its last edits.
    this.#signOwnEdits();
    this.#measureContent();
  }

  #addToLedgers(record: LoggedEdit): void {
    for (const { ledgerKeeper } of this.#engines) ledgerKeeper.add(record);
  }

  #addUnsigned(author: Replica, bytes: Uint8Array): void {
    const edits = this.#unsignedEdits.get(replicaKeyOf(author)) ?? [];
    this.#unsignedEdits.set(replicaKeyOf(author), edits);
    edits.push(bytes);
  }

  /** The oldest of its author's unsigned edits become the batch with this head. */
  #closeBatch(head: BatchHead): EditBatch {
    const unsigned = this.#unsignedEdits.get(replicaKeyOf(head))!;
    const batch = { ...head, edits: unsigned.splice(0, head.last - head.first + 1) };
    if (unsigned.length === 0) this.#unsignedEdits.delete(replicaKeyOf(head));
    this.batches.add(batch);
    return batch;
  }

  /**
   * Signs this node's unsigned edits as batches. A head is on the disk before its batch leaves, so no crash makes this
   * node sign an edit twice.
   */
  #signOwnEdits(): EditBatch[] {
    return [...this.#unsignedEdits].flatMap(([key, unsigned]) =>
      splitIntoMessages(unsigned, ({ length }) => length, MAX_BATCH_EDITS).map((edits) => {
        const author = parseReplicaKey(key);
        const first = this.batches.editCountOf(author) + 1;
        const unsignedHead = {
          ...author,
          first,
          last: first + edits.length - 1,
          hash: this.batches.nextHash(author, edits),
        };
        const head = { ...unsignedHead, proof: this.host.sign(signedTextOf(unsignedHead, this.edition)) };
        this.store.append([encodeBody(head)]);
        const batch = this.#closeBatch(head);
        this.#syncLimits.noteNew(batch);
        return batch;
      }),
    );
  }

  #assertWritable(action: BoardAction): void {
    if (this.self.incarnation > MAX_WRITING_INCARNATION)
      throw new EditRefused(
        `This node has started more than ${MAX_WRITING_INCARNATION} times, so it can only read. Join in a new tab to write.`,
      );
    if (this.#signed.hasForked(this.self))
      throw new EditRefused('Two different edits of this node have the same number. Reload the page to write again.');
    const { records, typedLetterCount } = this.#log;
    const formatCount = (limit: number) => limit.toLocaleString('en');
    const fullError = (why: string) => new EditRefused(`This board is full: ${why}. Ask your teacher for a new board.`);
    if (records.length >= FULL_BOARD_EDITS)
      throw fullError(`it has had ${formatCount(FULL_BOARD_EDITS)} edits, and keeps them all to count what was lost`);
    if (this.store.bytes >= MAX_BYTES_FOR_OWN_EDITS)
      throw fullError(
        `its edits take ${MAX_BYTES_FOR_OWN_EDITS / 1024 ** 2} MiB, and each tab keeps them all to count what was lost`,
      );
    if (typedLetterCount >= FULL_BOARD_LETTERS)
      throw fullError(`${formatCount(FULL_BOARD_LETTERS)} letters were typed on it, and it keeps what was erased, too`);
    if (!this.#log.hasRoomFor(this.self))
      throw fullError(
        `${formatCount(MAX_REPLICAS)} tabs have written on it, and one that was reloaded counts as another`,
      );
    if (this.#overfullEngine === undefined || isRemoval(action)) return;
    const limitText = `${MAX_CONTENT_BYTES / 1024} KiB (by ${this.#overfullEngine})`;
    throw new EditRefused(`There is no more room on this board: it shows ${limitText}. Take something away first.`);
  }

  #receiveTell(from: NodeId, { batches }: BoardMessageOf<'tell'>): void {
    this.#acceptMessage(from, batches.length, (newBatches) => {
      for (const batch of batches) if (this.#receivePushed(from, batch, newBatches) === 'invalid') return;
    });
  }

  #receivePushed(from: NodeId, batch: PushedBatch, newBatches: EditBatch[]): Obstacle | null {
    const decoded = this.#decodeIfNew(from, batch);
    if (decoded === null) this.#handleVerifiedPush(from, batch);
    if (decoded === null || decoded === 'invalid') return decoded;
    const obstacle = this.#acceptPushed(decoded, newBatches);
    if (obstacle !== 'early') return obstacle;
    if (!this.#isSigned(batch)) return this.#refuseAndBlame(from, 'signature', batch);
    this.earlyBatches.hold(decoded);
    return 'early';
  }

  #acceptPushed(decoded: DecodedBatch, newBatches: EditBatch[]): Obstacle | null {
    const { from, batch } = decoded;
    const accepted = this.#acceptBatch(decoded, { isRepair: false });
    if (accepted === 'early' || accepted === 'invalid') return accepted;
    if (accepted !== null) {
      newBatches.push(accepted);
      this.#liveEditAt = this.host.monotonic();
    }
    this.#handleVerifiedPush(from, batch);
    return null;
  }

  /**
   * Tells `sender` about a pushed batch, if this node has verified the same batch. An unverified batch must neither be
   * passed on nor change a spanning tree.
   */
  #handleVerifiedPush(from: NodeId, pushed: PushedBatch): void {
    const ownCopy = this.batches.find(pushed, pushed.last);
    if (ownCopy !== undefined && isSameBytes(ownCopy.hash, pushed.hash)) this.sender.handlePush(from, ownCopy, pushed);
  }

  #receiveOffer(from: NodeId, { counts }: BoardMessageOf<'offer'>): void {
    for (const [node, incarnation, last] of counts) this.sender.learnFromBatch(from, { node, incarnation, last });
    this.#requests.receiveOffer(from, counts);
  }

  #receiveChecksum(from: NodeId, { checksum }: BoardMessageOf<'checksum'>): void {
    if (isSameBytes(checksum, this.batches.checksum())) this.#syncLimits.noteAgreement(from);
    else if (this.#syncLimits.takePrompt(from)) this.#sendDigest(from, { isReply: false });
  }

  receiveDigest(from: NodeId, digest: BoardMessageOf<'digest'>): void {
    this.sender.learnFromDigest(from, chainEndsOf(digest));
    // Send waiting edits first. Otherwise the reply would repeat them.
    this.sender.flush();
    const heads = this.batches.evidenceFor(digest);
    if (heads.length > 0 && this.#syncLimits.takePrompt(from, encodedBytes(heads)))
      this.send(from, { type: 'evidence', heads });
    for (const repair of this.#syncLimits.repairsFor(from, this.batches.missing(digest))) this.send(from, repair);
    if (!digest.isReply && this.#isInTeam(from) && this.batches.isBehind(digest) && this.#syncLimits.takePrompt(from))
      this.#sendDigest(from, { isReply: true });
  }

  #receiveRepair(from: NodeId, { batches, hasMore }: BoardMessageOf<'repair'>): void {
    if (hasMore) this.#syncSoon(from);
    const repaired: EditBatch[] = [];
    this.#acceptMessage(from, batches.length, (newBatches) => {
      for (const batch of batches) {
        const decoded = this.#decodeIfNew(from, batch);
        if (decoded === 'invalid') break;
        const accepted = decoded && this.#acceptBatch(decoded, { isRepair: true });
        if (accepted === 'invalid') break;
        if (accepted === 'early') this.#syncSoon(from);
        else if (accepted !== null) repaired.push(accepted);
      }
      newBatches.push(...repaired);
    });
    if (repaired.length === 0) return;
    this.host.record('repaired', { from, edits: repaired.reduce((sum, { edits }) => sum + edits.length, 0) });
    this.#syncLimits.noteRepaired(from, repaired);
    if (!this.#syncLimits.takePrompt(from)) return;
    if (!hasMore) this.#announceRepair(from);
    // These authors' spanning trees didn't bring the batches in time, and this neighbour did. So it joins those trees.
    const authors = new Set(repaired.flatMap(({ node }) => (node === from || node === this.self.node ? [] : node)));
    if (authors.size > 0) this.sender.graft(from, [...authors]);
  }

  /**
   * Nobody pushes repaired batches on, and after a heal the other neighbours lack them too. The new checksum makes them
   * ask. But in a busy class, a repair has mostly just overtaken a push, and a checksum would draw digests in vain.
   */
  #announceRepair(from: NodeId): void {
    if (this.#isBusy && !this.sender.pushesFirstBatches) return;
    for (const id of this.host.neighbours()) if (id !== from && this.#isInTeam(id)) this.#sendChecksum(id);
  }

  /**
   * Takes in one message and, in a later step, the early batches that were waiting for it.
   *
   * @param accept applies the message's batches, and adds the new ones to `newBatches`
   */
  #acceptMessage(from: NodeId, batchCount: number, accept: (newBatches: EditBatch[]) => void): void {
    if (this.store.bytes >= MAX_BOARD_BYTES || this.#log.typedLetterCount > 2 * FULL_BOARD_LETTERS)
      return void this.#refuse(from, 'board', 'full', batchCount);
    const hasNews = this.#acceptTogether(accept);
    if (!hasNews || this.earlyBatches.isEmpty) return;
    this.#cancelReleaseTimer ??= this.host.after(0, () => {
      this.#cancelReleaseTimer = null;
      this.earlyBatches.chargeFor(() =>
        this.#acceptTogether((newBatches) =>
          this.earlyBatches.release((early) => this.#acceptPushed(early, newBatches) !== 'early'),
        ),
      );
    });
  }

  /** Runs `accept` as one transaction, and stores and passes on what was new. Returns whether anything was. */
  #acceptTogether(accept: (newBatches: EditBatch[]) => void): boolean {
    const newBatches: EditBatch[] = [];
    this.#inTransaction(() => accept(newBatches));
    const hasNews = newBatches.length > 0;
    if (hasNews) this.#storeSoon(newBatches);
    this.sender.sendDue();
    if (hasNews) this.#notifyChanged();
    return hasNews;
  }

  #storeSoon(batches: readonly EditBatch[]): void {
    this.store.queue(batches.flatMap((batch) => [...batch.edits, encodeBody(headOf(batch))]));
    this.#cancelStoreTimer ??= this.host.after(STORE_WITHIN_MS, () => this.storeNow());
  }

  /** Null if this node has no use for the batch. */
  #decodeIfNew(from: NodeId, received: PushedBatch): DecodedBatch | 'invalid' | null {
    this.sender.learnFromBatch(from, received);
    if (!this.isNew(received)) return null;
    const batch = { ...received, ...copyOf(received) };
    const edits = decodeEditsOf(batch);
    return edits === null ? this.#refuseAndBlame(from, 'edit', batch) : { from, batch, edits };
  }

  isNew(batch: BatchHead): boolean {
    // Nobody else can have edits of this node's incarnation that it doesn't know.
    if (batch.node === this.self.node && batch.incarnation >= this.self.incarnation) return false;
    return this.#signed.isNew(batch);
  }

  /** Takes all of a batch or nothing. Returns this node's own copy of it, or null if it's known or doesn't fit. */
  #acceptBatch(
    { from, batch: received, edits }: DecodedBatch,
    { isRepair }: Pick<Arrival, 'isRepair'>,
  ): EditBatch | Obstacle | null {
    if (!this.isNew(received)) return null;
    const batch = { ...headOf(received), edits: received.edits };
    const refusal = this.#signed.append(batch, edits, this.#isSigned);
    if (refusal === 'early') return 'early';
    if (refusal === 'full') return this.#refuse(from, 'board', 'full', edits.length);
    if (refusal === 'forged') return this.#refuseAndBlame(from, 'signature', batch);
    // A sync finds out whether its author has forked.
    if (refusal === 'diverges') this.#syncSoon(from);
    if (refusal !== null) return null;
    this.#syncLimits.noteNew(batch);
    if (this.recordsArrivals) {
      const { node, incarnation, first, last } = batch;
      this.latestArrival = { edition: this.edition, node, incarnation, first, last, from, isRepair };
      this.host.record(ARRIVAL_KIND, { ...this.latestArrival });
    }
    for (const record of this.#log.records.slice(-edits.length))
      for (const { engine, operation } of this.#applyRecord(record))
        this.#refuse(from, engine, 'operation', operation!.length);
    return batch;
  }

  readonly #isSigned: IsSigned = (head) =>
    this.earlyBatches.hasVerified(head) || this.host.hasSigned(head.node, signedTextOf(head, this.edition), head.proof);

  /** Drops the edits of every author that these heads prove to have forked. */
  #receiveEvidence(from: NodeId, heads: readonly BatchHead[]): void {
    const { newForks, forged } = this.#signed.noteForks(heads, this.#isSigned);
    for (const fork of newForks) {
      this.store.append([encodeBody(fork)]);
      this.host.record('forked', { author: fork[0].node, incarnation: fork[0].incarnation, from });
    }
    if (forged !== null) this.#refuseAndBlame(from, 'signature', forged);
    if (newForks.length === 0) return;
    // No engine can undo an edit, so all are rebuilt without the forked authors.
    this.sender.flush();
    this.#reload();
  }

  /** Rebuilds the logs and the engines from what is on the disk. */
  #reload(): void {
    for (const { engine } of this.#engines) engine.dispose();
    this.#engines = this.#factories.map((factory) => this.#newEngine(factory));
    this.#signed = new SignedLog();
    this.#reported = null;
    this.#load();
    this.#notifyChanged();
    this.#syncSchedule.bringForward(QUICK_SYNC_MS);
  }

  /** The `name` field for this node's next edit. It's left out if earlier edits carry that name, or if it's invalid. */
  #nameFieldIfChanged(): Pick<WireEdit, 'name'> {
    const { success, output: name } = v.safeParse(nameSchema, this.ownName());
    return success && name !== this.#log.names.get(this.self.node) ? { name } : {};
  }

  /**
   * Applies a local edit in every engine, and returns its effects: what it did in each, with the operation that other
   * nodes need. An engine that has failed adds no effect, so to other nodes it looks as if this node didn't run it.
   */
  #applyOwnEdit(edit: Edit): EngineEffect[] {
    return this.#engines.flatMap((boardEngine) => {
      const effect = boardEngine.apply(edit);
      // With an invalid effect, other nodes would refuse the whole edit, and all that follow it.
      if (!v.is(effectSchema, effect)) boardEngine.engine.stop('Its operation is too large to send.');
      return boardEngine.engine.failure === null ? [effect] : [];
    });
  }

  /** Gives an edit from the log to all engines, and returns the effects whose operations are invalid. */
  #applyRecord(record: LoggedEdit): readonly EngineEffect[] {
    const { edit, effects, hybridTime } = record;
    this.#addToLedgers(record);
    this.#hybridClock.receive(hybridTime);
    return effects.filter(
      ({ engine, operation }) => operation !== null && this.engine(engine)?.receive(edit, operation) === false,
    );
  }

  /** Runs `receive` as one transaction in every engine. */
  #inTransaction<Result>(receive: () => Result, [first, ...rest] = this.#engines): Result {
    return first ? first.inTransaction(() => this.#inTransaction(receive, rest)) : receive();
  }

  #isInTeam(id: NodeId): boolean {
    return this.team?.includes(id) ?? true;
  }

  #syncSoon(neighbour: NodeId): void {
    if (!this.#isInTeam(neighbour)) return;
    if (!this.#syncSoonWith.has(neighbour) && !this.#syncLimits.takePrompt(neighbour)) return;
    this.#syncSoonWith.add(neighbour);
    this.#syncSchedule.bringForward(QUICK_SYNC_MS);
  }

  /**
   * Begins a sync with one neighbour, and returns the time until the next sync. Any neighbour can ask to be next, again
   * and again, so after a period of those, the partner is a random one, whoever is waiting.
   */
  #syncWithNeighbour(): Milliseconds {
    const now = this.host.monotonic();
    const [waiting] = this.#syncSoonWith;
    this.#servesWaitingSince ??= now;
    const isRandom = waiting === undefined || now - this.#servesWaitingSince >= SYNC_PERIOD_MS;
    if (isRandom) this.#servesWaitingSince = null;
    const partner = isRandom ? this.#syncSchedule.pickPartner((id) => this.#isInTeam(id)) : waiting;
    const busyPeriodMs = Math.max(BUSY_SYNC_PERIOD_MS.min, BUSY_SYNC_PERIOD_MS.perAuthor * this.seen.size);
    // Syncs that neighbours have asked for don't count, or one could keep this node from syncing with the others.
    const isDue = !isRandom || !this.#isBusy || now - this.#syncedAt >= busyPeriodMs;
    if (partner !== undefined && isDue) {
      if (isRandom) this.#syncedAt = now;
      this.#syncSoonWith.delete(partner);
      this.#syncSchedule.lastPartner = partner;
      if (isRandom) this.#syncLimits.noteOwnSync(partner);
      if (isRandom && !this.#isBusy) this.#sendChecksum(partner);
      else this.#sendDigest(partner, { isReply: false });
    }
    return this.#syncSoonWith.size > 0 ? QUICK_SYNC_MS : SYNC_PERIOD_MS;
  }

  get #isBusy(): boolean {
    return this.host.monotonic() - this.#liveEditAt < SYNC_PERIOD_MS;
  }

  #sendChecksum(to: NodeId): void {
    this.send(to, { type: 'checksum', checksum: this.batches.checksum() });
  }

  #sendDigest(to: NodeId, { isReply }: { readonly isReply: boolean }): void {
    this.send(to, { type: 'digest', ...this.batches.digest(), isReply });
  }

  /**
   * Records that something from a neighbour was rejected, and returns null for the caller to pass on.
   *
   * @param engine the engine that rejected it, or 'board' if this class did
   * @param reason what was invalid ('edit', 'signature' or 'operation'), or 'full' if the board has no room
   * @param size in bytes, except for a full board: then it counts batches or edits
   */
  #refuse(peer: NodeId, engine: string, reason: string, size: number): null {
    this.host.record('refused', { peer, engine, what: reason, bytes: size });
    return null;
  }

  /** Nodes only pass on what they have verified, byte for byte. So this neighbour has made it up. */
  #refuseAndBlame(peer: NodeId, what: 'edit' | 'signature', item: BatchHead): 'invalid' {
    this.#refuse(peer, 'board', what, encodedBytes(item));
    this.host.blame(peer, what === 'edit' ? 'schema' : 'signature');
    return 'invalid';
  }

  #notifyChanged(): void {
    this.#changeCount += 1;
    if (this.#changeCount % MEASURE_EVERY_CHANGES === 0) this.#measureContent();
    for (const listener of this.#listeners) listener();
  }

  #measureContent(): void {
    this.#overfullEngine = this.#engines.find(({ engine }) => engine.showsMoreThan(MAX_CONTENT_BYTES))?.name;
  }
}

/**
 * The board's protocol, with these engines. Nodes can run different engines: a node stores and passes on the operations
 * of those that it lacks, without reading them.
 */
export function boardProtocolOf(factories: readonly EngineFactory[]): ProtocolDefinition<BoardMessage, Board> {
  return {
    name: 'board',
    version: 12,
    schema: boardSchema,
    // The reliable, ordered data channel.
    lane: 'stream',
    create: (host) => new Board(host, factories),
  };
}
