import { membership } from '#src/protocols/membership/membership.ts';
import { type Overlay, type OverlayOptions, overlayProtocol } from '#src/protocols/membership/overlay.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { componentsOf } from '#src/node/network/connected-components.ts';
import { survivorGraph } from '#src/simulator/scenarios/scenario.ts';
import type { ConnectingMs } from '#src/simulator/wanted-links.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';

export interface OverlayClassOptions extends OverlayOptions {
  readonly nodes: number;
  readonly seed?: string | number;
  /** Whether `self` knows of `other` yet; by default all nodes know each other from the start. */
  readonly knows?: (self: number, other: number) => boolean;
  readonly trace?: (event: TraceEvent) => void;
  readonly connectingMs?: ConnectingMs;
}

/** Nodes in virtual time that choose their links, and notice who has died. */
export class OverlayClass {
  readonly cluster: Cluster<Overlay>;
  readonly crashedForGood = new Set<number>();
  /** Nodes that are still in the room, but that nobody can link to. */
  readonly unplugged = new Set<NodeId>();

  constructor({ nodes, seed = 1, knows, trace, connectingMs, ...choices }: OverlayClassOptions) {
    this.cluster = new Cluster<Overlay>({
      nodes,
      seed,
      delay: () => 5,
      protocols: (node, _incarnation, self, links) => {
        // They're in the order of the nodes, without this one.
        const known = () => links.contacts().filter((_, at) => knows?.(self, at < self ? at : at + 1) ?? true);
        const contacts = () => known().filter((id) => !this.unplugged.has(id));
        const members = node.add(membership);
        const isDead: Parameters<typeof overlayProtocol>[1] = (id) => members.view(id)?.verdict === 'dead';
        const classSize = () => known().length + 1;
        const overlay = node.add(overlayProtocol({ ...links, classSize, contacts }, isDead));
        overlay.setOptions(choices);
        return overlay;
      },
      ...(trace && { trace }),
      ...(connectingMs && { connectingMs }),
    });
  }

  runFor(ms: number): void {
    this.cluster.time.runFor(ms);
  }

  kill(index: number): void {
    this.crashedForGood.add(index);
    this.cluster.members[index]!.crash();
  }

  use(choices: OverlayOptions): void {
    for (const { protocols } of this.cluster.members) protocols.setOptions(choices);
  }

  graph(): ReadonlyMap<number, readonly number[]> {
    return survivorGraph(this);
  }

  degrees(): number[] {
    return [...this.graph().values()].map(({ length }) => length);
  }

  /** Into how many parts the living nodes are split. */
  parts(): number {
    return componentsOf(this.graph()).length;
  }

  /** Runs until the living nodes are one mesh, and returns how long that took; null if not within `ms`. */
  oneWithin(ms: number): number | null {
    for (let waited = 0; waited <= ms; waited += STEP_MS) {
      if (this.parts() === 1) return waited;
      this.runFor(STEP_MS);
    }
    return null;
  }
}

const STEP_MS = 50;
