import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as v from 'valibot';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { Random } from '#src/node/runtime/random.ts';
import { type Place, PLACES } from '../../support/student-code/places.ts';
import { REFUSED_RAFTS, UNUSUAL } from '../../support/student-code/unusual-rafts.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

/** One suite for the three transports. `same-verdicts.test.ts` has every solution that we know. */

// In a live class, the code's chance is the browser's.
beforeEach(() => void vi.spyOn(Math, 'random').mockImplementation(new Random('compliance').next));
afterEach(() => void vi.restoreAllMocks());

async function expectEverywhere(run: (place: Place) => Promise<unknown>, expected: unknown): Promise<void> {
  const inPage = await run(PLACES['the page']);
  expect(inPage, 'the page').toEqual(expected);
  for (const name of ['the grader', 'a live class'] as const) expect(await run(PLACES[name]), name).toEqual(inPage);
}

describe('in the page, in the grader and in a live class', () => {
  test.each(Object.entries(UNUSUAL))('a Raft works that %s', async (_name, code) => {
    await expectEverywhere((place) => place.raft(code), null);
  });

  test.each(Object.entries(REFUSED_RAFTS))(
    'CONTRACT-1 a Raft that %s is told the same',
    async (_name, [code, says]) => {
      const problem = { message: expect.stringMatching(says), file: 'raft.ts', line: 2 };
      await expectEverywhere((place) => place.raft(code), problem);
    },
  );

  /** ‘Two generals’ with a question for its only message. The first node runs `start`, which is in line 2. */
  async function generals(start: string, answer = 'answer({ number: number + 1 })') {
    const usual = await courseLab('two-generals');
    const fields = { number: v.number() };
    const lab: TeamLab = {
      ...usual,
      messages: { plan: { body: fields, answer: fields } },
    };
    const code = `import * as v from 'valibot'; let shared = 0; export const RIDE_MS = 600;
      const start = (host, other) => { ${start} }, reply = (number, answer) => ${answer};
      export const generals = {
        messages: { plan: { body: { number: v.number() }, answer: { number: v.number() } } },
        create: (host) => ({
          start: () => host.self === host.group[0] && start(host, host.others[0]),
          plan: (from, { number }, answer) => (host.report({ lastReceived: number + shared }), reply(number, answer)),
        }),
      };`;
    return (place: Place) => place.lab(lab, { 'generals.ts': code });
  }

  test.each([
    [
      'shares no variable with other nodes, and may change what it has sent',
      "shared = 100; const body = { number: 1 }; host.send(other, 'plan', body); body.number = 2;",
      [{}, { lastReceived: 1 }],
    ],
    [
      'gets its answers as a Map',
      `host.callWithRetry([other], 'plan', { number: 1 }, (first) => host.callUntil((all) => all.size === 1,
        [other], 'plan', first.get(other), (second) => host.report({ lastSent: second.get(other).number })));`,
      [{ lastSent: 3 }, { lastReceived: 2 }],
    ],
    [
      'has its default chosen once, and no cancelled timer runs',
      `host.after(0, () => host.report({ lastReceived: 1 }))();
      host.choose('attack', [true, false], (attacks) => host.report({ attacks, lastSent: shared }),
        { withinMs: 100 * Math.random(), otherwise: () => ++shared > 1 });`,
      [{ attacks: false, lastSent: 1 }, {}],
    ],
  ])('CONTRACT-3 a lab’s protocol %s', async (_name, start, reports) => {
    await expectEverywhere(await generals(start), reports);
  });

  test.each([
    ['is async', 'void (async () => {})();', /^Nothing can wait here/],
    ['sends to nobody', "host.send(host.others[1], 'plan', { number: 1 });", /^You can’t send to undefined/],
    ['sends a wrong body', "host.send(other, 'plan', { number: '1' });", /^‘plan’ can’t be sent like this. number/],
    ['answers wrongly', "host.send(other, 'plan', { number: 1 });", /^‘plan’ can’t be answered like this/],
    ['reports nonsense', 'host.report({ lastSent: NaN });', /^This can’t be reported. lastSent: .*NaN/],
    ['invents a question', "host.choose('tea', [1], () => {});", /^This lab has no question ‘tea’/],
    ['uses another lab’s service', "host.tree.remove('x');", /^This lab has no host.tree/],
  ])('CONTRACT-1 a lab’s protocol that %s is told the same', async (_name, start, says) => {
    const problem = { message: expect.stringMatching(says), file: 'generals.ts', line: 2 };
    await expectEverywhere(await generals(start, 'answer({})'), problem);
  });
});

test('code can’t use up its node’s timers', async () => {
  const code = 'export default (host) => { for (let i = 0; i < 2001; i++) host.after(9e6, () => {}); return {}; };';
  expect(await PLACES['the page'].raft(code)).toMatchObject({
    message: expect.stringMatching(/more than 2000 timers/),
  });
});

test('code that floods a live node is stopped', async () => {
  const code = 'export default (host) => { for (let i = 0; i < 1e5; i++) host.report({}); return {}; };';
  expect(await PLACES['a live class'].raft(code)).toMatchObject({ message: expect.stringMatching(/sends too much/) });
});

test('code that floods a live node with a few huge calls is stopped', async () => {
  const code = `export default (host) => {
    for (let i = 0; i < 20; i++) host.report({ padding: 'x'.repeat(1e6) });
    return {};
  };`;
  expect(await PLACES['a live class'].raft(code)).toMatchObject({ message: expect.stringMatching(/more than 16 MB/) });
});
