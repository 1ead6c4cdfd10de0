import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { StudentPage } from '../../pages/student.ts';
import type { Student, VirtualClass } from '../../virtual-class.ts';
import { Checker, type Invariant, logLine } from '../invariants.ts';
import type { Attack, Moment } from './attack.ts';
import { HostileStudent } from './hostile-student.ts';
import { MOVES } from './moves.ts';

const LOOK_EVERY_MS: Milliseconds = 100;

/** So many moves aim at the open activity's own protocol. The others aim at any that the node runs. */
const AIMED_SHARE = 0.7;

/** A class with one hostile student. While time passes, it checks the invariants that hold at every moment. */
export class AttackedRoom {
  readonly room: VirtualClass;
  readonly hostile: HostileStudent;
  readonly honest: readonly Student[];
  readonly checker: Checker;
  readonly log: string[] = [];
  readonly #moves: Attack['moves'];

  constructor(room: VirtualClass, { students, moves }: Pick<Attack, 'students' | 'moves'>, playsAlong: boolean) {
    this.room = room;
    this.#moves = moves;
    this.checker = new Checker(room, (line) => this.tell(line));
    this.hostile = new HostileStudent(room.scan({ playsAlong }));
    this.honest = Array.from({ length: students - 1 }, () => room.scan({ playsAlong }));
    for (const student of this.honest) student.onLoad = (content) => this.#followBans(content);
  }

  async start(): Promise<void> {
    const { students, teacher } = this.room;
    await this.room.until('the class', () =>
      students.every((each) => each.isLoaded && teacher.stateOf(each) === 'joined'),
    );
    this.hostile.takeOverLinks();
  }

  readonly isHonest = (id: NodeId): boolean => this.honest.some((student) => student.id === id);

  /** Begins the moves of this moment. */
  strike(moment: Moment, ownProtocol: string, lab: TeamLab | null = null): void {
    const { hostile, honest } = this;
    for (const { kind, pick } of this.#moves.filter((move) => move.moment === moment)) {
      const random = new Random(`move ${pick}`);
      const protocol =
        random.next() < AIMED_SHARE ? ownProtocol : pickRandom(hostile.liars, random.next).definition.name;
      const ids = [pickRandom(honest, random.next), pickRandom(honest, random.next), hostile.student].map(
        ({ id }) => id,
      );
      const details = MOVES[kind]({ hostile, random, protocol, lab, ids });
      this.tell(`${moment}, the hostile student ${kind} (${details ? `${protocol}: ${details}` : protocol})`);
    }
  }

  async pass(ms: Milliseconds): Promise<void> {
    await this.within(ms, () => false);
  }

  /** Lets time pass until something is so. Returns whether that was in time. */
  async within(ms: Milliseconds, isSo: () => boolean): Promise<boolean> {
    for (let waitedMs = 0; waitedMs < ms && !isSo(); waitedMs += LOOK_EVERY_MS) {
      await this.room.pass(LOOK_EVERY_MS);
      this.#look();
    }
    return isSo();
  }

  async expect(invariant: Invariant, withinMs: Milliseconds, problem: () => string | false): Promise<void> {
    if (!(await this.within(withinMs, () => !problem()))) this.checker.fail(invariant, `${problem()}`);
  }

  tell(line: string): void {
    this.log.push(logLine(this.room, line));
  }

  #look(): void {
    const { world, server, teacher } = this.room;
    // The hostile student may break their own page.
    const first = world.errors.find(({ where }) => where !== this.hostile.student.page.name);
    if (first) this.checker.failFor(first);
    // A liar can keep its own group from finishing, and the class then leaves that behind.
    const { groups = [], gone = [], leftBehind = [] } = teamLabOf(server.roomState.lesson) ?? {};
    const teammates = groups.find((group) => group.includes(this.hostile.student.id)) ?? [];
    const thrownOut = gone.filter((id) => this.isHonest(id) && !(teammates.includes(id) && leftBehind.includes(id)));
    if (thrownOut.length > 0) this.checker.fail('no honest node is thrown out', thrownOut.join(', '));
    const named = [...teacher.shows.offenders.keys(), ...teacher.shows.invalidReporters].find(this.isHonest);
    if (named) this.checker.fail('no honest node is blamed', `‘Class’ names ${named}`);
  }

  #followBans({ node: { recorder } }: StudentPage): void {
    const { record } = recorder;
    const check = (event: TraceEvent): void => {
      record(event);
      const isBan = event.type === 'quarantine' || (event.type === 'down' && event.reason === 'garbage');
      if (isBan && this.isHonest(event.peer))
        this.checker.fail('no honest node is blamed', `${event.node} ignores ${event.peer} (${event.type})`);
    };
    Object.assign(recorder, { record: check });
  }
}
