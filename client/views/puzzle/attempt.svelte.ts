import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { PlayedPuzzle, PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';

type Play = (moves: readonly MessageAction[]) => Promise<PlayedPuzzle | null>;

interface Round extends PlayedPuzzle {
  /** In the order of their messages. A message has at most one. */
  readonly moves: readonly MessageAction[];
}

const FAILURES_BEFORE_HINT = 2;

/** Somebody's moves in a puzzle, and the round that they lead to. */
export class Attempt {
  /** Null until it has been played. */
  round = $state.raw<Round | null>(null);
  /** The number of the selected message. */
  chosen = $state<number | null>(null);
  isBusy = $state(false);
  /** Whether the simulator failed at the last round that it was asked for. */
  isBroken = $state(false);
  /** Whether the player goes through the messages one at a time, without seeing the later ones. */
  isStepping = $state(false);
  /** How many moves the last change has removed, because their messages are no longer sent. */
  dropped = $state(0);
  /** Counts failed attempts: all moves were used without a solution, or a move was taken back before that. */
  private failures = $state(0);
  private readonly playPuzzle: Play;
  private readonly movesNeeded: number;

  constructor(playPuzzle: Play, movesNeeded: number) {
    this.playPuzzle = playPuzzle;
    this.movesNeeded = movesNeeded;
  }

  get deservesHint(): boolean {
    return this.failures >= FAILURES_BEFORE_HINT;
  }

  /** Takes back all moves. */
  async begin(): Promise<void> {
    if (this.isBusy) return;
    this.countGivingUp();
    [this.isStepping, this.chosen] = [false, null];
    await this.play([], []);
  }

  /** Begins again, with the first message. */
  async beginStepping(): Promise<void> {
    await this.begin();
    this.chosen = this.round?.messages[0]?.number ?? null;
    this.isStepping = this.chosen !== null;
  }

  /** Selects the next message, or the one before. After the last one, the whole round is shown again. */
  step(by: 1 | -1): void {
    const numbers = this.round?.messages.map(({ number }) => number) ?? [];
    this.chosen = numbers[numbers.indexOf(this.chosen!) + by] ?? null;
    this.isStepping = this.chosen !== null;
  }

  async make(move: MessageAction): Promise<void> {
    if (this.isBusy) return;
    await this.change(move.message, [move]);
    const { isSolved, moves } = this.round!;
    if (!isSolved && moves.length >= this.movesNeeded) this.failures += 1;
    if (this.isStepping && !isSolved) this.step(1);
    else [this.isStepping, this.chosen] = [false, null];
  }

  async undo({ message }: MessageAction): Promise<void> {
    if (this.isBusy) return;
    this.countGivingUp();
    await this.change(message, []);
    this.chosen = this.isStepping ? message : null;
  }

  /** Counts taking moves back as a failure, unless all moves were used: that has been counted already. */
  private countGivingUp(): void {
    const made = this.round?.moves.length ?? 0;
    if (made > 0 && made < this.movesNeeded) this.failures += 1;
  }

  /** Replaces what happens to one message. The other moves stay with their messages. */
  private async change(number: number, instead: readonly MessageAction[]): Promise<void> {
    const { moves, messages } = this.round!;
    const earlier = moves.filter(({ message }) => message < number);
    const later = moves.filter(({ message }) => message > number);
    await this.play(
      [...earlier, ...instead],
      later.map((move) => ({ move, identity: identityOf(move.message, messages) })),
    );
  }

  /** A move gives later messages other numbers. So later moves are added one by one, each where its message is now. */
  private async play(
    certain: readonly MessageAction[],
    later: readonly { readonly move: MessageAction; readonly identity: string }[],
  ): Promise<void> {
    this.isBusy = true;
    let moves = certain;
    let played = await this.tryToPlay(moves);
    while (played !== null) {
      const { messages } = played;
      const [next] = messages
        .filter(({ number }) => number > (moves.at(-1)?.message ?? -1))
        .flatMap(({ number, moves: possible }) => {
          const { move } = later.find(({ identity }) => identity === identityOf(number, messages)) ?? {};
          return possible.filter((each) => move && isSameKind(each, move));
        });
      if (next === undefined) break;
      moves = [...moves, next];
      played = await this.tryToPlay(moves);
    }
    this.isBusy = false;
    this.isBroken = played === null;
    if (played === null) return;
    this.round = { ...played, moves };
    this.dropped = certain.length + later.length - moves.length;
  }

  private async tryToPlay(moves: readonly MessageAction[]): Promise<PlayedPuzzle | null> {
    try {
      return await this.playPuzzle(moves);
    } catch (error) {
      reportError(error);
      return null;
    }
  }
}

const nodeOf = (move: MessageAction) => ('node' in move ? move.node : null);
const isSameKind = (a: MessageAction, b: MessageAction) => a.do === b.do && nodeOf(a) === nodeOf(b);

/** Identifies a message even if its number changes: as Ada's second ‘buy’ to Ben, for example. */
function identityOf(number: number, messages: readonly PuzzleMessage[]): string {
  const { from, to, says } = messages.find((message) => message.number === number)!;
  const before = messages.filter(
    (one) => one.number < number && one.from === from && one.to === to && one.says === says,
  );
  return JSON.stringify([from, to, says, before.length]);
}
