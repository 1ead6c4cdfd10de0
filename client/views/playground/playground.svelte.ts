import { worstVerdictOf, type Comparer, type MergeVerdict } from '#src/protocols/merge/comparison/comparison.ts';
import { ALL_ENGINES, type EngineName } from '#src/protocols/merge/engine.ts';
import type { MergeExample } from '#src/protocols/merge/comparison/examples.ts';
import { EditRefused, type BoardAction } from '#src/protocols/merge/edit.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { plainState } from '#src/protocols/merge/plain-state.ts';
import type { MergeResult } from '#src/protocols/merge/comparison/replay.ts';
import { checkedCase, playCase, writerId, type MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { nthAuthor, type Author, type AuthorOf } from '../board/authors.ts';
import { PageEngines } from '../board/comparison/engines.svelte.ts';
import { contentsOf, fieldsOf, appendEdits } from './copy.ts';
import { caseInFragment, type OpenCase } from './playground-address.ts';

/** Three writers' copies still fit side by side. */
const WRITER_NAMES = ['Dove', 'Swift', 'Vole'];

/** For each engine, the error that it threw, or the merged board with the verdict on its worst-merged field. */
export type PlayResult = {
  [engine: string]:
    { readonly board: { [key: string]: Json }; readonly verdict: MergeVerdict } | { readonly error: string };
};

/**
 * The playground, where one person plays through a network split: they edit each writer's copy of a document (the
 * board), predict the merge, and merge. An engine is one way of merging, such as last writer wins, or a CRDT.
 * `mergeCase.before` has the edits before the split, and `mergeCase.apart` each writer's edits during the split.
 */
export class Playground {
  /** Downloads engines on demand, and holds those that have loaded. */
  readonly engines = new PageEngines();
  /** The case that is shown: at first, the first example. */
  openCase: OpenCase = $state.raw(caseInFragment(''));
  isMerged = $state(false);
  prediction: string | null = $state(null);
  /** Why the last link or edit was refused. */
  problem: string | null = $state(null);

  readonly mergeCase: MergeCase = $derived(this.openCase.mergeCase);
  readonly example: MergeExample | null = $derived(this.openCase.example);
  readonly fields = $derived(fieldsOf(this.mergeCase));
  readonly writers: readonly Author[] = $derived(
    Object.keys(this.mergeCase.apart).map((name, nth) => nthAuthor(nth, name)),
  );
  readonly hasEdits = $derived(Object.values(this.mergeCase.apart).some(({ length }) => length > 0));
  /** The name for one more writer. Undefined if there are as many as fit. */
  readonly nextWriterName = $derived(
    this.writers.length < WRITER_NAMES.length
      ? WRITER_NAMES.find((name) => !Object.hasOwn(this.mergeCase.apart, name))
      : undefined,
  );
  /** The engine whose result people predict. */
  readonly predictedEngine: EngineName = $derived(this.example?.featuredEngine ?? 'crdt');

  readonly authorOf: AuthorOf = (node) => this.writers.find((_, nth) => writerId(nth) === node) ?? null;

  /** Merges the copies with each of the named engines, and compares the results. */
  readonly comparer: Comparer = $derived.by(() => {
    const { mergeCase } = this;
    return (names, options) =>
      playCase(mergeCase, [...this.engines.factoriesOf(names).values()], (_, compareResults) =>
        compareResults(options),
      );
  });

  /** What `predictedEngine` makes of the first field. Null until that engine has loaded, and if it throws. */
  readonly rightAnswer: string | null = $derived.by(() => {
    const engine = this.engines.get(this.predictedEngine);
    return engine ? (this.#mergedTexts([engine])[0] ?? null) : null;
  });

  /**
   * The choices for a prediction: the right answer, other engines' results, and each copy's contents. They're sorted,
   * so the order gives nothing away.
   */
  readonly predictionOptions: readonly string[] = $derived.by(() => {
    const [field] = this.fields;
    if (this.rightAnswer === null || field === undefined) return [];
    const copies = Object.values(this.mergeCase.apart).map((edits) =>
      contentsOf(field, [...this.mergeCase.before, ...edits]).join(field.kind === 'text' ? '' : ', '),
    );
    // These engines need no download.
    const { lww, crdt, yjs } = LIGHT_ENGINES;
    return [...new Set([this.rightAnswer, ...this.#mergedTexts([lww, crdt, yjs]), ...copies])].sort();
  });

  /** Shows the case that a URL's fragment stands for. */
  open(fragment: string): void {
    this.#catchRefusal('This link can’t be opened. ', () => this.#show(caseInFragment(fragment)));
    this.engines.loadInBackground([this.predictedEngine]);
  }

  /** @param writer null for the board before the split */
  edit(writer: string | null, edits: readonly BoardAction[]): void {
    const { before, apart } = this.mergeCase;
    this.#change(
      writer === null
        ? { before: appendEdits(before, edits) }
        : { apart: { ...apart, [writer]: appendEdits(apart[writer]!, edits) } },
    );
  }

  addWriter(name: string): void {
    this.#change({ apart: { ...this.mergeCase.apart, [name]: [] } });
  }

  clearEdits(): void {
    this.#change({ apart: Object.fromEntries(this.writers.map(({ name }) => [name, []])) });
    this.isMerged = false;
  }

  /** Carries out `netsplit.merge.play` of the browser's console: merges a case with every engine, and shows it, too. */
  async play(input: unknown): Promise<PlayResult> {
    const mergeCase = checkedCase(input);
    const engines = await Promise.all(ALL_ENGINES.map((name) => this.#loadOrThrow(name)));
    this.#show({ mergeCase, example: null });
    this.isMerged = true;
    return playCase(mergeCase, engines, (mergeResults, compareResults) => {
      const { fields, engines: workingEngines } = compareResults();
      const resultOf = ({ engine, failure }: MergeResult): PlayResult[string] => {
        if (failure !== null) return { error: failure };
        const verdict = worstVerdictOf(fields.map(({ results }) => results[workingEngines.indexOf(engine.name)]!));
        return { board: plainState(engine.value()), verdict };
      };
      return Object.fromEntries(mergeResults.map((each) => [each.engine.name, resultOf(each)]));
    });
  }

  async #loadOrThrow(name: EngineName): Promise<EngineFactory> {
    await this.engines.load(name, { retriesAfterFailure: true });
    const engine = this.engines.get(name);
    if (engine === undefined) throw new Error(this.engines.failureOf(name)?.failed);
    return engine;
  }

  #show(openCase: OpenCase): void {
    this.openCase = openCase;
    this.isMerged = false;
    this.prediction = null;
  }

  #change(change: Partial<MergeCase>): void {
    this.#catchRefusal(/* preface */ '', () => {
      this.openCase = { mergeCase: checkedCase({ ...this.mergeCase, ...change }), example: null };
      this.prediction = null;
    });
  }

  /** Runs `act`. If that refuses an edit or a link, the reason becomes `problem`. */
  #catchRefusal(preface: string, act: () => void): void {
    try {
      act();
      this.problem = null;
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
      this.problem = preface + error.message;
    }
  }

  /** What each engine makes of the first field, as text. Engines that throw are left out. */
  #mergedTexts(engines: Parameters<typeof playCase>[1]): string[] {
    const [field] = this.fields;
    return playCase(this.mergeCase, engines, (mergeResults) =>
      mergeResults
        .filter(({ failure }) => failure === null)
        .map(({ engine }) => [(field && engine.value()[field.kind].get(field.key)) ?? []].flat().join(', ')),
    );
  }
}
