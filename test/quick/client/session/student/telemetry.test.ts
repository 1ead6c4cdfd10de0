import * as v from 'valibot';
import { beforeEach, expect, test } from 'vitest';
import {
  Telemetry,
  SEND_EVERY_MS,
  type LinkLoad,
  type TelemetryOptions,
} from '#client/session/student/reporting/telemetry.ts';
import { TOTAL_EVENTS_PER_SECOND, EventCollector } from '#client/session/observer/event-collector.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { describeEvent } from '#src/node/trace/describe-event.ts';
import type { EventBody, TraceEvent } from '#src/node/trace/event.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import { MAX_RECORDED_EVENTS, Recorder } from '#src/node/trace/recorder.ts';
import { isMessageEvent } from '#src/node/trace/batch-summary.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { encodeEventBatch } from '#src/node/wire/event-batch.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';
import { replicaKeyOf } from '#src/node/replica.ts';
import {
  seenAnnotationDetail,
  MAX_OFFER_BYTES,
  OFFER_KIND,
  readBoardAnnotation,
} from '#src/protocols/board/annotations.ts';

const TEACHER = testNodeId(99);

/** A tenth of what an observer asks for, so that tests need fewer events. */
const EVENTS_PER_SECOND = TOTAL_EVENTS_PER_SECOND / 10;

let time: VirtualTime;
let told: TraceBuilder;
let tabs: Map<NodeId, Tab>;
let watching: EventCollector;
let seen: TraceEvent[];

beforeEach(() => {
  time = new VirtualTime();
  told = new TraceBuilder();
  tabs = new Map();
  seen = [];
  watching = new EventCollector({
    trueTime: time.now,
    linkedNodes: () => [...tabs.keys()],
    subscribe: (node, watch) => {
      const eventsPerSecond = watch.eventsPerSecond / 10;
      tabs.get(node)!.telemetry.subscribe(TEACHER, { ...watch, eventsPerSecond });
    },
    onEvent: (event) => seen.push(event),
    onSummary: () => {},
  });
});

/** A tab that reports what an observer asks for. Its clock may be ahead. */
class Tab {
  readonly node: NodeId;
  readonly recorder: Recorder;
  readonly telemetry: Telemetry;
  /** The state of its link to the observer. */
  way: LinkLoad = 'clear';
  isWatchedByTeacher = true;
  classSize = 2;
  /** In this kind of round, nothing waits. */
  round: ReturnType<TelemetryOptions['round']> = 'in one picture';
  latencyMs = 2;
  aheadMs = 0;
  batches = 0;
  #message = 0;

  constructor(index: number, capacity?: number) {
    this.node = testNodeId(index);
    this.recorder = new Recorder(capacity);
    this.telemetry = new Telemetry({
      timers: time,
      recorder: this.recorder,
      trueTime: () => time.now() + this.aheadMs,
      classSize: () => this.classSize,
      round: () => this.round,
      load: () => this.way,
      isTeacher: () => this.isWatchedByTeacher,
      send: (_to, batch) => {
        this.batches += 1;
        time.after(this.latencyMs, () => watching.receiveBatch(this.node, batch));
      },
    });
  }

  did(happening: EventBody): void {
    told.did(this.node, time.now() + this.aheadMs, happening);
    this.recorder.record(told.events.at(-1)!);
  }

  sends(to: NodeId, count = 1, protocol = 'membership'): void {
    for (let i = 0; i < count; i++)
      this.did({ type: 'send', to, protocol, kind: 'k', message: ++this.#message, bytes: 10 });
  }

  receives(from: NodeId, message: number): void {
    this.did({ type: 'receive', from, protocol: 'membership', message, bytes: 10 });
  }
}

function link(...linked: Tab[]): void {
  for (const tab of linked) tabs.set(tab.node, tab);
  for (const { node } of linked) watching.onLinked(node);
}

const settle = () => time.runFor(2 * SEND_EVERY_MS);
const eventsOf = ({ node }: Tab) => watching.traceIndex.causality.eventsOf(node);
const ticks = (tab: Tab) => eventsOf(tab).map(tickOf);
const accountOf = ({ node }: Tab) => watching.traceIndex.accounts().get(node);

test('nothing is told to nobody; then all that happens, and of what was before all but messages', () => {
  const a = new Tab(0);
  a.did({ type: 'start' });
  a.sends(testNodeId(1), 3);
  a.did({ type: 'up', peer: testNodeId(1) });
  settle();
  expect(a.batches).toBe(0);
  link(a);
  a.sends(testNodeId(1), 2);
  settle();
  expect([ticks(a), seen.length]).toEqual([[1, 5, 6, 7], 4]);
  expect(accountOf(a)).toEqual({ told: 4, leftOut: 0, lost: 0, level: 0 });
});

test('in a lecture, heartbeats wait and are sampled, but a lab’s messages come at once, lost ones included', () => {
  const [a, b] = [new Tab(0), new Tab(1)];
  a.classSize = b.classSize = 150;
  a.round = null;
  link(a, b);
  b.did({ type: 'start' });
  a.sends(b.node, 100);
  settle();
  expect(a.batches).toBe(0);
  a.sends(b.node, 20, 'did-it-arrive');
  settle();
  const protocols = watching.traceIndex.flightsDuring(0, time.now()).map(({ protocol }) => protocol);
  expect(protocols.filter((one) => one === 'did-it-arrive')).toHaveLength(20);
  expect(accountOf(a)!.leftOut).toBeGreaterThan(90);
});

test('while teams play, all messages come, in a third of the batches, and a report doesn’t wait', () => {
  const a = new Tab(0);
  a.round = 'in teams';
  link(a);
  for (let i = 0; i < 9; i++) {
    a.sends(testNodeId(1), 1, 'slow-server');
    time.runFor(SEND_EVERY_MS);
  }
  expect(a.batches).toBe(3);
  a.did({ type: 'annotation', protocol: 'slow-server', kind: 'told', detail: {} });
  time.runFor(SEND_EVERY_MS);
  expect(a.batches).toBe(4);
  settle();
  expect(accountOf(a)!.told).toBe(10);
});

test('TELL-3 after a link was lost it goes on where it was', () => {
  const a = new Tab(0);
  link(a);
  a.sends(testNodeId(1), 3);
  settle();
  a.way = 'gone';
  a.sends(testNodeId(1), 4);
  settle();
  a.way = 'clear';
  watching.onLinked(a.node);
  settle();
  expect([ticks(a), accountOf(a)!.told]).toEqual([[1, 2, 3, 4, 5, 6, 7], 7]);
});

test('TELL-4 beyond the budget both ends keep the same half of the messages, and all that is rare', () => {
  const [a, b] = [new Tab(0), new Tab(1)];
  link(a, b);
  const messages = EVENTS_PER_SECOND * 0.75;
  for (let message = 1; message <= messages; message++) {
    a.sends(b.node);
    b.receives(a.node, message);
    if (message % 100 === 0) a.did({ type: 'annotation', protocol: 'p', kind: 'k', detail: {} });
  }
  settle();
  const [sends, receipts] = [a, b].map((tab) => eventsOf(tab).filter(isMessageEvent).length);
  expect(sends! / messages).toBeCloseTo(0.5, 1);
  expect(receipts).toBe(sends);
  const { causality, traffic } = watching.traceIndex;
  const both = eventsOf(a).filter((event) => event.type === 'send' && causality.receiptsOf(event).length === 1);
  expect(both).toHaveLength(sends!);
  expect(eventsOf(a).length - sends!).toBe(messages / 100);
  // What was left out is counted, and the traffic includes it.
  expect(accountOf(a)).toMatchObject({ leftOut: messages - sends!, level: 1 });
  expect(traffic.all()['membership']).toMatchObject({
    messagesSent: messages,
    bytesSent: 10 * messages,
  });
});

test('TELL-4 what goes on like that is sampled the more, and step by step the less when it is over', () => {
  const a = new Tab(0);
  link(a);
  const levels = [0.75, 0.75, 3, 0, 0].map((share) => {
    a.sends(TEACHER, 1 + share * EVENTS_PER_SECOND);
    settle();
    return accountOf(a)!.level;
  });
  expect(levels).toEqual([0, 1, 3, 1, 0]);
});

test('TELL-4 a lab’s own messages are told even after a pause, when everything else happens at once', () => {
  const a = new Tab(0);
  link(a);
  a.sends(TEACHER, 3 * EVENTS_PER_SECOND);
  a.sends(TEACHER, 10, 'sleeping-holder');
  settle();
  expect(accountOf(a)!.leftOut).toBeGreaterThan(EVENTS_PER_SECOND);
  expect(eventsOf(a).filter((event) => isMessageEvent(event) && event.protocol === 'sleeping-holder')).toHaveLength(10);
});

test('what the recorder lost while the way was busy is said', () => {
  const a = new Tab(0, 100);
  link(a);
  a.way = 'busy';
  a.sends(TEACHER, 250);
  settle();
  expect(watching.traceIndex.size).toBe(0);
  a.way = 'clear';
  settle();
  expect(accountOf(a)).toMatchObject({ told: 100, lost: 150 });
});

test('garbage changes nothing, nor does an event that comes again', () => {
  const a = new Tab(0);
  link(a);
  watching.receiveBatch(a.node, Uint8Array.of(1, 2, 3));
  expect(watching.traceIndex.size).toBe(0);
  a.sends(TEACHER, 3);
  settle();
  a.telemetry.subscribe(TEACHER, { type: 'watch', eventsPerSecond: 100, after: 1 });
  settle();
  expect([ticks(a), seen.length]).toEqual([[1, 2, 3], 3]);
});

test('of a text that would freeze a page, only the beginning is taken', () => {
  const a = new Tab(0);
  const long = 'x'.repeat(15_000);
  link(a);
  a.did({ type: 'annotation', protocol: long, kind: 'told', detail: {} });
  a.did({ type: 'annotation', protocol: 'board', kind: 'shows', detail: { field: long } });
  a.did({ type: 'order', title: long, version: 1, under: { links: [], node: { latencyMs: long } } });
  settle();
  expect(seen).toHaveLength(3);
  for (const event of seen) expect(describeEvent(event, String).length).toBeLessThanOrEqual(300);
  for (const event of seen.slice(1)) expect(JSON.stringify(event).length).toBeLessThan(3_000);
});

test('TELL-9 a student who looks on gets no answers, choices and reports of a lab', () => {
  const tellAll = (tab: Tab) => {
    link(tab);
    for (const kind of ['answered', 'told', 'own code'])
      tab.did({ type: 'annotation', protocol: 'traitors', kind, detail: { round: 1 } });
    tab.did({ type: 'annotation', protocol: 'raft', kind: 'role', detail: {} });
    settle();
    return eventsOf(tab).map((event) => event.type === 'annotation' && event.kind);
  };
  expect(tellAll(new Tab(0))).toEqual(['answered', 'told', 'own code', 'role']);
  expect(tellAll(Object.assign(new Tab(1), { isWatchedByTeacher: false }))).toEqual(['role']);
});

test('TELL-9 only the teacher’s page gets a CRDT that a student offers, and it gets all of it', () => {
  const code = 'x'.repeat(MAX_OFFER_BYTES);
  const offer = (tab: Tab) => {
    link(tab);
    tab.did({ type: 'annotation', protocol: 'board', kind: OFFER_KIND, detail: { code } });
    settle();
    return eventsOf(tab);
  };
  expect(offer(new Tab(0))).toMatchObject([{ detail: { code } }]);
  expect(offer(Object.assign(new Tab(1), { isWatchedByTeacher: false }))).toEqual([]);
});

test('large events use up their node’s rate by their size', () => {
  const tab = new Tab(0);
  link(tab);
  const detail = { seen: 'x'.repeat(30_000) };
  for (let nth = 0; nth < 800; nth++) tab.did({ type: 'annotation', protocol: 'board', kind: 'has', detail });
  settle();
  expect(eventsOf(tab).length).toBeLessThan(700);
});

test('WATCHED-1 what a node has of a hundred authors arrives whole', () => {
  const tab = new Tab(0);
  const seen = new Map(
    Array.from({ length: 100 }, (_, nth) => [replicaKeyOf({ node: testNodeId(nth), incarnation: 1 }), 1]),
  );
  link(tab);
  tab.did({ type: 'annotation', protocol: 'board', kind: 'has', detail: seenAnnotationDetail(0, seen, 0) });
  settle();
  const annotations = eventsOf(tab).flatMap((event) =>
    event.type === 'annotation' ? [readBoardAnnotation(event)] : [],
  );
  expect(annotations).toMatchObject([{ seen }]);
});

test('a teacher’s page that comes late gets the last round, though the recorder has dropped it', () => {
  const a = new Tab(0, 5);
  for (const detail of [{ round: 1 }, { round: 1 }, { round: 2 }, { round: 2 }])
    a.did({ type: 'annotation', protocol: 'traitors', kind: 'told', detail });
  a.sends(testNodeId(1), 9);
  link(a);
  settle();
  expect(ticks(a)).toEqual([3, 4]);
});

/** Events of a node that reports whatever it likes, as fast as it likes. */
function report(node: NodeId, happenings: number, some: Partial<TraceEvent> = {}): void {
  const before = watching.traceIndex.accounts().get(node);
  let sequence = (before?.told ?? 0) + (before?.lost ?? 0);
  let events = Array.from({ length: happenings }, (): TraceEvent => {
    const vector = { ...some.vector, [node]: ++sequence };
    const stamp = { node, incarnation: 1, sequence, lamport: 1, at: time.now(), wallClockMs: 0, monotonic: 0 };
    return { ...stamp, type: 'up' as const, peer: TEACHER, ...(some as object), vector };
  });
  while (events.length > 0) {
    const head = { sentAt: time.now(), level: 0, lost: 0, leftOut: new Map() };
    const { bytes, taken } = encodeEventBatch(head, events);
    watching.receiveBatch(node, bytes);
    events = events.slice(taken);
  }
}

test('TELL-10 a node that reports far more than it may drives nobody else’s events out', () => {
  const [honest, hostile] = [new Tab(0), new Tab(1)];
  link(honest, hostile);
  // All that it can have missed comes at once.
  report(honest.node, MAX_RECORDED_EVENTS);
  expect(accountOf(honest)).toMatchObject({ told: MAX_RECORDED_EVENTS, lost: 0 });
  for (let second = 0; second < 10; second++) {
    report(hostile.node, 10_000);
    time.runFor(1_000);
  }
  const { told, lost } = accountOf(hostile)!;
  expect([told + lost, eventsOf(hostile).length]).toEqual([100_000, told]);
  // A burst, and its share of the rest: half of it.
  expect(told).toBeLessThanOrEqual(2 * MAX_RECORDED_EVENTS + 10 * (TOTAL_EVENTS_PER_SECOND / 2));
});

test('TELL-10 an event fits into the recording, whatever its clocks claim', () => {
  const a = new Tab(0);
  link(a);
  time.runFor(1_000);
  const vector = Object.fromEntries(Array.from({ length: 200 }, (_, i) => [testNodeId(10 + i), 1]));
  for (const wrong of [Infinity, -Infinity, 1e300])
    report(a.node, 1, { vector, at: wrong, wallClockMs: wrong, monotonic: wrong });
  expect(seen).toHaveLength(3);
  for (const event of seen) {
    expect(v.is(eventSchema, JSON.parse(JSON.stringify(event)))).toBe(true);
    expect(Object.keys(event.vector)).toEqual([a.node]);
    expect(event.at).toBeLessThanOrEqual(time.now());
  }
});

test('of machines whose clocks differ no message seems to arrive before it was sent', () => {
  const a = Object.assign(new Tab(0), { aheadMs: 250_000, latencyMs: 1 });
  const b = Object.assign(new Tab(1), { aheadMs: -90_000, latencyMs: 6 });
  link(a, b);
  for (let message = 1; message <= 50; message++) {
    a.sends(b.node);
    time.runFor(3);
    b.receives(a.node, message);
    time.runFor(40);
  }
  settle();
  // It took 3 ms, and b's fastest batch is 5 ms slower than a's.
  const flights = watching.traceIndex.flightsDuring(-Infinity, Infinity);
  expect(flights).toHaveLength(50);
  for (const { sentAt, arrivesAt } of flights) expect(arrivesAt! - sentAt).toBeCloseTo(8, 1);
});

test('it is known that word is missing of what had happened before something that was told', () => {
  const [a, b] = [new Tab(0), new Tab(1)];
  a.latencyMs = 2_000;
  link(a, b);
  a.did({ type: 'annotation', protocol: 'p', kind: 'undone', detail: {} });
  a.sends(b.node);
  b.receives(a.node, 1);
  settle();
  const due = watching.causalFrontier();
  const heard = () => watching.hasReceived(due, [a.node, b.node]);
  expect([heard(), watching.hasReceived(due, [b.node])]).toEqual([false, true]);
  time.runFor(a.latencyMs);
  expect(heard()).toBe(true);
});
