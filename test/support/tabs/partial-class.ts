import { componentsOf } from '#src/node/network/connected-components.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { Classroom, idsOf, type Student } from './classroom.ts';
import { rendererOf } from '../browsers/renderer.ts';
import { Teacher } from './teacher.ts';
import { until } from '../until.ts';

/** On a slow machine. */
const FILLED_MS = 270_000;

/** So few that the classes of these tests are never a full mesh. */
const FULL_MESH_UP_TO = 3;

/** Reading the graph calls all tabs, which share one machine. */
const LOOK_EVERY_MS = 500;

/** The neighbours of each place. */
type Graph = ReadonlyMap<number, readonly number[]>;

/** A real class whose tabs keep a few neighbours each. Many tabs can be killed at once. */
export class PartialClass {
  readonly classroom: Classroom;
  readonly students: readonly Student[];
  readonly ids: readonly NodeId[];
  readonly #activeView: number;
  #living: readonly number[];

  private constructor(classroom: Classroom, students: readonly Student[], ids: readonly NodeId[], activeView: number) {
    this.classroom = classroom;
    this.students = students;
    this.ids = ids;
    this.#activeView = activeView;
    this.#living = [...ids.keys()];
  }

  /** The teacher sets the size of the views when the first student is there. Then all others join at once. */
  static async open(tabs: number, activeView: number): Promise<PartialClass> {
    const classroom = await Classroom.open();
    const [first] = await classroom.join(1);
    const teacher = await Teacher.of(classroom);
    await teacher.order('choose', { fullMeshUpTo: FULL_MESH_UP_TO, activeView });
    // This spares the machine.
    await teacher.page.close();
    const students = [first!, ...(await classroom.join(tabs - 1))];
    const ids = await idsOf(students);
    return new PartialClass(classroom, students, ids, activeView);
  }

  close(): Promise<void> {
    return this.classroom.close();
  }

  /** Links between living tabs that both ends report as open. */
  async graph(): Promise<Graph> {
    const seen = new Map(
      await Promise.all(
        this.#living.map(async (place): Promise<[number, number[]]> => {
          const peers = await this.students[place]!.call('peers');
          const open = peers.filter(({ link }) => link === 'open').map(({ id }) => id);
          return [place, this.#living.filter((other) => open.includes(this.ids[other]!))];
        }),
      ),
    );
    return new Map(
      [...seen].map(([place, others]) => [place, others.filter((other) => seen.get(other)!.includes(place))]),
    );
  }

  /**
   * Waits until the living tabs are one mesh with its share of links, and returns it. It only counts them in
   * total: with thirty tabs on two cores some tab always waits for its last link.
   */
  filled(): Promise<Graph> {
    return this.#graphWhen('links enough', FILLED_MS, (graph) => {
      const links = [...graph.values()].reduce((sum, { length }) => sum + length, 0);
      return links >= this.#share * graph.size;
    });
  }

  async oneWithin(deadlineMs: Milliseconds): Promise<void> {
    await this.#graphWhen('one mesh', deadlineMs, () => true);
  }

  /** Broadcasts from one tab, and waits until every living tab has received it. */
  async broadcastToAll(payload: Json): Promise<void> {
    const speaker = this.students[this.#living[0]!]!;
    const { id } = await speaker.call('broadcast', payload);
    await Promise.all(this.#living.map((place) => this.students[place]!.hasDelivered(id)));
  }

  /** Kills the processes of these tabs at once, and returns when, by `performance.now()`. */
  async kill(places: readonly number[]): Promise<Milliseconds> {
    const renderers = [];
    for (const place of places) renderers.push(await rendererOf(this.students[place]!.page));
    const crashed = places.map((place) => this.students[place]!.page.waitForEvent('crash'));
    const killedAt = performance.now();
    for (const renderer of renderers) renderer.kill();
    this.#living = this.#living.filter((place) => !places.includes(place));
    await Promise.all(crashed);
    return killedAt;
  }

  /** How many links a living tab should have at least: in two rings, its neighbours may be the same. */
  get #share(): number {
    return Math.min(this.#activeView / 2, this.#living.length - 1);
  }

  #graphWhen(what: string, deadlineMs: Milliseconds, holds: (graph: Graph) => boolean): Promise<Graph> {
    let last: Graph = new Map();
    return until(
      async () => {
        last = await this.graph();
        return componentsOf(last).length === 1 && holds(last) && last;
      },
      { what, deadlineMs, everyMs: LOOK_EVERY_MS },
      () => [...last].map(([place, others]) => `${place}: ${others.join(' ')}`),
    );
  }
}
