import * as v from 'valibot';
import { DEFAULT_CHOICES, isFullMesh, slowdownOf, type MeshChoices, type RoomChoices } from '../../room/choices.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Lets a node choose its links. A link stays open while either end wants it. */
export interface Links {
  /** How many nodes the room has, with this one, and with those that are asleep, unplugged or behind a wall. */
  classSize(): number;

  /** Nodes that this one could be linked to now. */
  contacts(): readonly NodeId[];

  /** This end wants these links and no others. Null stands for all. */
  choose(ids: ReadonlySet<NodeId> | null): void;
}

export type OverlayChoices = MeshChoices & Pick<RoomChoices, 'activeView'>;

/** How many links to Raft's voters a node keeps that isn't a voter itself. */
const STORE_LINKS = 2;

/** How often a node chooses its links again. */
const REVIEW_MS: Milliseconds = 500;

/** A node that hasn't answered by then may be gone, so the next one in its ring is asked, too. */
const ANSWER_MS: Milliseconds = 3_000;

/** How long an open link outlives its use: until those that replace it are open, on slow devices too. */
export const LINGER_MS: Milliseconds = 15_000;

/** How long a class must be small before all are linked again. */
const FULL_AGAIN_MS: Milliseconds = 5_000;

/**
 * Chooses a node's links in a large class. Imagine that all stand in a few rings, each in another order, and that every
 * node keeps a link to the next in each ring. Such rings hardly ever fall apart, even if half of the class leaves at
 * once (Law and Siu, 2003). OVERLAY-1 to OVERLAY-7 are in README.md.
 */
export class Overlay implements Protocol<never> {
  /** Whether this node only keeps a few neighbours, instead of a full mesh. */
  isPartial = false;
  /** The members of the class's Raft. */
  voters: () => readonly NodeId[] = () => [];
  private readonly host: Host<never>;
  private readonly links: Links;
  private readonly isDead: (id: NodeId) => boolean;
  protected readonly lingerMs = LINGER_MS;
  private choices: OverlayChoices = DEFAULT_CHOICES;
  private lastLargeAt: Milliseconds = -Infinity;
  /** Since when each link was wanted, and when it was last needed. */
  private readonly wanted = new Map<NodeId, { readonly since: Milliseconds; neededAt: Milliseconds }>();

  constructor(host: Host<never>, links: Links, isDead: (id: NodeId) => boolean) {
    this.host = host;
    this.links = links;
    this.isDead = isDead;
  }

  contacts(): readonly NodeId[] {
    return this.links.contacts();
  }

  start(): void {
    this.review();
    this.host.after(REVIEW_MS, () => this.start());
  }

  receive(): void {}

  use(choices: OverlayChoices): void {
    this.choices = choices;
    this.lastLargeAt = -Infinity;
  }

  private review(): void {
    const { host, links, choices, wanted } = this;
    const now = host.monotonic();
    const contacts = links.contacts();
    if (!isFullMesh(links.classSize(), choices)) this.lastLargeAt = now;
    this.isPartial = now - this.lastLargeAt < FULL_AGAIN_MS;
    if (!this.isPartial) return links.choose(null);
    const open = new Set(host.neighbours());
    // In a large class, connecting is slow because many nodes connect at once. Trying further nodes too early would
    // make it worse.
    const answerMs = ANSWER_MS * slowdownOf(contacts.length + 1) ** 2;
    const isResponsive = (id: NodeId) =>
      !this.isDead(id) && (open.has(id) || now - (wanted.get(id)?.since ?? now) < answerMs);
    const { groups = [], teams = [] } = choices.lesson ?? {};
    const mates = [...groups, ...teams].find((team) => team.includes(host.self)) ?? [];
    const voters = this.voters();
    const isHere = (id: NodeId) => contacts.includes(id);
    // Opening a link takes time, so prefer voters to which a link is open anyway.
    const near = voters.filter((id) => open.has(id));
    const nearest = near.length < STORE_LINKS ? voters.filter(isHere) : near;
    const rings = [
      ...ringSuccessors(host.self, contacts, choices, isResponsive),
      ...(voters.includes(host.self)
        ? voters
        : ringSuccessors(host.self, nearest, { activeView: 2 * STORE_LINKS }, isResponsive)),
    ];
    for (const id of [...rings, ...mates].filter(isHere)) {
      const { since } = wanted.get(id) ?? { since: now };
      wanted.set(id, { since, neededAt: now });
    }
    for (const [id, { neededAt }] of wanted) if (neededAt < now - (open.has(id) ? this.lingerMs : 0)) wanted.delete(id);
    links.choose(new Set(wanted.keys()));
  }
}

/**
 * The next node in each ring. If it doesn't answer, also the one after it, and so on: it may only be out of reach, and
 * once a split is over, such links connect the two sides again.
 */
export function ringSuccessors(
  self: NodeId,
  others: readonly NodeId[],
  { activeView }: Pick<OverlayChoices, 'activeView'>,
  isResponsive: (id: NodeId) => boolean,
): ReadonlySet<NodeId> {
  const next = new Set<NodeId>();
  for (let ring = 0; ring < activeView / 2; ring++) {
    const own = ringPosition(self, ring);
    const ahead = others.map((id) => ({ id, by: (ringPosition(id, ring) - own) >>> 0 })).sort((a, b) => a.by - b.by);
    const found = ahead.findIndex(({ id }) => isResponsive(id));
    for (const { id } of found === -1 ? ahead : ahead.slice(0, found + 1)) next.add(id);
  }
  return next;
}

/** Sorts ids in the order of the first ring, so that each is already linked to the next. */
export const inRing = (ids: readonly NodeId[]): NodeId[] =>
  ids.toSorted((a, b) => ringPosition(a, 0) - ringPosition(b, 0));

/** A node's position on a ring, which all nodes compute alike: FNV-1a, then mixed. */
function ringPosition(id: NodeId, ring: number): number {
  let hash = 0x811c9dc5 + ring;
  for (const letter of id) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}

export const overlayOver = (links: Links, isDead: (id: NodeId) => boolean): ProtocolDefinition<never, Overlay> => ({
  name: 'overlay',
  version: 2,
  lane: 'stream',
  /** The overlay sends no messages, since all nodes compute the same rings. */
  schema: v.never(),
  create: (host) => new Overlay(host, links, isDead),
});
