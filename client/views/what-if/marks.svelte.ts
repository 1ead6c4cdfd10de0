import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { ResultWith } from '../../session/loading/simulator.ts';
import type { Experiment, Alternative } from './what-if.svelte.ts';

/**
 * How a message is marked if one change gives its round another ending: `message` for a fault of the message itself,
 * such as a loss, and `node` for a reload or a pause of its sender or receiver.
 */
export type EndingMark = 'message' | 'node';

/** The search gives up after this long, so that it doesn't keep a phone busy. */
const MAX_SEARCH_MS: Milliseconds = 60_000;

/** One change to try, at the message with this number. `changes` adds it to the round's earlier changes. */
interface Trial {
  readonly message: number;
  readonly mark: EndingMark;
  readonly alternative: Alternative;
  readonly changes: readonly MessageAction[];
}

/**
 * Finds the messages that decide a simulated round. It simulates the round again for each possible change to each
 * message in its diagram, and marks the messages at which a change gives another ending.
 */
export class MarkSearch {
  triedCount = $state(0);
  isSearching = $state(true);
  readonly #trials: readonly Trial[];
  /** The sentence that says how the round ends without a further change. */
  readonly #baselineResult: string | null;
  /** The trials that have led to another ending. */
  #decisiveTrials = $state.raw<readonly Trial[]>([]);
  readonly #abortController = new AbortController();

  /** Prepares a search in the current round of an experiment, which is the state of the panel ‘What if …?’. */
  constructor(experiment: Experiment) {
    const { simulation } = experiment.round!;
    const drawnMessages = experiment.drawnNumbers.flatMap(
      (number) => simulation.messages.find((each) => each.number === number) ?? [],
    );
    const trialsOf = (mark: EndingMark, message: number, alternatives: readonly Alternative[]) =>
      alternatives.map((alternative) => ({
        message,
        mark,
        alternative,
        changes: experiment.changesWith(message, alternative),
      }));
    // Faults of the messages themselves come first, in case there's no time for everything.
    this.#trials = [
      ...drawnMessages.flatMap((message) =>
        trialsOf('message', message.number, experiment.messageAlternativesOf(message)),
      ),
      ...drawnMessages.flatMap((message) => trialsOf('node', message.number, experiment.nodeAlternativesOf(message))),
    ];
    this.#baselineResult = simulation.result;
  }

  get trialCount(): number {
    return this.#trials.length;
  }

  /** The marks, by the numbers of their messages. If a message has two, the one that was found first counts. */
  get marksByMessage(): ReadonlyMap<number, EndingMark> {
    return new Map(this.#decisiveTrials.toReversed().map(({ message, mark }) => [message, mark]));
  }

  changesEnding(message: number, { label }: Alternative): boolean {
    return this.#decisiveTrials.some((trial) => trial.message === message && trial.alternative.label === label);
  }

  /**
   * The kind of mark to jump between: `message` if there is any, because those are tried first. In many labs, a reload
   * changes the ending at any moment, so a `node` mark says less.
   */
  get markKindToJumpTo(): EndingMark | null {
    return this.#decisiveTrials[0]?.mark ?? null;
  }

  /** The next or previous message whose mark is `markKindToJumpTo`. After the last one comes the first. */
  nextMarked(current: number | null, direction: 1 | -1): number | undefined {
    const markedNumbers = this.#decisiveTrials.flatMap(({ message, mark }) =>
      mark === this.markKindToJumpTo ? message : [],
    );
    markedNumbers.sort((a, b) => direction * (a - b));
    return markedNumbers.find((number) => current === null || direction * (number - current) > 0) ?? markedNumbers[0];
  }

  /** @param startWorker starts a worker that ends with the signal, and returns a function that simulates in it */
  async run(startWorker: (signal: AbortSignal) => ResultWith): Promise<void> {
    const { signal } = this.#abortController;
    const simulate = startWorker(signal);
    const timer = setTimeout(() => this.stop(), MAX_SEARCH_MS);
    signal.addEventListener('abort', () => clearTimeout(timer));
    for (const trial of this.#trials) {
      const simulation = await simulate(trial.changes).catch((error: unknown) => void reportError(error));
      if (signal.aborted) return;
      if (!simulation) break;
      if (simulation.result !== this.#baselineResult) this.#decisiveTrials = [...this.#decisiveTrials, trial];
      this.triedCount += 1;
    }
    this.stop();
  }

  stop(): void {
    this.#abortController.abort();
    this.isSearching = false;
  }
}
