import type {
  ImposedFaultsView,
  StudentActions,
  StudentSnapshot,
} from '#client/session/student/snapshot/student-snapshot.ts';
import type { OtherClockView } from '#client/session/student/snapshot/other-clocks.ts';
import type { PeerView } from '#client/session/student/snapshot/peer-view.ts';
import { NAME_TAKEN_TEXT } from '#src/node/wire/refusal-texts.ts';
import { REFUSALS, type RefusalCode } from '#src/node/wire/refusals.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { ANIMALS, faceOf, idOf, LONG_NAME, ROOM } from './names.ts';

const NOON = Date.UTC(2026, 2, 2, 10, 42, 7, 310);

const closed = { link: 'closed', path: null, rttMs: null } as const;
const dead: Partial<PeerView> = { ...closed, verdict: 'dead', silentMs: 9_400 };
const cut: Partial<PeerView> = { ...dead, link: 'cut', cutBy: 'teacher', connectionStage: 'waiting' };

function peer(index: number, change: Partial<PeerView> = {}): PeerView {
  return {
    id: idOf(index),
    name: ANIMALS[index] ?? `Node ${index}`,
    face: faceOf(index),
    cutBy: null,
    link: 'open',
    connectionStage: 'joined',
    path: 'host',
    rttMs: 4 + ((index * 7) % 23),
    verdict: 'alive',
    state: change.verdict ?? 'alive',
    reason: 'heard 0.2 s ago',
    suspectedBy: [],
    silentMs: 210,
    plugged: true,
    linkProblem: null,
    ...change,
  };
}

/** Sorted by name. `change` applies to the places that `isMeant` accepts. */
const peers = (count: number, change: Partial<PeerView> = {}, isMeant: (place: number) => boolean = () => true) =>
  Array.from({ length: count }, (_, i) => peer(i + 1))
    .sort((a, b) => a.name.localeCompare(b.name))
    .map((one, place) => (isMeant(place) ? { ...one, ...change } : one));

/** One clock of each kind, repeated. */
function clocksOf(others: readonly PeerView[]): OtherClockView[] {
  const kinds: Omit<OtherClockView, 'id' | 'name'>[] = [
    { offset: { ms: 0.4, errorMs: 1.2 }, drift: { ppm: 1.1, errorPpm: 6.4 }, isDriftWithinBounds: true },
    { offset: { ms: 1_843, errorMs: 3.1 }, drift: { ppm: 14.2, errorPpm: 2.9 }, isDriftWithinBounds: true },
    { offset: { ms: -52.6, errorMs: 14 }, drift: null, isDriftWithinBounds: true },
    { offset: { ms: -9, errorMs: 2 }, drift: { ppm: -412, errorPpm: 3 }, isDriftWithinBounds: false },
    { offset: null, drift: null, isDriftWithinBounds: true },
  ];
  return others
    .filter(({ link }) => link === 'open')
    .map(({ id, name }, i) => ({ id, name, ...kinds[i % kinds.length]! }));
}

const NO_ORDERS: ImposedFaultsView = {
  unplugged: false,
  unpluggedBy: null,
  stoppedByTeacher: false,
  clockAheadMs: 0,
  driftPpm: 0,
  slowMs: 0,
  sendOmission: 0,
  receiveOmission: 0,
};

const self = (
  state: StudentSnapshot['self']['state'],
  change: Partial<StudentSnapshot['self']> = {},
): StudentSnapshot['self'] => ({
  id: idOf(0),
  name: 'Heron',
  state,
  plugged: state !== 'unplugged',
  pausedForMs: state === 'paused' ? 2_600 : null,
  ...change,
});

function snapshot(change: Partial<StudentSnapshot> = {}): StudentSnapshot {
  const others = change.peers ?? peers(5);
  return {
    phase: { status: 'inside' },
    server: 'connected',
    room: ROOM,
    self: self('joined'),
    imposedFaults: NO_ORDERS,
    live: null,
    exercise: null,
    hidden: NOTHING_HIDDEN,
    peers: others,
    isPartial: false,
    activity: null,
    clocks: { isIdle: false, wallClockMs: NOON },
    mayUnplug: false,
    otherClocks: clocksOf(others),
    relayPlace: 'server',
    diskProblem: null,
    ...change,
  };
}

const refused = (code: RefusalCode, status: 'refused' | 'out' = 'refused') =>
  [code, snapshot({ phase: { status, code, message: REFUSALS[code] }, peers: [] })] as const;

const CRASHED = snapshot({
  self: self('crashed'),
  peers: peers(5, { ...closed, silentMs: null }),
  clocks: { isIdle: false, wallClockMs: NOON },
});

/** Faults that the teacher has applied to a node that is otherwise as in `joined`. */
const under = (orders: Partial<ImposedFaultsView>, change: Partial<StudentSnapshot> = {}) =>
  snapshot({ imposedFaults: { ...NO_ORDERS, ...orders }, ...change });

const connecting = { ...closed, link: 'connecting' } as const;
const ladder: PeerView[] = [
  peer(1, { ...connecting, connectionStage: 'waiting' }),
  peer(2, { ...connecting, connectionStage: 'offered' }),
  peer(3, {
    ...connecting,
    connectionStage: 'candidates',
    linkProblem: 'No address of Otter could be reached. The Wi-Fi may keep devices apart. I try again in 4 s.',
  }),
  peer(4, { name: LONG_NAME, verdict: 'suspect', silentMs: 3_400 }),
  peer(5, { path: 'srflx', rttMs: 41 }),
  peer(6, { path: 'server', rttMs: 128 }),
  peer(7, { ...closed, plugged: false }),
  peer(8, { verdict: 'dead', silentMs: 61_000 }),
];

/** A large room: it's linked to a few nodes, which tell it about the others. */
const far = peers(29, { ...closed, connectionStage: 'waiting' }, (place) => place % 4 !== 1).map((one, place) =>
  place === 6
    ? {
        ...one,
        verdict: 'dead' as const,
        state: 'dead' as const,
        reason: 'Otter and Lynx held it for dead',
      }
    : one,
);

const suspect: Partial<PeerView> = {
  verdict: 'suspect',
  state: 'suspect',
  silentMs: 1_180,
  suspectedBy: ['Heron', 'Lynx'],
  reason: 'asked 1.2 s ago, and neither this node nor others that it asked had an answer',
};
const gone: Partial<PeerView> = {
  ...dead,
  state: 'dead',
  reason: 'the server saw its connection break, and it is silent',
};

export const STUDENTS: ReadonlyMap<string, StudentSnapshot> = new Map([
  ['joined', snapshot()],
  ['alone', snapshot({ peers: [] })],
  ['joining', snapshot({ self: self('joining'), peers: ladder.slice(0, 3) })],
  ['unplugged', snapshot({ self: self('unplugged'), peers: peers(5, dead) })],
  ['paused', snapshot({ self: self('paused') })],
  ['crashed', CRASHED],
  ['crashed-without-disk', { ...CRASHED, diskProblem: 'refused' }],
  ['without-disk', snapshot({ diskProblem: 'full' })],
  ['cut-one', under({}, { peers: peers(5, cut, (place) => place === 1) })],
  ['cut-three', under({}, { peers: peers(5, cut, (place) => place < 3) })],
  ['cut-off', under({}, { self: self('isolated'), peers: peers(5, cut) })],
  [
    'cut-by-students',
    snapshot({
      mayUnplug: true,
      peers: peers(5, cut, (place) => place < 2).map((one, place) =>
        place < 2 ? { ...one, cutBy: place === 0 ? 'self' : 'peer' } : one,
      ),
    }),
  ],
  [
    'pulled-by-classmate',
    under(
      { unplugged: true, unpluggedBy: LONG_NAME },
      { mayUnplug: true, self: self('unplugged'), peers: peers(5, dead) },
    ),
  ],
  ['pulled-by-teacher', under({ unplugged: true }, { self: self('unplugged'), peers: peers(5, dead) })],
  ['clock-ahead', under({ clockAheadMs: 5_000 })],
  ['paused-by-teacher', under({ stoppedByTeacher: true }, { self: self('paused') })],
  ['crashed-by-teacher', { ...CRASHED, imposedFaults: { ...NO_ORDERS, stoppedByTeacher: true, clockAheadMs: -9e4 } }],
  [
    'burdened',
    under(
      {
        clockAheadMs: 5_000,
        driftPpm: -20_000,
        slowMs: 250,
        sendOmission: 0.3,
        receiveOmission: 0.15,
      },
      { peers: peers(11, cut, (place) => place % 2 === 0) },
    ),
  ],
  ['isolated', snapshot({ self: self('isolated'), peers: peers(5, dead) })],
  ['ladder', snapshot({ peers: ladder })],
  ['suspect-peer', snapshot({ peers: peers(5, suspect, (place) => place === 2) })],
  ['dead-peer', snapshot({ peers: peers(5, gone, (place) => place === 2) })],
  ['partial', snapshot({ room: { ...ROOM, capacity: 40 }, isPartial: true, peers: far })],
  ['god-view', snapshot({ room: { ...ROOM, godView: true } })],
  ['server-gone', snapshot({ server: 'gone' })],
  ['many', snapshot({ peers: peers(23), self: self('joined', { name: LONG_NAME }) })],
  ['sixty', snapshot({ peers: peers(59) })],
  ['connecting-links', snapshot({ peers: ladder })],
  ['no-webrtc', snapshot({ phase: { status: 'no-webrtc' }, peers: [] })],
  ['entering', snapshot({ phase: { status: 'entering' }, server: 'connecting', peers: [] })],
  ['entering-no-server', snapshot({ phase: { status: 'entering' }, server: 'gone', peers: [], room: null })],
  ...(['unknown-room', 'room-full', 'room-locked', 'too-fast', 'bad-message'] as const).map((code) => refused(code)),
  ...(['removed', 'superseded', 'room-ended'] as const).map((code) => refused(code, 'out')),
]);

declare global {
  /** The names of the actions that the page has called, in order. */
  var galleryActions: string[];
}
globalThis.galleryActions = [];
const note = (name: string) => (): void => void globalThis.galleryActions.push(name);

export const studentActions: StudentActions = {
  rename: () => NAME_TAKEN_TEXT,
  unplug: note('unplug'),
  plug: note('plug'),
  setCut: () => null,
  unplugClassmate: () => Promise.resolve(REFUSALS['too-soon']),
  moveThing: note('moveThing'),
  restart: note('restart'),
  retry: note('retry'),
  answer: note('answer'),
  decide: note('decide'),
  fetchRecorded: () => Promise.resolve(),
  startAnew: note('startAnew'),
};
