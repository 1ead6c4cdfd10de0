import * as v from 'valibot';
import {
  DEFAULT_OPTIONS,
  isFullMesh,
  slowdownOf,
  type MeshSizeOptions,
  type NodeOptions,
} from '../../room/protocol-options.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Lets a node choose its links. A link stays open while either end wants it. */
export interface LinkControl {
  /** How many nodes the room has, with this one and those that are asleep, unplugged or cut off by a partition. */
  classSize(): number;

  /** Nodes that this one could be linked to now. */
  contacts(): readonly NodeId[];

  /** Sets the nodes that this one wants links to. Null stands for all nodes. */
  choose(ids: ReadonlySet<NodeId> | null): void;
}

/** `activeView` is the number of links that a node aims for: two in each ring. */
export type OverlayOptions = MeshSizeOptions & Pick<NodeOptions, 'activeView' | 'teams' | 'keepsLinks' | 'live'>;

/** How often a node chooses its links again. */
const REVIEW_EVERY_MS: Milliseconds = 500;

/** A node that hasn't answered within this time may be gone, so the next one in its ring is asked, too. */
const CONNECT_TIMEOUT_MS: Milliseconds = 3_000;

/** How long a link stays open once it's no longer needed: until those that replace it are open, on slow devices too. */
export const LINGER_MS: Milliseconds = 15_000;

/** How long a class must have been small before it goes back to a full mesh. */
const FULL_MESH_AFTER_MS: Milliseconds = 5_000;

/**
 * Chooses a node's links in a class that is too large for a full mesh. All nodes stand in a few rings, each in another
 * order, and every node keeps a link to the next in each ring. Such rings hardly ever fall apart, even if half of the
 * class leaves at once (Law and Siu, 2003). A node also keeps links to its group in a lab.
 */
export class Overlay implements Protocol<never> {
  /** Whether this node only keeps a few neighbours, instead of a full mesh. */
  isPartial = false;
  readonly #host: Host<never>;
  readonly #links: LinkControl;
  readonly #isDead: (id: NodeId) => boolean;
  protected readonly lingerMs = LINGER_MS;
  #options: OverlayOptions = DEFAULT_OPTIONS;
  /** When the class was last too large for a full mesh. */
  #lastLargeAt: Milliseconds = -Infinity;
  /** The nodes that this one wants links to: since when, and when each link was last needed. */
  readonly #wantedLinks = new Map<NodeId, { readonly since: Milliseconds; neededAt: Milliseconds }>();

  constructor(host: Host<never>, links: LinkControl, isDead: (id: NodeId) => boolean) {
    this.#host = host;
    this.#links = links;
    this.#isDead = isDead;
  }

  start(): void {
    this.#review();
    this.#host.after(REVIEW_EVERY_MS, () => this.start());
  }

  receive(): void {}

  setOptions(options: OverlayOptions): void {
    this.#options = options;
    this.#lastLargeAt = -Infinity;
  }

  #review(): void {
    const host = this.#host;
    const links = this.#links;
    const options = this.#options;
    const wantedLinks = this.#wantedLinks;
    const now = host.monotonic();
    const contacts = links.contacts();
    if (!isFullMesh(links.classSize(), options)) this.#lastLargeAt = now;
    this.isPartial = now - this.#lastLargeAt < FULL_MESH_AFTER_MS;
    if (!this.isPartial) return links.choose(null);
    const linked = new Set(host.neighbours());
    // In a large class, connecting is slow because many nodes connect at once. Trying further nodes too early would
    // make it worse. `slowdownOf` is 1 for a small class, and grows to 3.
    const connectTimeoutMs = CONNECT_TIMEOUT_MS * slowdownOf(contacts.length + 1) ** 2;
    const hasAnswered = (id: NodeId) =>
      !this.#isDead(id) && (linked.has(id) || now - (wantedLinks.get(id)?.since ?? now) < connectTimeoutMs);
    // In the live class, the rings are spares that nobody uses, so their silence means nothing.
    const isResponsive = options.live ? () => true : hasAnswered;
    const teammates = options.teams?.find((team) => team.includes(host.self)) ?? [];
    const isContact = (id: NodeId) => contacts.includes(id);
    const needed = ringSuccessors(host.self, contacts, options, isResponsive);
    for (const id of [...needed, ...teammates, ...(options.keepsLinks ? linked : [])].filter(isContact)) {
      const { since } = wantedLinks.get(id) ?? { since: now };
      wantedLinks.set(id, { since, neededAt: now });
    }
    for (const [id, { neededAt }] of wantedLinks)
      if (neededAt < now - (linked.has(id) ? this.lingerMs : 0)) wantedLinks.delete(id);
    links.choose(new Set(wantedLinks.keys()));
  }
}

/**
 * The next node in each ring. If it doesn't answer, also the one after it, and so on. The silent ones stay in the
 * result: they may only be out of reach, and once a split is over, such links connect the two sides again.
 */
export function ringSuccessors(
  self: NodeId,
  others: readonly NodeId[],
  { activeView }: Pick<OverlayOptions, 'activeView'>,
  isResponsive: (id: NodeId) => boolean,
): ReadonlySet<NodeId> {
  const successors = new Set<NodeId>();
  for (let ring = 0; ring < activeView / 2; ring++) {
    const ownPosition = ringPosition(self, ring);
    const distances = others.map((id) => (ringPosition(id, ring) - ownPosition) >>> 0);
    const firstResponsive = distances.reduce(
      (nearest, distance, i) => (distance < nearest && isResponsive(others[i]!) ? distance : nearest),
      Infinity,
    );
    for (const [i, id] of others.entries()) if (distances[i]! <= firstResponsive) successors.add(id);
  }
  return successors;
}

/** Sorts ids in the order of the first ring, so that each is already linked to the next. */
export const sortByRing = (ids: readonly NodeId[]): NodeId[] =>
  ids.toSorted((a, b) => ringPosition(a, 0) - ringPosition(b, 0));

/** A node's position on a ring, which all nodes compute alike: FNV-1a, then mixed. */
function ringPosition(id: NodeId, ring: number): number {
  let hash = 0x811c9dc5 + ring;
  for (const letter of id) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}

export const overlayProtocol = (
  links: LinkControl,
  isDead: (id: NodeId) => boolean,
): ProtocolDefinition<never, Overlay> => ({
  name: 'overlay',
  version: 2,
  lane: 'stream',
  /** The overlay sends no messages, since all nodes compute the same rings. */
  schema: v.never(),
  create: (host) => new Overlay(host, links, isDead),
});
