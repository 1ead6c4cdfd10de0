import { worstOf, type Comparer, type MergeVerdict } from '#src/protocols/merge/comparison/comparison.ts';
import { ALL_ENGINES, type EngineName } from '#src/protocols/merge/engine.ts';
import type { Example } from '#src/protocols/merge/comparison/examples.ts';
import { EditRefused, type BoardAction } from '#src/protocols/merge/edit.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { plainState } from '#src/protocols/merge/plain-state.ts';
import type { Merged } from '#src/protocols/merge/comparison/replay.ts';
import { checkedScene, playScene, writerId, type MergeScene } from '#src/protocols/merge/comparison/scene.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { nthAuthor, type Author, type AuthorOf } from '../board/authors.ts';
import { PageEngines } from '../board/comparison/engines.svelte.ts';
import { contentsOf, fieldsOf, withEdits } from './copy.ts';
import { shownAt, type ShownScene } from './playground-address.ts';

/** The names of the copies' writers. Three copies still fit side by side. */
const WRITERS = ['Dove', 'Swift', 'Vole'];

export type PlayResult = {
  [engine: string]:
    { readonly board: { [key: string]: Json }; readonly verdict: MergeVerdict } | { readonly error: string };
};

/** One person edits the copies of a board, predicts, and merges them. */
export class Playground {
  readonly engines = new PageEngines();
  shown: ShownScene = $state.raw(shownAt(''));
  isMerged = $state(false);
  prediction: string | null = $state(null);
  /** Why the last link or edit was refused. */
  problem: string | null = $state(null);

  readonly scene: MergeScene = $derived(this.shown.scene);
  readonly example: Example | null = $derived(this.shown.example);
  readonly fields = $derived(fieldsOf(this.scene));
  readonly writers: readonly Author[] = $derived(
    Object.keys(this.scene.apart).map((name, nth) => nthAuthor(nth, name)),
  );
  readonly hasEdits = $derived(Object.values(this.scene.apart).some(({ length }) => length > 0));
  /** The writer who could still join, if there's room. */
  readonly nextWriter = $derived(
    this.writers.length < WRITERS.length ? WRITERS.find((name) => !Object.hasOwn(this.scene.apart, name)) : undefined,
  );
  /** The engine whose result people predict. */
  readonly predictedEngine: EngineName = $derived(this.example?.about ?? 'crdt');

  readonly authorOf: AuthorOf = (node) => this.writers.find((_, nth) => writerId(nth) === node) ?? null;

  readonly comparer: Comparer = $derived.by(() => {
    const { scene } = this;
    return (names, options) =>
      playScene(scene, [...this.engines.factoriesOf(names).values()], (_, compared) => compared(options));
  });

  /** What `predictedEngine` shows in the first field. Null until it's loaded, and if it throws. */
  readonly answer: string | null = $derived.by(() => {
    const engine = this.engines.get(this.predictedEngine);
    return engine ? (this.#outcomes([engine])[0] ?? null) : null;
  });

  /**
   * The choices for a prediction: the answer, other engines' results, and each copy's contents. Sorted, so the order
   * gives nothing away.
   */
  readonly options: readonly string[] = $derived.by(() => {
    const [field] = this.fields;
    if (this.answer === null || field === undefined) return [];
    const copies = Object.values(this.scene.apart).map((edits) =>
      contentsOf(field, [...this.scene.before, ...edits]).join(field.kind === 'text' ? '' : ', '),
    );
    const { lww, crdt, yjs } = LIGHT_ENGINES;
    return [...new Set([this.answer, ...this.#outcomes([lww, crdt, yjs]), ...copies])].sort();
  });

  open(fragment: string): void {
    this.#unlessRefused('This link can’t be opened. ', () => this.#show(shownAt(fragment)));
    this.engines.loadInBackground([this.predictedEngine]);
  }

  /** @param writer null for the board before the split */
  edit(writer: string | null, edits: readonly BoardAction[]): void {
    const { before, apart } = this.scene;
    this.#change(
      writer === null
        ? { before: withEdits(before, edits) }
        : { apart: { ...apart, [writer]: withEdits(apart[writer]!, edits) } },
    );
  }

  addWriter(name: string): void {
    this.#change({ apart: { ...this.scene.apart, [name]: [] } });
  }

  clearEdits(): void {
    this.#change({ apart: Object.fromEntries(this.writers.map(({ name }) => [name, []])) });
    this.isMerged = false;
  }

  /** `netsplit.merge.play`. The page shows the scene, too. */
  async play(input: unknown): Promise<PlayResult> {
    const scene = checkedScene(input);
    const engines = await Promise.all(ALL_ENGINES.map((name) => this.#loadOrThrow(name)));
    this.#show({ scene, example: null });
    this.isMerged = true;
    return playScene(scene, engines, (merged, compared) => {
      const { fields, engines: working } = compared();
      const resultOf = ({ engine, failure }: Merged): PlayResult[string] => {
        if (failure !== null) return { error: failure };
        const verdict = worstOf(fields.map(({ results }) => results[working.indexOf(engine.name)]!));
        return { board: plainState(engine.value()), verdict };
      };
      return Object.fromEntries(merged.map((each) => [each.engine.name, resultOf(each)]));
    });
  }

  async #loadOrThrow(name: EngineName): Promise<EngineFactory> {
    await this.engines.load(name, { isNeeded: true });
    const engine = this.engines.get(name);
    if (engine === undefined) throw new Error(this.engines.failureOf(name)?.failed);
    return engine;
  }

  #show(shown: ShownScene): void {
    this.shown = shown;
    this.isMerged = false;
    this.prediction = null;
  }

  #change(change: Partial<MergeScene>): void {
    this.#unlessRefused('', () => {
      this.shown = { scene: checkedScene({ ...this.scene, ...change }), example: null };
      this.prediction = null;
    });
  }

  #unlessRefused(preface: string, act: () => void): void {
    try {
      act();
      this.problem = null;
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
      this.problem = preface + error.message;
    }
  }

  #outcomes(engines: Parameters<typeof playScene>[1]): string[] {
    const [field] = this.fields;
    return playScene(this.scene, engines, (merged) =>
      merged
        .filter(({ failure }) => failure === null)
        .map(({ engine }) => [(field && engine.value()[field.kind].get(field.key)) ?? []].flat().join(', ')),
    );
  }
}
