import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { MAX_REASON_LENGTH, type OrderAnswer } from '#src/room/control-plane.ts';
import { roomStateFor } from '#src/room/audience.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { NO_RESULT } from '#src/room/activity/activity.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import {
  classroom,
  labChange,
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
  const title = `cuts @${a.id} → @${b.id}`;
  const update = { version: 1, rules, title, at: expect.any(Number) };
  const forTeacher = { ...update, editedIn: 1 };
  for (let i = 0; i < 2; i++) expect(await teacher.change({ do: 'links', rules })).toEqual({ ok: true });
  await settled(a, screen, teacher);
  expect([a, screen, teacher].map(({ heard }) => heard.network)).toEqual([[update], [forTeacher], [forTeacher]]);
  const late = tab(server);
  expect(await late.enter(code)).toMatchObject({
    roomState: { ...roomStateFor(late.id, INITIAL_ROOM_STATE), ...update },
  });
});

test('a wall travels as two lists', async () => {
  const { teacher, a, b, c } = await classroom(server);
  await teacher.change({ do: 'partition', groups: [[a.id], [b.id, c.id]], style: 'cut' });
  await settled(a);
  expect(a.roomState.rules).toEqual([]);
  expect(a.roomState.wall?.groups.map((group) => group.length).sort()).toEqual([1, 2]);
});

describe('SIG-75 a lesson', () => {
  test('is written by the leading page alone, and a former leader is refused', async () => {
    const { code, key, teacher, a } = await classroom(server);
    const second = tab(server);
    await second.enter(code, { role: 'observer', key });
    expect(verdict(await teacher.openLab({}))).toBe('ok');
    expect(verdict(await second.change(labChange({ phase: 'answers' })))).toBe('not-lead');
    expect(verdict(await second.openLab({ phase: 'answers' }))).toBe('ok');
    expect(verdict(await teacher.change(labChange({ phase: 'play' })))).toBe('not-lead');
    expect(verdict(await second.openLab({ phase: 'later' }))).toBe('bad-rule');
    expect(verdict(await a.takeLead())).toBe('not-teacher');
    expect(a.roomState).toMatchObject({ lead: second.id, lesson: { activity: { phase: 'answers' } } });
  });

  /** Two teacher's pages, of which the first leads. */
  async function twoPages(own = server) {
    const { code, key, teacher: first, a: node } = await classroom(own);
    const second = tab(own);
    await second.enter(code, { role: 'observer', key });
    await first.takeLead({ isOffer: true });
    async function disconnectFirst(): Promise<void> {
      const isAway = second.next('member');
      first.socket.disconnect();
      await isAway;
    }
    return { first, second, node, disconnectFirst };
  }

  test.each([
    [60_000, 'no-lead'],
    [0, 'ok'],
  ])(
    'answers an offer to lead, if a leader has %i ms to reconnect, with ‘%s’',
    async (leadReconnectsWithinMs, answer) => {
      const { first, second, disconnectFirst } = await twoPages(await serve({ limits: { leadReconnectsWithinMs } }));
      expect(verdict(await second.takeLead({ isOffer: true }))).toBe('not-lead');
      await disconnectFirst();
      expect(second.roomState.lead, 'the lead has no timer').toBe(first.id);
      expect(verdict(await second.takeLead({ isOffer: true }))).toBe(answer);
      expect(second.roomState.lead).toBe(answer === 'ok' ? second.id : first.id);
    },
  );

  const unconfirmedBy = ({ id, roomState }: Tab, phase = 'answers') => ({
    lead: id,
    write: { ...labChange({ phase }), since: roomState.version },
  });

  test('gives the nodes a new leader and the former one’s unconfirmed moves in one change', async () => {
    const { first, second, node, disconnectFirst } = await twoPages();
    await disconnectFirst();
    await second.takeLead({ unconfirmed: unconfirmedBy(first) });
    await settled(node);
    expect(node.heard.network.at(-1)).toMatchObject({ lead: second.id, lesson: { activity: { phase: 'answers' } } });
  });

  test.each(['are invalid', 'aren’t the leader’s', 'were overtaken', 'are from before a change of the lead'] as const)(
    'grants the lead, but drops unconfirmed moves that %s',
    async (flaw) => {
      const { first, second, disconnectFirst } = await twoPages();
      const author = flaw === 'aren’t the leader’s' ? second : first;
      const unconfirmed = unconfirmedBy(author, flaw === 'are invalid' ? 'later' : 'answers');
      if (flaw === 'are from before a change of the lead') await second.takeLead();
      await first.openLab({ phase: 'play' });
      if (flaw !== 'were overtaken') await disconnectFirst();
      await second.takeLead({ unconfirmed });
      expect(second.roomState).toMatchObject({ lead: second.id, lesson: { activity: { phase: 'play' } } });
    },
  );

  test('tells a secret to its node alone, and the speaker’s notes to no student', async () => {
    const { code, key, teacher, a, b } = await classroom(server);
    const [screen, onlooker] = [tab(server), tab(server)];
    await screen.enter(code, { role: 'observer', key });
    await teacher.ask('settings', { godView: true });
    expect(verdict(await onlooker.enter(code, { role: 'observer' }))).toBe('ok');
    const secrets = { [a.id]: { isTraitor: true }, [b.id]: { isTraitor: false } };
    const plan = { notes: 'Say nothing yet.' };
    await teacher.openLab({ phase: 'play', groups: [[a.id, b.id]], secrets }, { plan });
    const late = tab(server);
    await late.enter(code);
    const tabs = [a, b, late, onlooker, screen];
    await settled(...tabs);
    const known = tabs.map(({ roomState }) => teamLabOf(roomState.lesson)!.secrets);
    expect(known).toEqual([{ [a.id]: secrets[a.id] }, { [b.id]: secrets[b.id] }, {}, {}, secrets]);
    expect(tabs.map(({ roomState }) => roomState.plan)).toEqual([undefined, undefined, undefined, undefined, plan]);
  });

  test('sends a round’s groups once, however many steps it has', async () => {
    const { teacher, a } = await classroom(server);
    const lab = { phase: 'play', groups: [[a.id]] };
    for (const step of [0, 1]) await teacher.openLab({ ...lab, step });
    await settled(a);
    expect([a.heard.network.at(-1)!.activity, a.heard.network.at(-1)!.lesson]).toEqual([{ step: 1 }, undefined]);
    expect(a.roomState.lesson.activity).toMatchObject({ ...lab, step: 1 });
  });

  test('sends a result once, and next to nothing for another slide', async () => {
    const { teacher, a } = await classroom(server);
    const lab = { phase: 'result', groups: [[a.id]] };
    const result = { ...NO_RESULT, result: 'The traitor has won.' };
    await teacher.openLab(lab, { result });
    await teacher.change({ ...labChange({ ...lab, slide: 1 }), result });
    await settled(a);
    const { measures: _measures, ...shown } = result;
    expect(a.heard.network.at(-2)).toMatchObject({ result: shown });
    expect(Object.keys(a.heard.network.at(-1)!)).toEqual(['version']);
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
  expect(await tab(server).enter(code)).toMatchObject({
    roomState: { version: INITIAL_ROOM_STATE.version, rules: [] },
  });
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
    answering(b, { ok: false, message: 'This node has crashed already.' } satisfies OrderAnswer);
    const act = { id: a.id, do: 'pause', ms: 4_000 };
    expect(await teacher.ask('act', act)).toEqual({ ok: true });
    expect([a.heard.act, b.heard.act]).toEqual([[act], []]);
    expect(await teacher.ask('act', { id: b.id, do: 'crash' })).toEqual({
      ok: false,
      refusal: { code: 'not-done', message: 'This node has crashed already.' },
    });
  });

  test.for([
    ['You stink.', 'The node couldn’t do this.'],
    ['This board is full: you stink.', 'This board is full.'],
  ])('is only refused in the server’s own words: %s', async ([message, shown]) => {
    const { teacher, a } = await classroom(server);
    answering(a, { ok: false, message });
    expect(await teacher.ask('act', { id: a.id, do: 'crash' })).toMatchObject({ refusal: { message: shown } });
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
});
