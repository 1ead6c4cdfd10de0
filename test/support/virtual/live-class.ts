import type { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { LiveChange } from '#src/lesson/lead/press.ts';
import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
import { MOVE_EVERY_MS } from '#src/protocols/list/moves.ts';
import { SHARED_THINGS } from '#src/protocols/list/things.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { type Lens, LIST_ENGINES, type ListEngine, type Shared } from '#src/room/live/live-class.ts';
import { textOf } from '#src/room/slides/words.ts';
import type { Student, VirtualClass } from './virtual-class.ts';

/** The live class in a virtual class. */
export class VirtualLiveClass {
  readonly room: VirtualClass;

  private constructor(room: VirtualClass) {
    this.room = room;
  }

  /** Resolves once every phone runs this engine, which is its last to load, and talks to its neighbours. */
  static async open(room: VirtualClass, engine: ListEngine = 'automerge'): Promise<VirtualLiveClass> {
    await room.teacher.order(({ open }) => open('live'));
    const live = new VirtualLiveClass(room);
    await room.until('every engine', () => room.students.every((student) => stateOf(student).replicas[engine]));
    await live.isLinked();
    return live;
  }

  get view(): LiveView {
    return this.room.teacher.shows.live!;
  }

  /** Who sits where, row by row. */
  get rows(): Student[][] {
    return this.#console.seats.map((row) => row.map((id) => this.studentOf(id)));
  }

  /** A student's row and column, such as ‘A1’. */
  placeOf(id: NodeId): string {
    const { seats } = this.#console;
    const row = seats.findIndex((ids) => ids.includes(id));
    return `${'ABCDEFGHIJ'[row]}${seats[row]!.indexOf(id) + 1}`;
  }

  /** The projector's sentence, with places for names. */
  get sentence(): string {
    return textOf(this.view.says, (id) => this.placeOf(id));
  }

  get #console() {
    return this.room.teacher.content.netsplit.teacher.live()!;
  }

  studentOf(id: NodeId): Student {
    return this.room.students.find((student) => student.id === id)!;
  }

  /** Waits until the nodes have exactly the links that are drawn. */
  async isLinked(): Promise<void> {
    await this.room.pass(1_000);
    await this.room.until('the drawn links', () => {
      const { links } = this.#console;
      const drawnAt = (id: NodeId) => links.flatMap(([a, b]) => (a === id ? b : b === id ? a : [])).sort();
      const awake = this.room.teacher.shows.live?.activity.seats.filter(({ state }) => state === 'awake');
      return awake?.every(({ id }) => stateOf(this.studentOf(id)).neighbours.join() === drawnAt(id).join());
    });
  }

  async change(change: LiveChange): Promise<void> {
    await this.room.teacher.choose({ do: 'change live class', change });
    await this.room.pass(500);
  }

  async look(lens: Lens): Promise<void> {
    await this.change({ do: 'set', settings: { lens } });
  }

  /** Begins an empty list or text, and waits until every phone can add to it. */
  async begin(shares: Shared): Promise<void> {
    await this.change({ do: 'set', settings: { shares } });
    const { boardEdition } = this.room.teacher.shows.roomState.choices;
    await this.room.until(`the ${shares}`, () =>
      this.room.students.every(({ content }) => content.node.board?.edition === boardEdition),
    );
  }

  /** Waits until the projector says this. If it never does, the error has what it says instead. */
  async says(sentence: string): Promise<void> {
    await this.room
      .until(`‘${sentence}’`, () => this.sentence === sentence, 30_000)
      .catch((cause: unknown) => Promise.reject(new Error(`The projector says: ${this.sentence}`, { cause })));
  }

  /** Waits until all of these students believe in the same leader, who is one of them. */
  leaderAmong(students: readonly Student[] = this.room.students): Promise<Student> {
    const isLeader = ({ id }: Student) => students.every((student) => stateOf(student).leader === id);
    return this.room.until('one leader', () => students.find(isLeader), 300_000);
  }

  /** Makes a student's next move as soon as their phone allows it, and returns its thing's id. */
  async move(student: Student, move: (live: LiveConsole) => string | Promise<string>): Promise<string> {
    await this.room.until('the end of the wait', () => mayMove(student, this.room));
    return student.act(({ netsplit }) => move(netsplit.live));
  }

  /**
   * Has all students tap at random until the returned function is called. A calm one makes a move about every twenty
   * seconds, an eager one within two seconds of being allowed to, and a relentless one at once. In the second round, every other move is to the front.
   */
  keepTapping(pace: 'calm' | 'eager' | 'relentless', random: Random, students = this.room.students): () => void {
    let isOn = true;
    const pauseMs = (): Milliseconds =>
      pace === 'calm' ? -15_000 * Math.log(1 - random.next()) : (pace === 'eager' ? 2_000 : 500) * random.next();
    const tapLater = (student: Student, afterMs: Milliseconds) =>
      student.page.after(afterMs + pauseMs(), () => {
        if (!isOn) return;
        const { node, session } = student.content;
        if (node.choices.live?.mayMove && random.next() < 0.5)
          session.moveThing('front', SHARED_THINGS[random.below(SHARED_THINGS.length)]);
        else session.moveThing(node.live!.list.thing?.isOn ? 'off' : 'on');
        tapLater(student, MOVE_EVERY_MS);
      });
    for (const student of students) tapLater(student, pace === 'calm' ? 0 : MOVE_EVERY_MS * random.next());
    return () => void (isOn = false);
  }

  /** Waits until all phones have the same edits, and the projector has had time to draw those. */
  async comesToRest(): Promise<void> {
    const countOf = ({ content }: Student) => content.node.board!.records.length;
    await this.room.pass(1_000);
    await this.room.until('the same edits', () => new Set(this.room.students.map(countOf)).size === 1);
    await this.room.pass(5_000);
  }

  /** Waits until these phones' replicas agree, engine by engine, and both libraries have all of these things. */
  async converges(things: readonly string[], students: readonly Student[] = this.room.students): Promise<void> {
    await this.room.until('equal replicas', () => {
      const [first, ...others] = students.map((student) => stateOf(student).replicas);
      return (
        things.every((id) => first!.yjs?.includes(id as never) && first!.automerge?.includes(id as never)) &&
        others.every((other) => LIST_ENGINES.every((engine) => other[engine]?.join() === first![engine]?.join()))
      );
    });
  }
}

export const stateOf = (student: Student) => student.content.netsplit.live.state();

type LiveConsole = Student['content']['netsplit']['live'];

export const mayMove = ({ content }: Student, { world }: VirtualClass): boolean =>
  content.node.live!.list.nextMoveAt <= world.trueTime;

export const add = (student: Student) => student.act(({ netsplit }) => netsplit.live.add());

export const textAt = ({ content }: Student, engine: 'yjs' | 'lww' = 'yjs'): string =>
  content.node.board!.engine(engine)!.engine.value().text.get(TEXT_KEY) ?? '';

export const type = (student: Student, position: number, text: string) =>
  student.act(({ node }) => node.editBoard([{ do: 'type', key: TEXT_KEY, position, text }]));

/** Holds a page's next download of Automerge back, until the test says how it ends. */
export function holdAutomerge(student: Student) {
  const { page } = student;
  const download = page.download.bind(page);
  let release!: (error?: Error) => void;
  let held: Promise<void> | null = new Promise((resolve, reject) => {
    release = (error) => (error ? reject(error) : resolve());
  });
  page.download = (path) => (path === 'automerge.wasm' && held) || download(path);
  const end = (error?: Error) =>
    student.act(() => {
      held = null;
      release(error);
    });
  return { finish: () => end(), fail: () => end(new Error('no answer')) };
}
