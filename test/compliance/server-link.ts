import type { StudentRoomState } from '#src/room/room-state.ts';
import type { SignalingClient, SignalingListener } from '#client/platform/signaling/signaling-client.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { Identity } from '../support/entering.ts';

/** What a tab needs of its socket. The real server has to pass it, and so does the virtual class's stand-in. */
export interface ServerLinkCase {
  readonly title: string;
  run(harness: ServerLinkHarness): Promise<void>;
}

export interface ServerLinkHarness {
  readonly code: RoomCode;
  readonly key: string;
  newIdentity(): Identity;
  /** A client in a tab of its own. It hasn't been started. */
  newClient(listener: SignalingListener): SignalingClient;
  stopServer(): Promise<void>;
  startServer(): Promise<void>;
  /** Lets time pass until the condition holds. */
  until(what: string, condition: () => boolean): Promise<unknown>;
  /** Lets time pass until the promise has settled. */
  settle<Value>(promise: Promise<Value>): Promise<Value>;
}

function same(actual: unknown, expected: unknown): void {
  const [is, should] = [actual, expected].map((value) => JSON.stringify(value));
  if (is !== should) throw new Error(`${is}, not ${should}`);
}

/** A tab that has entered the room, and notes what it hears. */
async function tabIn(harness: ServerLinkHarness, role: 'node' | 'observer') {
  const heard: string[] = [];
  const roomStates: StudentRoomState[] = [];
  const ignore = () => {};
  const { id, keys } = harness.newIdentity();
  const client = harness.newClient({
    connected: () => heard.push('connected'),
    disconnected: () => heard.push('disconnected'),
    member: (member) => heard.push(`${member.id} is ${member.present ? 'present' : 'away'}`),
    receiveRoomState: (roomState) => {
      roomStates.push(roomState);
      heard.push(`version ${roomState.version}`);
    },
    act: async (order) => ({ ok: false, message: order.do === 'crash' ? 'This node is paused.' : '' }),
    out: ({ code }) => heard.push(code),
    gone: ignore,
    removed: ignore,
    expired: ignore,
    room: ignore,
    refused: ignore,
    signal: ignore,
  });
  const hears = async (what: string): Promise<void> => {
    await harness.until(what, () => heard.includes(what));
    heard.splice(0, heard.indexOf(what) + 1);
  };
  const enter = async (): Promise<void> => {
    await hears('connected');
    const request = { room: harness.code, id, incarnation: 1, name: id, role, plugged: true, takesOver: true };
    const answer = await harness.settle(
      client.enter({ ...request, ...(role === 'observer' && { key: harness.key }) }, keys),
    );
    same(answer.ok || answer.refusal, true);
  };
  client.start();
  await enter();
  return { id, client, heard, hears, enter, roomState: () => roomStates.at(-1) };
}

export const serverLinkCompliance: readonly ServerLinkCase[] = [
  {
    title: 'requests are carried out in their order, and each gets an answer',
    async run(harness) {
      const [teacher, node] = [await tabIn(harness, 'observer'), await tabIn(harness, 'node')];
      const changes = [1, 2, 3].map((slowMs) =>
        teacher.client.request('network', { do: 'node', condition: { id: node.id, slowMs } }),
      );
      const answers = await harness.settle(Promise.all(changes));
      same([answers.every(({ ok }) => ok), teacher.roomState()?.conditions[0]?.slowMs], [true, 3]);
      await node.hears(`version ${teacher.roomState()?.version}`);
    },
  },
  {
    title: 'a tab’s reply to the server’s question gets back to whoever has caused it',
    async run(harness) {
      const [teacher, node] = [await tabIn(harness, 'observer'), await tabIn(harness, 'node')];
      const answer = await harness.settle(teacher.client.request('act', { do: 'crash', id: node.id }));
      same(!answer.ok && answer.refusal.message.includes('This node is paused.'), true);
    },
  },
  {
    title: 'the others hear when a tab’s socket closes',
    async run(harness) {
      const [teacher, node] = [await tabIn(harness, 'observer'), await tabIn(harness, 'node')];
      node.client.stop();
      await teacher.hears(`${node.id} is away`);
    },
  },
  {
    title: 'a tab that is sent out hears why before its socket closes',
    async run(harness) {
      const [teacher, node] = [await tabIn(harness, 'observer'), await tabIn(harness, 'node')];
      await harness.settle(teacher.client.request('remove', { ids: [node.id] }));
      await node.hears('removed');
      same(node.client.connected, false);
    },
  },
  {
    title: 'a tab hears that the server has gone, connects by itself when it’s back, and finds the room as it was',
    async run(harness) {
      const teacher = await tabIn(harness, 'observer');
      await harness.settle(teacher.client.request('network', { do: 'choose', choices: { activeView: 7 } }));
      await harness.stopServer();
      await teacher.hears('disconnected');
      same(teacher.client.connected, false);
      await harness.startServer();
      await teacher.enter();
      const answer = await harness.settle(teacher.client.request('network', { do: 'heal' }));
      same(answer.ok && teacher.roomState()?.choices.activeView, 7);
    },
  },
];
