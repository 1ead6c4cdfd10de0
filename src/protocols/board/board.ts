import * as v from 'valibot';
import { HybridClock } from '../../node/clocks/hybrid.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { inParts, MAX_BATCH_ITEMS } from '../gossip/messages.ts';
import { SyncSchedule } from '../gossip/sync-schedule.ts';
import { encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import {
  boardSchema,
  editsOf,
  encodeEdit,
  hybridFieldOf,
  MAX_RUN_EDITS,
  toWireEdit,
  type BoardMessage,
  type WireEdit,
  type RunHead,
  type Kind,
  type PushedRun,
  type SignedRun,
} from './messages.ts';
import { effectSchema, type Effect } from '../merge/effect.ts';
import type { EngineName } from '../merge/engine.ts';
import { BoardEngine, type EngineFactory } from '../merge/engines.ts';
import {
  checkedAction,
  EditRefused,
  idOf,
  isRemoval,
  keyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  MAX_WRITING_INCARNATION,
  replicaOf,
  type BoardAction,
  type Edit,
  type EditId,
  type Replica,
  type ReplicaKey,
  type Seen,
} from '../merge/edit.ts';
import { headOf, isFork, isSameHash, RunLog, signedTextOf, type Fork } from './runs.ts';
import { EarlyRuns, type ReadRun } from './early-runs.ts';
import { EditSender } from './spreading.ts';
import type { ClockOff, Ledger } from '../merge/comparison/ledger.ts';
import { EditLog, EditStore, type LoggedEdit, MAX_BYTES_FOR_OWN_EDITS, MAX_BOARD_BYTES } from './log.ts';
import { editDetail, hasDetail, NODE_LIMITS, OFFER_NOTE } from './notes.ts';

/**
 * The board gives each edit to every engine, and sends it to the other nodes. An edit is on its author's disk,
 * with all that it builds on, before anybody else hears of it. Others store it a moment later, because a write for
 * each edit would hold it up at every hop. README.md has BOARD-1 to BOARD-27.
 *
 *     a                                        b
 *     | -- tell: signed runs of edits -----> |  new to b: applied, and passed on along its author's tree
 *     | -- digest: what a has -------------> |  once a second, with one neighbour
 *     | <---------- repair: what a lacks --- |  in parts; a asks again if there's more
 *     | <---------- digest: what b has ----- |  if b lacks something
 *     | -- repair: what b lacks -----------> |
 *     | <---------- graft, prune ----------- |  whose runs b wants pushed from now on, and whose not
 */

/** A node stops writing here, below the limit, so that concurrent edits of others still fit. */
const FULL_BOARD_EDITS = 0.9 * MAX_EDITS;

/** The most visible content in any engine: about 40 pages. */
export const MAX_CONTENT_BYTES = 128 * 1024;

/**
 * A node stops writing when this many letters were typed. Engines keep even erased ones, and this many take about 40
 * MB.
 */
const FULL_BOARD_LETTERS = 200_000;

/**
 * The most messages in one reply: half a second on a link with 8 Mbit/s. A node that lacks more
 * asks again.
 */
const MAX_ANSWER_PARTS = 8;

/** The visible content is only measured after this many changes, because measuring is slow. */
const MEASURE_EVERY_CHANGES = 16;

/** The time between two digests. Lost edits are found within a few periods. */
const PERIOD_MS: Milliseconds = 1_000;

/**
 * How soon a node syncs after a repair or a new link. The previous reply has arrived by then, and people don't notice
 * the wait.
 */
const SOON_MS: Milliseconds = 150;

/** Others' edits are collected for so long, and stored in one write. A class that types makes five in this time. */
const STORE_WITHIN_MS: Milliseconds = 250;

export class Board implements Protocol<BoardMessage> {
  /** While a team has a board of its own: its members. Others may read that board, but not write on it. */
  team: readonly NodeId[] | null = null;
  /** What this node is called now, if it has a name. */
  ownName: () => string | undefined = () => undefined;
  readonly self: Replica;
  private readonly host: Host<BoardMessage>;
  /** The running engines, each at the index of its factory. */
  private engines: readonly BoardEngine[];
  private factories: readonly EngineFactory[];
  /** It runs even if no engine reads it, so that a replay can. */
  private readonly hybridClock = new HybridClock(() => this.host.wallClock());
  /** The authors whose edits were dropped, each with its proof. */
  private readonly forks = new Map<ReplicaKey, Fork>();
  private log = this.newLog();
  private runs = new RunLog(this.forks);
  /** Encoded edits that are in no run yet. Only this node's stay here beyond a step. */
  private readonly unsigned = new Map<ReplicaKey, Uint8Array[]>();
  private readonly store: EditStore;
  private cancelStoreTimer: Cancel | null = null;
  private readonly rounds: SyncSchedule;
  /**
   * The neighbours to sync with soon, such as new ones, which may connect this node to a whole other part of the room.
   */
  private readonly syncSoonWith = new Set<NodeId>();
  private comparisons = 0;
  private sender: EditSender;
  private readonly early: EarlyRuns;
  /** The latest edition that the room has asked for. */
  private wantedEdition = 0;
  private hasStarted = false;
  private readonly listeners = new Set<() => void>();
  /** An engine whose visible content has reached the limit. */
  private overfullEngine: EngineName | undefined;
  private changes = 0;
  private edits = 0;
  private acknowledged = 0;
  private refused = 0;

  constructor(host: Host<BoardMessage>, factories: readonly EngineFactory[]) {
    this.host = host;
    this.self = { node: host.self, incarnation: host.incarnation };
    this.factories = factories;
    this.engines = factories.map((make) => this.newEngine(make));
    this.early = new EarlyRuns(host, (from) => this.syncSoon(from));
    this.store = new EditStore(host.disk);
    this.rounds = new SyncSchedule(host, () => this.syncWithNeighbour());
    this.sender = this.newSender();
  }

  start(): void {
    this.hasStarted = true;
    if (this.wantedEdition > this.edition) this.store.wipe(this.wantedEdition);
    this.load();
    this.rounds.start(PERIOD_MS);
  }

  stop(): void {
    this.storeNow();
    this.rounds.stop();
    this.early.clear();
    this.sender.stop();
  }

  /** How often the class's board has been wiped. Nodes with different editions ignore each other. */
  get edition(): number {
    return this.store.edition;
  }

  /**
   * Begins an empty board, unless this node has this edition or a later one already. It may be called before `start`.
   */
  turnTo(edition: number): void {
    this.wantedEdition = Math.max(this.wantedEdition, edition);
    if (!this.hasStarted || edition <= this.edition) return;
    this.sender.stop();
    this.sender = this.newSender();
    this.early.clear();
    this.unsigned.clear();
    this.forks.clear();
    this.store.wipe(edition);
    this.reload();
  }

  /** Runs these engines from now on. One that is new gets the operations that the log has for it. */
  use(factories: readonly EngineFactory[]): void {
    const running = new Map(this.factories.map((make, nth) => [make, this.engines[nth]!]));
    for (const [make, { engine }] of running) if (!factories.includes(make)) engine.dispose();
    this.factories = factories;
    this.engines = factories.map((make) => {
      const engine = running.get(make) ?? this.newEngine(make);
      if (!running.has(make)) engine.receiveAll(this.records);
      return engine;
    });
    this.measureContent();
    this.changed();
  }

  /**
   * Makes an edit at this node. Throws an `EditRefused` if that's impossible, and then nothing has changed.
   *
   * @param acknowledged called once the edit is durable
   */
  edit(input: unknown, acknowledged: (id: EditId) => void = () => {}) {
    const action = checkedAction(input);
    this.assertWritable(action);
    const number = (this.log.seen.get(keyOf(this.self)) ?? 0) + 1;
    const seen = new Map(this.log.seen).set(keyOf(this.self), number);
    const edit = { author: this.self, number, seen, wall: this.host.wallClock(), action };
    const id = idOf(edit);
    const effects = this.applyOwnEdit(edit);
    const wireEdit = {
      ...toWireEdit(edit, this.log.seenBy(this.self), effects),
      ...this.newName(),
      ...hybridFieldOf(this.hybridClock.tick(), edit.wall),
    };
    this.addToLog(wireEdit);
    const bytes = encodeEdit(wireEdit);
    this.addUnsigned(wireEdit, bytes);
    this.store.append([bytes]);
    this.edits += 1;
    this.host.record('edit', editDetail(this.edition, edit, 0));
    this.sender.sendOwn();
    this.host.disk.whenDurable(() => {
      this.acknowledged += 1;
      this.host.record('acknowledged', { edit: id });
      acknowledged(id);
    });
    this.changed();
    return { edit: id, at: edit.wall };
  }

  receive(from: NodeId, message: BoardMessage): void {
    if ((message.edition ?? 0) !== this.edition) return;
    // Nodes outside the team may read, and say what they want to read.
    if (message.type === 'prune' || message.type === 'graft') return this.sender.receive(from, message);
    if (!this.isInTeam(from) && message.type !== 'digest') return;
    switch (message.type) {
      case 'tell':
        return this.receiveTell(from, message);
      case 'digest':
        return this.receiveDigest(from, message);
      case 'repair':
        return this.receiveRepair(from, message);
      case 'evidence':
        return this.receiveEvidence(from, message.heads);
    }
  }

  neighbourUp(id: NodeId): void {
    this.sender.neighbourUp();
    this.syncSoon(id);
  }

  neighbourDown(id: NodeId): void {
    this.sender.neighbourDown(id);
    this.syncSoonWith.delete(id);
  }

  resumed(): void {
    this.rounds.bringForward(SOON_MS);
  }

  /** Stores others' edits in this step. Call it before storing anything that relies on the board having them. */
  storeNow(): void {
    this.cancelStoreTimer?.();
    this.cancelStoreTimer = null;
    this.store.flush();
  }

  get engineNames(): readonly EngineName[] {
    return this.engines.map(({ name }) => name);
  }

  engine(name: EngineName): BoardEngine | undefined {
    return this.engines.find((engine) => engine.name === name);
  }

  get seen(): Seen {
    return this.log.seen;
  }

  /** What the authors have called themselves in their edits. */
  get authorNames(): ReadonlyMap<NodeId, string> {
    return this.log.names;
  }

  /** All edits, in order of arrival. Other engines can replay them. */
  get records(): readonly LoggedEdit[] {
    return this.log.records;
  }

  /** Only each node's first edit of each field. */
  get firstRecords(): readonly LoggedEdit[] {
    return this.log.firstRecords;
  }

  ledger(clockOff?: ClockOff): ReadonlyMap<EngineName, Ledger> {
    return new Map(this.engines.map(({ name, engine, keeper }) => [name, keeper.ledger(engine.fields(), clockOff)]));
  }

  /** Tells observers which edits this node has. */
  noteHolding(): void {
    this.host.record('has', hasDetail(this.edition, this.seen));
  }

  /**
   * Records this node's own edits again, for a page that has just begun to watch. The recorder may have dropped their
   * events, or never have had them.
   */
  noteOwnEditsAgain(): void {
    const own = this.records.filter(({ edit }) => edit.author.node === this.self.node);
    for (const { edit } of own.slice(0, NODE_LIMITS.edits))
      this.host.record('edit', editDetail(this.edition, edit, Math.max(0, this.host.wallClock() - edit.wall)));
  }

  /** Offers a student's CRDT to the teacher's page. Null takes the offer back. */
  noteOffer(code: string | null): void {
    this.host.record(OFFER_NOTE, { code });
  }

  onChange(listener: () => void): Cancel {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  inspect() {
    const { edits, acknowledged, refused } = this;
    return {
      knownEdits: this.log.records.length,
      replicas: this.log.seen.size,
      storedBytes: this.store.bytes,
      comparisons: this.comparisons,
      edits,
      acknowledged,
      refused,
      engines: Object.fromEntries(this.engines.map(({ name, costs }) => [name, { ...costs }])),
    } satisfies Json;
  }

  private newEngine(make: EngineFactory): BoardEngine {
    const { host, self } = this;
    return new BoardEngine(make({ self, wallClock: () => host.wallClock() }), () => host.monotonic());
  }

  private newSender(): EditSender {
    const { host } = this;
    return new EditSender(
      {
        self: host.self,
        neighbours: () => host.neighbours(),
        monotonic: () => host.monotonic(),
        random: () => host.random(),
        after: (ms, act) => host.after(ms, act),
        send: (to, message) => this.send(to, message),
      },
      () => this.signOwn(),
    );
  }

  private send(to: NodeId, message: BoardMessage): void {
    if (this.edition > 0) message.edition = this.edition;
    this.host.send(to, message);
  }

  private newLog(): EditLog {
    return new EditLog((author) => this.forks.has(keyOf(author)));
  }

  /** Gives everything on the disk to empty logs and engines. Its signatures were checked before it was stored. */
  private load(): void {
    const stored = this.store.load();
    for (const entry of stored) if ('fork' in entry) this.forks.set(keyOf(entry.fork[0]), entry.fork);
    this.inTransaction(() => {
      for (const entry of stored) {
        if ('head' in entry && this.unsigned.has(keyOf(entry.head))) this.closeRun(entry.head);
        if (!('edit' in entry) || this.forks.has(keyOf(entry.edit)) || !this.addToLog(entry.edit)) continue;
        this.addUnsigned(entry.edit, entry.bytes);
        this.applyNewestEdit();
      }
    });
    // An earlier incarnation may have crashed before it could sign its last edits.
    this.signOwn();
    this.measureContent();
  }

  /** Adds an edit to the log and the ledgers. Returns false, without any effect, if it isn't new. */
  private addToLog(wireEdit: WireEdit): boolean {
    if (!this.log.append(wireEdit)) return false;
    for (const { keeper } of this.engines) keeper.add(this.log.records.at(-1)!);
    return true;
  }

  private addUnsigned(author: Replica, bytes: Uint8Array): void {
    const edits = this.unsigned.get(keyOf(author)) ?? [];
    this.unsigned.set(keyOf(author), edits);
    edits.push(bytes);
  }

  /** The oldest of its author's unsigned edits become the run with this head. */
  private closeRun(head: RunHead): SignedRun {
    const unsigned = this.unsigned.get(keyOf(head))!;
    const run = { ...head, edits: unsigned.splice(0, head.last - head.first + 1) };
    if (unsigned.length === 0) this.unsigned.delete(keyOf(head));
    this.runs.add(run);
    return run;
  }

  /**
   * Signs this node's unsigned edits as runs. A head is on the disk before its run leaves, so no crash makes this node
   * sign an edit twice.
   */
  private signOwn(): SignedRun[] {
    return [...this.unsigned].flatMap(([key, unsigned]) =>
      inParts(unsigned, ({ length }) => length, MAX_RUN_EDITS).map((edits) => {
        const author = replicaOf(key);
        const first = this.runs.countOf(author) + 1;
        const unsignedHead = {
          ...author,
          first,
          last: first + edits.length - 1,
          hash: this.runs.nextHash(author, edits),
        };
        const head = { ...unsignedHead, proof: this.host.sign(signedTextOf(unsignedHead, this.edition)) };
        this.store.append([encodeBody(head)]);
        return this.closeRun(head);
      }),
    );
  }

  private assertWritable(action: BoardAction): void {
    if (this.self.incarnation > MAX_WRITING_INCARNATION)
      throw new EditRefused(
        `This node has started more than ${MAX_WRITING_INCARNATION} times, so it can only read. Join in a new tab to write.`,
      );
    if (this.forks.has(keyOf(this.self)))
      throw new EditRefused('Two different edits of this node have the same number. Reload the page to write again.');
    const { records, letters } = this.log;
    const count = (limit: number) => limit.toLocaleString('en');
    const full = (why: string) => new EditRefused(`This board is full: ${why}. Ask your teacher for a new board.`);
    if (records.length >= FULL_BOARD_EDITS)
      throw full(`it has had ${count(FULL_BOARD_EDITS)} edits, and keeps them all to count what was lost`);
    if (this.store.bytes >= MAX_BYTES_FOR_OWN_EDITS)
      throw full(
        `its edits take ${MAX_BYTES_FOR_OWN_EDITS / 1024 ** 2} MiB, and each tab keeps them all to count what was lost`,
      );
    if (letters >= FULL_BOARD_LETTERS)
      throw full(`${count(FULL_BOARD_LETTERS)} letters were typed on it, and it keeps what was erased, too`);
    if (!this.log.hasRoomFor(this.self))
      throw full(`${count(MAX_REPLICAS)} tabs have written on it, and one that was reloaded counts as another`);
    if (this.overfullEngine === undefined || isRemoval(action)) return;
    const shown = `${MAX_CONTENT_BYTES / 1024} KiB (by ${this.overfullEngine})`;
    throw new EditRefused(`There is no more room on this board: it shows ${shown}. Take something away first.`);
  }

  private receiveTell(from: NodeId, { runs }: Kind<'tell'>): void {
    this.accepting(from, runs.length, (fresh) => {
      for (const run of runs) {
        const read = this.readIfNew(from, run);
        if (read === null) this.notePushed(from, run);
        else if (!this.acceptPushed(read, fresh)) this.early.hold(read);
      }
    });
  }

  /** Returns false, without any effect, if the run is early. */
  private acceptPushed(read: ReadRun, fresh: SignedRun[]): boolean {
    const { from, run } = read;
    const accepted = this.acceptRun(read);
    if (accepted === 'early') return false;
    if (accepted !== null) {
      fresh.push(accepted);
      for (let number = run.first; number <= run.last; number++)
        this.host.record('received', { edit: idOf({ author: run, number }), from });
    }
    this.notePushed(from, run);
    return true;
  }

  /** Only runs that have been verified are passed on, or shape a tree. */
  private notePushed(from: NodeId, pushed: PushedRun): void {
    const own = this.runs.find(pushed, pushed.last);
    if (own !== undefined && isSameHash(own.hash, pushed.hash)) this.sender.pushed(from, own, pushed);
  }

  private receiveDigest(from: NodeId, digest: Kind<'digest'>): void {
    this.sender.noteDigest(from, digest.log);
    // Send waiting edits first. Otherwise the reply would repeat them.
    this.sender.flush();
    const heads = this.runs.evidenceFor(digest).slice(0, MAX_BATCH_ITEMS);
    if (heads.length > 0) this.send(from, { type: 'evidence', heads });
    const parts = inParts(this.runs.missing(digest), encodedBytes);
    for (const [i, runs] of parts.slice(0, MAX_ANSWER_PARTS).entries()) {
      const more = i === MAX_ANSWER_PARTS - 1 && parts.length > MAX_ANSWER_PARTS;
      this.send(from, { type: 'repair', runs, more });
    }
    if (!digest.answer && this.isInTeam(from) && this.runs.isBehind(digest)) this.sendDigest(from, true);
  }

  private receiveRepair(from: NodeId, { runs, more }: Kind<'repair'>): void {
    if (more) this.syncSoon(from);
    const repaired: SignedRun[] = [];
    this.accepting(from, runs.length, (fresh) => {
      for (const run of runs) {
        const read = this.readIfNew(from, run);
        const accepted = read && this.acceptRun(read);
        if (accepted === 'early') this.syncSoon(from);
        else if (accepted !== null) repaired.push(accepted);
      }
      fresh.push(...repaired);
    });
    if (repaired.length === 0) return;
    this.host.record('repaired', { from, edits: repaired.reduce((sum, { edits }) => sum + edits.length, 0) });
    this.rounds.bringForward(SOON_MS);
    // These authors' trees didn't reach this node in time, and this neighbour did.
    const origins = new Set(repaired.flatMap(({ node }) => (node === from || node === this.self.node ? [] : node)));
    if (origins.size > 0) this.sender.graft(from, [...origins]);
  }

  /**
   * Takes in one message as one transaction, together with the early runs that were waiting for it.
   *
   * @param accept adds the runs that it has applied to `fresh`
   */
  private accepting(from: NodeId, count: number, accept: (fresh: SignedRun[]) => void): void {
    if (this.store.bytes >= MAX_BOARD_BYTES || this.log.letters > 2 * FULL_BOARD_LETTERS)
      return void this.refuse(from, 'board', 'full', count);
    const fresh: SignedRun[] = [];
    this.inTransaction(() => {
      accept(fresh);
      if (fresh.length > 0) this.early.release((early) => this.acceptPushed(early, fresh));
    });
    if (fresh.length > 0) this.storeSoon(fresh);
    this.sender.passOn();
    if (fresh.length > 0) this.changed();
  }

  private storeSoon(runs: readonly SignedRun[]): void {
    this.store.queue(runs.flatMap((run) => [...run.edits, encodeBody(headOf(run))]));
    this.cancelStoreTimer ??= this.host.after(STORE_WITHIN_MS, () => this.storeNow());
  }

  /** Null if this node has no use for the run, or can't read it. */
  private readIfNew(from: NodeId, sent: PushedRun): ReadRun | null {
    this.sender.noteRun(from, sent);
    if (!this.isNew(sent)) return null;
    // Copies, because the bytes are part of a frame, which would stay in memory as a whole.
    const run = { ...sent, ...headOf(sent), edits: sent.edits.map((bytes) => bytes.slice()) };
    const edits = editsOf(run);
    return edits === null ? this.refuse(from, 'board', 'edit', encodedBytes(run)) : { from, run, edits };
  }

  private isNew(run: RunHead): boolean {
    // Nobody else can have edits of this node's incarnation that it doesn't know.
    if (run.node === this.self.node && run.incarnation >= this.self.incarnation) return false;
    return !this.forks.has(keyOf(run)) && run.last > this.runs.countOf(run);
  }

  /** Takes all of a run or nothing. Returns this node's own copy of it, or null if it's refused or known. */
  private acceptRun({ from, run: sent, edits }: ReadRun): SignedRun | 'early' | null {
    if (!this.isNew(sent)) return null;
    const run = { ...headOf(sent), edits: sent.edits };
    const status = this.log.classify({ ...run, number: run.first, news: edits.flatMap(({ news }) => news) });
    if (status === 'full' || this.log.records.length + edits.length > MAX_EDITS)
      return this.refuse(from, 'board', 'full', edits.length);
    if (status === 'gap') return 'early';
    // Its author may have forked. Syncing finds out.
    if (status !== 'new' || !isSameHash(run.hash, this.runs.nextHash(run, run.edits))) {
      this.syncSoon(from);
      return null;
    }
    if (!this.isSigned(run)) return this.refuse(from, 'board', 'signature', encodedBytes(run));
    this.runs.add(run);
    for (const wireEdit of edits) {
      this.addToLog(wireEdit);
      for (const { engine, bytes } of this.applyNewestEdit()) this.refuse(from, engine, 'operation', bytes!.length);
    }
    return run;
  }

  private isSigned(head: RunHead): boolean {
    return this.host.hasSigned(head.node, signedTextOf(head, this.edition), head.proof);
  }

  /** Drops the edits of every author that these heads prove to have forked. */
  private receiveEvidence(from: NodeId, heads: readonly RunHead[]): void {
    const before = this.forks.size;
    for (const head of heads) {
      if (this.forks.has(keyOf(head)) || this.forks.size === MAX_REPLICAS) continue;
      // If the two branches were cut into runs differently, this head may end beyond this node's branch.
      const own = this.runs.find(head, Math.min(head.last, this.runs.countOf(head)));
      const other = [own ?? head, ...heads].find((each) => isFork(head, each));
      if (other === undefined || !this.isSigned(head) || !this.isSigned(other)) continue;
      const fork = [headOf(head), headOf(other)] as const;
      this.forks.set(keyOf(head), fork);
      this.store.append([encodeBody(fork)]);
      this.host.record('forked', { author: head.node, incarnation: head.incarnation, from });
    }
    if (this.forks.size === before) return;
    // No engine can undo an edit, so all are rebuilt without the forked authors.
    this.sender.flush();
    this.reload();
  }

  /** Begins again with what is on the disk. */
  private reload(): void {
    for (const { engine } of this.engines) engine.dispose();
    this.engines = this.factories.map((make) => this.newEngine(make));
    this.log = this.newLog();
    this.runs = new RunLog(this.forks);
    this.load();
    this.changed();
    this.rounds.bringForward(SOON_MS);
  }

  /** This node's name, unless its edits already carry it, or other nodes would refuse an edit with it. */
  private newName(): Pick<WireEdit, 'name'> {
    const { success, output: name } = v.safeParse(nameSchema, this.ownName());
    return success && name !== this.log.names.get(this.self.node) ? { name } : {};
  }

  /** A stopped engine adds no effect, so to other nodes this one simply lacks that engine. */
  private applyOwnEdit(edit: Edit): Effect[] {
    return this.engines.flatMap((each) => {
      const effect = each.apply(edit);
      // Other nodes would refuse the whole edit, and all that follow it.
      if (!v.is(effectSchema, effect)) each.engine.stop('Its operation is too large to send.');
      return each.engine.failure === null ? [effect] : [];
    });
  }

  /** Gives the newest edit to all engines, and returns the effects whose operations are invalid. */
  private applyNewestEdit(): readonly Effect[] {
    const { edit, effects, hybrid } = this.log.records.at(-1)!;
    this.hybridClock.receive(hybrid);
    return effects.filter(({ engine, bytes }) => bytes !== null && this.engine(engine)?.receive(edit, bytes) === false);
  }

  /** Runs `receive` as one transaction in every engine. */
  private inTransaction<Result>(receive: () => Result, [first, ...rest] = this.engines): Result {
    return first ? first.inTransaction(() => this.inTransaction(receive, rest)) : receive();
  }

  private isInTeam(id: NodeId): boolean {
    return this.team?.includes(id) ?? true;
  }

  private syncSoon(neighbour: NodeId): void {
    if (!this.isInTeam(neighbour)) return;
    this.syncSoonWith.add(neighbour);
    this.rounds.bringForward(SOON_MS);
  }

  private syncWithNeighbour(): Milliseconds {
    const [partner = this.rounds.pickPartner((id) => this.isInTeam(id))] = this.syncSoonWith;
    if (partner !== undefined) {
      this.syncSoonWith.delete(partner);
      this.rounds.lastPartner = partner;
      this.comparisons += 1;
      this.sendDigest(partner, false);
    }
    return this.syncSoonWith.size > 0 ? SOON_MS : PERIOD_MS;
  }

  private sendDigest(to: NodeId, answer: boolean): void {
    this.send(to, { type: 'digest', ...this.runs.digest(), answer });
  }

  private refuse(peer: NodeId, engine: string, what: string, bytes: number): null {
    this.refused += 1;
    this.host.record('refused', { peer, engine, what, bytes });
    return null;
  }

  private changed(): void {
    this.changes += 1;
    if (this.changes % MEASURE_EVERY_CHANGES === 0) this.measureContent();
    for (const listener of this.listeners) listener();
  }

  private measureContent(): void {
    this.overfullEngine = this.engines.find(({ engine }) => engine.showsMoreThan(MAX_CONTENT_BYTES))?.name;
  }
}

/** Nodes can have different engines: operations for others are stored and passed on unread. */
export function boardOf(factories: readonly EngineFactory[], name = 'board'): ProtocolDefinition<BoardMessage, Board> {
  return {
    name,
    version: 10,
    schema: boardSchema,
    lane: 'stream',
    create: (host) => new Board(host, factories),
  };
}
