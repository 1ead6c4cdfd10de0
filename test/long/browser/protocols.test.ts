import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ANSWERS } from '#src/course/labs/the-last-seat/facts.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { causalOrder } from '../../support/traces/causal-order.ts';
import { Classroom, fullMesh, idsOf, withoutFrames, type Student } from '../../support/tabs/classroom.ts';
import { playLab } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { waitForRoomState, Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { REPLAY, TEACHER } from '../../support/tabs/controls.ts';
import { part } from '../../support/tabs/parts.ts';
import { traceEventOf } from '../../support/traces/from-console.ts';

const TABS = 3;
const SIMULATED_COUNT = 3;
const CLASS = TABS + SIMULATED_COUNT;

describe('a lesson of three tabs, three simulated students and a teacher', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let nodes: Student[];
  let ids: NodeId[];
  /** The ids of all broadcasts in this lesson. */
  const said: string[] = [];
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    const [students, simulatedStudents] = await Promise.all([
      classroom.join(TABS, undefined, withoutFrames),
      teacher.classmates(SIMULATED_COUNT),
    ]);
    nodes = [...students, ...simulatedStudents];
    ids = await idsOf(nodes);
  });
  afterAll(() => classroom?.close());

  const at = (places: readonly number[]) => places.map((place) => nodes[place]!);

  step('all are linked to all, know by which way and how far, and the teacher watches each', async () => {
    await fullMesh(nodes);
    await teacher.watches(CLASS);
    for (const node of nodes)
      await node.until('a round trip to each', (net) =>
        net.peers().every(({ rttMs, path, verdict }) => rttMs !== null && path !== null && verdict === 'alive'),
      );
  });

  step('what anybody says all hear, once, and the clocks order all of it as it happened', async () => {
    await heard(nodes, await eachSays('hello'));
    await nothingTwice();
    // From the start of the trace, and no more than can be compared in a moment.
    const traces = await Promise.all(nodes.map((node) => node.call('trace', { limit: 200 })));
    const { messages, disagreements } = causalOrder(traces.map((trace) => trace.map(traceEventOf)));
    expect(messages).toBeGreaterThan(CLASS * (CLASS - 1));
    expect(disagreements).toEqual([]);
  });

  step('split by a black hole, no side hears the other, and each buries it', async () => {
    const sides = [
      [0, 3, 4],
      [1, 2, 5],
    ];
    const since = await split(sides, 'blackhole');
    const inside = await eachSays('anybody?');
    for (const side of sides)
      await heard(
        at(side),
        side.map((place) => inside[place]!),
      );
    for (const side of sides)
      for (const node of at(side))
        await node.until(
          'the other side to be dead',
          (net, own) => net.peers().every(({ id, verdict }) => own.includes(id) || verdict === 'dead'),
          side.map((place) => ids[place]!),
        );
    expect(await crossings(sides, since)).toEqual([]);

    await heal();
    await heard(nodes, inside);
    await nothingTwice();
  });

  step('a lab on the store: both sides of a partition book the last seat, and Raft sells it once', async () => {
    const { outcome, broken } = await playLab(teacher, nodes.slice(0, TABS), 'the-last-seat');
    expect([outcome, broken]).toEqual([ANSWERS.several, ['The boards sell the seat at most once']]);
    for (const node of nodes) expect((await node.call('metrics'))['raft']).toBeDefined();
    await teacher.callConsole('close', []);
  });

  step('the recording of it all is saved, and shows again who was parted from whom', async () => {
    const living = await idsOf(nodes);
    const sides = [living.slice(0, 3), living.slice(3)];
    const { version } = await teacher.order('partition', sides, { style: 'cut' });
    await waitForRoomState(nodes, version);
    await until(() => teacher.isAppliedByNodes(version, living.length), {
      what: 'word from each of them that it is so',
    });
    const replay = await classroom.replay(teacher.page);
    const picture = replay.getByRole('group', { name: REPLAY.faces });
    const { name } = await nodes[0]!.call('self');
    await picture.getByLabel(TEACHER.node(name)).waitFor();
    const order = part(replay, 'last-order', ...sides.map((side) => side.length));
    await order.waitFor();
    // Before the first event, nobody had done anything.
    await replay.getByLabel(REPLAY.moment).press('Home');
    await order.waitFor({ state: 'detached' });
  });

  step('no page has complained', async () => {
    expect([...classroom.students, ...nodes].flatMap(({ errors }) => errors)).toEqual([]);
  });

  /** Returns the version of the room's state from then on. */
  async function split(sides: readonly (readonly number[])[], style: 'cut' | 'blackhole'): Promise<number> {
    const groups = sides.map((side) => side.map((place) => ids[place]!));
    const { version } = await teacher.order('partition', groups, { style });
    await waitForRoomState(nodes, version);
    return version;
  }

  async function heal(): Promise<void> {
    await waitForRoomState(nodes, (await teacher.order('heal')).version);
    await fullMesh(nodes);
  }

  /** Every node broadcasts this. Returns the ids of the broadcasts, by place. */
  async function eachSays(text: string): Promise<string[]> {
    const made = await Promise.all(nodes.map((node) => node.call('broadcast', text)));
    const news = made.map(({ id }) => id);
    said.push(...news);
    return news;
  }

  async function heard(by: readonly Student[], news: readonly string[]): Promise<void> {
    await Promise.all(by.map((node) => node.hasDelivered(...news)));
  }

  /** Every node has delivered every broadcast exactly once. */
  async function nothingTwice(): Promise<void> {
    for (const node of nodes) {
      const delivered = (await node.call('delivered')).map(({ id }) => id);
      expect(delivered.toSorted()).toEqual(said.toSorted());
    }
  }

  /** Messages from another side that a node received after it had applied this version of the room's state. */
  async function crossings(sides: readonly (readonly number[])[], version: number): Promise<string[]> {
    const sideOf = (id: NodeId) => sides.findIndex((side) => side.includes(ids.indexOf(id)));
    const found = await Promise.all(
      nodes.map(async (node) => {
        const trace = await node.call('trace', { limit: 100_000 });
        const told = trace.findIndex((event) => event.type === 'order' && event.version === version);
        expect(told).toBeGreaterThanOrEqual(0);
        return trace
          .slice(told)
          .flatMap((event) =>
            event.type === 'receive' && sideOf(event.from) !== sideOf(event.node)
              ? [`${event.from} to ${event.node}`]
              : [],
          );
      }),
    );
    return found.flat();
  }
});
