import { Random } from '#src/node/runtime/random.ts';
import { cpuMs } from './child.ts';
import { compare, type Row } from './section.ts';
import { onBoard, type Patch } from './writers.ts';

/** A keystroke in a long text, on a board with all its engines. The baseline is the same keystroke in a short text. */

const SHORT = 1_000;
const LONG = 20_000;

/** The texts are made of this line, inserted at random positions. */
const LINE = 'The exam is on Monday at ten, and it is in room 2\n';

/** In each run, somebody types this many letters at a random position, and erases them again one by one. */
const LETTERS = 40;

/** The two texts take turns, so the machine's noise hits both. */
const RUNS = 15;

export async function run(): Promise<Row[]> {
  const [short, long] = [typistOf(SHORT), typistOf(LONG)];
  const times = { ours: [] as number[], baseline: [] as number[] };
  for (let i = 0; i < RUNS; i++) {
    times.baseline.push(short());
    times.ours.push(long());
  }
  return [compare(`a keystroke at ${LONG} letters: at ${SHORT}`, 'µs', times, { atMost: 2 })];
}

/** Writes a text of this length. The result makes one run, and returns the microseconds for each keystroke. */
function typistOf(length: number): () => number {
  const random = new Random('keystroke');
  let wallClockMs = 0;
  const writer = onBoard(0, () => wallClockMs++);
  for (let written = 0; written < length; written += LINE.length) writer.write([[random.below(written + 1), 0, LINE]]);
  return () => {
    const caret = random.below(length);
    const typing = Array.from({ length: LETTERS }, (_, nth): Patch => [caret + nth, 0, 'x']);
    const keystrokes = [...typing, ...typing.map(([position]): Patch => [position, 1, '']).reverse()];
    const startedMs = cpuMs();
    for (const keystroke of keystrokes) writer.write([keystroke]);
    return (1_000 * (cpuMs() - startedMs)) / keystrokes.length;
  };
}
