import { expect, test } from 'vitest';
import type { RoomState } from '#src/room/room-state.ts';
import {
  MAX_PULLS_PER_VICTIM,
  PULLER_COOLDOWN_MS,
  PULL_WINDOW_MS,
  VICTIM_COOLDOWN_MS,
} from '#src/room/plugs/pull-rules.ts';
import { LAB_IS_OPEN_TEXT, MAX_PULLED_AT_ONCE, PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import { makeFolder, openRoom, serve, settled, tab, type Tab, verdict } from '../../support/server/signaling.ts';

/** Students pull each other's plugs. Each tab here is a bare socket, which no page holds back. */

async function classOf(size: number, { isAllowed = true } = {}) {
  let now = Date.now();
  const options = { clock: () => now, data: await makeFolder() };
  const server = await serve(options);
  const { code, key } = await openRoom(server);
  const teacher = tab(server);
  await teacher.enter(code, { role: 'observer', key });
  const nodes = Array.from({ length: size }, () => tab(server));
  for (const [i, node] of nodes.entries()) await node.enter(code, { name: `Node ${i}` });
  const allow = (studentsMayUnplug: boolean) => teacher.change({ do: 'choose', choices: { studentsMayUnplug } });
  if (isAllowed) await allow(true);

  async function currentState(): Promise<RoomState> {
    // A change that changes nothing is answered after all earlier ones.
    await teacher.change({ do: 'choose', choices: {} });
    return teacher.roomState;
  }
  async function pass(ms: Milliseconds): Promise<void> {
    now += ms;
    server.sweep();
    await currentState();
  }
  const pulled = async () => (await currentState()).pulls.map(({ id }) => id);
  const [a, b, c] = nodes as [Tab, Tab, Tab];
  return { server, options, code, teacher, nodes, a, b, c, allow, currentState, pass, pulled };
}

/** 'ok', or the sentence of the refusal. */
async function pull(by: Tab, { id }: Tab): Promise<string> {
  const answer = await by.ask('unplug', { id });
  return answer.ok ? 'ok' : answer.refusal.message;
}

/** The sentence for a pull that must be refused. */
async function refusalOf(by: Tab, victim: Tab): Promise<string> {
  const answer = await pull(by, victim);
  expect(answer).not.toBe('ok');
  return answer;
}

test('PULL-1 it takes the teacher’s leave, which no student can give', async () => {
  const { a, b, allow, pulled } = await classOf(3, { isAllowed: false });
  expect(await refusalOf(a, b)).toMatchInlineSnapshot(`"Your teacher hasn’t allowed students to unplug each other."`);
  expect(verdict(await a.change({ do: 'choose', choices: { studentsMayUnplug: true } }))).toBe('not-teacher');
  expect(verdict(await a.change({ do: 'node', condition: { id: b.id, unplugged: true } }))).toBe('not-teacher');
  expect(await pulled()).toEqual([]);
  await allow(true);
  expect(await pull(a, b)).toBe('ok');
  await allow(false);
  expect(await pulled()).toEqual([]);
});

test('PULL-1 only a node of the room pulls, and only the plug of another node that is plugged in', async () => {
  const { server, code, teacher, a, b, c, pulled } = await classOf(3);
  await teacher.ask('settings', { godView: true });
  const [onlooker, outsider] = [tab(server), tab(server)];
  await onlooker.enter(code, { role: 'observer' });
  await c.ask('present', { plugged: false });
  expect(await pull(outsider, b)).toBe(REFUSALS['not-entered']);
  expect(await refusalOf(onlooker, b)).toMatchInlineSnapshot(`"Only a node can pull a classmate’s plug."`);
  for (const other of [teacher, outsider]) expect(await pull(a, other)).toBe(REFUSALS['unknown-node']);
  expect(await refusalOf(a, a)).toMatchInlineSnapshot(`"That’s your own plug. Choose a classmate."`);
  expect(await refusalOf(a, c)).toMatchInlineSnapshot(`"Node 2 is unplugged already."`);
  expect(verdict(await a.ask('unplug', { id: [b.id] }))).toBe('bad-message');
  expect(await pulled()).toEqual([]);
});

test('everybody is told who did it, whatever the puller claims, and the plug goes back in by itself', async () => {
  const { a, b, c, currentState, pass, pulled } = await classOf(3);
  const { editedIn } = await currentState();
  expect(verdict(await a.ask('unplug', { id: b.id, by: c.id, byName: 'Node 2', at: 1e15 }))).toBe('ok');
  await a.ask('present', { name: 'Somebody else' });
  await settled(b, c);
  const { title } = b.heard.network.at(-1)!;
  expect(title).toBe(`lets @${a.id} unplug @${b.id}`);
  const told = { pulls: [{ id: b.id, by: a.id, byName: 'Node 0' }], title };
  for (const { roomState } of [b, c]) expect(roomState).toMatchObject(told);
  await pass(PULL_MS - 1);
  expect(await pulled()).toEqual([b.id]);
  await pass(1);
  await settled(b);
  expect(b.roomState.pulls).toEqual([]);
  expect(await currentState()).toMatchObject({ editedIn });
});

test('a node rests after each pull, and is left alone after a few, however many gang up on it', async () => {
  const { nodes, a: victim, pass } = await classOf(MAX_PULLS_PER_VICTIM + 2);
  const [first, second] = nodes.slice(1) as [Tab, Tab];
  expect(await pull(first, victim)).toBe('ok');
  expect(await refusalOf(second, victim)).toMatchInlineSnapshot(`"Node 0 is unplugged already."`);
  await pass(VICTIM_COOLDOWN_MS - 5_000);
  expect(await refusalOf(second, victim)).toMatchInlineSnapshot(
    `"Node 0 was unplugged a moment ago. Try again in 5 seconds."`,
  );
  await pass(5_000);
  for (const puller of nodes.slice(2, -1)) {
    expect(await pull(puller, victim)).toBe('ok');
    await pass(VICTIM_COOLDOWN_MS);
  }
  expect(await refusalOf(nodes.at(-1)!, victim)).toMatchInlineSnapshot(
    `"Node 0 has been unplugged 3 times. Try again in 6 minutes."`,
  );
  await pass(PULL_WINDOW_MS - MAX_PULLS_PER_VICTIM * VICTIM_COOLDOWN_MS);
  expect(await pull(nodes.at(-1)!, victim)).toBe('ok');
});

test('a student waits between two pulls, and gains nothing by a reload or a new tab', async () => {
  const { server, code, nodes, a, b, c, pass } = await classOf(12);
  const answers = await Promise.all(nodes.slice(1).map((victim) => pull(a, victim)));
  expect(answers.filter((answer) => answer === 'ok')).toHaveLength(1);
  await pass(1_000);
  const reload = async (old: Tab) => {
    old.socket.emit('leave');
    await old.ask('present', {});
    const again = tab(server, old);
    await again.enter(code, { incarnation: 2 });
    return again;
  };
  const [reloaded, another] = [await reload(a), tab(server)];
  await another.enter(code);
  expect(await refusalOf(reloaded, c)).toMatchInlineSnapshot(`"You’ve just pulled a plug. Try again in 29 seconds."`);
  expect(await refusalOf(another, c)).toMatchInlineSnapshot(`"You’ve only just joined. Try again in 29 seconds."`);
  expect(await pull(await reload(b), c), 'a classmate who reloads is no newcomer').toBe('ok');
  await pass(PULLER_COOLDOWN_MS - 1_000);
  expect([await pull(reloaded, nodes[3]!), await pull(another, nodes[4]!)]).toEqual(['ok', 'ok']);
});

test.each([
  [2, 1],
  [5, 1],
  [6, 2],
  [24, MAX_PULLED_AT_ONCE],
])('if all of %i nodes pull at once, %i plugs come out', async (size, expected) => {
  const { nodes, pulled } = await classOf(size);
  const answers = await Promise.all(nodes.map((node, i) => pull(node, nodes[(i + 1) % size]!)));
  expect(await pulled()).toHaveLength(expected);
  const refusals = answers.filter((answer) => answer !== 'ok');
  expect(refusals).toHaveLength(size - expected);
  expect(new Set(refusals)).toMatchSnapshot();
});

test('healing and opening a lab put all plugs back, but the limits stay', async () => {
  const { teacher, a, b, c, pulled, pass } = await classOf(3);
  await pull(a, b);
  await teacher.change({ do: 'heal' });
  expect(await pulled()).toEqual([]);
  expect(await refusalOf(c, b)).toMatchInlineSnapshot(`"Node 1 was unplugged a moment ago. Try again in 80 seconds."`);
  expect(await pull(c, a)).toBe('ok');
  await teacher.openLab({});
  expect(await pulled()).toEqual([]);
  await pass(VICTIM_COOLDOWN_MS);
  expect(await pull(a, b)).toBe(LAB_IS_OPEN_TEXT);
  await teacher.openLab(null);
  expect(await pull(a, b)).toBe('ok');
});

test('a pull and its limits outlast a restart of the server', async () => {
  const { server, options, code, a, b, c } = await classOf(6);
  await pull(a, b);
  await server.close();
  const restarted = await serve(options);
  const [puller, victim, third] = [a, b, c].map((like) => tab(restarted, like)) as [Tab, Tab, Tab];
  expect(await victim.enter(code)).toMatchObject({ roomState: { pulls: [{ id: b.id }] } });
  for (const node of [puller, third]) await node.enter(code);
  expect(await refusalOf(puller, third)).toMatchInlineSnapshot(`"You’ve just pulled a plug. Try again in 30 seconds."`);
});
