import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { PlayedPuzzle, PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';

/** Simulates the puzzle's round with these moves. */
type PlayPuzzle = (moves: readonly MessageAction[]) => Promise<PlayedPuzzle | null>;

interface AttemptRound extends PlayedPuzzle {
  /** The moves made so far, at most one for each message, ordered by `message`, which is that message's number. */
  readonly moves: readonly MessageAction[];
}

const FAILURES_BEFORE_HINT = 2;

/**
 * A player's attempt at a puzzle: their moves, and the simulated round that these lead to. A move is a fault that is
 * aimed at one message, such as losing it. Messages are numbered in the order in which they're sent.
 */
export class Attempt {
  /** Null until the simulator has played the round for the first time. */
  round = $state.raw<AttemptRound | null>(null);
  /** The number of the selected message. */
  selectedNumber = $state<number | null>(null);
  isBusy = $state(false);
  /** Whether the simulator failed at the last round that it was asked for. */
  hasSimulatorFailed = $state(false);
  /** Whether the player goes through the messages one at a time, without seeing the later ones. */
  isStepping = $state(false);
  /** How many moves the last change has removed, because their messages are no longer sent. */
  droppedMoveCount = $state(0);
  /** How often the player has made `movesNeeded` moves without solving the puzzle, or has taken moves back sooner. */
  #failureCount = $state(0);
  readonly #playPuzzle: PlayPuzzle;
  /** The length of the shortest solution. */
  readonly #movesNeeded: number;

  constructor(playPuzzle: PlayPuzzle, movesNeeded: number) {
    this.#playPuzzle = playPuzzle;
    this.#movesNeeded = movesNeeded;
  }

  get deservesHint(): boolean {
    return this.#failureCount >= FAILURES_BEFORE_HINT;
  }

  /** Plays the round without any moves, which takes back those made so far. */
  async startOver(): Promise<void> {
    if (this.isBusy) return;
    this.#countGivingUp();
    [this.isStepping, this.selectedNumber] = [false, null];
    await this.#play([], []);
  }

  /** Takes back all moves, and starts stepping at the first message. */
  async beginStepping(): Promise<void> {
    await this.startOver();
    this.selectedNumber = this.round?.messages[0]?.number ?? null;
    this.isStepping = this.selectedNumber !== null;
  }

  /** Selects the next message, or the one before. After the last one, the whole round is shown again. */
  stepToMessage(direction: 1 | -1): void {
    const numbers = this.round?.messages.map(({ number }) => number) ?? [];
    this.selectedNumber = numbers[numbers.indexOf(this.selectedNumber!) + direction] ?? null;
    this.isStepping = this.selectedNumber !== null;
  }

  async makeMove(move: MessageAction): Promise<void> {
    if (this.isBusy) return;
    await this.#replaceMove(move.message, [move]);
    const { isSolved, moves } = this.round!;
    if (!isSolved && moves.length >= this.#movesNeeded) this.#failureCount += 1;
    if (this.isStepping && !isSolved) this.stepToMessage(1);
    else [this.isStepping, this.selectedNumber] = [false, null];
  }

  async undo({ message }: MessageAction): Promise<void> {
    if (this.isBusy) return;
    this.#countGivingUp();
    await this.#replaceMove(message, []);
    this.selectedNumber = this.isStepping ? message : null;
  }

  /** Counts taking moves back as a failure. After `movesNeeded` moves, `makeMove` has already counted one. */
  #countGivingUp(): void {
    const moveCount = this.round?.moves.length ?? 0;
    if (moveCount > 0 && moveCount < this.#movesNeeded) this.#failureCount += 1;
  }

  /** Replaces what happens to one message. The other moves stay with their messages. */
  async #replaceMove(number: number, newMoves: readonly MessageAction[]): Promise<void> {
    const { moves, messages } = this.round!;
    const earlierMoves = moves.filter(({ message }) => message < number);
    const laterMoves = moves.filter(({ message }) => message > number);
    await this.#play(
      [...earlierMoves, ...newMoves],
      laterMoves.map((move) => ({ move, identity: identityOf(move.message, messages) })),
    );
  }

  /**
   * Plays the round with `fixedMoves`, and with as many of `laterMoves` as still apply. A move renumbers the messages
   * after it, so later moves are added one by one, each at the message that now has the same identity.
   */
  async #play(
    fixedMoves: readonly MessageAction[],
    laterMoves: readonly { readonly move: MessageAction; readonly identity: string }[],
  ): Promise<void> {
    this.isBusy = true;
    let moves = fixedMoves;
    let played = await this.#tryToPlay(moves);
    while (played !== null) {
      const { messages } = played;
      const [next] = messages
        .filter(({ number }) => number > (moves.at(-1)?.message ?? -1))
        .flatMap(({ number, moves: possibleMoves }) => {
          const { move } = laterMoves.find(({ identity }) => identity === identityOf(number, messages)) ?? {};
          return possibleMoves.filter((possible) => move && isSameKind(possible, move));
        });
      if (next === undefined) break;
      moves = [...moves, next];
      played = await this.#tryToPlay(moves);
    }
    this.isBusy = false;
    this.hasSimulatorFailed = played === null;
    if (played === null) return;
    this.round = { ...played, moves };
    this.droppedMoveCount = fixedMoves.length + laterMoves.length - moves.length;
  }

  async #tryToPlay(moves: readonly MessageAction[]): Promise<PlayedPuzzle | null> {
    try {
      return await this.#playPuzzle(moves);
    } catch (error) {
      reportError(error);
      return null;
    }
  }
}

/** 'sender' or 'receiver' for a move that pauses or restarts a node, and null for one that hits the message itself. */
const targetOf = (move: MessageAction) => ('node' in move ? move.node : null);
const isSameKind = (a: MessageAction, b: MessageAction) => a.do === b.do && targetOf(a) === targetOf(b);

/** Identifies a message even if its number changes: as Ada's second ‘buy’ to Ben, for example. `says` is its label. */
function identityOf(number: number, messages: readonly PuzzleMessage[]): string {
  const { from, to, says } = messages.find((message) => message.number === number)!;
  const earlierAlike = messages.filter(
    (other) => other.number < number && other.from === from && other.to === to && other.says === says,
  );
  return JSON.stringify([from, to, says, earlierAlike.length]);
}
