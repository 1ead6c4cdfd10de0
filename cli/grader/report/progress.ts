const WIDTH = 30;

/** In a log, where nothing can be redrawn, the bar is printed this many times. */
const LOGGED_BARS = 10;

/** One bar for several submissions. In a terminal it stays below the lines that are printed. */
export class ProgressBar {
  /** How much of each submission is graded, from 0 to 1. */
  private readonly shares: number[];
  private readonly stream: Pick<NodeJS.WriteStream, 'isTTY' | 'write'>;
  private drawnText = '';
  private loggedBars = 0;

  constructor(count: number, stream: ProgressBar['stream'] = process.stdout) {
    this.shares = Array.from({ length: count }, () => 0);
    this.stream = stream;
  }

  /** @param share from 0 to 1, where 1 means that this submission is done */
  set(index: number, share: number): void {
    const { shares, stream } = this;
    shares[index] = share;
    const overall = shares.reduce((sum, part) => sum + part, 0) / shares.length;
    const bar = '█'.repeat(Math.floor(WIDTH * overall)).padEnd(WIDTH, '░');
    const done = shares.filter((one) => one === 1).length;
    const text = `${bar} ${Math.floor(100 * overall)}%, ${done} of ${shares.length} graded`;
    if (stream.isTTY) return this.redraw(text);
    const due = Math.floor(LOGGED_BARS * overall);
    if (due > this.loggedBars) stream.write(`${text}\n`);
    this.loggedBars = due;
  }

  print(line: string): void {
    const { drawnText } = this;
    this.erase();
    this.stream.write(`${line}\n`);
    this.redraw(drawnText);
  }

  erase(): void {
    this.redraw('');
  }

  private redraw(text: string): void {
    if (text !== this.drawnText) this.stream.write(`\r${text}\u001b[K`);
    this.drawnText = text;
  }
}
