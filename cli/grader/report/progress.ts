const BAR_CHARACTERS = 30;

type Terminal = Pick<NodeJS.WriteStream, 'isTTY' | 'write'>;

/** In a log, where nothing can be redrawn, the bar is printed this many times. */
const LOGGED_BARS = 10;

/** The grader's progress bar, for all submissions together. In a terminal it stays below the lines that are printed. */
export class ProgressBar {
  /** How much of each submission is graded, from 0 to 1. */
  readonly #fractions: number[];
  readonly #stream: Terminal;
  #drawnText = '';
  #loggedBarCount = 0;

  constructor(count: number, stream: Terminal = process.stdout) {
    this.#fractions = Array.from({ length: count }, () => 0);
    this.#stream = stream;
  }

  /** @param fraction from 0 to 1, where 1 means that this submission is done */
  set(index: number, fraction: number): void {
    const fractions = this.#fractions;
    const stream = this.#stream;
    fractions[index] = fraction;
    const overall = fractions.reduce((sum, part) => sum + part, 0) / fractions.length;
    const bar = '█'.repeat(Math.floor(BAR_CHARACTERS * overall)).padEnd(BAR_CHARACTERS, '░');
    const doneCount = fractions.filter((part) => part === 1).length;
    const text = `${bar} ${Math.floor(100 * overall)}%, ${doneCount} of ${fractions.length} graded`;
    if (stream.isTTY) return this.#redraw(text);
    const barsDue = Math.floor(LOGGED_BARS * overall);
    if (barsDue > this.#loggedBarCount) stream.write(`${text}\n`);
    this.#loggedBarCount = barsDue;
  }

  print(line: string): void {
    const drawnText = this.#drawnText;
    this.erase();
    this.#stream.write(`${line}\n`);
    this.#redraw(drawnText);
  }

  erase(): void {
    this.#redraw('');
  }

  #redraw(text: string): void {
    // The escape sequence erases the rest of the line.
    if (text !== this.#drawnText) this.#stream.write(`\r${text}\u001b[K`);
    this.#drawnText = text;
  }
}
