import type { TraceEvent } from '../../node/trace/event.ts';
import type { Tick } from '../../node/clocks/event-clock.ts';
import { tickOf } from '../../node/trace/node-history.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LabLinkRule } from '../../room/activity/activity.ts';
import { type ChangedFiles, parseChangedFiles } from '../../room/activity/changed-files.ts';
import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import type { PlayerGroup, PlayerView } from './players.ts';
import { REPORT_KIND, parseReport } from './report.ts';
import { fixedSizesOf, hasFixedSize, playsOverOverlay } from './group-size.ts';

/**
 * One round of a lab: who plays with whom, and with which settings. This file forms the groups, and collects what their
 * nodes report.
 */
export interface Round {
  /** Rises with every round of the room. */
  readonly number: number;
  readonly settings: object;
  readonly groups: readonly (readonly NodeId[])[];
  /** Nodes that have left the round for good. */
  readonly gone: readonly NodeId[];
  /** What the lab tells each node alone, such as that it's a traitor. */
  readonly secrets: { readonly [id: NodeId]: Json };
  /** What the script's current step tells each node. */
  readonly cues?: { readonly [id: NodeId]: string };
  /** The nodes that make their students' choices in the current step. */
  readonly hurried?: readonly NodeId[];
  readonly links?: readonly LabLinkRule[];
}

/** Whether the link between two nodes is open when their round begins. */
export type IsLinked = (a: NodeId, b: NodeId) => boolean;

/** The part of a round that one node is told. No other node's secret is in it. */
export interface Assignment extends Pick<Round, 'number' | 'settings' | 'gone'> {
  /** Null for a node that only watches. */
  readonly group: readonly NodeId[] | null;
  /** The group in which the node began the round, even if it has `gone` since. */
  readonly startingGroup: readonly NodeId[] | null;
  readonly secret: Json | undefined;
  readonly cue?: string | undefined;
  readonly isHurried?: boolean;
  /** The nodes whose messages to this one are held for now. */
  readonly heldSenders?: readonly NodeId[];
}

/** How many play together in a large class: enough for a majority of five, and few enough to follow everybody. */
const TEAM_SIZE = { min: 6, best: 8, max: 12 };

/** The size of equal teams that leave out as few nodes as possible. */
export function teamSize(classSize: number): number {
  const sizes = Array.from({ length: TEAM_SIZE.max - TEAM_SIZE.min + 1 }, (_, i) => TEAM_SIZE.min + i);
  // Leftover nodes cost the most. The distance from the best size only breaks ties.
  const costOf = (size: number) => (classSize % size) * TEAM_SIZE.max + Math.abs(size - TEAM_SIZE.best);
  return sizes.reduce((best, size) => (costOf(size) < costOf(best) ? size : best));
}

/** Whether groups of these two sizes get the same question from the lab, with the same right answer. */
export const isSameQuestion = (lab: TeamLab, settings: object, size: number, otherSize: number): boolean =>
  JSON.stringify(lab.question(settings, size)) === JSON.stringify(lab.question(settings, otherSize));

/** The fewest nodes that can play: the lab's special roles (such as coordinator) and one more, but at least two. */
export const minGroupSize = (lab: TeamLab): number => Math.max(2, lab.group.specialRoles + 1);

/**
 * The sizes of the groups for a class of this size. Leftover nodes watch.
 * @param askedSize the group size that the lab's question was asked for. Unless the lab sets sizes, teams are near it
 */
export function groupSizes(lab: TeamLab, settings: object, classSize: number, askedSize: number): readonly number[] {
  if (playsOverOverlay(lab)) return [classSize];
  if (!hasFixedSize(lab)) {
    const count = Math.max(1, Math.round(classSize / askedSize));
    const teams = Array.from({ length: count }, (_, i) => Math.floor((classSize + i) / count));
    // Uneven teams let everybody play, but only work if the question is the same for each of their sizes.
    if (teams.every((eachSize) => isSameQuestion(lab, settings, eachSize, askedSize))) return teams;
  }
  const sizes = hasFixedSize(lab) ? fixedSizesOf(lab, settings) : [askedSize];
  const result: number[] = [];
  for (let unassignedCount = classSize; unassignedCount > 0; unassignedCount -= result.at(-1)!) {
    const size = sizes[result.length % sizes.length]!;
    if (size > unassignedCount) break;
    result.push(size);
  }
  return result;
}

/** If possible, a node stays in its previous group, since its links to that group are open. */
export function divideIntoGroups(
  sizes: readonly number[],
  ids: readonly NodeId[],
  previousGroups: Round['groups'] = [],
): Round['groups'] {
  const groups = sizes.map((size, i) => (previousGroups[i] ?? []).filter((id) => ids.includes(id)).slice(0, size));
  const stayingIds = new Set(groups.flat());
  const freeIds = ids.filter((id) => !stayingIds.has(id));
  return groups.map((group, i) => [...group, ...freeIds.splice(0, sizes[i]! - group.length)]);
}

export function newRound(
  lab: TeamLab,
  number: number,
  settings: object,
  groups: Round['groups'],
  random: () => number,
  isLinked: IsLinked = () => true,
): Round {
  const secrets = groups.flatMap((group) => {
    const groupSecrets = lab.group.secrets?.(group, random, settings, isLinked) ?? [];
    return groupSecrets.map((secret, index) => [group[index]!, secret as Json]);
  });
  return { number, settings, groups, gone: [], secrets: Object.fromEntries(secrets) };
}

export function assignmentOf(round: Round, id: NodeId): Assignment {
  const { number, settings, groups, gone, secrets, cues, hurried = [], links = [] } = round;
  const startingGroup = groups.find((each) => each.includes(id)) ?? null;
  const group = gone.includes(id) ? null : startingGroup;
  return {
    number,
    settings,
    group,
    startingGroup,
    gone,
    secret: secrets[id],
    cue: cues?.[id],
    isHurried: hurried.includes(id),
    heldSenders: links.flatMap(({ from, to, hold }) => (hold && to === id ? from : [])),
  };
}

/**
 * The latest value of something that a node has recorded. `tick` is the node's own entry in its vector clock, which
 * orders its events.
 */
interface LatestValue {
  readonly tick: number;
  readonly at: Milliseconds;
  readonly value: unknown;
}

class NodeRecord {
  /** By field, the values that its protocol has reported for people to see. */
  readonly reported = new Map<string, LatestValue>();
  /** For each choice that the protocol has asked its student to make, whether it's still open. */
  readonly isOpenByQuestion = new Map<string, LatestValue>();
  /** For each question, its latest choice as JSON if the node made it, and null if the student did. */
  readonly nodeChoiceByQuestion = new Map<string, LatestValue>();
  /**
   * The node's last crash or pause ('down'), its last return ('up'), when it last joined the round ('ready'), and
   * its student's version of the protocol ('own code').
   */
  readonly facts = new Map<string, LatestValue>();
  /** The node's tick when it joined this round, or Infinity until then. Earlier crashes don't count. */
  startTick: Tick = Infinity;
  /** The node has restarted in this round. If its page was reloaded, nobody may have seen it go down. */
  hasReturned = false;
  /** Cached, because it's read far more often than it changes. */
  cachedView: PlayerView<AnyLabTypes> | null = null;
}

export interface AskedChoice {
  readonly id: NodeId;
  readonly question: string;
  readonly isOpen: boolean;
}

/** A `RoundState` for those who only read it. */
export type RoundReports = Pick<
  RoundState,
  'choices' | 'openChoices' | 'playerView' | 'gone' | 'areReady' | 'isReady' | 'groups'
>;

/**
 * What is known about a round: the newest value of everything that its nodes have reported. Events may arrive
 * late, twice and in any order. To show any moment, a replay adds the events before it.
 */
export class RoundState {
  readonly #lab: TeamLab;
  readonly #round: Round;
  readonly #onInvalidReport: (event: TraceEvent) => void;
  readonly #nodes = new Map<NodeId, NodeRecord>();
  readonly #goneNodes: Set<NodeId>;
  #changeCount = 0;
  /** Checking a report takes time, so an event that is added again is skipped. */
  readonly #addedEvents = new WeakSet<TraceEvent>();

  constructor(lab: TeamLab, round: Round, onInvalidReport: (event: TraceEvent) => void = () => {}) {
    this.#onInvalidReport = onInvalidReport;
    this.#lab = lab;
    this.#round = round;
    this.#goneNodes = new Set(round.gone);
  }

  add(event: TraceEvent): void {
    if (this.#addedEvents.has(event)) return;
    this.#addedEvents.add(event);
    this.#changeCount += 1;
    const { node, type } = event;
    const record = this.#recordOf(node);
    const keepLatest = (latestValues: Map<string, LatestValue>, key: string, value: unknown) => {
      const tick = tickOf(event);
      if ((latestValues.get(key)?.tick ?? -1) >= tick) return;
      latestValues.set(key, { tick, at: event.at, value });
      record.cachedView = null;
    };
    // A pause that was only noticed when it was over has a length. By then, the node is up again.
    const beginsPause = type === 'pause' && event.lengthMs === null;
    if (type === 'crash' || beginsPause) keepLatest(record.facts, 'down', true);
    if (type === 'start' || type === 'resume') keepLatest(record.facts, 'up', true);
    if (type !== 'annotation' || event.protocol !== this.#lab.name) return;
    const { detail } = event;
    if (detail['round'] !== this.#round.number) return;
    // `lab-node.ts` records these annotations: `ready` when a node joins the round, and `out` when it leaves for good.
    // `isBack` means that it joins again after a restart.
    if (event.kind === 'ready') {
      record.startTick = Math.min(tickOf(event), record.startTick);
      record.hasReturned ||= Boolean(detail['isBack']);
      record.cachedView = null;
      keepLatest(record.facts, 'ready', true);
    }
    if (event.kind === 'out') this.#goneNodes.add(node);
    if (event.kind === 'own code') {
      const code = parseChangedFiles(detail['code']);
      if (code === null) this.#rejectReport(event);
      else keepLatest(record.facts, 'own code', code);
    }
    const question = String(detail['question']);
    const isLabQuestion = Object.hasOwn(this.#lab.choices, question);
    if (event.kind === 'asked' && isLabQuestion) keepLatest(record.isOpenByQuestion, question, detail['isOpen']);
    // A question that the protocol has withdrawn has no choice.
    if (event.kind === 'chose' && isLabQuestion && typeof detail['choice'] === 'string')
      keepLatest(record.nodeChoiceByQuestion, question, detail['isByNode'] === true ? detail['choice'] : null);
    if (event.kind !== REPORT_KIND) return;
    const report = parseReport(detail, this.#lab);
    if (report === null) this.#rejectReport(event);
    else for (const [field, value] of Object.entries(report)) keepLatest(record.reported, field, value);
  }

  /** Nobody waits for a node that reports nonsense, as if it had left. */
  #rejectReport(event: TraceEvent): void {
    this.#goneNodes.add(event.node);
    this.#onInvalidReport(event);
  }

  /** The choices that players have been asked to make. A node that restarts forgets those that were open. */
  get choices(): readonly AskedChoice[] {
    return this.#round.groups.flat().flatMap((id) => {
      if (this.#goneNodes.has(id)) return [];
      const { isOpenByQuestion, facts } = this.#recordOf(id);
      const joinedTick = facts.get('ready')?.tick ?? 0;
      return [...isOpenByQuestion].map(([question, { value, tick }]) => ({
        id,
        question,
        isOpen: value === true && tick > joinedTick,
      }));
    });
  }

  get openChoices(): readonly AskedChoice[] {
    return this.choices.filter(({ isOpen }) => isOpen);
  }

  /** Null for a node that only watches. */
  playerView(id: NodeId): PlayerView<AnyLabTypes> | null {
    const group = this.#round.groups.find((each) => each.includes(id));
    return group ? this.#viewOf(id, group) : null;
  }

  /** The round goes on without this node. */
  leave(id: NodeId): void {
    if (this.#goneNodes.has(id)) return;
    this.#goneNodes.add(id);
    this.#changeCount += 1;
  }

  /** Rises with every change, so readers can cache what they derive from this state. */
  get revision(): number {
    return this.#changeCount;
  }

  /** Sorted, so that two pages that have heard the same agree. */
  get gone(): readonly NodeId[] {
    return [...this.#goneNodes].sort();
  }

  /** Whether everyone who is still here has started the round. */
  get areReady(): boolean {
    return this.#round.groups.flat().every((id) => this.isReady(id));
  }

  /** Whether this node has started the round, or has left it. */
  isReady(id: NodeId): boolean {
    return this.#goneNodes.has(id) || this.#recordOf(id).startTick < Infinity;
  }

  /** The groups that still have everyone they need. If there are none, the round can't end. */
  groups(): readonly PlayerGroup<AnyLabTypes>[] {
    const isHere = (id: NodeId) => !this.#goneNodes.has(id);
    const { needs, specialRoles } = this.#lab.group;
    return this.#round.groups.flatMap((ids) => {
      const group = ids.filter(isHere).map((id) => this.#viewOf(id, ids)) as unknown as PlayerGroup<AnyLabTypes>;
      if (group.length < minGroupSize(this.#lab)) return [];
      // A group of a fixed size needs all its members. Any other group only needs its special roles, which come first.
      const neededIds = hasFixedSize(this.#lab) ? ids : ids.slice(0, specialRoles);
      const canFinish = typeof needs === 'function' ? needs(group) : neededIds.every(isHere);
      return canFinish ? [group] : [];
    });
  }

  #recordOf(id: NodeId): NodeRecord {
    let record = this.#nodes.get(id);
    if (record === undefined) this.#nodes.set(id, (record = new NodeRecord()));
    return record;
  }

  #viewOf(id: NodeId, group: readonly NodeId[]): PlayerView<AnyLabTypes> {
    const record = this.#recordOf(id);
    return (record.cachedView ??= this.#buildView(record, id, group));
  }

  #buildView(
    { reported, facts, nodeChoiceByQuestion, startTick, hasReturned }: NodeRecord,
    id: NodeId,
    group: readonly NodeId[],
  ): PlayerView<AnyLabTypes> {
    const [down, up] = [facts.get('down'), facts.get('up')];
    const upAt = up?.at ?? null;
    const wentDownInRound = down !== undefined && down.tick > startTick;
    return {
      id,
      group,
      indexInGroup: group.indexOf(id),
      secret: this.#round.secrets[id],
      reported: Object.fromEntries([...reported].map(([field, { value }]) => [field, value])),
      reportedAt: Object.fromEntries([...reported].map(([field, { at }]) => [field, at])),
      ownCode: (facts.get('own code')?.value as ChangedFiles | undefined) ?? null,
      nodeChoices: Object.fromEntries(
        [...nodeChoiceByQuestion].flatMap(([question, { value }]) =>
          typeof value === 'string' ? [[question, value]] : [],
        ),
      ),
      isUp: down === undefined || (up !== undefined && up.tick > down.tick),
      downAt: wentDownInRound ? down.at : hasReturned ? upAt : null,
      upAt,
    };
  }
}
