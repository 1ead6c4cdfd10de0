import { describe, expect, test } from 'vitest';
import { CHECK_EVERY_MS, Sleepers } from '#src/lesson/observer/sleepers.ts';
import { Heartbeats } from '#client/session/student/reporting/heartbeat.ts';
import { availabilityOf } from '#client/session/teacher/lesson/class-presence.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const id = testNodeId(1);

/** One phone that sends heartbeats, and the page that hears them. */
function watchedPhone() {
  const time = new VirtualTime();
  const phone = { id, incarnation: 1, isLinked: true, isHidden: false, isRunning: true, onChange: () => {} };
  const timers = { now: time.now, after: time.after.bind(time), start() {}, stop() {} };
  const sleepers = new Sleepers({ timers, nodes: () => [phone], onChange() {} });
  const onVisibilityChange = (listener: () => void) => {
    phone.onChange = listener;
    return () => {};
  };
  new Heartbeats({ timers, mayBeSuspended: () => phone.isHidden, onVisibilityChange }, ({ isHidden }) => {
    if (phone.isRunning) sleepers.onMessage(id, phone.incarnation, isHidden);
  }).start();
  sleepers.start();
  time.runFor(20_000);
  const hide = (isHidden: boolean) => {
    phone.isHidden = isHidden;
    phone.onChange();
  };
  return { time, phone, sleepers, hide, depth: () => sleepers.depthOf(id) };
}

test('a phone that says it’s hidden is asleep at once, also without a link, until it says otherwise', () => {
  const { time, phone, sleepers, hide, depth } = watchedPhone();
  expect(depth()).toBeNull();
  hide(true);
  expect(depth()).toBe('hidden');
  time.runFor(10_000);
  expect(depth()).toBe('hidden');
  Object.assign(phone, { isRunning: false, isLinked: false });
  sleepers.onDisconnected(id);
  time.runFor(80_000);
  expect(depth()).toBe('suspended');
  Object.assign(phone, { isRunning: true, isLinked: true });
  hide(false);
  expect([depth(), sleepers.endedSleeps]).toEqual([null, [{ id, lengthMs: 90_000, wasAnnounced: true }]]);
});

test('a page that falls silent is asleep within five seconds', () => {
  const { time, phone, depth } = watchedPhone();
  phone.isRunning = false;
  time.runFor(2_000);
  expect(depth()).toBeNull();
  time.runFor(3_000);
  expect(depth()).toBe('suspended');
});

describe('silence isn’t taken for sleep', () => {
  type Watched = ReturnType<typeof watchedPhone>;
  test.each<[string, (watched: Watched) => unknown]>([
    ['if the server has lost the page', ({ sleepers }) => sleepers.onDisconnected(id)],
    ['without a link', ({ phone }) => (phone.isLinked = false)],
    ['once the page has been reloaded', ({ phone }) => (phone.incarnation = 2)],
  ])('%s', (_when, happen) => {
    const watched = watchedPhone();
    watched.phone.isRunning = false;
    watched.time.runFor(10_000);
    happen(watched);
    watched.time.runFor(CHECK_EVERY_MS);
    expect(watched.depth()).toBeNull();
  });
});

test('a page that was held up itself doesn’t find the others asleep', () => {
  const clock = { now: 0, check: () => {} };
  const after = (_ms: number, callback: () => void) => {
    clock.check = callback;
    return () => {};
  };
  const nodes = () => [{ id, incarnation: 1, isLinked: true }];
  const sleepers = new Sleepers({ timers: { now: () => clock.now, after }, nodes, onChange() {} });
  sleepers.start();
  sleepers.onMessage(id, 1, false);
  clock.now += 60_000;
  clock.check();
  expect(sleepers.depthOf(id)).toBeNull();
});

test.each([
  [{ state: 'joined', present: true, watched: true }, true, 'ready'],
  [{ state: 'crashed', present: true, watched: true }, true, 'stopped'],
  [{ state: null, present: true, watched: false }, true, 'arriving'],
  [{ state: 'joined', present: false, watched: true }, true, 'arriving'],
  [{ state: 'joined', present: false, watched: true }, false, 'ready'],
  [{ state: null, present: false, watched: false }, true, 'gone'],
  [{ state: null, present: true, watched: false }, false, 'gone'],
] as const)('the lead takes %j, with a server: %s, for %s', (node, isServerConnected, availability) => {
  expect(availabilityOf(node, null, isServerConnected)).toBe(availability);
});
