import * as v from 'valibot';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { PlayerGroup } from '#src/lesson/lab-kit/players.ts';
import { REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { update } from '#src/lesson/lead/lead.ts';
import type { Attendee, Availability } from '#src/lesson/lead/presence.ts';
import type { Press } from '#src/lesson/lead/press.ts';
import { type LeadEffect, type LeadEvent, type LeadState, newLead } from '#src/lesson/lead/state.ts';
import { withLead, withLesson } from '#src/room/change.ts';
import { BLANK_LAB, type TeamLabActivity, NO_RESULT } from '#src/room/activity/activity.ts';
import { teamLabOf, type LessonChange } from '#src/room/lesson.ts';
import { type RoomState, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { testNodeId } from '../node-ids.ts';
import { defineLabWith } from '#src/lesson/lab-kit/define-lab.ts';
import type { LabDefinition } from '#src/lesson/lab-kit/contract.ts';
import { Votes } from '#src/lesson/lab-kit/votes.ts';

/**
 * A model of everything around the lead: a server, teacher's pages and students, in virtual time. The lead is the real
 * one. Students only do what the model labs need.
 */

export const TICK_MS: Milliseconds = 200;

/** How long a page that falls silent without a word still looks awake. */
export const NOTICED_AFTER_MS: Milliseconds = 4_000;

/** How long the leading page waits for a silent server before it tells the nodes by itself. */
const SLOW_WRITE_MS: Milliseconds = 1_000;

const REFUSED: Refusal = { code: 'unknown-node', message: 'The node couldn’t do this.' };

/** Everybody chooses, the script pauses the first node of each group, and then everybody hears from that node. */
function modelLab(name: string, fields: Partial<LabDefinition<AnyLabTypes>>): TeamLab {
  const allHave = (field: string) => (group: PlayerGroup<AnyLabTypes>) =>
    group.every(({ reported }) => reported[field]);
  const lab = defineLabWith<AnyLabTypes>({
    messages: {},
    reports: { hasChosen: v.boolean(), hasHeard: v.boolean() },
    create: () => ({}),
    question: () => ({ setup: '', question: 'Will it work?', answers: ['Yes', 'No'] }),
    links: ([first, second]) => [{ from: first.id, to: second.id, loss: 0.1, latencyMs: 200 }],
    choices: { side: { label: String, simulatedChoice: () => 'left' } },
    steps: [
      { label: 'Everybody chooses', until: allHave('hasChosen') },
      { label: 'The first is paused', onStart: (room, [first]) => room.pause(first.id, 1), until: allHave('hasHeard') },
    ],
    ...fields,
    group: { specialRoles: 1, ...fields.group },
  });
  return { ...lab, name, title: name };
}

export const MODEL_LABS = {
  anySize: modelLab('any-size', {}),
  counted: modelLab('counted', {
    question: (_settings, size) => ({ setup: '', question: `Will all ${size} hear it?`, answers: ['Yes', 'No'] }),
  }),
  pairs: modelLab('pairs', { group: { size: 2 } }),
  allNeeded: modelLab('all-needed', { group: { needs: 'everybody' } }),
  compared: modelLab('compared', { group: { size: () => [3, 4] } }),
};

const LABS_BY_NAME = new Map(Object.values(MODEL_LABS).map((lab) => [lab.name, lab]));

export class ModelStudent {
  readonly id: NodeId;
  /** The page that a simulated student lives in. */
  readonly home: ModelPage | null;
  status: 'awake' | 'hidden' | 'suspended' | 'closed' = 'awake';
  since: Milliseconds;
  /** Until then, observers still take it for awake. */
  unnoticedUntil: Milliseconds = 0;
  linkedAt: Milliseconds;
  part: { round: number; isOut: boolean; choosesAt: Milliseconds | null; hasHeard: boolean } | null = null;
  /** The last round in which the script's order has reached it. */
  pausedIn = 0;

  constructor(id: NodeId, home: ModelPage | null, now: Milliseconds, linkedAt: Milliseconds) {
    this.id = id;
    this.home = home;
    this.since = now;
    this.linkedAt = linkedAt;
  }

  get isRunning(): boolean {
    return this.status === 'awake' || this.status === 'hidden';
  }
}

/** A teacher's page. It lasts through reloads, each of which makes a new lead. */
export class ModelPage {
  state!: LeadState;
  /** While it leads, this includes the writes that are still on their way. */
  roomState = INITIAL_ROOM_STATE;
  /** Answers for an earlier load are lost. */
  load = 0;
  loadedAt: Milliseconds = 0;
  /** The round whose result is being worked out. */
  concluding: number | null = null;
  reports: { readonly round: string; readonly state: RoundState; read: number } | null = null;
}

export class LedClass {
  readonly time = new VirtualTime();
  readonly random: Random;
  readonly students: ModelStudent[] = [];
  readonly pages = [new ModelPage(), new ModelPage()] as const;
  /** The page that leads. */
  leader = this.pages[0];
  /** Every activity that the class has been told, in order. */
  readonly history: { readonly at: Milliseconds; readonly activity: TeamLabActivity }[] = [];
  /** What the lead has done that it never may. */
  readonly violations: string[] = [];
  /** Each order of a script that a node has carried out, as its round and its node. */
  readonly carriedOut: string[] = [];
  /** The share of writes for which the server is silent. */
  slowWrites = 0;
  canSimulatedJoin = true;
  isServerUp = true;
  /** The state as the students have it. */
  #delivered: RoomState = INITIAL_ROOM_STATE;
  /** When the latest write reaches them. Writes and orders keep their order. */
  #deliveredAt: Milliseconds = 0;
  #takeOvers = 0;
  readonly #events: TraceEvent[] = [];
  #lastId = 0;

  constructor(seed: number, { people = 7 } = {}) {
    this.random = new Random(`led class ${seed}`);
    for (let i = 0; i < people; i++) this.join(0);
    this.#startLead(this.leader);
    this.#tick();
  }

  /** The activity as the students have it. */
  get activity(): TeamLabActivity {
    return this.history.at(-1)?.activity ?? BLANK_LAB;
  }

  get people(): ModelStudent[] {
    return this.students.filter(({ home }) => home === null);
  }

  student(id: NodeId): ModelStudent | undefined {
    return this.students.find((student) => student.id === id);
  }

  between(minMs: Milliseconds, maxMs: Milliseconds): Milliseconds {
    return minMs + (maxMs - minMs) * this.random.next();
  }

  /** @returns how long it took. Null if it hasn't happened in time */
  runUntil(isDone: () => boolean, withinMs: Milliseconds = 60_000): Milliseconds | null {
    const began = this.time.now();
    while (!isDone()) {
      if (this.time.now() - began >= withinMs) return null;
      this.time.runFor(TICK_MS);
    }
    return this.time.now() - began;
  }

  /** As the console presses: no guard holds it back. */
  press(button: Press['button']): void {
    this.#dispatch(this.leader, { type: 'press', press: { button, seen: null } });
  }

  open(lab: TeamLab): void {
    this.press({ do: 'open', item: { lab: lab.name } });
  }

  join(linksAfterMs: Milliseconds, home: ModelPage | null = null): ModelStudent {
    const now = this.time.now();
    const student = new ModelStudent(testNodeId(++this.#lastId), home, now, now + linksAfterMs);
    this.students.push(student);
    return student;
  }

  put(student: ModelStudent, status: ModelStudent['status'], { isAnnounced = true } = {}): void {
    const now = this.time.now();
    if (student.status === 'closed') student.linkedAt = now + this.between(200, 2_000);
    if (status === 'closed' && student.part) student.part = { ...student.part, isOut: true };
    Object.assign(student, { status, since: now, unnoticedUntil: isAnnounced ? 0 : now + NOTICED_AFTER_MS });
  }

  reload(): void {
    const page = this.leader;
    this.#startLead(page);
    for (const student of this.students.filter(({ home }) => home === page)) {
      this.put(student, 'closed');
      this.put(student, 'awake');
    }
  }

  /** The other page takes the lead. Writes that are still on their way are refused. */
  takeOver(): void {
    this.#takeOvers++;
    this.leader.load++;
    this.leader = this.pages.find((page) => page !== this.leader)!;
    this.leader.roomState = withLead({ ...this.#delivered, lead: testNodeId(0) }, testNodeId(0));
    this.#startLead(this.leader);
  }

  #startLead(page: ModelPage): void {
    const now = this.time.now();
    Object.assign(page, { load: page.load + (now > 0 ? 1 : 0), loadedAt: now, concluding: null, reports: null });
    const seed = `${this.random.next()}`;
    page.state = newLead({ seed, catalogue: CATALOGUE, hasProjector: false, now, wallClockMs: now });
  }

  /** What the players have reported so far. */
  reportsOf(page: ModelPage): RoundState | null {
    const activity = teamLabOf(page.roomState.lesson) ?? BLANK_LAB;
    const lab = labNamed(activity.lab);
    if (lab === undefined) return null;
    const round = `${activity.number} ${activity.groups.length}`;
    if (page.reports?.round !== round) page.reports = { round, state: new RoundState(lab, activity), read: 0 };
    const { reports } = page;
    while (reports.read < this.#events.length) reports.state.add(this.#events[reports.read++]!);
    for (const id of activity.gone) reports.state.leave(id);
    return reports.state;
  }

  #tick(): void {
    this.time.after(TICK_MS, () => this.#tick());
    for (const student of this.students) if (student.isRunning) this.#play(student);
    this.#dispatch(this.leader, { type: 'tick' });
  }

  #play(student: ModelStudent): void {
    const { phase, number, groups, gone, hurried } = this.activity;
    const now = this.time.now();
    const group = groups.find((each) => each.includes(student.id));
    if (phase !== 'play' || !group || gone.includes(student.id) || now < student.linkedAt) return;
    if (student.part?.round !== number) {
      student.part = { round: number, isOut: false, choosesAt: now + this.between(500, 6_000), hasHeard: false };
      this.#record(student, 'ready');
      this.#record(student, 'asked', { question: 'side', isOpen: true });
    }
    const { part } = student;
    if (part.isOut) return this.#record(student, 'out');
    const hasTapped = now >= (part.choosesAt ?? Infinity) && student.status === 'awake';
    if (part.choosesAt !== null && (hasTapped || hurried.includes(student.id))) this.#choose(student);
    const first = this.student(group[0]!);
    if (part.hasHeard || first?.pausedIn !== number || !first.isRunning) return;
    part.hasHeard = true;
    this.#record(student, REPORT_KIND, { hasHeard: true });
  }

  #choose(student: ModelStudent): void {
    student.part!.choosesAt = null;
    this.#record(student, 'asked', { question: 'side', isOpen: false });
    this.#record(student, REPORT_KIND, { hasChosen: true });
  }

  #record({ id, part }: ModelStudent, kind: string, detail: object = {}): void {
    const stamp = { node: id, incarnation: 1, sequence: this.#events.length + 1, at: this.time.now() };
    const clocks = { lamport: 0, vector: {}, wallClockMs: 0, monotonic: 0 };
    const annotation = {
      type: 'annotation',
      protocol: this.activity.lab!,
      kind,
      detail: { round: part!.round, ...detail },
    } as const;
    this.#events.push({ ...stamp, ...clocks, ...annotation });
  }

  #availabilityOf(student: ModelStudent, page: ModelPage): Availability {
    const now = this.time.now();
    if (student.status === 'closed') return 'gone';
    // A page that was opened after a phone had locked can't link to it, and only knows that the server lists it.
    const isUnknown = page.load > 0 && student.status === 'suspended' && student.since < page.loadedAt + 1_000;
    if (isUnknown || now < student.linkedAt || (page.load > 0 && now < page.loadedAt + 1_000)) return 'arriving';
    return student.status === 'awake' || now < student.unnoticedUntil ? 'ready' : student.status;
  }

  #dispatch(page: ModelPage, event: LeadEvent): void {
    const [now, room] = [this.time.now(), page.roomState];
    const reports = this.reportsOf(page);
    const nodes = this.students.map((student): Attendee => ({
      id: student.id,
      isSimulated: student.home === page,
      availability: this.#availabilityOf(student, page),
    }));
    const count = nodes.filter(({ isSimulated }) => isSimulated).length;
    const simulated = { count, pendingCount: 0, spareCount: this.isServerUp ? 100 - count : 0 };
    const areLinked = (teams: TeamLabActivity['teams']) => teams.flat().every((id) => this.student(id)?.isRunning);
    const openLab = reports && { lab: labNamed(teamLabOf(room.lesson)!.lab)!, reports };
    const presence = {
      nodes,
      simulated,
      areLinked,
      removedCount: 0,
      reportsCut: () => false,
      hasServer: this.isServerUp,
    };
    const observation = {
      now,
      wallClockMs: now,
      room,
      presence,
      labs: LABS_BY_NAME,
      votes: new Votes(),
      openLab,
      board: null,
    };
    for (const each of [{ type: 'observed', observation } as const, event]) {
      const { state, effects } = update(page.state, each);
      page.state = state;
      for (const effect of effects) this.#carryOut(page, effect);
    }
  }

  #carryOut(page: ModelPage, effect: LeadEffect): void {
    const { load } = page;
    const answer = (afterMs: Milliseconds, event: LeadEvent) =>
      this.time.after(afterMs, () => page.load === load && this.#dispatch(page, event));
    switch (effect.type) {
      case 'write':
        return this.#write(page, effect.change);
      case 'order': {
        const { key, order } = effect;
        return void this.time.after(Math.max(0, this.#deliveredAt - this.time.now()) + 1, () => {
          if (page.load !== load) return;
          const student = this.student(order.id);
          const refusal = student?.isRunning ? this.#obey(student) : REFUSED;
          if (key !== null) answer(this.between(5, 300), { type: 'ordered', key, refusal });
        });
      }
      case 'simulate': {
        const own = this.students.filter(({ home }) => home === page);
        for (const student of own.slice(effect.count)) this.students.splice(this.students.indexOf(student), 1);
        if (this.canSimulatedJoin)
          for (let i = own.length; i < effect.count; i++) this.join(this.between(500, 3_000), page);
        return;
      }
      case 'conclude': {
        const { round } = effect;
        if (page.concluding === round) this.violations.push(`The end of round ${round} was entered twice.`);
        page.concluding = round;
        const shown = { ...NO_RESULT, result: 'It worked.', isDisturbed: false };
        const takesMs = this.between(0, 1_500);
        this.time.after(takesMs, () => page.load === load && page.concluding === round && (page.concluding = null));
        return void answer(takesMs, { type: 'concluded', round, outcome: shown });
      }
      case 'load':
        throw new Error(`The model labs need no ‘${effect.type}’.`);
    }
  }

  #obey(student: ModelStudent): Refusal | null {
    const { part } = student;
    if (part?.round !== this.activity.number || part.isOut) return REFUSED;
    student.pausedIn = part.round;
    this.carriedOut.push(`${part.round} ${student.id}`);
    return null;
  }

  #write(page: ModelPage, change: LessonChange): void {
    const [now, takeOvers, before] = [this.time.now(), this.#takeOvers, teamLabOf(page.roomState.lesson)];
    const roomState = withLesson(page.roomState, change, now);
    const activity = teamLabOf(roomState.lesson) ?? BLANK_LAB;
    page.roomState = roomState;
    if (activity.phase === 'play' && activity.number !== before?.number) this.#checkCast(activity);
    const takesMs = this.random.next() < this.slowWrites ? SLOW_WRITE_MS : this.between(5, 150);
    this.#deliveredAt = Math.max(this.#deliveredAt + 0.001, now + takesMs);
    this.time.after(this.#deliveredAt - now, () => {
      if (takeOvers !== this.#takeOvers) return;
      this.#delivered = roomState;
      if (activity !== this.activity) this.history.push({ at: this.time.now(), activity });
    });
  }

  #checkCast({ number, groups, lab, size }: TeamLabActivity): void {
    for (const id of groups.flat()) {
      const student = this.student(id);
      if (student?.status !== 'awake' && !(student && this.time.now() < student.unnoticedUntil))
        this.violations.push(`In round ${number}, ${id} got a role while ${student?.status}.`);
    }
    if (lab === MODEL_LABS.counted.name && groups.some(({ length }) => length !== size))
      this.violations.push(
        `Round ${number} asked about ${size}, and has ${groups.map(({ length }) => length).join()}.`,
      );
  }
}

export const labNamed = (name: string): TeamLab | undefined => LABS_BY_NAME.get(name);
