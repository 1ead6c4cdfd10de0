import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import { builtInLab, compileLab } from '#client/sandbox/compile.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { changed, type Exercise, EXERCISES } from './exercises.ts';
import { SUBTLE_MISTAKES } from './subtle-mistakes.ts';

/** As many as ‘Try it’ plays before it aims. */
export const RANDOM_CLASSES = 200;

export interface Written {
  readonly lab: string;
  /** If left out, the lab's own protocol. */
  readonly begin?: Exercise['begin'];
  readonly changes: Exercise['solution'];
}

/** Every wrong protocol that we know for a lab. */
export const WRONG_PROTOCOLS: readonly (Written & { readonly kind: string; readonly name: string })[] = [
  ...EXERCISE_LABS.map(({ name: lab }) => ({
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

/** Searches for a class that breaks this code, as the page and the grader do. */
export async function searchOn({ lab, begin, changes }: Written) {
  const builtIn = Object.fromEntries(await sourcesOf(lab));
  const usual = withSystemModels(builtInLab(lab, builtIn));
  const written = compileLab(usual, changed(begin ? await starterCodeOf(lab, builtIn, begin) : builtIn, changes));
  const search = new CounterexampleSearch(written, usual);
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
