import { nodeIdIn } from '#src/protocols/raft/messages.ts';
import { addRaftStore, type Kv, type RaftStore } from '#src/protocols/store/client.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import { lockProtocol, type Lock } from '#src/protocols/store/lock.ts';
import type { Json, Milliseconds } from '#src/node/vocabulary.ts';
import { RankedClass } from './ranked-class.ts';

interface Options {
  readonly nodes?: number;
  readonly seed?: number;
  readonly linked?: boolean;
  readonly maxWriteMs?: Milliseconds;
  readonly messagesASecond?: number;
  /** Whether the class already has a configuration. */
  readonly founded?: boolean;
}

/** Nodes that share a store, with its locks. */
export class StoreClass extends RankedClass<RaftStore & { readonly lock: Lock }> {
  constructor({ founded = true, ...options }: Options = {}) {
    super({
      ...options,
      protocols(node) {
        const store = addRaftStore(node);
        return { ...store, lock: node.add(lockProtocol(store.kv, store.elections)) };
      },
    });
    if (!founded) return;
    this.step(0, ({ elections }) => elections.foundConfiguration());
    this.runFor(2_000);
  }

  of(rank: number) {
    return this.machine(rank).protocols;
  }

  /** All outcomes that are ever reported for this call. There must be exactly one. */
  ask(rank: number, what: (kv: Kv, onEnd: (end: KvOutcome) => void) => void): KvOutcome[] {
    const ends: KvOutcome[] = [];
    this.step(rank, ({ elections, kv }) => elections.whenConfigured(() => what(kv, (end) => ends.push(end))));
    return ends;
  }

  put(rank: number, key: string, value: Json): KvOutcome[] {
    return this.ask(rank, (kv, onEnd) => kv.put(key, value, onEnd));
  }

  get(rank: number, key: string): KvOutcome[] {
    return this.ask(rank, (kv, onEnd) => kv.get(key, onEnd));
  }

  /** Makes a call, and returns its outcome as soon as there is one. */
  ended(ends: readonly KvOutcome[], withinMs: Milliseconds = 20_000): KvOutcome | undefined {
    for (let ms = 0; ms < withinMs && ends.length === 0; ms += 10) this.runFor(10);
    return ends[0];
  }

  /** The leader that most members answer. */
  get leader(): number | null {
    return this.living.find((rank) => this.of(rank).elections.state().role === 'leader') ?? null;
  }

  get living(): number[] {
    return this.ranks.filter((rank) => this.machine(rank).isRunning);
  }

  /** The members of the configuration that this node is in. */
  membersAt(rank: number): number[] {
    const { members = [] } = this.of(rank).elections.configuration ?? {};
    return members.map((member) => this.rankOf(nodeIdIn(member))!).sort((a, b) => a - b);
  }
}
