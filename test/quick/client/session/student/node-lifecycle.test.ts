import { describe, expect, test } from 'vitest';
import { DiskFailure, type DiskProblem } from '#client/platform/storage/disk-problem.ts';
import type { DurableDisk } from '#client/session/connection/device.ts';
import { NodeLifecycle } from '#client/session/student/node-lifecycle.ts';
import { TeacherOrders } from '#client/session/student/teacher-orders.ts';
import { MemoryNetwork } from '#src/node/network/memory-network.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '#src/room/room-state.ts';
import { namedTitle } from '#src/room/titles/named-title.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { RuledTransport } from '#src/node/network/ruled-transport.ts';
import { Random } from '#src/node/runtime/random.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { echo, type EchoProtocol } from '../../../../support/simulated/lone-node.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { SlowDisk } from '../../../../support/simulated/slow-disk.ts';

class TestDisk extends SlowDisk implements DurableDisk {
  closed = false;

  reset(keep: boolean): Promise<void> {
    this.crash();
    if (!keep) this.durable.clear();
    return Promise.resolve();
  }

  close(): void {
    this.closed = true;
  }
}

const [SELF, OTHER] = [testNodeId(1), testNodeId(2)];

/** A tab with or without its disk, linked to another node and controlled by a teacher. */
function tabWithTeacher(trouble?: DiskProblem) {
  const time = new VirtualTime();
  const network = new MemoryNetwork(time, () => 1, new Random('network'));
  const [own, other] = [network.transport(SELF), network.transport(OTHER)];
  const heard: Uint8Array[] = [];
  own.start({ receive() {}, up() {}, down() {} });
  other.start({ receive: (_from, bytes) => void heard.push(bytes), up() {}, down() {} });
  network.connect(own, other);
  time.runFor(10);

  const disk = new TestDisk();
  const events: TraceEvent[] = [];
  let incarnation = 1;
  let loseDisk: (trouble: DiskProblem) => void = () => {};
  const transport = new RuledTransport(own, time, new Random('a seed'));
  const lifecycle = new NodeLifecycle<EchoProtocol>({
    room: TEST_ROOM,
    transport,
    signer: simulatedSigner(SELF),
    timers: time,
    openDisk: (lost) => {
      loseDisk = lost;
      return trouble ? Promise.reject(new DiskFailure(trouble)) : Promise.resolve(disk);
    },
    incarnation: () => incarnation,
    protocols: (node) => node.add(echo),
    onStarted: (node) => teacherOrders.onNodeStarted(node),
    onCrashed: () => {},
    renew: () => void incarnation++,
    trace: (event) => events.push(event),
    changed: () => {},
  });
  const teacherOrders = new TeacherOrders({
    transport,
    lifecycle,
    activity: null,
    roomConnection: { mesh: { applyRules() {} }, timers: time },
    studentFaults: { applyRoomState() {}, addTo: (faults) => faults },
    updatePlug: () => {},
    setOptions: () => {},
    editBoard: (actions) => Promise.resolve(actions.length > 0 ? null : 'Nothing to do.'),
  });
  const take = (change: Partial<RoomState>) => teacherOrders.applyRoomState({ ...INITIAL_ROOM_STATE, ...change });
  const act = (told: object) => teacherOrders.carryOut({ id: SELF, ...told } as NodeOrder);
  const orders = () => events.filter(({ type }) => type === 'order');
  /** What has happened to the node, with orders by their titles. */
  const told = () =>
    events
      .filter(({ type }) => type !== 'store')
      .map((event) => (event.type === 'order' ? namedTitle(event.title, () => 'Heron') : event.type));
  return {
    time,
    transport,
    heard,
    disk,
    lifecycle,
    teacherOrders,
    take,
    act,
    orders,
    told,
    loseDisk: (trouble: DiskProblem) => loseDisk(trouble),
  };
}

/** Lets pending promises settle. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('the incarnations of a node in a tab', () => {
  test('the first one begins when the disk is open, and hears of links that opened before', async () => {
    const { lifecycle, told } = tabWithTeacher();
    const begun = lifecycle.start();
    expect(lifecycle).toMatchObject({ state: 'starting', node: null, disk: { state: 'opening' } });
    await begun;
    expect(lifecycle).toMatchObject({ state: 'up', disk: { state: 'ready' } });
    expect(told()).toEqual(['start', 'up']);
  });

  test('without a disk the node works; a page that goes before it is known begins no incarnation', async () => {
    const without = tabWithTeacher('refused').lifecycle;
    await without.start();
    expect(without).toMatchObject({ state: 'up', disk: { state: 'none', trouble: 'refused' } });
    const { lifecycle, disk } = tabWithTeacher();
    const begun = lifecycle.start();
    lifecycle.stop();
    await begun;
    expect([lifecycle.state, lifecycle.node, disk.closed]).toEqual(['stopped', null, true]);
  });

  test('STORE-1 a disk that fails ends the incarnation: what waited for it is never let out, and the next one works without', async () => {
    const { lifecycle, disk, heard, time, told, loseDisk } = tabWithTeacher();
    await lifecycle.start();
    disk.finishAll();
    const send = () => lifecycle.protocols!.host.send(OTHER, { text: 'hi' });
    lifecycle.node!.step(() => {
      lifecycle.protocols!.host.disk.put('promise', 1);
      send();
    });
    loseDisk('full');
    await settle();
    time.runFor(1_000);
    expect([heard.length, told()]).toEqual([0, ['start', 'up', 'crash', 'start', 'up']]);
    expect(lifecycle).toMatchObject({ state: 'up', disk: { state: 'none', trouble: 'full' } });
    send();
    time.runFor(10);
    expect(heard).toHaveLength(1);
  });

  test('NODE-10 restart finds what is durable, and nothing of what was still on its way', async () => {
    const { lifecycle, disk } = tabWithTeacher();
    await lifecycle.start();
    lifecycle.protocols!.host.disk.put('kept', 1);
    disk.finishAll();
    lifecycle.protocols!.host.disk.put('lost', 2);
    // Two calls at once start one new incarnation, with the disk that the first call asked for.
    await Promise.all([lifecycle.restart(true), lifecycle.restart(false)]);
    const { host } = lifecycle.protocols!;
    expect([host.disk.keys(), host.incarnation]).toEqual([['kept'], 2]);
    await lifecycle.restart(false);
    expect(lifecycle.protocols!.host.disk.keys()).toEqual([]);
  });

  test('a pause ends by itself, and a second one replaces what was left', async () => {
    const { lifecycle, time, told } = tabWithTeacher();
    await lifecycle.start();
    lifecycle.pause(1_000);
    time.runFor(600);
    lifecycle.pause(1_000);
    time.runFor(999);
    expect(lifecycle.state).toBe('paused');
    time.runFor(1);
    expect(lifecycle.state).toBe('up');
    lifecycle.pause(1_000);
    lifecycle.crash();
    time.runFor(5_000);
    expect([lifecycle.state, lifecycle.resumesAt]).toEqual(['crashed', null]);
    expect(told()).toEqual(['start', 'up', 'pause', 'resume', 'pause', 'crash']);
  });
});

describe('a tab under the teacher’s network', () => {
  test('writes each state down, and what befalls its own node only when that changes', async () => {
    const { lifecycle, take, orders } = tabWithTeacher();
    await lifecycle.start();
    const rules = [{ from: SELF, to: OTHER, latencyMs: 9 }];
    const conditions = [{ id: SELF, slowMs: 5 }];
    take({ version: 1, at: 1, rules: [{ from: OTHER, to: SELF, loss: 1 }] });
    for (const version of [2, 2, 3]) take({ version, at: version, rules, conditions });
    // Another slide changes nothing that a node could notice.
    take({ version: 4, at: 3, rules, conditions });
    take({ version: 5, at: 5 });
    const under = { links: [{ to: OTHER, rule: { latencyMs: 9 } }], node: { slowMs: 5 } };
    expect(orders()).toMatchObject([
      { version: 1, under: null },
      { version: 2, under },
      { version: 3, under: null },
      { version: 5, under: { links: [], node: {} } },
    ]);
  });

  test('sets both clocks, by which timers run, and an incarnation that begins later is under the same', async () => {
    const { time, lifecycle, teacherOrders, take, act, orders } = tabWithTeacher();
    await lifecycle.start();
    const startedAt = time.now();
    let rangAt = 0;
    lifecycle.protocols!.host.after(1_000, () => (rangAt = time.now()));
    const clocks = { wallOffsetMs: 5_000, driftPpm: 100_000 };
    take({ version: 5, title: 'sets a clock', conditions: [{ id: SELF, ...clocks }] });
    const trueTime = performance.timeOrigin + time.now();
    expect(lifecycle.wallClock.now() - trueTime).toBeGreaterThanOrEqual(5_000);
    time.runFor(2_000);
    // A clock that runs 10% too fast shows 1,000 ms after 909.
    expect(rangAt - startedAt).toBeCloseTo(1_000 / 1.1, 3);
    await lifecycle.restart(true);
    const order = { version: 5, under: { links: [], node: clocks } };
    expect(orders()).toMatchObject([order, order]);
    expect([act({ do: 'jump', byMs: -2_000 }), teacherOrders.jumpedMs]).toEqual([null, -2_000]);
  });

  test('does what it is told while it can, each an event before it happens', async () => {
    const { time, lifecycle, teacherOrders, act, told } = tabWithTeacher();
    const edit = { do: 'edit', actions: [{}] };
    expect(act(edit)).toMatchInlineSnapshot(`"This tab is not a node yet."`);
    await lifecycle.start();
    expect(await act(edit)).toBeNull();
    expect(act({ do: 'pause', ms: 4_000 })).toBeNull();
    expect([lifecycle.state, teacherOrders.stoppedByTeacher]).toEqual(['paused', true]);
    expect(act(edit)).toMatchInlineSnapshot(`"This node is paused."`);
    time.runFor(4_000);
    expect(act({ do: 'crash' })).toBeNull();
    const refused = [edit, { do: 'crash' }, { do: 'pause', ms: 5 }].map(act);
    expect(refused).toEqual(Array(3).fill(refused[0]));
    expect(refused[0]).toMatchInlineSnapshot(`"This node has crashed already."`);
    expect(act({ do: 'restart', keepDisk: false })).toBeNull();
    await settle();
    expect([lifecycle.state, teacherOrders.stoppedByTeacher]).toEqual(['up', false]);
    expect(told()).toMatchInlineSnapshot(`
      [
        "start",
        "up",
        "lets Heron edit the board",
        "freezes Heron for 4 s",
        "pause",
        "resume",
        "crashes Heron",
        "crash",
        "start",
        "restart",
        "up",
        "restarts Heron without its disk",
      ]
    `);
  });
});
