import { afterAll, expect, test } from 'vitest';
import { compileLab } from '#client/sandbox/compile.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { startWith } from '#client/pages/write/lab/starters.ts';
import { LABS } from '#src/course/contents.ts';
import { Search } from '#src/simulator/search/search.ts';
import { whatIf } from '#src/simulator/what-if/what-if.ts';
import { changed, type Exercise, EXERCISES } from '../../support/student-code/exercises.ts';
import { SUBTLE_MISTAKES } from '../../support/student-code/subtle-mistakes.ts';

/** As many as ‘Try it’ plays before it aims. */
const RANDOM_CLASSES = 200;

/** No class that ‘Try it’ plays shows these. */
const NOT_FOUND = ['a ballot after a restart has the same number', 'it votes for a node that knows less'];

interface Written {
  readonly lab: string;
  /** If left out, the lab's own protocol. */
  readonly begin?: Exercise['begin'];
  readonly changes: Exercise['solution'];
}

const WRONG: readonly (Written & { readonly kind: string; readonly name: string })[] = [
  ...LABS.map(({ name: lab }) => ({
    kind: 'planted',
    lab,
    name: 'its deliberate bug',
    begin: 'bug' as const,
    changes: [],
  })),
  ...EXERCISES.flatMap(({ lab, begin, solution, mistakes }) =>
    Object.entries(mistakes).map(([name, some]) => ({
      kind: 'typical',
      lab,
      name,
      begin,
      changes: [...solution, ...some],
    })),
  ),
  ...Object.entries(SUBTLE_MISTAKES).flatMap(([lab, mistakes]) =>
    Object.entries(mistakes).map(([name, changes]) => ({ kind: 'subtle', lab, name, changes })),
  ),
];

async function searchOn({ lab, begin, changes }: Written) {
  const builtIn = Object.fromEntries(await sourcesOf(lab));
  const written = compileLab(lab, changed(begin ? await startWith(lab, builtIn, begin) : builtIn, changes));
  const search = new Search(written, compileLab(lab, builtIn));
  let played = 0;
  return {
    written,
    /** Goes on until it has played this many classes in all. */
    gamble(classes: number) {
      while (played < classes) search.playRandom(played++);
      return search.shortest(() => null);
    },
    aim() {
      search.aimed.runs.forEach((_one, number) => search.playAimed(number));
      return search.shortest(() => null);
    },
  };
}

const table: { [kind: string]: { all: number; 'found by chance': number; 'found with aimed faults, too': number } } =
  {};
afterAll(() => console.table(table));

test.for(WRONG)('WRITE-2 WRITE-3 WRITE-7 $lab: trying finds $name', async (wrong) => {
  const row = (table[wrong.kind] ??= { all: 0, 'found by chance': 0, 'found with aimed faults, too': 0 });
  const { written, gamble, aim } = await searchOn(wrong);
  const byChance = gamble(RANDOM_CLASSES)?.isUsual === false;
  const found = byChance ? null : aim();
  row.all += 1;
  row['found by chance'] += Number(byChance);
  row['found with aimed faults, too'] += Number(byChance || found?.isUsual === false);
  if (byChance) return;
  if (NOT_FOUND.includes(wrong.name)) return expect(found?.isUsual).not.toBe(false);
  expect([wrong.kind, found?.isUsual]).toEqual(['subtle', false]);
  // ‘What if?’ begins with this very class, and shows its first fault.
  const { messages, story } = whatIf(written, found!.played);
  expect(messages).toHaveLength(found!.messages);
  const fault = found!.played.changes.find(({ does }) => does !== 'deliver');
  expect(story!.arrows.map(({ number }) => number)).toContain(fault?.message ?? story!.arrows[0]!.number);
});

test.for(EXERCISES)(
  'WRITE-3 WRITE-7 $lab: a solution gets no false alarm in 2,000 classes, nor from aimed faults',
  { timeout: 600_000 },
  async ({ lab, begin, solution }) => {
    const { gamble, aim } = await searchOn({ lab, begin, changes: solution });
    // The page plays 200, and a mean of so few is further from theory.
    expect(gamble(200)).toBeNull();
    expect(gamble(2_000)).toBeNull();
    expect(aim()?.isUsual ?? true).toBe(true);
  },
);
