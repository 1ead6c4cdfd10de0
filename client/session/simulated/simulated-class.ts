import type { Cancel } from '#src/node/runtime/host.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { animalName } from '../../platform/identity/animal-names.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import { enliven, enlivenClass, pause } from './behaviour.ts';
import { Classmate, type Surroundings } from './simulated-student.ts';
import { habitOf } from './habits.ts';
import { type ClassmateSettings, NO_CLASSMATES } from './settings.ts';

const REVIEW_EVERY_MS: Milliseconds = 50;

/** Browsers delay a new WebSocket by seconds if many others are still opening, so only a few enter at a time. */
const MAX_ENTERING = 6;

/** How late a latecomer is. */
const LATENESS_MS = [20_000, 90_000] as const;

/** A link to a real phone takes well under a second, unless that phone is asleep. Then it's never made. */
const LINKS_WITHIN_MS: Milliseconds = 5_000;

interface Seat {
  readonly classmate: Classmate;
  /** When a latecomer arrives. Null for those who are on time. */
  lateUntil: Milliseconds | null;
  /** When it had its first link. */
  firstLinkedAt: Milliseconds | null;
  hasJoined: boolean;
  endLife: Cancel | null;
}

/** The simulated students of a page. */
export class SimulatedClass {
  readonly #surroundingsFor: (settings: ClassmateSettings) => Surroundings;
  readonly #timers = new TabTimers();
  readonly #seats: Seat[] = [];
  #settings = NO_CLASSMATES;
  #endClassLife: Cancel | null = null;
  /** Calls of `set` that wait until all have joined. */
  #waiting: { readonly resolve: () => void; readonly reject: (error: Error) => void }[] = [];
  #cancelReview: Cancel | null = null;

  constructor(surroundingsFor: (settings: ClassmateSettings) => Surroundings) {
    this.#surroundingsFor = surroundingsFor;
  }

  get classmates(): readonly Classmate[] {
    return this.#seats.map(({ classmate }) => classmate);
  }

  /** Whether a student is in the room, or on the way. Latecomers and removed students aren't. */
  isExpected(seat: number): boolean {
    const { classmate, lateUntil } = this.#seats[seat]!;
    return lateUntil === null && classmate.node.roomConnection.phase.at !== 'out';
  }

  /**
   * Resolves once all but the latecomers have joined. If the room rejects one, it and those after it leave, and the
   * promise rejects.
   */
  set(settings: ClassmateSettings): Promise<void> {
    const before = this.#settings;
    this.#settings = settings;
    this.#keepOnly(settings.count);
    for (const seat of this.#seats) {
      const { roomConnection } = seat.classmate.node;
      if (roomConnection.phase.at !== 'out') continue;
      // A node that was removed from the room can never return, but a new one can join.
      roomConnection.startAnew();
      seat.firstLinkedAt = null;
      seat.hasJoined = false;
    }
    // Those who fill up a class are needed now, so only the first can be late.
    const mayBeLate = this.#seats.length === 0;
    while (this.#seats.length < settings.count) this.#addSeat(mayBeLate);
    if ((['alive', 'habits', 'seed'] as const).some((name) => settings[name] !== before[name])) this.#endLives();
    this.#beginLives();
    const joined = new Promise<void>((resolve, reject) => this.#waiting.push({ resolve, reject }));
    this.#review();
    return joined;
  }

  #habitOf(seat: number) {
    return this.#settings.alive && this.#settings.habits ? habitOf(seat) : null;
  }

  #addSeat(mayBeLate: boolean): void {
    const seat = this.#seats.length;
    const classmate = new Classmate(seat, this.#surroundingsFor(this.#settings));
    const { identityHolder } = classmate.node.roomConnection;
    const { givenName, incarnation } = identityHolder.identity;
    // If they all drew a name at once, many would have to change it.
    if (givenName === undefined) identityHolder.setGivenName(animalName(new Set(this.#givenNames())));
    // After a reload of the teacher's page, those who had arrived are back at once.
    const isLate = mayBeLate && incarnation === 1 && this.#habitOf(seat) === 'comes late';
    const lateness = pause(LATENESS_MS, new Random(this.#settings.seed).fork(`late ${seat}`));
    this.#seats.push({
      classmate,
      lateUntil: isLate ? this.#timers.now() + lateness : null,
      firstLinkedAt: null,
      hasJoined: false,
      endLife: null,
    });
  }

  #givenNames(): string[] {
    return this.classmates.flatMap(({ node }) => node.roomConnection.identityHolder.identity.givenName ?? []);
  }

  #keepOnly(count: number): void {
    for (const { classmate, endLife } of this.#seats.splice(count)) {
      endLife?.();
      classmate.leave();
    }
  }

  #beginLives(): void {
    const random = new Random(this.#settings.seed);
    const classSize = () => this.#seats.length;
    for (const [index, seat] of this.#seats.entries()) {
      seat.classmate.habit = this.#habitOf(index);
      if (seat.classmate.habit !== 'comes late') seat.lateUntil = null;
      if (this.#settings.alive) seat.endLife ??= enliven(seat.classmate, index, classSize, random, this.#timers);
    }
    if (this.#settings.alive) this.#endClassLife ??= enlivenClass(() => this.classmates, random, this.#timers);
  }

  #endLives(): void {
    for (const seat of this.#seats) {
      seat.endLife?.();
      seat.endLife = null;
    }
    this.#endClassLife?.();
    this.#endClassLife = null;
  }

  /** Lets the next students in, and settles the calls of `set`. It runs for as long as somebody is missing. */
  #review(): void {
    this.#cancelReview?.();
    const now = this.#timers.now();
    for (const seat of this.#seats) if (seat.lateUntil !== null && seat.lateUntil <= now) seat.lateUntil = null;
    const due = this.#seats.filter(({ hasJoined, lateUntil }) => !hasJoined && lateUntil === null);
    const phaseOf = ({ classmate }: Seat) => classmate.node.roomConnection.phase;

    for (const seat of due) {
      const phase = phaseOf(seat);
      if (phase.at !== 'refused' && phase.at !== 'out') continue;
      // A latecomer who finds the door locked has nobody to tell, and takes nobody else out of the room.
      if (this.#waiting.length === 0) seat.hasJoined = true;
      else return this.#giveUp(seat, new Error(`${phase.code}: ${phase.message}`));
    }

    const entering = due.filter((seat) => seat.classmate.hasScanned && phaseOf(seat).at === 'entering');
    const outside = due.filter(({ classmate }) => !classmate.hasScanned);
    for (const { classmate } of outside.slice(0, Math.max(0, MAX_ENTERING - entering.length))) classmate.scan();

    for (const seat of due) seat.hasJoined ||= this.#isLinked(seat, now);
    if (due.every(({ hasJoined }) => hasJoined)) for (const { resolve } of this.#waiting.splice(0)) resolve();
    if (this.#seats.some(({ hasJoined }) => !hasJoined))
      this.#cancelReview = this.#timers.after(REVIEW_EVERY_MS, () => this.#review());
  }

  #giveUp(seat: Seat, error: Error): void {
    this.#keepOnly(this.#seats.indexOf(seat));
    for (const { reject } of this.#waiting.splice(0)) reject(error);
    this.#review();
  }

  /** A sleeper answers no call, so nobody waits for a link to one. Whether a real phone sleeps isn't known here. */
  #isLinked(seat: Seat, now: Milliseconds): boolean {
    const { node } = seat.classmate;
    if (node.state() === 'joining') return false;
    seat.firstLinkedAt ??= now;
    const isPatient = now - seat.firstLinkedAt < LINKS_WITHIN_MS * node.roomConnection.mesh.slowdown;
    const simulated = new Map(this.classmates.map((classmate) => [classmate.id, classmate]));
    const isAwaited = (id: NodeId) => (simulated.has(id) ? !simulated.get(id)!.isAsleep : isPatient);
    return !node.peers().some(({ id, link }) => link === 'connecting' && isAwaited(id));
  }
}
