import type { NodeId } from '#src/node/vocabulary.ts';
import type { LiveChange } from '#src/lesson/lead/press.ts';
import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
import { LIST_ENGINES, type ListEngine } from '#src/protocols/board/shared-list.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import type { Lens, Shared } from '#src/room/live/live-class.ts';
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

export const add = (student: Student, thing?: string) => student.act(({ netsplit }) => netsplit.live.add(thing));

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
