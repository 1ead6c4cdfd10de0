import type { LinkRule } from '#src/node/network/link-rule.ts';
import { Cluster, type ClusterOptions } from '#src/simulator/cluster.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** How long a frame takes in one direction. */
export const DELAY_MS: Milliseconds = 10;

interface Options<Protocols> {
  readonly nodes?: number | undefined;
  readonly seed?: string | number | undefined;
  readonly linked?: boolean | undefined;
  /** Puts the nodes in the order of their ranks; by default that's the order of their ids. */
  readonly ranking?: (ids: readonly NodeId[]) => readonly NodeId[];
  /** The longest that a disk write takes. */
  readonly maxWriteMs?: Milliseconds;
  /** All nodes run on one laptop, which handles so many messages a second. */
  readonly messagesASecond?: number | undefined;
  readonly protocols: ClusterOptions<Protocols>['protocols'];
}

/** Nodes in virtual time, all linked by default. They're named by rank: 0 has the lowest id. */
export class RankedClass<Protocols> {
  readonly cluster: Cluster<Protocols>;
  readonly events: TraceEvent[] = [];
  /** Each rank's index in the cluster. */
  private readonly places: readonly number[];
  private readonly rules = new Map<string, LinkRule>();

  constructor(options: Options<Protocols>) {
    const {
      nodes = 5,
      seed = 1,
      linked = true,
      maxWriteMs = 1,
      messagesASecond = Infinity,
      ranking,
      protocols,
    } = options;
    let busyUntil = 0;
    this.cluster = new Cluster<Protocols>({
      nodes,
      seed,
      maxWriteMs,
      protocols,
      delay: () => {
        const now = this.time.now();
        busyUntil = Math.max(now, busyUntil) + 1_000 / messagesASecond;
        return busyUntil - now + DELAY_MS;
      },
      trace: (event) => this.events.push(event),
    });
    const ids = this.cluster.members.map(({ id }) => id);
    this.places = (ranking?.(ids) ?? ids.toSorted()).map((id) => ids.indexOf(id));
    if (linked) this.cluster.linkAll();
  }

  get time() {
    return this.cluster.time;
  }

  get ranks(): readonly number[] {
    return [...this.places.keys()];
  }

  machine(rank: number) {
    return this.cluster.members[this.places[rank]!]!;
  }

  id(rank: number): NodeId {
    return this.machine(rank).id;
  }

  rankOf(id: NodeId | null): number | null {
    return id === null ? null : this.ranks.find((rank) => this.id(rank) === id)!;
  }

  /** Runs a call from outside as one step of that node. */
  step(rank: number, act: (protocols: Protocols) => void): void {
    const { node, protocols } = this.machine(rank);
    node.step(() => act(protocols));
  }

  runFor(ms: Milliseconds): void {
    this.time.runFor(ms);
  }

  /** Loses everything in this direction, but not in the other. */
  blackhole(from: number, to: number): void {
    this.impose(from, to, { blackhole: true });
  }

  /** Loses everything between these nodes and the others. Only a cut closes the links, so that nodes notice. */
  split(part: readonly number[], rule: { blackhole: true } | { cut: true } = { blackhole: true }) {
    for (const a of part)
      for (const b of this.ranks.filter((rank) => !part.includes(rank))) {
        this.impose(a, b, rule);
        this.impose(b, a, rule);
      }
  }

  heal(): void {
    this.rules.clear();
    this.cluster.setRules([]);
  }

  crash(rank: number): void {
    this.machine(rank).crash();
  }

  restart(rank: number, keepDisk = true): void {
    this.cluster.restart(this.places[rank]!, keepDisk);
    this.runFor(0);
  }

  link(a: number, b: number): void {
    this.cluster.link(this.places[a]!, this.places[b]!);
    this.runFor(0);
  }

  unlink(a: number, b: number): void {
    this.cluster.unlink(this.places[a]!, this.places[b]!);
    this.runFor(0);
  }

  annotations(kind: string, rank?: number): Annotation[] {
    const id = rank === undefined ? undefined : this.id(rank);
    return this.events.filter(
      (event): event is Annotation =>
        event.type === 'annotation' && event.kind === kind && (id === undefined || event.node === id),
    );
  }

  /** How many messages this node has sent, or all of them together. */
  sent(rank?: number): number {
    const id = rank === undefined ? undefined : this.id(rank);
    return this.events.filter(({ type, node }) => type === 'send' && (id === undefined || node === id)).length;
  }

  private impose(from: number, to: number, rule: Partial<LinkRule>): void {
    this.rules.set(`${from} ${to}`, { from: this.id(from), to: this.id(to), ...rule });
    this.cluster.setRules([...this.rules.values()]);
  }
}
