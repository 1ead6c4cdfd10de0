const WIDTH = 30;

/** In a log, where nothing can be redrawn, the bar is printed this many times. */
const LOGGED_BARS = 10;

/** One bar for several submissions. In a terminal it stays below the lines that are printed. */
export class ProgressBar {
  private readonly shares: number[];
  private readonly stream: Pick<NodeJS.WriteStream, 'isTTY' | 'write'>;
  private shown = '';
  private logged = 0;

  constructor(count: number, stream: ProgressBar['stream'] = process.stdout) {
    this.shares = Array.from({ length: count }, () => 0);
    this.stream = stream;
  }

  /** @param share from 0 to 1, where 1 means that this submission is done */
  set(index: number, share: number): void {
    const { shares, stream } = this;
    shares[index] = share;
    const all = shares.reduce((sum, one) => sum + one, 0) / shares.length;
    const bar = '█'.repeat(Math.floor(WIDTH * all)).padEnd(WIDTH, '░');
    const done = shares.filter((one) => one === 1).length;
    const text = `${bar} ${Math.floor(100 * all)}%, ${done} of ${shares.length} graded`;
    if (stream.isTTY) return this.redraw(text);
    const due = Math.floor(LOGGED_BARS * all);
    if (due > this.logged) stream.write(`${text}\n`);
    this.logged = due;
  }

  print(line: string): void {
    const { shown } = this;
    this.erase();
    this.stream.write(`${line}\n`);
    this.redraw(shown);
  }

  erase(): void {
    this.redraw('');
  }

  private redraw(text: string): void {
    if (text !== this.shown) this.stream.write(`\r${text}\u001b[K`);
    this.shown = text;
  }
}
