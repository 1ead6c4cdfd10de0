import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { RoomChoices } from '../../room/choices.ts';
import { groupOf, isLaterTurn, isNewer, nextTurn } from '../../room/versioned-choice.ts';
import type { Cancel, Host } from '../../runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../vocabulary.ts';
import type { Reply } from '../store/commands.ts';
import type { Tree } from '../store/tree.ts';
import type { Raft } from './contract.ts';
import { LONG_LOG, MAX_LOG_LENGTH, Member, type StopSign } from './member.ts';
import {
  groupSchema,
  MAX_CARRIED_OVER,
  MAX_MEMBERS,
  memberOf,
  messageSchema,
  nodeOf,
  type Answer,
  type AnswerTo,
  type ElectionMessage,
  type Group,
  type GroupName,
} from './messages.ts';
import { Notes, type ElectionPicture, type ElectionState } from './notes.ts';
import { ANSWER_MS, Questions } from './questions.ts';
import ourRaft from './raft.ts';
import { majorityOf } from './standings.ts';

/**
 * The class's Raft groups, one after another. Whatever has to change, the leader begins the next group: if somebody
 * comes or is gone, if the log is long, or if somebody else should lead. README.md has an example, and GROUP-1 to
 * GROUP-12.
 */

/** As often as a leader's heartbeat. */
const LOOK_EVERY_MS: Milliseconds = 150;

/** A node without a group asks a neighbour for one. */
const SEEK_EVERY_LOOKS = 10;

/** Times the pace, since the members of a large class answer many. Twice as often if it has a lease. */
const ASK_EVERY_LOOKS = 4;

/** The leader, the network and another node may each be as late as this one, twice. */
const AS_LATE = 6;

/** Whoever is later than that was paused, which is over. */
const MAX_EXCUSE_MS: Milliseconds = 2_000;

/** How much of an excuse is left at the next look. */
const EXCUSE_FADES = 0.95;

/** A new leader waits for the members' first answers before it decides who is there. */
const FORM_AFTER_MS: Milliseconds = 100;

/** A silent member leaves the group: soon if few others may go, otherwise after a bad moment. */
const SCARCE_MS: Milliseconds = 1_000;
const SILENT_MS: Milliseconds = 5_000;

/** If nobody has been elected by then, most members are gone. */
const STUCK_MS: Milliseconds = 3_000;

/** Without a leader for so long, a node follows anybody who begins a new group. */
export const LEADERLESS_MS: Milliseconds = 10_000;

/** After a removal, the class has this long to elect a leader in the usual way. Then one node founds a new group. */
const REPAIR_AFTER_MS: Milliseconds = 6_000;

/** From then on, a class without a leader is no longer blamed on the removed node. */
const REPAIR_FOR_MS: Milliseconds = 30_000;

/** Then a neighbour's latest message no longer says which group it's in. */
const FRESH_MS: Milliseconds = 5_000;

/** A group's state can be large. */
const EXCHANGE_MS: Milliseconds = 200;

/** The leader usually says soon where everybody goes. Only then does a node ask around, less and less often. */
const WONDER_MS: Milliseconds = 300;
const MAX_WONDER_MS: Milliseconds = 2_400;

/** Newcomers to a group of three or more wait until it's so old: while a class gathers, somebody comes all the time. */
const GROW_AFTER_MS: Milliseconds = 2_000;

/** Groups that it has left. */
const MAX_LINES = 32;

/** How long the first call waits for all neighbours, since one may know a group, and then for half of them. */
export const SEEK_MS: Milliseconds = 1_000;
const MAX_SEEK_MS: Milliseconds = 4_000;

/** How long those who begin a large class's first group wait until all of them are linked. */
const GATHER_MS: Milliseconds = 15_000;

/** Each stops a loop that somebody typed into the console. */
export const MAX_WAITING = 256;
const MAX_WATCHES = 4_096;

const MAX_PROBLEM = 300;

/** Two clocks may be wrong by 5%, one slow and one fast. */
const LEASES_TO_WAIT = 1.125;

export type ElectionChoices = Pick<RoomChoices, 'election' | 'electionSlowness'>;

/** The time after the teacher has removed a node, which may have left the group unable to elect anybody. */
interface Repair {
  /** The nodes that are still in the room, this one included. */
  readonly roster: readonly NodeId[];
  readonly beganAt: Milliseconds;
  /** When this node last heard a leader, or founded a group. Entering a group that nobody leads doesn't count. */
  ledAt: Milliseconds;
}

export class RaftGroup implements Protocol<ElectionMessage> {
  group: Group | null = null;
  /** A failure detector may be wrong. */
  isDead: (id: NodeId) => boolean = () => false;
  /** Neither suspected nor declared dead. */
  isAlive: (id: NodeId) => boolean = (id) => this.host.neighbours().includes(id);
  mostMembers: () => number = () => MAX_MEMBERS;
  /** For the next group. */
  pace: () => number = () => 1;
  /** In a large class, only these begin the first group. Everybody finds the same, in the same order. */
  founders: () => readonly NodeId[] | null = () => null;
  /** Whether this node may soon stop, like a phone in a pocket. */
  mayStop: () => boolean = () => false;
  readonly notes: Notes;
  readonly questions: Questions;
  private raft: Raft = ourRaft;
  private readonly host: Host<ElectionMessage>;
  private readonly tree: Tree;
  private birth = 0;
  /** The teacher's choice. */
  private slowMotion = 1;
  private choices: ElectionChoices | null = null;
  /** The room's choice that this node has followed. */
  private chosen = 0;
  /** Null unless this node is a member. */
  private member: Member | null = null;
  /** What a node that's no member has heard of the leader, and how far it has followed the log. */
  private hearsay = { leader: null as NodeId | null, term: 0, at: -Infinity, applied: 0 };
  /** Whether this leader takes commands. Not before it knows who is there, nor after its stop sign. */
  private isReady = false;
  /** How much longer this node waits for others, because it runs late itself. */
  private excuseMs: Milliseconds = 0;
  private leadsSince: Milliseconds = 0;
  private ledLast = false;
  private expired = 0;
  /** Writes that are in the log and have yet to be answered. A busy leader mustn't repeat them. */
  private readonly underWay = new Set<string>();
  /** Questions that can't be answered before a place changes. */
  private readonly watches = new Map<string, () => void>();
  /** Calls that wait for the first group. */
  private waiting: (() => void)[] = [];
  /** To lead the next group, or to found one if most members are gone. */
  private wish: 'lead' | 'found' | null = null;
  private repair: Repair | null = null;
  private looks = 0;
  private isWondering = false;
  private wonderMs = WONDER_MS;
  private seeksSince: Milliseconds = 0;
  private beganAt: Milliseconds = 0;
  private readonly exchangedAt = new Map<NodeId, Milliseconds>();

  constructor(host: Host<ElectionMessage>, tree: Tree) {
    this.host = host;
    this.tree = tree;
    const { incarnation: life } = host;
    this.notes = new Notes(host, () => ({ group: this.group, birth: this.birth, state: this.state() }));
    const signs = () => ({ group: nameOf(this.group), birth: this.birth, life, mayStop: this.mayStop() });
    const isMember = (id: NodeId) => this.members.includes(id) && !this.isDead(id);
    this.questions = new Questions(host, signs, (from, message) => this.receive(from, message), isMember);
    tree.listeners.push(() => this.review());
  }

  start(): void {
    const { disk, incarnation } = this.host;
    this.birth = (disk.get('birth') as number | undefined) ?? incarnation;
    if (this.birth === incarnation) disk.put('birth', incarnation);
    const kept = v.safeParse(groupSchema, disk.get('group'));
    if (kept.success) this.enter(kept.output, false);
    this.look();
  }

  stop(): void {
    this.member?.end();
  }

  /** The node that the choices name leads next. */
  use(choices: ElectionChoices): void {
    this.choices = choices;
    const isOther = this.slowMotion !== choices.electionSlowness;
    this.slowMotion = choices.electionSlowness;
    // Timers that already run would go on at the old pace.
    if (isOther) this.stepDown();
    if (this.birth > 0) this.pursue();
  }

  /** This node wants to lead: the next group, or if nobody is elected any more, a new one for those who are here. */
  elect(): void {
    this.wish = this.leader === null ? 'found' : 'lead';
    this.pursue();
  }

  private pursue(): void {
    const { host, leader, wish } = this;
    const { turn = 0, by } = this.choices?.election ?? {};
    if (by !== undefined && turn !== this.chosen) {
      this.chosen = turn;
      if (by.id === host.self && by.life === host.incarnation) return this.elect();
    }
    if (wish === null) return;
    // The leader hears of the wish, and begins a group for this node to lead.
    if (leader !== null) {
      this.wish = 'lead';
      this.askWho(leader);
    }
    // The leader has gone since, but most others may still have one.
    else if (wish === 'lead') this.wish = null;
    else if (this.group === null && this.founders() !== null) this.wantGroup();
    else if (this.leaderlessMs >= STUCK_MS) this.found();
  }

  /**
   * The teacher has removed a node. If nobody leads soon, that counts as pressing ‘Re-elect’ (GROUP-12).
   *
   * @param others the other nodes that are still in the room, whether or not this one can reach them
   */
  afterRemoval(others: readonly NodeId[]): void {
    const now = this.host.monotonic();
    this.repair = { roster: [this.host.self, ...others], beganAt: now, ledAt: now };
  }

  private repairIfLeaderless(): void {
    const { repair, host, members } = this;
    if (repair === null) return;
    if (this.repairMsSince(repair.beganAt) > REPAIR_FOR_MS) return void (this.repair = null);
    const isHere = (id: NodeId) => id === host.self || this.isAlive(id);
    const here = repair.roster.filter(isHere);
    // In a split class, the other side may have a leader, or the newest writes.
    const maySplit =
      here.length < majorityOf(repair.roster.length) || members.some((id) => repair.roster.includes(id) && !isHere(id));
    if (this.group === null || this.leader !== null || maySplit) repair.ledAt = host.monotonic();
    // One after the other, and members first, since they have the newest copies.
    const inOrder = here.sort((a, b) => Number(members.includes(b)) - Number(members.includes(a)) || (a < b ? -1 : 1));
    if (this.repairMsSince(repair.ledAt) < REPAIR_AFTER_MS + inOrder.indexOf(host.self) * SEEK_MS) return;
    repair.ledAt = host.monotonic();
    this.found();
  }

  /** At the pace of the class, not of the group, which the removed node may have chosen. */
  private repairMsSince(moment: Milliseconds): Milliseconds {
    return (this.host.monotonic() - moment) / (this.slowMotion * this.pace());
  }

  /** How many times slower than usual elections are. */
  get slowness(): number {
    return this.slowMotion * (this.group?.pace ?? 1);
  }

  get members(): readonly NodeId[] {
    return this.group?.members.map(nodeOf) ?? [];
  }

  /** The leader that this node hears, directly or not. */
  get leader(): NodeId | null {
    return this.member !== null ? this.member.hears : this.leaderlessMs < SCARCE_MS ? this.hearsay.leader : null;
  }

  private get answerMs(): Milliseconds {
    return ANSWER_MS * (this.group?.pace ?? this.pace());
  }

  private get leaderlessMs(): Milliseconds {
    return (this.member?.leaderlessMs ?? this.host.monotonic() - this.hearsay.at) / this.slowness;
  }

  // Groups

  /**
   * Without the old one's majority. Nothing is confirmed before others are members, so nothing ever lies on a single
   * disk.
   */
  found(silentMs = SCARCE_MS): void {
    const { host, group, tree, member } = this;
    const by = { id: host.self, life: host.incarnation };
    for (const command of member?.uncommitted() ?? []) tree.apply(command);
    this.ledLast = false;
    const turn = nextTurn(group?.turn ?? 0);
    const entriesBefore = carriedOver((group?.entriesBefore ?? 0) + (member?.length ?? 0));
    const begins = { turn, by, line: groupOf({ turn, by }), term: carriedOver(this.state().term + 1), entriesBefore };
    const members = this.chooseMembers(silentMs);
    this.begin(withHash({ ...begins, members, pace: this.pace(), state: tree.snapshot() }), true);
  }

  private stopped({ next: members, by, pace, newLine }: StopSign, lastTerm: number): void {
    const before = this.group!;
    const turn = nextTurn(before.turn);
    const line = newLine ? groupOf({ turn, by }) : before.line;
    const entriesBefore = carriedOver(before.entriesBefore + this.member!.applied);
    this.ledLast = this.member!.role === 'leader';
    const begins = { turn, by, line, term: carriedOver(lastTerm), entriesBefore };
    const next = withHash({ ...begins, members: [...members], pace, state: this.tree.snapshot() });
    this.begin(next, this.ledLast || by.id === this.host.self);
  }

  /** @param isNews whether this node tells its neighbours */
  private begin(next: Group, isNews: boolean): void {
    const { disk, self, neighbours } = this.host;
    const { member, group, left } = this;
    disk.delete('vote');
    const others = left.filter(([line]) => line !== group?.line).slice(1 - MAX_LINES);
    if (member !== null) disk.put('left', [...others, [group!.line, group!.turn]]);
    disk.put('group', next as unknown as Json);
    this.enter(next, next.by.id === self);
    if (isNews) for (const id of neighbours()) this.questions.tell(id, next);
    const { waiting } = this;
    this.waiting = [];
    for (const goOn of waiting) goOn();
  }

  /** @param isFirst it was named as the next leader, so it stands for election at once */
  private enter(group: Group, isFirst: boolean): void {
    const { host, tree, questions, notes } = this;
    const { turn, by, members } = group;
    this.member?.end();
    this.member = null;
    this.group = group;
    this.isReady = false;
    this.beganAt = host.monotonic();
    this.wonderMs = WONDER_MS;
    if (by.id === host.self) this.wish = null;
    this.hearsay = { leader: null, term: group.term, at: host.monotonic(), applied: 0 };
    tree.restore(group.state);
    host.record('election', { algorithm: 'raft', turn, by: by.id, life: by.life });
    const hasLeft = this.left.some(([line, last]) => line === group.line && !isLaterTurn(turn, last));
    notes.add('snapshot', { index: group.entriesBefore, term: group.term });
    if (members.includes(memberOf(host.self, this.birth)) && !hasLeft) {
      notes.add('members', { voters: members.map(nodeOf).join(' '), learners: 0, entriesBefore: group.entriesBefore });
      const options = {
        host,
        questions,
        tree,
        notes,
        raft: this.raft,
        slowness: () => this.slowness,
        excuseMs: () => this.excuseMs,
        stopped: (stopSign: StopSign, term: number) => this.stopped(stopSign, term),
        leads: (leads: boolean) => this.leads(leads, isFirst),
        diverged: () => this.replaySoon(),
      };
      this.member = new Member(group, options, isFirst);
    }
    notes.waits(0);
    notes.stands();
    this.member?.start();
  }

  /** Builds the tree again from the group's first state and its log, once Raft has finished its step. */
  private replaySoon(): void {
    const { member } = this;
    this.host.after(0, () => member === this.member && this.stepDown());
  }

  /** The groups that it was a member of, by line and turn. It has forgotten its votes there, and in all before. */
  private get left(): (readonly [line: string, turn: number])[] {
    return (this.host.disk.get('left') as RaftGroup['left'] | undefined) ?? [];
  }

  private differs(from: NodeId, its: GroupName | null): void {
    const { group, host, exchangedAt, questions } = this;
    const now = host.monotonic();
    if (its === null || now - (exchangedAt.get(from) ?? -Infinity) < EXCHANGE_MS * (group?.pace ?? 1)) return;
    exchangedAt.set(from, now);
    if (this.mayFollow(from, its))
      questions.ask(from, { what: 'group' }, ({ group: next }) => next && this.offered(from, next), this.answerMs);
    else if (group !== null && isNewer(group, its)) questions.tell(from, group);
    else this.wonder();
  }

  private offered(from: NodeId, next: Group): void {
    // The hash covers the whole state, and all neighbours send the same group.
    if (isSame(next, this.group) || next.hash !== hashOf(next)) return;
    if (this.mayFollow(from, next)) this.begin(next, false);
    else this.wonder();
  }

  /** Others are in a newer group, and this node can't tell yet whether to follow. */
  private wonder(): void {
    if (this.isWondering) return;
    this.isWondering = true;
    const { group, host } = this;
    host.after(this.wonderMs * this.slowness, () => {
      this.isWondering = false;
      if (group !== this.group) return;
      this.wonderMs = Math.min(MAX_WONDER_MS, 2 * this.wonderMs);
      this.poll();
    });
  }

  private poll(): void {
    const { host, witnesses } = this;
    const { leader } = this.state();
    const ids = new Set([...host.neighbours(), ...witnesses.map(nodeOf), leader ?? host.self]);
    for (const id of ids) if (id !== host.self) this.askWho(id);
  }

  /**
   * Anybody can claim that there is a newer group. So a node follows its leader, or most members of its own group.
   * Otherwise it only gives up its group for one of another line if most neighbours are there, or if nobody leads.
   */
  private mayFollow(from: NodeId, next: GroupName): boolean {
    const { group, host, choices, questions, repair, witnesses } = this;
    if (group === null) return true;
    const isLater = isNewer(next, group);
    const isOrdered = next.by.id === choices?.election?.by.id && this.leader === null;
    const needsRepair = repair !== null && this.repairMsSince(repair.ledAt) >= STUCK_MS;
    if (isLater && (isOrdered || needsRepair || this.leaderlessMs >= LEADERLESS_MS)) return true;
    const placeOf = (id: NodeId) =>
      questions.silentMs(id) < FRESH_MS * this.slowness ? questions.signsOf(id)!.group : null;
    const gone = witnesses.filter((each) => {
      const place = placeOf(nodeOf(each));
      return place?.line === next.line && isLaterTurn(place.turn, group.turn);
    });
    if (isLater && (from === this.state().leader || gone.length >= majorityOf(witnesses.length))) return true;
    if (next.line === group.line) return false;
    const lines = [host.self, ...host.neighbours()].map((id) => placeOf(id)?.line ?? group.line);
    const [there, here] = [next, group].map(({ line }) => lines.filter((each) => each === line).length);
    return there! > here! || (there === here && isLater);
  }

  /** The members by whom it goes. In a large class, somebody who is no member has links to a few of them alone. */
  private get witnesses(): readonly string[] {
    const members = this.group?.members ?? [];
    const near = members.filter((each) => this.host.neighbours().includes(nodeOf(each)));
    return this.member === null && near.length >= 2 ? near : members;
  }

  // The leader's part

  private leads(leads: boolean, isFirst: boolean): void {
    this.isReady = false;
    this.underWay.clear();
    if (!leads) return;
    const { group, host, member } = this;
    // Nobody else can have led since the last group.
    const goesOn = this.ledLast && member!.term === group!.term + 1;
    if (!goesOn) this.leadsSince = host.monotonic();
    const isWhole = group!.members.length > 1 || host.neighbours().length === 0;
    if (isFirst && member!.length === 0 && isWhole) this.isReady = true;
    else {
      for (const id of host.neighbours()) this.askWho(id);
      this.form(member!);
    }
  }

  /**
   * After an election, those who are here form the next group, before anything is confirmed. It waits a little for
   * those who answer slowly, since a pair couldn't lose anybody.
   */
  private form(member: Member): void {
    const { host, slowness } = this;
    host.after(FORM_AFTER_MS * slowness, () => {
      if (member !== this.member || member.role !== 'leader') return;
      // Its members may be slow to answer, and still follow it.
      if (!member.isLeader) return this.form(member);
      const waitedMs = (host.monotonic() - this.leadsSince) / slowness;
      const silentMs = waitedMs + FORM_AFTER_MS;
      const enough = Math.min(3, 1 + host.neighbours().length);
      if (waitedMs < SCARCE_MS && this.chooseMembers(silentMs).length < enough) return this.form(member);
      if (this.change(silentMs)) return;
      this.isReady = true;
      member.propose(null);
    });
  }

  /** @returns whether the next group begins, because its members, its log or its leader should change */
  private change(silentMs?: Milliseconds, heir?: Group['by']): boolean {
    const { members, pace } = this.group!;
    const next = this.chooseMembers(silentMs, heir?.id);
    const grows = members.every((each) => next.includes(each));
    const isYoung = this.host.monotonic() - this.beganAt < GROW_AFTER_MS * this.slowness;
    const mayGrow = silentMs !== undefined || members.length < 3 || !isYoung;
    const isOther = !grows || ((next.length > members.length || pace !== this.pace()) && mayGrow);
    const newLine = !isYoung && this.members.some((id) => this.isAstray(id));
    if (!isOther && !newLine && heir === undefined && this.member!.length < LONG_LOG) return false;
    this.isReady = false;
    const { self: id, incarnation: life } = this.host;
    // Only a liar or a wrong Raft leaves a log without room for a stop sign.
    if (this.member!.length >= MAX_LOG_LENGTH) this.found();
    else this.member!.propose({ next, by: heir ?? { id, life }, pace: this.pace(), newLine });
    return true;
  }

  /**
   * A liar or a wrong Raft can give one group two successors. A node in the other successor takes this leader's group
   * for an older one, and ignores it until it begins a new line.
   */
  private isAstray(id: NodeId): boolean {
    const [its, own] = [this.questions.signsOf(id)?.group, this.group!];
    return its?.line === own.line && (its.turn === own.turn || isLaterTurn(its.turn, own.turn)) && !isSame(its, own);
  }

  /**
   * In an odd number, so that a split class has one majority. The fewer are left to spare, the sooner a silent one is
   * left out.
   */
  private chooseMembers(silentMs?: Milliseconds, heir?: NodeId): string[] {
    const { host, questions, slowness } = this;
    const members = this.group?.members ?? [];
    const isHeard = (id: NodeId, withinMs: Milliseconds) =>
      questions.silentMs(id) < withinMs * slowness + this.excuseMs;
    const spare = members.filter((each) => isHeard(nodeOf(each), SCARCE_MS)).length - majorityOf(members.length);
    const patienceMs = silentMs ?? (spare <= 1 ? SCARCE_MS : SILENT_MS);
    const founders = this.group === null ? this.founders() : null;
    const here = (founders ?? [host.self, ...host.neighbours()]).filter((id) =>
      isHeard(id, this.isDead(id) ? Math.min(patienceMs, SCARCE_MS) : patienceMs),
    );
    const awake = here.filter((id) => !questions.signsOf(id)!.mayStop);
    const chosen = (awake.length >= 3 ? awake : here).map((id) => memberOf(id, questions.signsOf(id)!.birth));
    // Two need each other. With a silent third, either could still go on once that's back.
    if (members.length === 3 && chosen.length === 2 && chosen.every((each) => members.includes(each))) return members;
    chosen.push(...this.awaited().filter((each) => !here.includes(nodeOf(each))));
    const rank = (each: string) => (nodeOf(each) === heir ? 0 : members.includes(each) ? 1 : 2);
    const most = chosen.sort((a, b) => rank(a) - rank(b)).slice(0, this.mostMembers());
    return most.length > 2 && most.length % 2 === 0 ? most.slice(0, -1) : most;
  }

  /** In a large class, each new member needs a dozen links. So a new leader waits for the old ones, however slow. */
  private awaited(): readonly string[] {
    const { group, member, host, leadsSince, slowness, questions } = this;
    if (!member?.isLeader || group!.pace === 1) return [];
    const silentMs = (id: NodeId) => Math.min(questions.silentMs(id), host.monotonic() - leadsSince);
    const isAwaited = (id: NodeId) => !this.isDead(id) && !questions.signsOf(id)?.mayStop;
    return group!.members.filter((each) => isAwaited(nodeOf(each)) && silentMs(nodeOf(each)) < SILENT_MS * slowness);
  }

  /** Ephemeral places end with the incarnation of their node, or with its silence. */
  private expire(): void {
    const { tree, questions, host, leadsSince, slowMotion } = this;
    for (const [owner, leaseMs] of tree.owners()) {
      const id = nodeOf(owner);
      const isOver = (questions.signsOf(id)?.life ?? 0) > Number(owner.slice(id.length + 1));
      const heardMs = Math.min(questions.silentMs(id), host.monotonic() - leadsSince) / slowMotion;
      const silentMs = isOver ? Number.MAX_SAFE_INTEGER : Math.floor(heardMs / LEASES_TO_WAIT);
      if (silentMs < leaseMs || !this.hasRoom) continue;
      const client = `${host.self}.${host.incarnation}.expire`;
      this.member!.propose({ client, number: (this.expired += 1), operation: { kind: 'expire', owner, silentMs } });
    }
  }

  private get takesCommands(): boolean {
    return this.isReady && this.member!.isLeader;
  }

  private get hasRoom(): boolean {
    return this.takesCommands && this.member!.length < LONG_LOG;
  }

  // Messages

  receive(from: NodeId, message: ElectionMessage): void {
    if (message.type === 'pass') return this.questions.pass(from, message);
    this.questions.take(from, message);
    if (message.type === 'begin') this.offered(from, message.next);
    else if (!isSame(message.group, this.group)) this.differs(from, message.group);
    if (message.type === 'ask') this.asked(from, message);
    this.notes.stands();
  }

  private asked(from: NodeId, ask: Extract<ElectionMessage, { type: 'ask' }>): void {
    const { group, member, leader, takesCommands: leads } = this;
    const { question, life, birth } = ask;
    const answer = (said: Answer) => this.questions.answer(from, ask, said);
    switch (question.what) {
      case 'vote':
      case 'append':
        if (isSame(ask.group, group) && group?.members.includes(memberOf(from, birth)))
          member?.asked(from, question, answer);
        return;
      case 'command': {
        const { number, operation } = question;
        const said = (reply: Reply | null) => answer({ to: 'command', reply, leader: this.leader });
        // The leader vouches for the node that has asked.
        const client = `${from}.${life}`;
        const isOwn = operation.kind !== 'create' || [null, client].includes(operation.owner);
        if (!leads || !isOwn || operation.kind === 'expire') return said(null);
        if (operation.kind !== 'look' || operation.known === undefined) {
          const command = { client: `${client}.call`, number, operation };
          const [key, before] = [`${client} ${number}`, this.tree.replyTo(command)];
          if (before !== null) return said(before);
          if (this.underWay.has(key)) return;
          if (!this.hasRoom) return said(null);
          if (operation.kind !== 'look') this.underWay.add(key);
          return member!.propose(command, (reply) => {
            this.underWay.delete(key);
            said(reply);
          });
        }
        const { path, known } = operation;
        if ((this.tree.at(path)?.version ?? 0) !== known) said({ ok: true, value: null });
        // A node that still watches asks again and again, so it's never silent.
        else if (this.watches.size < MAX_WATCHES && this.questions.silentMs(from) < FRESH_MS * this.slowness)
          this.watches.set(`${from} ${path}`, () => this.asked(from, ask));
        return;
      }
      case 'who': {
        if (question.wants === 'a group' && this.founders()?.includes(this.host.self)) this.wantGroup();
        const commands = member?.committedAfter(question.applied) ?? [];
        answer({ to: 'who', leader, term: this.state().term, leads, commands });
        if (question.wants === 'to lead' && leads) this.change(undefined, { id: from, life });
        return;
      }
      case 'group':
        return answer({ to: 'group', group });
    }
  }

  private review(): void {
    const questions = [...this.watches.values()];
    this.watches.clear();
    for (const askAgain of questions) askAgain();
  }

  /** @param onLeads gets the time from which on a leader has known that this node is here */
  askWho(id: NodeId, onLeads?: (since: Milliseconds) => void): void {
    const { group, hearsay, host, tree } = this;
    const since = host.monotonic();
    const { applied } = this.member ?? hearsay;
    const wants = this.wish !== null ? 'to lead' : this.waiting.length > 0 ? 'a group' : 'to know';
    const answered = ({ leader, term, leads, commands }: AnswerTo<'who'>) => {
      if (group === null) return this.seek();
      const isHere =
        isSame(this.questions.signsOf(id)!.group, group) && leader !== null && this.members.includes(leader);
      // Once the leader of a higher term has gone silent, that term may have been a lie.
      const isOutdated = term < hearsay.term && host.monotonic() - hearsay.at < STUCK_MS * this.slowness;
      if (this.hearsay !== hearsay || !isHere || isOutdated) return;
      if (leads) onLeads?.(since);
      [hearsay.leader, hearsay.term, hearsay.at] = [leader, term, host.monotonic()];
      this.notes.stands();
      if (this.member !== null || applied !== hearsay.applied) return;
      for (const command of commands) if (command !== null) tree.apply(command);
      hearsay.applied += commands.length;
      if (commands.length > 0) this.notes.add('snapshot', { index: group.entriesBefore + hearsay.applied, term });
    };
    this.questions.ask(id, { what: 'who', applied, wants }, answered, this.answerMs);
  }

  neighbourUp(id: NodeId): void {
    this.askWho(id);
  }

  private look(): void {
    const { host, leader } = this;
    this.looks += 1;
    const dueAt = host.monotonic() + LOOK_EVERY_MS;
    host.after(LOOK_EVERY_MS, () => {
      const excuseMs = Math.min(MAX_EXCUSE_MS, AS_LATE * (host.monotonic() - dueAt));
      this.excuseMs = Math.max(EXCUSE_FADES * this.excuseMs, excuseMs);
      this.look();
    });
    this.notes.stands();
    this.review();
    if (this.waiting.length > 0 && this.looks % SEEK_EVERY_LOOKS === 0) this.poll();
    this.seek();
    this.pursue();
    this.repairIfLeaderless();
    if (this.takesCommands) {
      this.expire();
      // One of those entries may have ended the group.
      if (this.takesCommands) this.change();
    } else if (this.looks % this.asksEvery() === 0) {
      // Learners follow the log this way. The leader must hear from those who own a place in the tree.
      const ids = host.neighbours();
      const asksLeader = leader !== null && (ids.includes(leader) || this.isOwner);
      // Members know best, unless they've had no leader for a while.
      const isLost = this.group === null || this.leaderlessMs >= SCARCE_MS;
      const near = ids.filter((each) => isLost || this.members.includes(each));
      const id = asksLeader ? leader : near[Math.floor(host.random() * near.length)];
      if (id !== undefined) this.askWho(id);
    }
  }

  /** In looks. */
  private asksEvery(): number {
    const { group, leader, member } = this;
    if (group === null) return SEEK_EVERY_LOOKS;
    if (member !== null && leader !== null) return Infinity;
    if (group.pace === 1 || leader === null) return group.pace;
    return (group.pace * ASK_EVERY_LOOKS) / (this.isOwner ? 2 : 1);
  }

  private get isOwner(): boolean {
    return [...this.tree.owners().keys()].map(nodeOf).includes(this.host.self);
  }

  // The first group

  /** False if too many wait already. */
  whenKnown(goOn: () => void): boolean {
    if (this.group !== null) goOn();
    else if (this.waiting.length === MAX_WAITING) return false;
    else if (this.waiting.push(goOn) === 1) {
      this.seeksSince = this.host.monotonic();
      this.poll();
    }
    return true;
  }

  private wantGroup(): void {
    if (this.waiting.length === 0) this.whenKnown(() => {});
  }

  /** If no neighbour knows any group, this node founds the first. */
  private seek(): void {
    const { host, questions, slowness } = this;
    if (this.group !== null || this.waiting.length === 0) return;
    const founders = this.founders();
    const ids = founders?.filter((id) => id !== host.self) ?? host.neighbours();
    const heard = ids.flatMap((id) => questions.signsOf(id) ?? []);
    const isFirst = heard.every(({ group }) => group === null);
    const waitedMs = (host.monotonic() - this.seeksSince) / slowness;
    if (founders === null) {
      const enough = waitedMs < SEEK_MS ? Math.max(1, ids.length) : ids.length / 2;
      if ((isFirst && heard.length >= enough) || waitedMs >= MAX_SEEK_MS) this.found();
      return;
    }
    // One after the other, and never without most of them: two groups could each confirm something.
    const turn = founders.indexOf(host.self);
    const enough = waitedMs < GATHER_MS + turn * SEEK_MS ? ids.length : founders.length / 2;
    if (turn >= 0 && waitedMs >= turn * SEEK_MS && isFirst && heard.length >= enough) this.found(MAX_SEEK_MS);
  }

  // For pages, and for failure detectors

  /** Both speak alike, and keep the same on disk. */
  play(raft: Raft = ourRaft): void {
    this.raft = raft;
    this.stepDown();
  }

  giveUp(problem: string): void {
    this.host.record('gave up', { problem: problem.slice(0, MAX_PROBLEM) });
    this.play();
  }

  /** Most others have declared this node dead, so it mustn't lead. */
  stepDown(): void {
    if (this.member !== null) this.enter(this.group!, false);
  }

  onChange(listener: () => void): Cancel {
    return this.notes.onChange(listener);
  }

  state(): ElectionState {
    const { member, group } = this;
    if (group === null) return { algorithm: null, role: 'follower', leader: null, term: 0 };
    const { role, leader, term } = member ?? { ...this.hearsay, role: 'learner' as const };
    const isLost = role === 'leader' && !member!.isLeader;
    return { algorithm: 'raft', role: isLost ? 'follower' : role, leader: isLost ? null : leader, term };
  }

  picture(): ElectionPicture | null {
    const { group, member, notes } = this;
    const state = this.state();
    // A learner has no election timeout that would make it forget a silent leader.
    const leader = member === null ? this.leader : state.leader;
    return group && { ...state, leader, votedFor: member?.votedFor ?? null, timer: notes.timer };
  }
}

/** Terms and indexes only rise from group to group so that people can follow them. Raft doesn't need that. */
function carriedOver(count: number): number {
  return count <= MAX_CARRIED_OVER ? count : 0;
}

function nameOf(group: Group | null): GroupName | null {
  return group && { turn: group.turn, by: group.by, line: group.line, hash: group.hash };
}

export const withHash = (group: Omit<Group, 'hash'>): Group => ({ ...group, hash: hashOf(group) });

function hashOf({ members, pace, term, entriesBefore, state }: Omit<Group, 'hash'>): string {
  return bytesToHex(sha512(utf8ToBytes(JSON.stringify([members, pace, term, entriesBefore, state])))).slice(0, 16);
}

function isSame(a: GroupName | null, b: GroupName | null): boolean {
  return a?.hash === b?.hash && (a === null || b === null || groupOf(a) === groupOf(b));
}

export const groupOver = (tree: Tree): ProtocolDefinition<ElectionMessage, RaftGroup> => ({
  name: 'election',
  version: 10,
  lane: 'stream',
  schema: messageSchema,
  create: (host) => new RaftGroup(host, tree),
});
