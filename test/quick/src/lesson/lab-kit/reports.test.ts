import { expect, test } from 'vitest';
import { compileLab } from '#client/sandbox/compile.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { LABS } from '#src/course/contents.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import shop from '#src/course/labs/did-it-arrive/lab.ts';
import { type AnyLab, type AnyLabTypes, type Groups, type Past, startingSettings } from '#src/lesson/lab-kit/lab.ts';
import { UNPACKERS } from '#src/lesson/lab-kit/packed-reports.ts';
import { brokenProperties, propertiesOf } from '#src/lesson/lab-kit/property.ts';
import { PUZZLES, puzzlesOf } from '#src/course/puzzles.ts';
import { noteOfReport, reportIn } from '#src/lesson/lab-kit/report.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { changed } from '../../../../support/student-code/exercises.ts';

const CLASS = { nodes: 7, notesLost: 0 };

test('LAB-16 a list gets through a note as it was when it was reported', () => {
  const sold = [0, 2];
  const note = noteOfReport({ sold, asked: 1 });
  sold.push(1);
  expect(reportIn({ ...note, round: 1 }, shop)).toEqual({ sold: [0, 2], asked: 1 });
});

test.each([
  ['items of the wrong type', '["two"]'],
  ['no JSON', '[1,'],
  ['too many items', JSON.stringify(Array(3_000).fill(1))],
])('LAB-12 a list with %s is no report', (_what, json) => {
  expect(reportIn({ 'sold:json': json }, shop)).toBeNull();
});

/** For each field, a text from an old recording, and what it means. */
const PACKED: { readonly [lab: string]: { readonly [field: string]: readonly [string, unknown] } } = {
  'answer-or-refuse': {
    heard: [
      'cake 0 refused, cake 1 5',
      [
        { ware: 'cake', clerk: 0, price: null },
        { ware: 'cake', clerk: 1, price: 5 },
      ],
    ],
  },
  'did-it-arrive': { sold: ['0 2 1', [0, 2, 1]], first: ['false true', [false, true]] },
  'slow-server': { took: ['0.250 4.000', [0.25, 4]] },
  'the-cloakroom': { at: ['12.5 9000', [12.5, 9000]] },
  'the-lying-leader': {
    list: [
      'a pizza,b soup',
      [
        { by: 'a', dish: 'pizza' },
        { by: 'b', dish: 'soup' },
      ],
    ],
  },
  'the-shared-board': { shows: ['1f 2e', ['1f', '2e']] },
  'the-vanished-write': { captain: ['Max or Zoe', ['Max', 'Zoe']], knows: ['1 0', [1, 0]] },
  traitors: { heard: ['attack, –, stay', [true, null, false]] },
  'two-kings': { ledIn: ['1, 4', [1, 4]] },
  'what-came-first': { vector: ['a:2 b:1', { a: 2, b: 1 }], clocks: ['2 0 1 3', [2, 0, 1, 3]] },
  'where-is-my-post': { keeps: ['', []], found: ['102', [1, 0, 2]] },
  'who-wants-cake': {
    chat: [
      '0 Who cleans up?\n2 Me!',
      [
        { by: 0, says: 'Who cleans up?' },
        { by: 2, says: 'Me!' },
      ],
    ],
  },
};

test.each(Object.keys(UNPACKERS))(
  'LAB-17 %s still reads the texts into which it once packed its lists',
  async (name) => {
    const lab = (await labToSimulate(name))!;
    for (const field of Object.keys(UNPACKERS[name]!)) {
      const [text, value] = PACKED[name]![field]!;
      expect(reportIn({ [field]: text }, lab)).toEqual({ [field]: value });
    }
  },
);

test('LAB-17 a student’s saved protocol that packs its lists has the same result', async () => {
  const saved = changed(Object.fromEntries(await sourcesOf(shop.name)), [
    ['ticket-shop.ts', 'sold: v.array(v.number())', 'sold: v.string()'],
    ['ticket-shop.ts', 'host.report({ sold, first })', "host.report({ sold: sold.join(' '), first })"],
  ]);
  const resultOf = (lab: AnyLab) => {
    const settings = startingSettings(lab);
    return lab.result(playRound(lab, settings, 1, CLASS).groups as Groups<AnyLabTypes>, settings);
  };
  expect(resultOf(compileLab(shop, saved))).toBe(resultOf(shop));
});

test('LAB-18 a reply knows its request, even after a timer, and a report knows the reply', () => {
  const pasts: Past<AnyLabTypes>[] = [];
  const lab: AnyLab = { ...shop, story: (_group, past) => (pasts.push(past), '') };
  playRound(lab, startingSettings(lab), 1, { ...CLASS, tellsStory: true });
  const { messages, reports } = pasts[0]!;
  const tickets = messages.filter(({ type }) => type === 'ticket');
  const requests = messages.filter(({ type }) => type === 'buy');
  expect(tickets.length).toBeGreaterThan(CLASS.nodes - 1);
  expect(tickets.map(({ cause }) => [cause?.type, cause?.from])).toEqual(tickets.map(({ to }) => ['buy', to]));
  expect(new Set(tickets.map(({ cause }) => cause)).size).toBe(tickets.length);
  expect(requests.filter(({ cause }) => cause !== null)).toEqual([]);
  expect(tickets).toContain(reports.find(({ reported }) => reported['hasTicket'])!.cause);
});

test.each([
  [false, 1],
  [true, 0],
])('LAB-19 with a shop that recognises repeats: %s, a round breaks %i of its properties', (remembers, count) => {
  const settings = { ...startingSettings(shop), remembers };
  const { groups } = playRound(shop, settings, 1, CLASS);
  const broken = brokenProperties(shop, settings, groups).map(({ name }) => name);
  expect(broken).toHaveLength(count);
  expect(broken).toMatchSnapshot();
});

test.each(LABS)(
  'LAB-19 $name names each property once, and its puzzles break one that exists',
  async ({ name, load }) => {
    const lab = withSystemModels((await load()).default);
    const puzzles = await Promise.all(puzzlesOf(name).map(async (each) => (await PUZZLES.get(each)!.load()).default));
    for (const puzzle of [undefined, ...puzzles]) {
      const names = propertiesOf(lab, { ...startingSettings(lab), ...puzzle?.settings }).map(
        (property) => property.name,
      );
      expect(names).toEqual([...new Set([...names, ...(puzzle && 'breaks' in puzzle ? [puzzle.breaks] : [])])]);
    }
  },
);
