import { describe, expect, test, vi } from 'vitest';
import { InPageNetwork } from '#client/platform/in-page/in-page-network.ts';
import { MAX_FORMER_NAMES, Mesh, type MeshOptions } from '#client/platform/webrtc/mesh.ts';
import { LinkRules } from '#src/node/network/link-rule.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { RoomMember, ForwardSignalRequest, Signal } from '#src/node/wire/signaling-messages.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { NO_WEBRTC } from '../../../../support/meshes.ts';

/** Longer than any node waits for a call. */
const LONG_MS = 10_000;

function member(index: number, change: Partial<RoomMember> = {}): RoomMember {
  const id = testNodeId(index);
  return { id, name: id, role: 'node', incarnation: 1, plugged: true, present: true, ...change };
}

const ticketOf = (id: NodeId) => id.padEnd(128, 'A');

/** While it's full, the browser makes no more connections. */
const browser = { isFull: false };

/** Tabs in one room. The server between them can be away, or hold signals back. */
class Room {
  readonly time = new VirtualTime();
  readonly server = { connected: true };
  readonly network = new InPageNetwork(() => Promise.resolve()).withFallback(NO_WEBRTC);
  readonly meshes: Mesh[] = [];
  /** What each node has been notified of. */
  readonly heard: string[][] = [];
  /** The types of all signals that tabs gave to the server. */
  readonly signals: string[] = [];
  /** Signals that it holds back; null while it passes all of them on. */
  held: (() => void)[] | null = null;

  constructor(nodes: number, observers = 0, willChoose: MeshOptions['willChoose'] = () => false) {
    const members = Array.from({ length: nodes + observers }, (_, index) =>
      member(index, { role: index < nodes ? 'node' : 'observer' }),
    );
    for (const self of members) this.#enter(self, willChoose);
    for (const mesh of this.meshes) mesh.setRoster(members);
  }

  links(): number[][] {
    return this.meshes.map((mesh) => mesh.neighbours().map((id) => this.#indexOf(id)));
  }

  /** This node wants exactly these neighbours. */
  choose(index: number, others: readonly number[]): void {
    this.meshes[index]!.choose(new Set(others.map((other) => this.meshes[other]!.self)));
  }

  obey(rules: LinkRules): void {
    for (const mesh of this.meshes) mesh.applyRules(rules);
  }

  async runFor(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 10) {
      this.time.runFor(10);
      // Connections deliver and meshes decide in microtasks.
      for (let turn = 0; turn < 20; turn++) await Promise.resolve();
    }
  }

  #indexOf(id: string): number {
    return this.meshes.findIndex((mesh) => mesh.self === id);
  }

  #enter(self: RoomMember, willChoose: MeshOptions['willChoose'] & {}): void {
    const { server, time, network } = this;
    network.attach(self.id);
    const post = {
      get connected() {
        return server.connected;
      },
      signal: ({ to, nonce, signal }: ForwardSignalRequest) => {
        this.signals.push(signal.type);
        const target = this.meshes[this.#indexOf(to)];
        const pass = () => target?.receiveSignal('server', self.id, nonce, signal);
        if (this.held) this.held.push(pass);
        else queueMicrotask(pass);
      },
    };
    const heard: string[] = [];
    const mesh = new Mesh({
      self,
      room: TEST_ROOM,
      timers: time,
      network: { ...network, connectTo: (peer) => (browser.isFull ? NO_WEBRTC : network).connectTo(peer) },
      signaling: post,
      changed() {},
      willChoose,
      signer: simulatedSigner(self.id),
      hasTicket: ({ id, ticket }) => ticket === ticketOf(id),
      teacherMessage: (what) => heard.push(`taught ${String(what)}`),
    });
    mesh.start({
      receive() {},
      up: (id) => heard.push(`up ${this.#indexOf(id)}`),
      down: (id, reason) => heard.push(`down ${this.#indexOf(id)} ${reason}`),
    });
    this.meshes.push(mesh);
    this.heard.push(heard);
  }
}

/** A rule that cuts one direction, or both. */
function cut(from: number, to: number, both = true): LinkRules {
  const [a, b] = [testNodeId(from), testNodeId(to)];
  const rules = [{ from: a, to: b, cut: true }, ...(both ? [{ from: b, to: a, cut: true }] : [])];
  return new LinkRules({ version: 1, rules });
}

const HEALED = new LinkRules({ version: 2, rules: [] });

test('LINKS-12 only whom the server calls a teacher is obeyed, whatever others say of themselves', async () => {
  const room = new Room(2);
  await room.runFor(200);
  const [node, other] = room.meshes as [Mesh, Mesh];
  const say = async (what: string) => {
    other.link(node.self)!.sendManagement({ type: 'teach', body: what });
    await room.runFor(50);
    return room.heard[0]!.includes(`taught ${what}`);
  };
  other.setSelf(member(1, { teaches: true }));
  await room.runFor(50);
  expect(await say('one')).toBe(false);
  node.updateMember(member(1, { teaches: true }));
  expect(await say('two')).toBe(true);
});

test('calls to a hundred who never answer don’t keep a tab waiting that asks for one', async () => {
  const room = new Room(2);
  room.obey(cut(0, 1));
  for (let i = 2; i < 102; i++) {
    room.network.attach(testNodeId(i));
    for (const mesh of room.meshes) mesh.updateMember(member(i));
  }
  room.obey(HEALED);
  await room.runFor(60_000);
  expect(room.links()).toEqual([[1], [0]]);
});

test('with a third of the class asleep, two who are awake are linked within three seconds', async () => {
  const room = new Room(2);
  const caller = room.meshes.find((mesh) => mesh.link(mesh.members()[0]!.id)!.isCaller)!;
  const others = Array.from({ length: 26 }, (_, index) => member(index + 2));
  room.choose(0, []);
  room.choose(1, []);
  for (const other of others) {
    room.network.attach(other.id);
    caller.updateMember(other);
  }
  const sleepers = others.slice(0, 9).map(({ id }) => id);
  caller.choose(new Set(sleepers));
  await room.runFor(200);
  expect(room.links()).toEqual([[], []]);

  const team = new Set([...sleepers, testNodeId(0), testNodeId(1)]);
  for (const mesh of room.meshes) mesh.choose(team);
  await room.runFor(3_000);
  expect(room.links()).toEqual([[1], [0]]);
});

describe('LINKS-14 a call that a neighbour passes on', () => {
  /** Two tabs and a third that's linked to both. The second would call the first. */
  const withRelay = async () => {
    const room = new Room(3);
    await room.runFor(200);
    const [mesh, relay] = room.meshes as [Mesh, Mesh, Mesh];
    const from = room.meshes.find((other) => other !== relay && other !== mesh)!.self;
    const pass = (by: NodeId, signed: NodeId, nonce: string, signal: Signal) => {
      const text = [TEST_ROOM, from, mesh.self, nonce, signal.type, 'sdp' in signal ? signal.sdp : ''].join(' ');
      const proof = simulatedSigner(signed).sign(text);
      mesh.onManagement(mesh.link(by)!, { type: 'introduced', from, nonce, signal, proof });
    };
    return { room, mesh, relay: relay.self, from, pass };
  };

  test('counts only if its caller has signed it', async () => {
    const { mesh, relay, from, pass } = await withRelay();
    pass(relay, relay, 'zzz', { type: 'never-mind' });
    expect([mesh.counters.forgedSignals, mesh.counters.staleSignals]).toEqual([1, 0]);
    pass(relay, from, 'zzz', { type: 'offer', sdp: 'call 1' });
    expect(mesh.counters.forgedSignals).toBe(1);
  });

  test('can’t be repeated later', async () => {
    const { room, mesh, relay, from, pass } = await withRelay();
    const signal = mesh.link(from)!.isCaller
      ? ({ type: 'knock' } as const)
      : ({ type: 'offer', sdp: 'call 1' } as const);
    pass(relay, from, 'zzz', signal);
    await room.runFor(LONG_MS);
    expect(room.links()[0]).toEqual([1, 2]);
    const heard = room.heard[0]!.length;
    const { staleSignals } = mesh.counters;
    pass(relay, from, 'zzz', signal);
    await room.runFor(LONG_MS);
    expect(room.heard[0]).toHaveLength(heard);
    expect(mesh.counters.staleSignals).toBe(staleSignals + 1);
  });
});

test('a tab that keeps calling is heard ten times in ten seconds', async () => {
  const room = new Room(2);
  await room.runFor(200);
  const [mesh, other] = room.meshes as [Mesh, Mesh];
  const signal = mesh.link(other.self)!.isCaller
    ? ({ type: 'knock' } as const)
    : ({ type: 'offer', sdp: 'call 1' } as const);
  for (let n = 100; n < 200; n++) mesh.receiveSignal('server', other.self, `z${n}`, signal);
  expect(mesh.counters.staleSignals).toBeGreaterThanOrEqual(90);
});

test('a browser that makes no more connections is asked again until it does', async () => {
  browser.isFull = true;
  const room = new Room(3);
  await room.runFor(LONG_MS);
  expect(room.links()).toEqual([[], [], []]);
  browser.isFull = false;
  await room.runFor(LONG_MS);
  expect(room.links().join(' ')).toBe('1,2 0,2 0,1');
});

describe('links that nodes choose', () => {
  test.each([
    ['the one that calls', 0],
    ['the one that waits for calls', 1],
  ])('LINKS-2 one end is enough: %s wants it', async (_which, one) => {
    const room = new Room(3);
    for (const index of [0, 1, 2]) room.choose(index, []);
    await room.runFor(LONG_MS);
    room.choose(one, [1 - one]);
    await room.runFor(200);
    expect(room.links()).toEqual([[1], [0], []]);
  });

  test('LINKS-5 it stays while either end wants it, then closes, which nodes hear later', async () => {
    const room = new Room(2);
    for (const index of [0, 1]) room.choose(index, [0, 1]);
    await room.runFor(200);
    room.choose(0, []);
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[1], [0]]);
    room.choose(1, []);
    expect(room.heard).toEqual([['up 1'], ['up 0']]);
    await room.runFor(200);
    expect(room.heard.map((each) => each.at(-1))).toEqual(['down 1 unwanted', 'down 0 unwanted']);
    // Nothing has failed, and nobody calls again.
    expect(room.meshes[0]!.counters.lost).toEqual({});
    const before = room.signals.length;
    await room.runFor(LONG_MS);
    expect(room.signals.length).toBe(before);
  });

  test('a link that breaks is made again by whoever wants it, and by nobody else', async () => {
    const room = new Room(2);
    room.choose(0, []);
    room.choose(1, [0]);
    await room.runFor(200);
    room.meshes[0]!.link(testNodeId(1))!.renew();
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[1], [0]]);
    const before = room.signals.length;
    room.meshes[1]!.crash();
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[], []]);
    expect(room.signals.length).toBe(before);
  });

  test('LINKS-6 observers are linked to all: whatever nodes choose, cut off, unplugged or crashed', async () => {
    const room = new Room(4, 1);
    const [, , unplugged, crashed, observer] = room.meshes;
    room.choose(0, []);
    room.obey(cut(1, 4));
    unplugged!.setSelf(member(2, { plugged: false }));
    crashed!.crash();
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[1], [0], [], [], []]);
    for (const index of [0, 1, 2, 3]) expect(observer!.link(testNodeId(index))).toMatchObject({ phase: 'open' });
  });

  test('LINKS-7 a cut is above what is wanted; one that cuts one way leaves the link open', async () => {
    const room = new Room(2);
    await room.runFor(200);
    const [one, other] = room.meshes;
    room.obey(cut(0, 1, false));
    await room.runFor(200);
    expect(room.links()).toEqual([[1], [0]]);
    expect([one!.isSendingCutTo(other!.self), other!.isSendingCutTo(one!.self)]).toEqual([true, false]);
    room.obey(cut(0, 1));
    await room.runFor(LONG_MS);
    expect([room.links(), one!.contacts()]).toEqual([[[], []], []]);
    // Signals from behind the cut and from strangers are ignored.
    for (const id of [other!.self, testNodeId(7)]) one!.receiveSignal('server', id, 'abc', { type: 'knock' });
    expect(one!.counters).toMatchObject({ cutSignals: 1, strangerSignals: 1 });
    room.obey(HEALED);
    await room.runFor(200);
    expect(room.links()).toEqual([[1], [0]]);
  });

  test('contacts are other nodes that are plugged in, and there as far as anybody knows', () => {
    const room = new Room(3, 1);
    const [mesh] = room.meshes;
    expect(mesh!.contacts()).toEqual([1, 2].map(testNodeId));
    mesh!.updateMember(member(1, { plugged: false }));
    mesh!.updateMember(member(2, { present: false }));
    expect(mesh!.contacts()).toEqual([]);
    room.server.connected = false;
    expect(mesh!.contacts()).toEqual([testNodeId(2)]);
  });

  test('after a crash nobody is wanted until the next incarnation says so', async () => {
    const room = new Room(2);
    room.choose(0, [1]);
    room.choose(1, []);
    await room.runFor(200);
    const [mesh] = room.meshes;
    mesh!.crash();
    mesh!.revive(member(0, { incarnation: 2 }));
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[], []]);
    mesh!.choose(new Set([testNodeId(1)]));
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[1], [0]]);
  });

  test('whose node will choose calls nobody before it has, and answers who calls', async () => {
    const room = new Room(4, 0, (classSize) => classSize === 4);
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[], [], [], []]);
    room.meshes[0]!.choose(new Set([testNodeId(1)]));
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual([[1], [0], [], []]);
  });

  test.each([
    ['called', 1, 0, false],
    ['knocked', 0, 1, false],
    ['called', 1, 0, true],
  ])(
    'who has %s and wants it no longer says so; it is made only if the other wants it',
    async (_how, one, other, isWanted) => {
      const room = new Room(2);
      for (const index of [0, 1]) room.choose(index, []);
      await room.runFor(200);
      room.held = [];
      if (isWanted) room.choose(other, [one]);
      room.choose(one, [other]);
      await room.runFor(200);
      room.choose(one, []);
      await room.runFor(200);
      const late = room.held;
      room.held = null;
      for (const pass of late) pass();
      await room.runFor(LONG_MS);
      expect(room.signals).toContain('never-mind');
      expect(room.links()).toEqual(isWanted ? [[1], [0]] : [[], []]);
      expect(room.heard.flat()).toHaveLength(isWanted ? 2 : 0);
    },
  );

  /** Two tabs that want no link. The second would call. */
  async function unlinked(): Promise<Room> {
    const room = new Room(2);
    for (const index of [0, 1]) room.choose(index, []);
    await room.runFor(200);
    return room;
  }

  test('if the caller gives up just as the other begins to want the link, nobody waits for a timeout', async () => {
    const room = await unlinked();
    room.held = [];
    room.choose(1, [0]);
    await room.runFor(50);
    room.choose(1, []);
    await room.runFor(50);
    const [offer, neverMind] = room.held;
    room.held = null;
    offer!();
    room.choose(0, [1]);
    await room.runFor(50);
    neverMind!();
    await room.runFor(200);
    expect(room.links()).toEqual([[1], [0]]);
  });

  test('a never-mind doesn’t overtake the offer that answers a knock', async () => {
    const room = await unlinked();
    room.held = [];
    room.choose(0, [1]);
    await room.runFor(50);
    const [knock] = room.held;
    room.held = null;
    // The node chooses anew while its tab is still making the offer.
    room.meshes[1]!.choose(new Set([testNodeId(9)]));
    knock!();
    await room.runFor(200);
    expect(room.links()).toEqual([[1], [0]]);
  });
});

describe('what a tab believes of the others', () => {
  test('whoever begins a new incarnation is called anew, and older news of it changes nothing', async () => {
    const room = new Room(2);
    await room.runFor(200);
    const [mesh] = room.meshes;
    mesh!.updateMember(member(1, { name: 'Otter', incarnation: 2 }));
    mesh!.updateMember(member(1, { name: 'older' }));
    expect(mesh!.nameOf(testNodeId(1))).toBe('Otter');
    await room.runFor(LONG_MS);
    expect(room.heard[0]).toEqual(['up 1', 'down 1 replaced', 'up 1']);
  });

  test.each([false, true])(
    'who is linked stays when the server has lost it, until its link has closed for long; it is back: %s',
    async (isBack) => {
      const room = new Room(2);
      await room.runFor(200);
      const [mesh, other] = room.meshes;
      mesh!.setRoster([]);
      expect(room.links()[0]).toEqual([1]);
      other!.crash();
      await room.runFor(LONG_MS);
      expect(mesh!.members()).toHaveLength(1);
      if (isBack) mesh!.updateMember(member(1));
      await room.runFor(6 * LONG_MS);
      expect(mesh!.members()).toHaveLength(isBack ? 1 : 0);
    },
  );

  test('of itself, a tab may say anything but its role, its face and, without a server, somebody else’s name', () => {
    const room = new Room(2);
    const [mesh] = room.meshes;
    const [self, other] = [testNodeId(0), testNodeId(1)];
    const link = mesh!.link(other)!;
    const says = (...members: RoomMember[]) => mesh!.onManagement(link, { type: 'roster', members });
    says(member(1, { role: 'observer', name: 'Otter', face: 'Otter', plugged: false }), member(7));
    expect(mesh!.members()).toEqual([member(1, { plugged: false, teaches: false })]);
    room.server.connected = false;
    const ticket = ticketOf(testNodeId(7));
    says(member(7, { ticket }));
    expect(mesh!.member(testNodeId(7))).toEqual(member(7, { present: false, teaches: false, ticket }));
    for (const [wanted, shown] of [
      ['Otter', 'Otter'],
      [self, `${self} 2`],
      ['Teacher', 'Student'],
    ] as const) {
      says(member(1, { name: wanted }));
      expect(mesh!.nameOf(other)).toBe(shown);
    }
  });

  test('LINKS-19 without a server, a tab can neither invent a member nor bring back one that was removed', () => {
    const room = new Room(2);
    const [mesh] = room.meshes as [Mesh];
    mesh.banMembers([testNodeId(8)]);
    room.server.connected = false;
    const withTicketOf = (owner: number) => ({ ticket: ticketOf(testNodeId(owner)) });
    for (const invented of [member(7), member(7, withTicketOf(1)), member(8, withTicketOf(8))])
      mesh.onManagement(mesh.link(testNodeId(1))!, { type: 'roster', members: [invented] });
    expect(mesh.members()).toEqual([member(1)]);
  });

  test('LINKS-19 a rumour of a high incarnation doesn’t shut out the real node', () => {
    const room = new Room(2);
    const [mesh] = room.meshes as [Mesh];
    room.server.connected = false;
    const rumour = member(7, { ticket: ticketOf(testNodeId(7)), incarnation: 9_000_000, plugged: false });
    mesh.onManagement(mesh.link(testNodeId(1))!, { type: 'roster', members: [rumour] });
    mesh.updateMember(member(7, { incarnation: 2 }));
    expect(mesh.member(testNodeId(7))).toEqual(member(7, { incarnation: 2 }));
  });

  test('a node can’t vanish from the teacher’s page by saying goodbye to it alone', async () => {
    const room = new Room(1, 1);
    await room.runFor(200);
    const [node, observer] = room.meshes as [Mesh, Mesh];
    const sayGoodbye = () => observer.onManagement(observer.link(node.self)!, { type: 'bye', reason: 'leaving' });
    sayGoodbye();
    expect(observer.members()).toHaveLength(1);
    room.server.connected = false;
    sayGoodbye();
    expect(observer.members()).toEqual([]);
  });

  test('a bye of an earlier incarnation does not end the present one; the names of those who left are known, of so many', () => {
    const [mesh] = new Room(1).meshes;
    for (let index = 1; index <= MAX_FORMER_NAMES + 1; index++) {
      mesh!.updateMember(member(index, { name: `N${index}`, incarnation: 2 }));
      const link = mesh!.link(testNodeId(index))!;
      for (link.incarnation = 1; link.incarnation <= 2; link.incarnation++) {
        expect(mesh!.members()).toHaveLength(1);
        mesh!.onManagement(link, { type: 'bye', reason: 'leaving' });
      }
    }
    expect(mesh!.members()).toEqual([]);
    expect([1, 2].map((index) => mesh!.nameOf(testNodeId(index)))).toEqual([undefined, 'N2']);
  });
});

describe.each([
  [0, 1],
  [1, 0],
])('a link that the student of node %i cuts to node %i', (one, other) => {
  const WHOLE = [
    [1, 2],
    [0, 2],
    [0, 1],
  ];
  const CUT = [[2], [2], [0, 1]];

  async function withCut({ hasServer = true } = {}) {
    const room = new Room(3);
    await room.runFor(200);
    room.server.connected = hasServer;
    const [cutter, peer] = [room.meshes[one]!, room.meshes[other]!];
    cutter.setCut(peer.self, true);
    await room.runFor(200);
    return { room, cutter, peer, cutBy: () => [cutter.cutBy(peer.self), peer.cutBy(cutter.self)] };
  }

  test.each([true, false])('closes at both ends, and opens soon after mending (server: %s)', async (hasServer) => {
    const { room, cutter, peer, cutBy } = await withCut({ hasServer });
    const signals = room.signals.length;
    await room.runFor(LONG_MS);
    expect([room.links(), cutBy(), room.signals.length]).toEqual([CUT, ['self', 'peer'], signals]);
    expect(room.heard[other]!.at(-1)).toBe(`down ${one} cut`);
    cutter.setCut(peer.self, false);
    await room.runFor(500);
    expect([room.links(), cutBy()]).toEqual([WHOLE, [null, null]]);
  });

  test.each([true, false])('stays cut if the other end forgets it, and calls (server: %s)', async (hasServer) => {
    const { room, peer, cutBy } = await withCut({ hasServer });
    peer.mendAll();
    expect(cutBy()).toEqual(['self', null]);
    await room.runFor(LONG_MS);
    expect([room.links(), cutBy()]).toEqual([CUT, ['self', 'peer']]);
  });

  test('stays cut until both ends have mended it, if both have cut it', async () => {
    const { room, cutter, peer, cutBy } = await withCut();
    peer.setCut(cutter.self, true);
    cutter.setCut(peer.self, false);
    await room.runFor(LONG_MS);
    expect([room.links(), cutBy()]).toEqual([CUT, ['peer', 'self']]);
    peer.setCut(cutter.self, false);
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual(WHOLE);
  });

  test('opens if it was mended while the other end was unplugged', async () => {
    const { room, cutter, peer } = await withCut();
    peer.setSelf(member(other, { plugged: false }));
    cutter.updateMember(member(other, { plugged: false }));
    cutter.setCut(peer.self, false);
    await room.runFor(LONG_MS);
    peer.setSelf(member(other));
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual(WHOLE);
  });

  test('opens again in a large class, where only the other end needs it', async () => {
    const { room, cutter, peer } = await withCut();
    room.choose(one, [2]);
    room.choose(other, [one, 2]);
    await room.runFor(LONG_MS);
    cutter.setCut(peer.self, false);
    await room.runFor(LONG_MS);
    expect(room.links()).toEqual(WHOLE);
  });

  test('a flood of calls gets ten replies, so the server doesn’t punish the wrong tab', async () => {
    const { room, cutter, peer } = await withCut();
    for (let i = 0; i < 500; i++) cutter.receiveSignal('server', peer.self, `zz${i}`, { type: 'knock' });
    const replies = room.signals.filter((type) => type === 'cut').length;
    expect(replies).toBeGreaterThan(0);
    expect(replies).toBeLessThanOrEqual(10);
  });
});

describe('a probe', () => {
  test('leaves a link in doubt until the other end has answered', async () => {
    const room = new Room(2);
    await room.runFor(200);
    const link = room.meshes[0]!.link(testNodeId(1))!;
    link.probe();
    expect(link.isInDoubt).toBe(true);
    await room.runFor(50);
    expect([link.isInDoubt, room.heard[0]]).toEqual([false, ['up 1']]);
  });

  test('that is repeated without end gets few answers', async () => {
    const room = new Room(2);
    await room.runFor(200);
    const answers = vi.spyOn(room.meshes[1]!.link(testNodeId(0))!, 'sendManagement');
    for (let i = 0; i < 500; i++) room.meshes[0]!.link(testNodeId(1))!.probe();
    await room.runFor(50);
    expect(answers.mock.calls).toEqual([[{ type: 'pong' }]]);
  });
});

test.each([0, 1])('end %i replaces a link at once, although calls to sleepers are under way', async (end) => {
  const room = new Room(2);
  await room.runFor(200);
  for (let i = 2; i < 42; i++) {
    room.network.attach(testNodeId(i));
    for (const mesh of room.meshes) mesh.updateMember(member(i));
  }
  room.meshes[end]!.link(testNodeId(1 - end))!.replace(true);
  await room.runFor(200);
  expect(room.heard[end]).toEqual([`up ${1 - end}`, `down ${1 - end} replaced`, `up ${1 - end}`]);
});

test('an unchanged report is sent once on each connection, because the other end may have lost it', async () => {
  const room = new Room(2);
  await room.runFor(LONG_MS);
  const link = room.meshes[0]!.link(testNodeId(1))!;
  const sent = vi.spyOn(link, 'sendManagement');
  const reportTwice = () => {
    sent.mockClear();
    for (const _time of ['first', 'second']) link.sendIfChanged({ type: 'roster', members: [] });
    return sent.mock.calls.length;
  };
  expect(reportTwice()).toBe(1);
  for (const rules of [cut(0, 1), HEALED]) {
    room.obey(rules);
    await room.runFor(LONG_MS);
  }
  expect(reportTwice()).toBe(1);
});
