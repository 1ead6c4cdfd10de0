import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { ResultWith } from '../../session/loading/simulator.ts';
import type { Experiment, Way } from './what-if.svelte.ts';

/** What changes the ending: the fate of the message itself, or only a reload or a pause right after it. */
export type Mark = 'message' | 'node';

/**
 * The search ends after this long: a class doesn't look at one picture for longer, nor should a phone compute longer.
 */
const MAX_MARKING_MS: Milliseconds = 60_000;

interface Try {
  readonly message: number;
  readonly mark: Mark;
  readonly way: Way;
  readonly changes: readonly MessageAction[];
}

/** Tries each change that is offered for a message in the picture, and keeps those that change the ending. */
export class Marks {
  tried = $state(0);
  isSearching = $state(true);
  readonly #tries: readonly Try[];
  readonly #result: string | null;
  #decisive = $state.raw<readonly Try[]>([]);
  readonly #stopped = new AbortController();

  /** For the round that the experiment shows now. */
  constructor(experiment: Experiment) {
    const { told } = experiment.round!;
    const drawn = experiment.drawn.flatMap((number) => told.messages.find((each) => each.number === number) ?? []);
    const triesOf = (mark: Mark, message: number, ways: readonly Way[]) =>
      ways.map((way) => ({ message, mark, way, changes: experiment.changesWith(message, way) }));
    // The messages' own fates come first, in case there's no time for everything.
    this.#tries = [
      ...drawn.flatMap((message) => triesOf('message', message.number, experiment.waysOf(message))),
      ...drawn.flatMap((message) => triesOf('node', message.number, experiment.nodeWaysOf(message))),
    ];
    this.#result = told.result;
  }

  get total(): number {
    return this.#tries.length;
  }

  /** By the numbers of the messages. Of two marks, the one that was found first counts. */
  get byMessage(): ReadonlyMap<number, Mark> {
    return new Map(this.#decisive.toReversed().map(({ message, mark }) => [message, mark]));
  }

  changesEnding(message: number, { says }: Way): boolean {
    return this.#decisive.some((found) => found.message === message && found.way.says === says);
  }

  /** The mark to jump between. In many labs, a reload changes the ending at any moment, so the other mark says more. */
  get strongest(): Mark | null {
    return this.#decisive[0]?.mark ?? null;
  }

  /** The next message with the strongest mark, or the one before. After the last one comes the first. */
  next(from: number | null, by: 1 | -1): number | undefined {
    const marked = this.#decisive.flatMap(({ message, mark }) => (mark === this.strongest ? message : []));
    marked.sort((a, b) => by * (a - b));
    return marked.find((number) => from === null || by * (number - from) > 0) ?? marked[0];
  }

  /** @param open starts whatever plays the rounds. It has to end when the signal says so */
  async search(open: (signal: AbortSignal) => ResultWith): Promise<void> {
    const { signal } = this.#stopped;
    const resultWith = open(signal);
    const timer = setTimeout(() => this.stop(), MAX_MARKING_MS);
    signal.addEventListener('abort', () => clearTimeout(timer));
    for (const one of this.#tries) {
      const played = await resultWith(one.changes).catch((error: unknown) => void reportError(error));
      if (signal.aborted) return;
      if (!played) break;
      if (played.result !== this.#result) this.#decisive = [...this.#decisive, one];
      this.tried += 1;
    }
    this.stop();
  }

  stop(): void {
    this.#stopped.abort();
    this.isSearching = false;
  }
}
