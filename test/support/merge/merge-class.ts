import { MAX_OPERATION_BYTES } from '#src/protocols/merge/effect.ts';
import type { EngineContext, MergeEngine, EngineOperation } from '#src/protocols/merge/engine.ts';
import { editIdOf, hasSeenEdit, type BoardAction, type Edit } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type ReplicaKey } from '#src/node/replica.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { testNodeId } from '../node-ids.ts';

export type MakeEngine = (world: EngineContext) => MergeEngine;

/** How a member gives its own edit to its engine. */
export type Apply = (engine: MergeEngine, edit: Edit) => EngineOperation | null;

export interface MergeClassOptions {
  readonly make: MakeEngine;
  readonly replicas: number;
  /** How far each replica's wall clock is ahead; by default it's right. */
  readonly skewMs?: readonly Milliseconds[];
}

/** An edit as it travels, with the operation that the engine made of it. */
export interface AppliedEdit {
  readonly edit: Edit;
  readonly operation: EngineOperation | null;
}

/** The wall-clock time at which a test begins. */
const EPOCH: Milliseconds = 1.7e12;

/** A few replicas of one engine, each with its own clock. Edits only travel when the test says so. */
export class MergeClass {
  readonly members: readonly Member[];
  readonly #time = { now: EPOCH };

  constructor({ make, replicas, skewMs = [] }: MergeClassOptions) {
    this.members = Array.from({ length: replicas }, (_, index) => {
      const wallClock = () => this.#time.now + (skewMs[index] ?? 0);
      return new Member(make, { self: { node: testNodeId(index), incarnation: 1 }, wallClock });
    });
  }

  at(index: number): Member {
    return this.members[index]!;
  }

  pass(forMs: Milliseconds): void {
    this.#time.now += forMs;
  }

  /** One replica edits, a millisecond later, and all others sync with it at once. */
  editAndSync(index: number, action: BoardAction): void {
    this.pass(1);
    this.at(index).edit(action);
    for (const member of this.members) if (member !== this.at(index)) member.syncFrom(this.at(index));
  }

  /** Every replica syncs with every other. */
  meet(): void {
    for (const from of this.members) for (const to of this.members) if (from !== to) to.syncFrom(from);
  }
}

/** A replica that has seen no edits, and whose id isn't used in a class of this size. */
export function newcomer(make: MakeEngine, classSize = 3): Member {
  return new MergeClass({ make, replicas: classSize + 1 }).at(classSize);
}

/** One replica and its user. Like the board's log, it takes each edit once, after its dependencies. */
export class Member {
  readonly engine: MergeEngine;
  readonly world: EngineContext;
  /** All edits that it knows, including its own, in the order in which it learnt of them. */
  readonly known: AppliedEdit[] = [];
  readonly #seen = new Map<ReplicaKey, number>();
  readonly #make: MakeEngine;

  constructor(make: MakeEngine, world: EngineContext) {
    this.#make = make;
    this.world = world;
    this.engine = make(world);
  }

  /** The same node after a restart with amnesia. */
  nextIncarnation(): Member {
    const { self, wallClock } = this.world;
    return new Member(this.#make, { self: { ...self, incarnation: self.incarnation + 1 }, wallClock });
  }

  edit(action: BoardAction, apply: Apply = (engine, edit) => engine.apply(edit)): AppliedEdit {
    const { self, wallClock } = this.world;
    const number = (this.#seen.get(replicaKeyOf(self)) ?? 0) + 1;
    const seen = new Map(this.#seen).set(replicaKeyOf(self), number);
    const edit: Edit = { author: self, number, seen, wallClockMs: wallClock(), action };
    const applied = { edit, operation: apply(this.engine, edit) };
    if ((applied.operation?.length ?? 0) > MAX_OPERATION_BYTES) throw new Error('too long');
    this.#note(applied);
    return applied;
  }

  /** Whether it has everything that this edit depends on. */
  isReadyFor({ edit }: AppliedEdit): boolean {
    const isNext = (this.#seen.get(replicaKeyOf(edit.author)) ?? 0) === edit.number - 1;
    const own = replicaKeyOf(edit.author);
    return isNext && [...edit.seen].every(([key, count]) => key === own || count <= (this.#seen.get(key) ?? 0));
  }

  /** Copies the bytes, as every network does. */
  take(applied: AppliedEdit): void {
    const { edit, operation } = applied;
    if (!this.isReadyFor(applied)) throw new Error(`${editIdOf(edit)} comes before its past`);
    if (operation !== null && !this.engine.receive(edit, operation.slice()))
      throw new Error('an operation was refused');
    this.#note(applied);
  }

  /** Takes every edit that the other has and this one lacks, as one message. */
  syncFrom(other: Member): void {
    this.engine.inTransaction(() => {
      for (const edit of other.known) if (!hasSeenEdit(this.#seen, edit.edit)) this.take(edit);
    });
  }

  #note(edit: AppliedEdit): void {
    this.known.push(edit);
    this.#seen.set(replicaKeyOf(edit.edit.author), edit.edit.number);
  }
}
