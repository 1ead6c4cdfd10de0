import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Allowance } from './allowance.ts';
import type { ArrivalPath } from './causal.ts';
import { EagerLinks } from './eager-links.ts';
import {
  MAX_HOPS,
  MAX_RANGES,
  type GossipMessage,
  type GossipMessageOf,
  type BroadcastRef,
  type SourceRange,
  type WireBroadcast,
} from './messages.ts';
import { broadcastIdOf, toSourceRanges, type Broadcast, type BroadcastStore } from './store.ts';

/**
 * Plumtree (Leitão, Pereira and Rodrigues, 2007). A broadcast is pushed over the eager links of its origin's spanning
 * tree (`eager-links.ts`). The other links are lazy: they only carry hints (IHAVE), which name broadcasts by ranges of
 * sequence numbers. A node that lacks a hinted broadcast asks for it, and so takes that link into the tree (GRAFT).
 */

/** Hints are batched for this long. An eager copy has usually arrived by then. */
export const HINT_AFTER_MS: Milliseconds = 500;

/** How many broadcasts may wait for a hint: more than a burst brings in half a second. Anti-entropy repairs others. */
const MAX_UNHINTED = 4_096;

/** How long a node waits after a hint before it grafts, because an eager copy may still arrive. */
export const GRAFT_AFTER_MS: Milliseconds = 250;

/** If a graft brings nothing for this long, the next neighbour that sent a hint is asked. */
export const NEXT_GRAFT_AFTER_MS: Milliseconds = 1_000;

/** How many hinted broadcasts a node can wait for at once. */
const MAX_WANTED = 1_024;

/**
 * How many broadcasts one neighbour's hints can make a node wait for in vain. Hints at invented ones would otherwise
 * take all the room, and each would draw a GRAFT.
 */
const FUTILE_HINTS = { burst: MAX_WANTED / 2, perSecond: 1 };

/** A broadcast that a hint has named, and that hasn't arrived. */
interface WantedBroadcast extends BroadcastRef {
  dueAt: Milliseconds;
  /** The neighbour that hinted at it first, and is charged for it until it arrives. */
  readonly chargedTo: NodeId;
  /** The neighbours that have hinted at it, and haven't been asked for it yet. */
  readonly hintedBy: NodeId[];
}

interface TreeContext {
  readonly host: Host<GossipMessage>;
  readonly store: BroadcastStore;
  /** Sends a broadcast eagerly. `announcedRecipients` goes into the message, to tell the receivers who else gets it. */
  readonly push: (broadcast: Broadcast, to: readonly NodeId[], announcedRecipients: readonly NodeId[]) => void;
  /** Whether anti-entropy repairs what the trees miss. */
  readonly hasAntiEntropy: () => boolean;
}

export class Plumtree {
  readonly #context: TreeContext;
  readonly links: EagerLinks;
  /** The broadcasts that the next hints will name. */
  #unhinted: Broadcast[] = [];
  /** Picks the neighbour for the next hint, round robin. */
  #hintTurn = 0;
  #cancelHintTimer: Cancel | null = null;
  /** By broadcast id. */
  readonly #wanted = new Map<string, WantedBroadcast>();
  readonly #futileHints: Allowance;
  #cancelGraftTimer: Cancel | null = null;

  constructor(context: TreeContext) {
    this.#context = context;
    this.links = new EagerLinks(context.host);
    this.#futileHints = new Allowance(context.host, FUTILE_HINTS);
  }

  /** Handles a new broadcast. `from` sent it (null if it's this node's own), and pushed it to `recipients` as well. */
  receiveNew(broadcast: Broadcast, arrival: ArrivalPath, from: NodeId | null, recipients: readonly NodeId[]): void {
    const id = broadcastIdOf(broadcast);
    const wanted = this.#wanted.get(id);
    if (wanted !== undefined) this.#futileHints.charge(wanted.chargedTo, -1);
    this.#wanted.delete(id);
    // A broadcast that came by anti-entropy isn't pushed on. The neighbours get it that way too, so a push would mostly
    // be a duplicate.
    if (arrival === 'repair') return;
    const { to, announcedRecipients } = this.links.route(broadcast.origin, from, recipients);
    this.#context.push(broadcast, to, announcedRecipients);
    if (this.links.lazyPeers(broadcast.origin).size > 0) this.#hintSoon(broadcast);
  }

  /** Handles a pushed copy of a known broadcast. `firstCopy` is undefined if the store has evicted it. */
  receiveDuplicate(firstCopy: Broadcast | undefined, copy: WireBroadcast, from: NodeId): void {
    this.links.receiveDuplicate(copy.origin, firstCopy, from, Math.min(copy.hops + 1, MAX_HOPS));
  }

  flushPrunes(): void {
    const { host } = this.#context;
    for (const [id, origins] of this.links.takePrunes()) {
      host.send(id, { type: 'prune', origins });
      host.record('prune', { peer: id, origins: origins.length });
    }
  }

  receive(from: NodeId, message: GossipMessageOf<'have' | 'graft' | 'prune'>): void {
    if (message.type === 'have') this.#receiveHint(from, message.ranges);
    else this.links.receive(from, message.type, message.origins);
  }

  neighbourDown(id: NodeId): void {
    this.#futileHints.forget(id);
    for (const [newParent, origins] of this.links.neighbourDown(id)) this.#graft(newParent, origins, []);
  }

  #graft(id: NodeId, origins: NodeId[], ranges: SourceRange[]): void {
    const { host } = this.#context;
    this.links.noteGraft(id, origins);
    host.send(id, { type: 'graft', origins, ranges });
    // `runs` counts the ranges of consecutive broadcasts that are asked for.
    host.record('graft', { peer: id, origins: origins.length, runs: ranges.length });
  }

  #hintSoon(broadcast: Broadcast): void {
    if (this.#unhinted.length === MAX_UNHINTED) this.#unhinted.shift();
    this.#unhinted.push(broadcast);
    this.#cancelHintTimer ??= this.#context.host.after(HINT_AFTER_MS, () => this.#sendHints());
  }

  /**
   * If anti-entropy is on, only one lazy neighbour gets a hint, a different one each time: in a full mesh, all the
   * other nodes send hints too. If anti-entropy is off, every lazy neighbour must get one.
   */
  #sendHints(): void {
    const { host, hasAntiEntropy } = this.#context;
    const unhinted = this.#unhinted;
    this.#unhinted = [];
    this.#cancelHintTimer = null;
    const neighbours = host.neighbours();
    for (let attempt = 0; attempt < neighbours.length; attempt++) {
      const id = neighbours[this.#hintTurn++ % neighbours.length]!;
      // A broadcast isn't hinted to the neighbour that pushed it here (`via`).
      const ranges = toSourceRanges(
        unhinted.filter(({ origin, via }) => via !== id && this.links.lazyPeers(origin).has(id)),
      );
      if (ranges.length === 0) continue;
      host.send(id, { type: 'have', ranges: ranges.slice(0, MAX_RANGES) });
      if (hasAntiEntropy()) return;
    }
  }

  #receiveHint(sender: NodeId, ranges: readonly SourceRange[]): void {
    const { store, host } = this.#context;
    const dueAt = host.monotonic() + GRAFT_AFTER_MS;
    for (const { origin, incarnation, first, last } of ranges.flatMap((range) => store.missingPartsOf(range))) {
      for (let sequence = first; sequence <= last; sequence++) {
        const id = broadcastIdOf({ origin, incarnation, sequence });
        const wanted = this.#wanted.get(id);
        if (wanted?.hintedBy.includes(sender) === true) continue;
        if (wanted !== undefined) wanted.hintedBy.push(sender);
        else if (this.#wanted.size === MAX_WANTED || !this.#futileHints.take(sender)) break;
        else this.#wanted.set(id, { origin, incarnation, sequence, dueAt, chargedTo: sender, hintedBy: [sender] });
      }
    }
    this.#graftSoon();
  }

  #graftSoon(): void {
    if (this.#wanted.size === 0) return;
    this.#cancelGraftTimer ??= this.#context.host.after(GRAFT_AFTER_MS, () => {
      this.#cancelGraftTimer = null;
      this.#graftWanted();
      this.#graftSoon();
    });
  }

  /** For each wanted broadcast that is due, grafts the next neighbour that has hinted at it and is still linked. */
  #graftWanted(): void {
    const { host } = this.#context;
    const now = host.monotonic();
    const wantedByNeighbour = new Map<NodeId, WantedBroadcast[]>();
    for (const [id, wanted] of this.#wanted) {
      if (wanted.dueAt > now) continue;
      wanted.dueAt = now + NEXT_GRAFT_AFTER_MS;
      let next = wanted.hintedBy.shift();
      while (next !== undefined && !host.neighbours().includes(next)) next = wanted.hintedBy.shift();
      if (next === undefined) this.#wanted.delete(id);
      else wantedByNeighbour.set(next, [...(wantedByNeighbour.get(next) ?? []), wanted]);
    }
    for (const [id, wanted] of wantedByNeighbour) {
      const origins = [...new Set(wanted.map(({ origin }) => origin))];
      this.#graft(id, origins, toSourceRanges(wanted).slice(0, MAX_RANGES));
    }
  }
}
