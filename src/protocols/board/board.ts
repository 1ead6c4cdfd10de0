import * as v from 'valibot';
import { HybridClock } from '../../node/clocks/hybrid.ts';
import { tick } from '../../node/clocks/vector-clock.ts';
import { type Replica, replicaKeyOf, type VersionVector } from '../../node/replica.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import type { Fork } from '../gossip/forks.ts';
import type { Arrival } from '../gossip/gossip.ts';
import { gossipSchema, type WireMessage } from '../gossip/messages.ts';
import type { SignedBatch } from '../gossip/signatures.ts';
import { type Application, GossipStack } from '../gossip/stack.ts';
import type { Ledger } from '../merge/comparison/ledger.ts';
import { checkedAction, type Edit, type EditId, editIdOf, EditRefused } from '../merge/edit.ts';
import { effectSchema, type EngineEffect } from '../merge/effect.ts';
import type { EngineName } from '../merge/engine.ts';
import { BoardEngine, type EngineFactory } from '../merge/engines.ts';
import { editAnnotationDetail } from './annotations.ts';
import { BoardCapacity } from './capacity.ts';
import { EditLog, type LoggedEdit } from './log.ts';
import { decodeEdit, encodeEdit, hybridFieldOf, type WireEdit } from './messages.ts';
import { BoardStorage } from './storage.ts';
import { BoardTelemetry } from './telemetry.ts';

/** The stored edits that a board gives its log and its engines before the page's other tasks get their turn. */
const EDITS_PER_STEP = 500;

/**
 * The shared board: a document of fields, such as texts and counters, that every node replicates and edits. It gives each
 * edit to every merge engine (a way of merging, such as last write wins or a CRDT), and gossip carries it to the other
 * nodes:
 *
 *     edit() ─► engines, log, disk ─► gossip ─ ─ ─► another node's gossip ─► deliver() ─► engines, log, disk
 */
export class Board implements Protocol<WireMessage> {
  /** If each team of a lab has its own board: this team's members. Other nodes may read the board, but not write. */
  team: readonly NodeId[] | null = null;
  ownName: () => string | undefined = () => undefined;
  readonly self: Replica;
  readonly #host: Host<WireMessage>;
  readonly storage: BoardStorage;
  readonly telemetry: BoardTelemetry;
  #gossip: GossipStack<WireEdit>;
  #log = new EditLog();
  /** The running engines, each at the index of its factory. */
  #engines: readonly BoardEngine[];
  #factories: readonly EngineFactory[];
  /** Ticks even if no running engine uses it, because a later replay of the edits may need it. */
  readonly #hybridClock = new HybridClock(() => this.#host.wallClock());
  readonly #capacity = new BoardCapacity(() => ({
    log: this.#log,
    storedBytes: this.storage.bytes,
    engines: this.#engines,
  }));
  /** The highest edition that `advanceToEdition` was given. */
  #wantedEdition = 0;
  #hasStarted = false;
  /** Set while the disk is being read. */
  #cancelLoading: Cancel | null = null;
  readonly #listeners = new Set<() => void>();

  constructor(host: Host<WireMessage>, factories: readonly EngineFactory[]) {
    this.#host = host;
    this.self = { node: host.self, incarnation: host.incarnation };
    this.storage = new BoardStorage(host);
    this.telemetry = new BoardTelemetry(host, this);
    this.#factories = factories;
    this.#engines = factories.map((factory) => this.#newEngine(factory));
    // The disk can't be read before `start`, which replaces this stack.
    this.#gossip = new GossipStack(host, this.#application, 0, []);
  }

  start(): void {
    this.#hasStarted = true;
    if (this.#wantedEdition > this.edition) this.storage.wipe(this.#wantedEdition);
    this.#runInSteps(this.#load());
  }

  /** A long board is read from the disk in steps. Until that's done, it neither talks nor takes edits. */
  get isLoading(): boolean {
    return this.#cancelLoading !== null;
  }

  stop(): void {
    this.storage.flush();
    this.#gossip.stop();
  }

  /** How often the teacher has cleared the board. Nodes with different editions ignore each other. */
  get edition(): number {
    return this.storage.edition;
  }

  /** Begins an empty board, unless this node has this edition or a later one. It may be called before `start`. */
  advanceToEdition(edition: number): void {
    this.#wantedEdition = Math.max(this.#wantedEdition, edition);
    if (!this.#hasStarted || edition <= this.edition) return;
    this.storage.wipe(edition);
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
    this.#capacity.measureContent();
    this.#notifyChanged();
  }

  /**
   * Makes an edit at this node. Throws an `EditRefused` if that's impossible, and then nothing has changed.
   *
   * @param apply for the live class's list, whose engines follow the log by themselves
   */
  edit(input: unknown, onDurable: (id: EditId) => void = () => {}, apply = (edit: Edit) => this.#applyOwnEdit(edit)) {
    const action = checkedAction(input);
    if (this.isLoading) throw new EditRefused('This node is still reading its disk. Try again in a moment.');
    if (this.#gossip.forks.hasForked(this.self))
      throw new EditRefused('Two different edits of this node have the same number. Reload the page to write again.');
    this.#capacity.assertWritable(this.self, action);
    const seen = new Map(this.#log.seen);
    const number = tick(seen, replicaKeyOf(this.self));
    const edit = { author: this.self, number, seen, wallClockMs: this.#host.wallClock(), action };
    const id = editIdOf(edit);
    const wireEdit = {
      ...this.self,
      number,
      causes: this.#log.causesOfNext(this.self),
      wallClockMs: edit.wallClockMs,
      action,
      effects: apply(edit),
      ...this.#nameFieldIfChanged(),
      ...hybridFieldOf(this.#hybridClock.tick(), edit.wallClockMs),
    };
    this.#addToLog(wireEdit);
    const bytes = encodeEdit(wireEdit);
    this.storage.storeOwnEdit(bytes);
    this.#host.record('edit', editAnnotationDetail(this.edition, edit));
    this.#gossip.publish(wireEdit, bytes);
    this.#host.disk.whenDurable(() => {
      this.#host.record('acknowledged', { edit: id });
      onDurable(id);
    });
    this.#notifyChanged();
    return { edit: id, at: edit.wallClockMs };
  }

  receive(from: NodeId, message: WireMessage): void {
    if (!this.isLoading) this.#gossip.receive(from, message);
  }

  neighbourUp(id: NodeId): void {
    if (!this.isLoading) this.#gossip.neighbourUp(id);
  }

  neighbourDown(id: NodeId): void {
    this.#gossip.neighbourDown(id);
  }

  resumed(): void {
    if (!this.isLoading) this.#gossip.catchUp();
  }

  /** It's replaced whenever the board loses edits: by a new edition, or by a fork. */
  get gossip(): GossipStack<WireEdit> {
    return this.#gossip;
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

  onChange(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** What gossip asks of the board. */
  readonly #application: Application<WireEdit> = {
    decodeEdit,
    mayWrite: (neighbour) => this.team?.includes(neighbour) ?? true,
    // A removed student's edits stay, because others build on them.
    banned: new Set(),
    hasRoomFor: ({ wire, edits }) => this.#capacity.accepts(wire, edits.length),
    deliver: (arrival) => this.#deliver(arrival),
    inTransaction: (receive) => {
      const countBefore = this.records.length;
      this.#inTransaction(receive);
      if (this.records.length > countBefore) this.#notifyChanged();
    },
    onSigned: ({ wire }) => this.storage.storeOwnHead(wire),
    onForks: (forks, from) => this.#dropForked(forks, from),
  };

  #deliver(arrival: Arrival<SignedBatch<WireEdit>>): void {
    const { batch, from } = arrival;
    this.storage.storeSoon(batch.wire);
    this.telemetry.recordArrival(arrival);
    for (const edit of batch.edits)
      for (const { engine, operation } of this.#apply(edit))
        this.#host.record('refused', { peer: from, engine, what: 'operation', bytes: operation!.length });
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

  /** Gives an edit from another node or from the disk to all engines. Returns the effects whose operations are invalid. */
  #apply(wireEdit: WireEdit): readonly EngineEffect[] {
    const { edit, effects, hybridTime } = this.#addToLog(wireEdit);
    this.#hybridClock.receive(hybridTime);
    return effects.filter(
      ({ engine, operation }) => operation !== null && this.engine(engine)?.receive(edit, operation) === false,
    );
  }

  #addToLog(wireEdit: WireEdit): LoggedEdit {
    const record = this.#log.append(wireEdit);
    for (const { ledgerKeeper } of this.#engines) ledgerKeeper.add(record);
    return record;
  }

  /** Runs `receive` as one transaction in every engine. */
  #inTransaction(receive: () => void, [first, ...rest] = this.#engines): void {
    if (first) first.inTransaction(() => this.#inTransaction(receive, rest));
    else receive();
  }

  /** No engine can undo an edit, so all are rebuilt without the forked authors. */
  #dropForked(forks: readonly Fork[], from: NodeId): void {
    for (const fork of forks) {
      this.storage.storeFork(fork);
      this.#host.record('forked', { author: fork[0].node, incarnation: fork[0].incarnation, from });
    }
    this.#gossip.flush();
    this.#reload();
  }

  /** Gives everything on the disk to a new stack, and to an empty log and engines. It was verified before it was stored. */
  *#load(): Generator<void, void> {
    const { batches, unsigned, forks } = yield* this.storage.load();
    const gossip = (this.#gossip = new GossipStack(this.#host, this.#application, this.edition, forks, this.#gossip));
    for (let next = 0; next < batches.length;) {
      if (next > 0) yield;
      this.#inTransaction(() => {
        for (let editCount = 0; next < batches.length && editCount < EDITS_PER_STEP; next++) {
          const { wire, edits } = batches[next]!;
          if (gossip.restore(wire, edits)) for (const edit of edits) this.#apply(edit);
          editCount += edits.length;
        }
      });
    }
    const ownEdits = unsigned.filter(({ edit }) => edit.node === this.self.node && !gossip.forks.hasForked(edit));
    this.#inTransaction(() => ownEdits.forEach(({ edit }) => this.#apply(edit)));
    gossip.start();
    for (const { edit, bytes } of ownEdits) gossip.publish(edit, bytes);
    // They're an earlier incarnation's, so they mustn't share a batch with this one's.
    gossip.flush();
    this.#capacity.measureContent();
  }

  /** A short board is there after the first step, which is taken at once. */
  #runInSteps(loading: Generator<void, void>): void {
    this.#cancelLoading?.();
    this.#cancelLoading = null;
    if (loading.next().done) return;
    this.#cancelLoading = this.#host.after(0, () => {
      this.#runInSteps(loading);
      if (this.isLoading) return;
      for (const id of this.#host.neighbours()) this.neighbourUp(id);
      this.#notifyChanged();
    });
  }

  #reload(): void {
    this.#gossip.stop();
    for (const { engine } of this.#engines) engine.dispose();
    this.#engines = this.#factories.map((factory) => this.#newEngine(factory));
    this.#log = new EditLog();
    this.telemetry.startAfresh();
    this.#runInSteps(this.#load());
    this.resumed();
    this.#notifyChanged();
  }

  #newEngine(factory: EngineFactory): BoardEngine {
    const [host, self] = [this.#host, this.self];
    return new BoardEngine(factory({ self, wallClock: () => host.wallClock() }), () => host.monotonic());
  }

  /** The `name` field for this node's next edit. It's left out if earlier edits carry that name, or if it's invalid. */
  #nameFieldIfChanged(): Pick<WireEdit, 'name'> {
    const { success, output: name } = v.safeParse(nameSchema, this.ownName());
    return success && name !== this.#log.names.get(this.self.node) ? { name } : {};
  }

  #notifyChanged(): void {
    this.#capacity.noteChange();
    for (const listener of this.#listeners) listener();
  }
}

/**
 * The board's protocol, with these engines. Nodes can run different engines: a node stores and passes on the operations
 * of those that it lacks, without reading them.
 */
export function boardProtocolOf(factories: readonly EngineFactory[]): ProtocolDefinition<WireMessage, Board> {
  return {
    name: 'board',
    version: 14,
    schema: gossipSchema,
    // The reliable, ordered data channel.
    lane: 'stream',
    create: (host) => new Board(host, factories),
  };
}
