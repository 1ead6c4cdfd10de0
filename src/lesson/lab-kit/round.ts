import type { TraceEvent } from '../../node/trace/event.ts';
import type { Tick } from '../../node/clocks/vector-clock.ts';
import { tickOf } from '../../node/trace/timeline.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { AnyLab, AnyLabTypes, Group, PlayerView } from './lab.ts';
import { REPORT_NOTE, reportIn } from './report.ts';

/** A round of a lab, as the teacher's page and the server know it. */
export interface Round {
  /** Rises with every round of the room. */
  readonly number: number;
  readonly settings: object;
  readonly groups: readonly (readonly NodeId[])[];
  /** Nodes that have left the round for good. */
  readonly gone: readonly NodeId[];
  readonly secrets: { readonly [id: NodeId]: Json };
}

/** The part of a round that one node is told. No other node's secret is in it. */
export interface Assignment extends Pick<Round, 'number' | 'settings' | 'gone'> {
  /** Null for a node that only watches. */
  readonly group: readonly NodeId[] | null;
  readonly secret: Json | undefined;
}

/** How many play together in a large class: enough for a majority of five, and few enough to follow everybody. */
const TEAM_SIZE = { min: 6, best: 8, max: 12 };

/** The size of equal teams that leave out as few nodes as possible. */
export function teamSize(classSize: number): number {
  const sizes = Array.from({ length: TEAM_SIZE.max - TEAM_SIZE.min + 1 }, (_, i) => TEAM_SIZE.min + i);
  const costOf = (size: number) => (classSize % size) * TEAM_SIZE.max + Math.abs(size - TEAM_SIZE.best);
  return sizes.reduce((best, size) => (costOf(size) < costOf(best) ? size : best));
}

/** Whether groups of these two sizes get the same question, with the same right answer. */
export const isSameQuestion = (lab: AnyLab, settings: object, size: number, other: number): boolean =>
  JSON.stringify(lab.question(settings, size)) === JSON.stringify(lab.question(settings, other));

/** The special roles need somebody to play with. */
export const smallestGroup = (lab: AnyLab): number => Math.max(2, (lab.reservedRoles ?? 1) + 1);

/**
 * The sizes of the groups for a class of this size. Leftover nodes watch.
 * @param size the group size that the lab's question was asked for. A lab without `groups` gets teams of about this
 * size
 */
export function groupSizes(lab: AnyLab, settings: object, classSize: number, size: number): readonly number[] {
  const fixed = lab.groups?.(settings);
  if (fixed === undefined) {
    const count = Math.max(1, Math.round(classSize / size));
    const teams = Array.from({ length: count }, (_, i) => Math.floor((classSize + i) / count));
    // Uneven teams let everybody play, but only work if the question is the same for each of their sizes.
    if (teams.every((of) => isSameQuestion(lab, settings, of, size))) return teams;
  }
  const sizes = fixed ?? [size];
  const all: number[] = [];
  for (let left = classSize; left > 0; left -= all.at(-1)!) {
    const size = sizes[all.length % sizes.length]!;
    if (size > left) break;
    all.push(size);
  }
  return all;
}

/**
 * Divides nodes into groups. If possible, a node stays in its previous group, since its links to that group are open.
 */
export function groupsOf(
  sizes: readonly number[],
  ids: readonly NodeId[],
  before: Round['groups'] = [],
): Round['groups'] {
  const groups = sizes.map((size, i) => (before[i] ?? []).filter((id) => ids.includes(id)).slice(0, size));
  const kept = new Set(groups.flat());
  const free = ids.filter((id) => !kept.has(id));
  return groups.map((group, i) => [...group, ...free.splice(0, sizes[i]! - group.length)]);
}

export function newRound(
  lab: AnyLab,
  number: number,
  settings: object,
  groups: Round['groups'],
  random: () => number,
): Round {
  const secrets = groups.flatMap((group) => {
    const each = lab.secrets?.(group, random, settings) ?? [];
    return each.map((secret, place) => [group[place]!, secret as Json]);
  });
  return { number, settings, groups, gone: [], secrets: Object.fromEntries(secrets) };
}

export function assignmentOf(round: Round, id: NodeId): Assignment {
  const { number, settings, groups, gone, secrets } = round;
  const group = groups.find((each) => each.includes(id) && !gone.includes(id)) ?? null;
  return { number, settings, group, gone, secret: secrets[id] };
}

/**
 * The latest value of something that a node has recorded. `tick` is the node's own clock entry, which orders its
 * events.
 */
interface Newest {
  readonly tick: number;
  readonly at: Milliseconds;
  readonly value: unknown;
}

/** Everything known about one node. */
class NodeRecord {
  readonly reported = new Map<string, Newest>();
  /** For each question, whether it's still open. */
  readonly asked = new Map<string, Newest>();
  /** The node's other facts, under the keys 'down', 'up', 'answer' and 'own code'. */
  readonly other = new Map<string, Newest>();
  /** When the node joined this round. Earlier crashes don't count. */
  beganAt: Tick = Infinity;
  /** The node has restarted in this round. If its page was reloaded, nobody may have seen it go down. */
  hasReturned = false;
  /** Cached, because it's read far more often than it changes. */
  cachedView: PlayerView<AnyLabTypes> | null = null;
}

/** A `RoundState` for those who only read it. */
export type RoundReports = Pick<RoundState, 'answers' | 'open' | 'of' | 'gone' | 'areReady' | 'groups'>;

/**
 * What is known about a round: the newest value of everything that its nodes have reported. Events may arrive
 * late, twice and in any order. To show any moment, a replay adds the events before it.
 */
export class RoundState {
  private readonly lab: AnyLab;
  private readonly round: Round;
  private readonly nodes = new Map<NodeId, NodeRecord>();
  private readonly goneNodes: Set<NodeId>;
  private changeCount = 0;
  /** Checking a report takes time, so an event that is added again is skipped. */
  private readonly addedEvents = new WeakSet<TraceEvent>();

  constructor(lab: AnyLab, round: Round) {
    this.lab = lab;
    this.round = round;
    this.goneNodes = new Set(round.gone);
  }

  add(event: TraceEvent): void {
    if (this.addedEvents.has(event)) return;
    this.addedEvents.add(event);
    this.changeCount += 1;
    const { node, type } = event;
    const record = this.recordOf(node);
    const keep = (all: Map<string, Newest>, about: string, value: unknown) => {
      const tick = tickOf(event);
      if ((all.get(about)?.tick ?? -1) >= tick) return;
      all.set(about, { tick, at: event.at, value });
      record.cachedView = null;
    };
    // A pause that was only noticed when it was over has a length. By then, the node is up again.
    const sleeps = type === 'pause' && event.lengthMs === null;
    if (type === 'crash' || sleeps) keep(record.other, 'down', true);
    if (type === 'start' || type === 'resume') keep(record.other, 'up', true);
    if (type !== 'note' || event.protocol !== this.lab.name) return;
    const { detail } = event;
    if (detail['round'] !== this.round.number) return;
    if (event.kind === 'ready') {
      record.beganAt = Math.min(tickOf(event), record.beganAt);
      record.hasReturned ||= Boolean(detail['isBack']);
      record.cachedView = null;
    }
    if (event.kind === 'out') this.goneNodes.add(node);
    if (event.kind === 'own code') keep(record.other, 'own code', String(detail['code']));
    if (event.kind === 'answered') keep(record.other, 'answer', detail['text']);
    const question = String(detail['question']);
    if (event.kind === 'asked' && Object.hasOwn(this.lab.choices ?? {}, question))
      keep(record.asked, question, detail['isOpen']);
    if (event.kind !== REPORT_NOTE) return;
    const report = reportIn(detail, this.lab);
    // Nobody waits for a node that reports nonsense, as if it had left.
    if (report === null) this.goneNodes.add(node);
    else for (const [field, value] of Object.entries(report)) keep(record.reported, field, value);
  }

  /** Everyone's latest answer to the question of this round, if it's one of those on offer. */
  answers(offered: readonly string[]): ReadonlyMap<NodeId, string> {
    const answers = [...this.nodes].flatMap(([id, { other }]) => {
      const answer = offered.find((text) => text === other.get('answer')?.value);
      return answer === undefined ? [] : [[id, answer] as const];
    });
    return new Map(answers);
  }

  /** The questions that people haven't decided yet. */
  get open(): readonly { readonly id: NodeId; readonly question: string }[] {
    return [...this.nodes].flatMap(([id, { asked }]) =>
      this.goneNodes.has(id)
        ? []
        : [...asked].flatMap(([question, { value }]) => (value === true ? { id, question } : [])),
    );
  }

  /** Null for a node that only watches. */
  of(id: NodeId): PlayerView<AnyLabTypes> | null {
    const group = this.round.groups.find((each) => each.includes(id));
    return group ? this.viewOf(id, group) : null;
  }

  /** The room has given up on this node. */
  leave(id: NodeId): void {
    if (this.goneNodes.has(id)) return;
    this.goneNodes.add(id);
    this.changeCount += 1;
  }

  /** Rises with every change, so readers can cache what they derive from this state. */
  get revision(): number {
    return this.changeCount;
  }

  /** Sorted, so that two pages that have heard the same agree. */
  get gone(): readonly NodeId[] {
    return [...this.goneNodes].sort();
  }

  /** Whether everyone who is still here has started the round. */
  get areReady(): boolean {
    return this.round.groups.flat().every((id) => this.goneNodes.has(id) || this.recordOf(id).beganAt < Infinity);
  }

  /** The groups that still have everyone they need. Without any, the round can't end. */
  groups(): readonly Group<AnyLabTypes>[] {
    const isHere = (id: NodeId) => !this.goneNodes.has(id);
    return this.round.groups
      .filter((group) => (this.lab.groups ? group : group.slice(0, this.lab.reservedRoles ?? 1)).every(isHere))
      .map((group) => group.filter(isHere).map((id) => this.viewOf(id, group)))
      .filter((group) => group.length >= smallestGroup(this.lab)) as unknown as Group<AnyLabTypes>[];
  }

  private recordOf(id: NodeId): NodeRecord {
    let record = this.nodes.get(id);
    if (record === undefined) this.nodes.set(id, (record = new NodeRecord()));
    return record;
  }

  private viewOf(id: NodeId, group: readonly NodeId[]): PlayerView<AnyLabTypes> {
    const record = this.recordOf(id);
    return (record.cachedView ??= this.buildView(record, id, group));
  }

  private buildView(
    { reported, other, beganAt, hasReturned }: NodeRecord,
    id: NodeId,
    group: readonly NodeId[],
  ): PlayerView<AnyLabTypes> {
    const [down, up] = [other.get('down'), other.get('up')];
    const upAt = up?.at ?? null;
    const isOfRound = down !== undefined && down.tick > beganAt;
    return {
      id,
      group,
      place: group.indexOf(id),
      secret: this.round.secrets[id],
      reported: Object.fromEntries([...reported].map(([field, { value }]) => [field, value])),
      at: Object.fromEntries([...reported].map(([field, { at }]) => [field, at])),
      ownCode: (other.get('own code')?.value as string | undefined) ?? null,
      isUp: down === undefined || (up !== undefined && up.tick > down.tick),
      downAt: isOfRound ? down.at : hasReturned ? upAt : null,
      upAt,
    };
  }
}
