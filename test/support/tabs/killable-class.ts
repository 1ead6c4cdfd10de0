import { setTimeout as delay } from 'node:timers/promises';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { Classroom, fullMesh, idsOf, type ClassroomOptions, type Session, type Student } from './classroom.ts';
import { rendererOf } from '../browsers/renderer.ts';
import { waitForRoomState, Teacher } from './teacher.ts';
import { VerdictWatch, type Judgement } from './verdict-watch.ts';
import { holds } from '../until.ts';

/** How long one step may take in a class on a slow machine. */
const STEP_MS = 60_000;

/** A trace keeps its last 10,000 events: a minute and a half of a class of eight. */
const READ_EVERY_MS = 20_000;

export interface Death {
  readonly killedAt: Milliseconds;
  /** From the kill until the last of the others declared it dead, by the traces. */
  readonly latestMs: Milliseconds;
  readonly judgements: readonly Judgement[];
}

/** A real class whose tabs can be killed, frozen and restored one by one. Every verdict is read. */
export class KillableClass {
  readonly classroom: Classroom;
  readonly teacher: Teacher;
  /** By place: a restored tab takes its old place. */
  readonly students: Student[];
  readonly ids: readonly NodeId[];
  readonly #watch = new VerdictWatch();
  /** Those of killed tabs, by place. */
  readonly #sessions = new Map<number, Session>();

  private constructor(classroom: Classroom, teacher: Teacher, students: Student[], ids: readonly NodeId[]) {
    this.classroom = classroom;
    this.teacher = teacher;
    this.students = students;
    this.ids = ids;
  }

  /** Resolves when every node sees every other as alive. */
  static async open(size: number, options: ClassroomOptions = {}): Promise<KillableClass> {
    const classroom = await Classroom.open(options);
    const teacher = await Teacher.of(classroom);
    const students = await classroom.join(size);
    await fullMesh(students);
    const ids = await idsOf(students);
    const opened = new KillableClass(classroom, teacher, students, ids);
    await opened.allAlive();
    await opened.judgements();
    return opened;
  }

  close(): Promise<void> {
    return this.classroom.close();
  }

  /** Partitions the class, and waits until each group has declared all others dead. */
  async split(groups: readonly (readonly number[])[], style: 'cut' | 'blackhole'): Promise<void> {
    const ids = groups.map((places) => places.map((place) => this.ids[place]!));
    const { version } = await this.teacher.order('partition', ids, { style });
    await waitForRoomState(this.students, version);
    await Promise.all(
      groups.flatMap((group) => this.places(...group).map((place) => this.waitForVerdict('dead', place, group))),
    );
    await this.judgements();
  }

  /** Heals the class, waits until all nodes see each other as alive, and returns how long that took. */
  async heal(): Promise<Milliseconds> {
    const since = performance.now();
    const { version } = await this.teacher.order('heal');
    await waitForRoomState(this.students, version);
    await this.allAlive();
    const healedMs = performance.now() - since;
    await this.judgements();
    return healedMs;
  }

  /** What the nodes in these places have judged since the last call. */
  judgements(places: readonly number[] = this.places()): Promise<Judgement[]> {
    return this.#watch.take(this.#at(places));
  }

  /** Every place except these. */
  places(...but: readonly number[]): number[] {
    return [...this.students.keys()].filter((place) => !but.includes(place));
  }

  /** Kills a tab's process or a whole laptop, and waits until these others have all declared its node dead. */
  async kill(
    victim: number,
    others: readonly number[] = this.places(victim),
    onKill: (at: Milliseconds) => void = () => {},
  ): Promise<Death> {
    await this.judgements(others);
    const student = this.students[victim]!;
    this.#sessions.set(victim, await student.session());
    const kill = await this.classroom.prepareKill(student);
    const killedAt = Date.now();
    const gone = kill();
    onKill(killedAt);
    await gone;
    await this.waitForVerdict('dead', victim, others);
    const judgements = await this.judgements(others);
    const deaths = judgements.filter(
      ({ peer, verdict, at }) => peer === this.ids[victim] && verdict === 'dead' && at >= killedAt,
    );
    const first = others.map((place) => deaths.find(({ observer }) => observer === this.ids[place]));
    return {
      killedAt,
      latestMs: Math.max(...first.map((each) => each!.at)) - killedAt,
      judgements,
    };
  }

  /**
   * Freezes a tab's process, and returns what these others judged until the node had refuted it. Busy nodes
   * take longer to suspect, so it stays frozen for `ms` or until all suspect it, whichever is later.
   */
  async freeze(
    victim: number,
    ms: Milliseconds,
    others: readonly number[] = this.places(victim),
  ): Promise<Judgement[]> {
    await this.judgements([victim, ...others]);
    const before = await this.#refutations(victim, others);
    const renderer = await rendererOf(this.students[victim]!.page);
    renderer.freeze();
    try {
      await Promise.all([delay(ms), this.waitForVerdict('suspect', victim, others)]);
    } finally {
      renderer.thaw();
    }
    await Promise.all(others.map((by, i) => this.#view(by, victim, { verdict: 'alive', refutations: before[i]! + 1 })));
    return this.judgements([victim, ...others]);
  }

  /** Changes nothing for this long, and returns every verdict that wasn't 'alive'. */
  async quiet(ms: Milliseconds): Promise<Judgement[]> {
    const found: Judgement[] = [];
    await this.judgements();
    for (let left = ms; left > 0; left -= READ_EVERY_MS) {
      await delay(Math.min(left, READ_EVERY_MS));
      found.push(...(await this.judgements()));
    }
    return found.filter(({ verdict }) => verdict !== 'alive');
  }

  /** Reopens a killed tab in the same session, as browsers do: it's the next incarnation of the same node. */
  async restore(victim: number): Promise<void> {
    const session = this.#sessions.get(victim);
    if (session === undefined) throw new Error(`the tab in place ${victim} was not killed`);
    const student = await this.classroom.reopen(this.students[victim]!, session);
    this.students[victim] = student;
    await student.is('joined');
  }

  /** Waits until these nodes have this verdict on that one. */
  async waitForVerdict(
    verdict: Judgement['verdict'],
    place: number,
    others: readonly number[] = this.places(place),
  ): Promise<void> {
    await Promise.all(others.map((by) => this.#view(by, place, { verdict, refutations: 0 })));
  }

  /** Waits until these nodes all see each other as alive. */
  async allAlive(places = this.places()): Promise<void> {
    await Promise.all(
      places.map((place) =>
        this.waitForVerdict(
          'alive',
          place,
          places.filter((other) => other !== place),
        ),
      ),
    );
  }

  /** Waits until one node has this view of another. */
  async #view(by: number, place: number, wanted: Wanted): Promise<void> {
    const { page } = this.students[by]!;
    const id = this.ids[place]!;
    try {
      await holds(page, seesSo, { id, ...wanted }, { timeout: STEP_MS });
    } catch (error) {
      const seen = await page.evaluate((of) => window.netsplit!.members().find((member) => member.id === of), id);
      const sight = `${this.ids[by]} (${by}) of ${id} (${place}): ${JSON.stringify(seen)}`;
      throw new Error(`waited for ${JSON.stringify(wanted)}; ${sight}`, { cause: error });
    }
  }

  #refutations(victim: number, others: readonly number[]): Promise<number[]> {
    return Promise.all(
      this.#at(others).map(async (student) => {
        const members = await student.call('members');
        return members.find(({ id }) => id === this.ids[victim])!.refutation;
      }),
    );
  }

  #at(places: readonly number[]): Student[] {
    return places.map((place) => this.students[place]!);
  }
}

interface Wanted {
  readonly verdict: Judgement['verdict'];
  /** At least this many in its current incarnation. */
  readonly refutations: number;
}

/** Runs in the page. */
function seesSo({ id, verdict, refutations }: Wanted & { readonly id: NodeId }): boolean {
  const peer = window.netsplit!.peers().find((each) => each.id === id);
  const member = window.netsplit!.members().find((each) => each.id === id);
  return peer?.verdict === verdict && (member?.refutation ?? 0) >= refutations;
}
