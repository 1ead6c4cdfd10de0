import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { ResultWith } from '../../session/loading/simulator.ts';
import type { Experiment, Alternative } from './what-if.svelte.ts';

/**
 * What changes a round's ending: a fault of the message itself, or only a reload or a pause of a node right after it.
 */
export type EndingMark = 'message' | 'node';

/**
 * The search ends after this long: a class doesn't look at one picture for longer, nor should a phone compute longer.
 */
const MAX_SEARCH_MS: Milliseconds = 60_000;

/** One change to try, at the message with this number. `changes` also has those that the round already has. */
interface Trial {
  readonly message: number;
  readonly mark: EndingMark;
  readonly alternative: Alternative;
  readonly changes: readonly MessageAction[];
}

/**
 * The search behind the marks of ‘What if …?’. It simulates the round once for each change that is offered for a
 * message in the picture, and marks the messages at which a change gives another ending.
 */
export class MarkSearch {
  triedCount = $state(0);
  isSearching = $state(true);
  readonly #trials: readonly Trial[];
  /** The sentence that says how the round ends without a further change. */
  readonly #baselineResult: string | null;
  /** The trials so far that have led to another ending. */
  #decisiveTrials = $state.raw<readonly Trial[]>([]);
  readonly #abortController = new AbortController();

  /** Prepares a search in the round that the experiment shows now. */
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
      ...drawnMessages.flatMap((message) => trialsOf('message', message.number, experiment.alternativesOf(message))),
      ...drawnMessages.flatMap((message) => trialsOf('node', message.number, experiment.nodeAlternativesOf(message))),
    ];
    this.#baselineResult = simulation.result;
  }

  get trialCount(): number {
    return this.#trials.length;
  }

  /** The marks, by the numbers of their messages. If a message has two, the one that was found first counts. */
  get byMessage(): ReadonlyMap<number, EndingMark> {
    return new Map(this.#decisiveTrials.toReversed().map(({ message, mark }) => [message, mark]));
  }

  changesEnding(message: number, { label }: Alternative): boolean {
    return this.#decisiveTrials.some((trial) => trial.message === message && trial.alternative.label === label);
  }

  /**
   * The kind of mark to jump between: `message` if there is any, because those are tried first. In many labs, a reload
   * changes the ending at any moment, so a `node` mark says less.
   */
  get strongestMark(): EndingMark | null {
    return this.#decisiveTrials[0]?.mark ?? null;
  }

  /** The next message with the strongest mark, or the one before. After the last one comes the first. */
  nextMarked(current: number | null, direction: 1 | -1): number | undefined {
    const markedNumbers = this.#decisiveTrials.flatMap(({ message, mark }) =>
      mark === this.strongestMark ? message : [],
    );
    markedNumbers.sort((a, b) => direction * (a - b));
    return markedNumbers.find((number) => current === null || direction * (number - current) > 0) ?? markedNumbers[0];
  }

  /** @param startWorker starts what simulates the rounds, which has to stop when the signal aborts */
  async run(startWorker: (signal: AbortSignal) => ResultWith): Promise<void> {
    const { signal } = this.#abortController;
    const resultWith = startWorker(signal);
    const timer = setTimeout(() => this.stop(), MAX_SEARCH_MS);
    signal.addEventListener('abort', () => clearTimeout(timer));
    for (const trial of this.#trials) {
      const played = await resultWith(trial.changes).catch((error: unknown) => void reportError(error));
      if (signal.aborted) return;
      if (!played) break;
      if (played.result !== this.#baselineResult) this.#decisiveTrials = [...this.#decisiveTrials, trial];
      this.triedCount += 1;
    }
    this.stop();
  }

  stop(): void {
    this.#abortController.abort();
    this.isSearching = false;
  }
}
