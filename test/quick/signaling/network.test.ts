import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { MAX_REASON_LENGTH, type OrderAnswer } from '#src/room/control-plane.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { titleOfChange } from '#src/room/titles/titles.ts';
import { type Activity, NO_ACTIVITY } from '#src/room/activity/activity.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import {
  classroom,
  openRoom,
  serve,
  serveAll,
  settled,
  tab,
  verdict,
  type Tab,
} from '../../support/server/signaling.ts';

/**
 * The teacher changes the room's state, and gives orders to nodes. `test/quick/src/node/network/` has the effect of
 * each change.
 */

const server = await serveAll();

test('SIG-70 a change reaches everyone in the room, and whoever enters later; none is told to nobody', async () => {
  const { code, key, teacher, a, b } = await classroom(server);
  const screen = tab(server);
  await screen.enter(code, { role: 'observer', key });
  const rules = [{ cut: true, from: a.id, to: b.id }];
  const title = titleOfChange({ do: 'links', rules }, INITIAL_ROOM_STATE, (id) => (id === a.id ? 'Otter' : 'Heron'));
  expect(title).toMatchInlineSnapshot(`"cuts Otter → Heron"`);
  const told = {
    version: 1,
    editedIn: 1,
    rules,
    conditions: [],
    choices: DEFAULT_OPTIONS,
    pulls: [],
    heals: 0,
    title,
    at: expect.any(Number),
  };
  for (let i = 0; i < 2; i++)
    expect(await teacher.change({ do: 'links', rules })).toEqual({ ok: true, roomState: told });
  await settled(a, screen, teacher);
  expect([a, screen, teacher].map(({ heard }) => heard.network)).toEqual([[told], [told], [told]]);
  expect(await tab(server).enter(code)).toMatchObject({ roomState: told });
});

describe('SIG-75 a lesson', () => {
  const ACTIVITY: Activity = {
    ...NO_ACTIVITY,
    turn: 1,
    lab: 'traitors',
    number: 1,
    settings: { signed: false },
    size: 7,
  };
  const goOn = (teacher: Tab, some: object) =>
    teacher.change({ do: 'choose', choices: { lesson: { ...ACTIVITY, ...some } } } as RoomChange);

  test('goes on one turn at a time: the second of two pages is refused', async () => {
    const { teacher } = await classroom(server);
    expect(verdict(await goOn(teacher, {}))).toBe('ok');
    expect(verdict(await goOn(teacher, { phase: 'answers' }))).toBe('changed-meanwhile');
    expect(verdict(await goOn(teacher, { turn: 2, phase: 'answers' }))).toBe('ok');
    expect(verdict(await goOn(teacher, { turn: 3, phase: 'later' }))).toBe('bad-rule');
  });

  test('tells a secret to its node alone, and to teachers', async () => {
    const { code, key, teacher, a, b } = await classroom(server);
    const screen = tab(server);
    await screen.enter(code, { role: 'observer', key });
    const secrets = { [a.id]: { isTraitor: true }, [b.id]: { isTraitor: false } };
    await goOn(teacher, { phase: 'play', groups: [[a.id, b.id]], secrets });
    await settled(a, b, screen);
    const heard = [a, b, screen].map(({ heard: { network } }) => network[0]!.choices.lesson!.secrets);
    expect(heard).toEqual([{ [a.id]: secrets[a.id] }, { [b.id]: secrets[b.id] }, secrets]);
    const late = await tab(server).enter(code);
    expect(late.ok && late.roomState.choices.lesson!.secrets).toEqual({});
  });
});

const rule = (a: Tab, b: Tab, more: object) => ({ from: a.id, to: b.id, ...more });

test.each<[string, string, 'network' | 'act', (a: Tab, b: Tab) => unknown]>([
  ['bad-rule', 'loss', 'network', (a, b) => ({ do: 'links', rules: [rule(a, b, { loss: 1.5 })] })],
  [
    'bad-rule',
    'cut',
    'network',
    (a, b) => ({ do: 'links', rules: [rule(a, b, { cut: true }), rule(a, b, { cut: 'yes' })] }),
  ],
  ['bad-rule', 'activeView', 'network', () => ({ do: 'choose', choices: { activeView: 0 } })],
  ['unknown-node', '', 'network', () => ({ do: 'partition', groups: [['Otter']], style: 'cut' })],
  ['changed-meanwhile', '', 'network', () => ({ ...INITIAL_ROOM_STATE, do: 'restore', editedIn: 5 })],
  ['bad-message', '', 'network', () => null],
  ['bad-message', '', 'network', () => ({ do: 'magic' })],
  ['bad-rule', 'pauseMs', 'act', ({ id }) => ({ id, do: 'pause', ms: -4 })],
  ['bad-message', '', 'act', ({ id }) => ({ id, do: 'explode' })],
])('SIG-71 what is refused says why and changes nothing, number %#: %s %s', async (why, field, event, make) => {
  const { code, teacher, a, b } = await classroom(server);
  const answer = await teacher.ask(event, make(a, b));
  expect(answer).toMatchObject({
    ok: false,
    refusal: { code: why, message: expect.stringContaining(field) },
  });
  expect(answer.ok || answer.refusal.message).toMatchSnapshot();
  await settled(a);
  expect([a.heard.network, a.heard.act]).toEqual([[], []]);
  expect(await tab(server).enter(code)).toMatchObject({ roomState: INITIAL_ROOM_STATE });
});

test('SIG-71 who is no node of the room now is unknown-node, by its id', async () => {
  const { teacher, a, b } = await classroom(server);
  const elsewhere = tab(server);
  await elsewhere.enter((await openRoom(server)).code);
  b.socket.emit('leave');
  await settled(b);
  for (const { id } of [elsewhere, b, teacher]) {
    const refused = { refusal: { code: 'unknown-node', message: expect.stringContaining(id) } };
    const rules = [{ from: a.id, to: id, cut: true }];
    expect(await teacher.change({ do: 'links', rules })).toMatchObject(refused);
    expect(await teacher.ask('act', { id, do: 'crash' })).toMatchObject(refused);
  }
  expect(elsewhere.heard.act).toEqual([]);
});

describe('an act', () => {
  const answering = (node: Tab, answer: unknown) =>
    node.socket.on('act', (_act, reply: (answer: unknown) => void) => reply(answer));

  test('goes to its node alone, and the answer is the node’s', async () => {
    const { teacher, a, b } = await classroom(server);
    answering(a, { ok: true } satisfies OrderAnswer);
    answering(b, { ok: false, message: 'It has crashed already.' } satisfies OrderAnswer);
    const act = { id: a.id, do: 'pause', ms: 4_000 };
    expect(await teacher.ask('act', act)).toEqual({ ok: true });
    expect([a.heard.act, b.heard.act]).toEqual([[act], []]);
    expect(await teacher.ask('act', { id: b.id, do: 'crash' })).toEqual({
      ok: false,
      refusal: { code: 'not-done', message: 'It has crashed already.' },
    });
  });

  test('has an answer that is checked', async () => {
    const { teacher, a } = await classroom(server);
    const long = 'x'.repeat(MAX_REASON_LENGTH + 1);
    for (const nonsense of [undefined, 'yes', { ok: false }, { ok: false, message: long }]) {
      a.socket.off('act');
      answering(a, nonsense);
      const answer = await teacher.ask('act', { id: a.id, do: 'crash' });
      expect(verdict(answer)).toBe('not-done');
      expect(JSON.stringify(answer)).not.toContain(long);
    }
  });

  test('many that wait for one tab end when it goes, and are no leak to warn of', async () => {
    const { teacher, a } = await classroom(server);
    const warn = vi.spyOn(process, 'emitWarning');
    onTestFinished(() => warn.mockRestore());
    const answers = Array.from({ length: 12 }, () => teacher.ask('act', { id: a.id, do: 'crash' }));
    await vi.waitUntil(() => a.heard.act.length === answers.length, { timeout: 30_000 });
    a.socket.disconnect();
    expect(new Set((await Promise.all(answers)).map(verdict))).toEqual(new Set(['no-answer']));
    expect(warn).not.toHaveBeenCalled();
  });

  test('that its tab does not answer is no-answer', async () => {
    const { teacher, a } = await classroom(await serve({ limits: { answerWithinMs: 20 } }));
    expect(verdict(await teacher.ask('act', { id: a.id, do: 'crash' }))).toBe('no-answer');
  });
});
