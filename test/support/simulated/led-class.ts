import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, PlayerGroup } from '#src/lesson/lab-kit/lab.ts';
import { REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { update } from '#src/lesson/lead/lead.ts';
import type { Attendee, Availability } from '#src/lesson/lead/presence.ts';
import { type LeadCommand, type LeadEffect, type LeadEvent, type LeadState, newLead } from '#src/lesson/lead/state.ts';
import { linkRuleSchema } from '#src/node/network/link-rule.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { ownQuestion } from '#src/lesson/plan/own-question.ts';
import { applyChange } from '#src/room/change.ts';
import { type Activity, NO_ACTIVITY, NOT_PLAYED } from '#src/room/activity/activity.ts';
import { type RoomState, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { testNodeId } from '../node-ids.ts';

/**
 * A model of everything around the lead: a server, teacher's pages and students, in virtual time. The lead and the
 * server's `applyChange` are the real ones. Students only do what the model labs need.
 */

export const TICK_MS: Milliseconds = 200;

/** How long a page that falls silent without a word still looks awake. */
export const NOTICED_AFTER_MS: Milliseconds = 4_000;

const NO_ANSWER: Refusal = { code: 'closing', message: 'The server does not answer.' };
const REFUSED: Refusal = { code: 'unknown-node', message: 'The node couldn’t do this.' };

/** Everybody chooses, the script pauses the first node of each group, and then everybody hears from that node. */
function modelLab(name: string, fields: Partial<AnyLab>): AnyLab {
  const allHave = (field: string) => (group: PlayerGroup<AnyLabTypes>) =>
    group.every(({ reported }) => reported[field]);
  return {
    ...(ownQuestion as AnyLab),
    name,
    protocol: { ...ownQuestion.protocol, reports: { hasChosen: v.boolean(), hasHeard: v.boolean() } },
    question: () => ({ setup: '', question: 'Will it work?', answers: ['Yes', 'No'] }),
    links: ([first, second]) => [{ from: first.id, to: second.id, loss: 0.1, latencyMs: 200 }],
    choices: { side: { label: String, simulatedChoice: () => 'left' } },
    script: () => [
      { label: 'Everybody chooses', until: allHave('hasChosen') },
      { label: 'The first is paused', onStart: (room, [first]) => room.pause(first.id, 1), until: allHave('hasHeard') },
    ],
    ...fields,
  };
}

export const MODEL_LABS = {
  anySize: modelLab('any-size', {}),
  counted: modelLab('counted', {
    question: (_settings, size) => ({ setup: '', question: `Will all ${size} hear it?`, answers: ['Yes', 'No'] }),
  }),
  pairs: modelLab('pairs', { groups: () => [2] }),
  allNeeded: modelLab('all-needed', { needsEverybody: true }),
  compared: modelLab('compared', { groups: () => [3, 4] }),
};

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
  roomState = INITIAL_ROOM_STATE;
  /** Answers for an earlier load are lost. */
  load = 0;
  loadedAt: Milliseconds = 0;
  /** The commands of this load that have had no reply. */
  waiting = new Set<number>();
  /** The round whose result is being worked out. */
  concluding: number | null = null;
  reports: { readonly round: string; readonly state: RoundState; read: number } | null = null;
}

export class LedClass {
  readonly time = new VirtualTime();
  readonly random: Random;
  readonly students: ModelStudent[] = [];
  readonly pages: readonly ModelPage[];
  /** Every activity that the class has been told, in order. */
  readonly history: { readonly at: Milliseconds; readonly activity: Activity }[] = [];
  /** What the lead has done that it never may. */
  readonly violations: string[] = [];
  readonly problems: string[] = [];
  /** Each order of a script that a node has carried out, as its round and its node. */
  readonly carriedOut: string[] = [];
  /** The share of accepted changes whose answer never arrives. */
  answersLost = 0;
  canSimulatedJoin = true;
  isServerUp = true;
  #server: RoomState = INITIAL_ROOM_STATE;
  readonly #events: TraceEvent[] = [];
  #lastId = 0;
  #lastRequest = 0;

  constructor(seed: number, { people = 7, pages = 1 } = {}) {
    this.random = new Random(`led class ${seed}`);
    this.pages = Array.from({ length: pages }, () => new ModelPage());
    for (let i = 0; i < people; i++) this.join(0);
    for (const page of this.pages) page.state = newLead(`${this.random.next()}`, 0);
    this.#tick();
  }

  /** The activity as the students have it. */
  get activity(): Activity {
    return this.history.at(-1)?.activity ?? NO_ACTIVITY;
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

  press(command: LeadCommand, page = this.pages[0]!): void {
    const request = ++this.#lastRequest;
    page.waiting.add(request);
    this.#dispatch(page, { type: 'command', request, command });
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

  reload(page: ModelPage): void {
    const now = this.time.now();
    Object.assign(page, { load: page.load + 1, loadedAt: now, waiting: new Set(), concluding: null, reports: null });
    page.state = newLead(`${this.random.next()}`, now);
    for (const student of this.students.filter(({ home }) => home === page)) {
      this.put(student, 'closed');
      this.put(student, 'awake');
    }
  }

  /** The first page has gone on alone, and now brings the server up to date. */
  restartServer(): void {
    this.isServerUp = true;
    if (this.pages[0]!.roomState.version > this.#server.version) this.#server = this.pages[0]!.roomState;
  }

  /** What the players have reported so far. */
  reportsOf(page: ModelPage): RoundState | null {
    const activity = page.roomState.choices.lesson ?? NO_ACTIVITY;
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
    for (const page of this.pages) this.#dispatch(page, { type: 'time', now: this.time.now() });
  }

  #play(student: ModelStudent): void {
    const { phase, number, groups, gone } = this.activity;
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
    if (part.choosesAt !== null && now >= part.choosesAt && student.status === 'awake') this.#choose(student);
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
    const { choices } = page.roomState;
    const reports = this.reportsOf(page);
    const nodes = this.students.map((student): Attendee => ({
      id: student.id,
      isSimulated: student.home === page,
      availability: this.#availabilityOf(student, page),
    }));
    const count = nodes.filter(({ isSimulated }) => isSimulated).length;
    const simulated = { count, pendingCount: 0, spareCount: this.isServerUp ? 100 - count : 0 };
    const areLinked = (teams: Activity['teams']) => teams.flat().every((id) => this.student(id)?.isRunning);
    const events: LeadEvent[] = [
      { type: 'room', choices, openLab: reports && { lab: labNamed(choices.lesson!.lab)!, reports } },
      { type: 'presence', presence: { nodes, simulated, areLinked } },
      event,
    ];
    for (const each of events) {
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
        return this.#write(page, effect.activity, (afterMs, refusal) => answer(afterMs, { type: 'written', refusal }));
      case 'order': {
        const student = this.student(effect.order.id);
        const refusal = student?.isRunning ? this.#obey(student, effect.order) : REFUSED;
        const { key } = effect;
        return void answer(this.between(5, 300), { type: 'ordered', key, refusal });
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
        const { outcome, broken, measures, own, isDisturbed, story, endings } = NOT_PLAYED;
        const shown = { result: 'It worked.', outcome, broken, measures, own, isDisturbed, story, endings };
        const takesMs = this.between(0, 1_500);
        this.time.after(takesMs, () => page.load === load && page.concluding === round && (page.concluding = null));
        return void answer(takesMs, { type: 'concluded', round, outcome: shown });
      }
      case 'reply':
        if (!page.waiting.delete(effect.request)) this.violations.push(`Request ${effect.request} got two replies.`);
        if (effect.problem !== null) this.problems.push(effect.problem);
        break;
      case 'shown':
    }
  }

  #obey(student: ModelStudent, order: NodeOrder): Refusal | null {
    const { part } = student;
    if (part?.round !== this.activity.number || part.isOut) return REFUSED;
    if (order.do === 'decide') {
      if (part.choosesAt === null) return REFUSED;
      this.#choose(student);
    } else {
      student.pausedIn = part.round;
      this.carriedOut.push(`${part.round} ${student.id}`);
    }
    return null;
  }

  #write(page: ModelPage, activity: Activity, answer: (afterMs: Milliseconds, refusal: Refusal | null) => void): void {
    if (activity.phase === 'play' && activity.number !== this.activity.number) this.#checkCast(activity);
    if (!this.isServerUp) {
      const { roomState } = page;
      page.roomState = {
        ...roomState,
        version: roomState.version + 1,
        choices: { ...roomState.choices, lesson: activity },
      };
      this.history.push({ at: this.time.now(), activity });
      return answer(0, null);
    }
    this.time.after(this.between(5, 150), () => {
      if (!this.isServerUp) return answer(0, NO_ANSWER);
      // The server's schema puts the fields of a rule in its own order.
      const checked = { ...activity, links: activity.links.map((rule) => v.parse(linkRuleSchema, rule)) };
      const changed = applyChange(
        this.#server,
        { do: 'choose', choices: { lesson: checked } },
        new Map(),
        this.time.now(),
      );
      if (!changed.ok) return answer(this.between(5, 150), { code: changed.code, message: changed.message });
      const { roomState } = changed;
      this.#server = roomState;
      this.history.push({ at: this.time.now(), activity });
      const tell = (each: ModelPage) => roomState.version > each.roomState.version && (each.roomState = roomState);
      tell(page);
      for (const each of this.pages) this.time.after(this.between(5, 150), () => tell(each));
      if (this.random.next() < this.answersLost) answer(1_000, NO_ANSWER);
      else answer(this.between(5, 150), null);
    });
  }

  #checkCast({ number, groups, lab, size }: Activity): void {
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

export const labNamed = (name: string | null): AnyLab | undefined =>
  Object.values(MODEL_LABS).find((lab) => lab.name === name);
