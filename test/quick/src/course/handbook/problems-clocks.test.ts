import { expect, test } from 'vitest';
import { compare, merge, tick, type VectorTime } from '#src/course/labs/what-came-first/vector.ts';
import { measureOffset } from '#src/node/clocks/clock-sync.ts';
import { compareHybrid, HybridClock } from '#src/node/clocks/hybrid.ts';
import { numbersIn, problemOf } from '../../../../support/problems.ts';

const PROCESSES = ['P', 'Q', 'R'];

interface StampedEvent {
  readonly name: string;
  readonly process: string;
  readonly message: string | undefined;
  readonly lamport: number;
  readonly vector: VectorTime;
}

/** Plays a run whose events read like ‘(a) P sends m1’. */
function eventsIn(text: string): StampedEvent[] {
  const events: StampedEvent[] = [];
  for (const [, name = '', process = '', verb, message] of text.matchAll(/\((\w)\) (\w) (\w+)(?: (m\d))?/g)) {
    const previous = events.findLast((event) => event.process === process);
    const send = events.find((event) => verb === 'receives' && event.message === message);
    const lamport = Math.max(previous?.lamport ?? 0, send?.lamport ?? 0) + 1;
    const vector = tick(merge(previous?.vector ?? {}, send?.vector ?? {}), process);
    events.push({ name, process, message, lamport, vector });
  }
  return events;
}

const eventNamedIn = (question: string, events: readonly StampedEvent[]) =>
  events.find(({ name }) => question.includes(`event ${name}`))!;
const namesOf = (items: readonly { name: string }[]) => items.map(({ name }) => name).join(', ');
const happenedBefore = (a: { vector: VectorTime }, b: { vector: VectorTime }) =>
  compare(a.vector, b.vector) === 'before';

/** Counts the permutations in which no item comes after one that it must precede. */
function countOrders<Item>(items: readonly Item[], mustPrecede: (a: Item, b: Item) => boolean): number {
  if (items.length === 0) return 1;
  return items.reduce((count, first) => {
    const rest = items.filter((item) => item !== first);
    return rest.some((item) => mustPrecede(item, first)) ? count : count + countOrders(rest, mustPrecede);
  }, 0);
}

test('who-knew-what: vectors give an event’s causal past, and what is concurrent with it', () => {
  const { given, questions, answers } = problemOf('who-knew-what');
  const events = eventsIn(given);
  const [stamped, compared, counted] = questions.map((question) => eventNamedIn(question, events));
  const isConcurrent = (event: StampedEvent) =>
    event !== compared && !happenedBefore(event, compared!) && !happenedBefore(compared!, event);

  expect(answers).toEqual([
    `[${PROCESSES.map((process) => stamped!.vector[process] ?? 0).join(', ')}]`,
    namesOf(events.filter(isConcurrent)),
    `${events.filter((event) => happenedBefore(event, counted!)).length}`,
  ]);
});

test('what-came-first: Lamport timestamps also order events that are concurrent', () => {
  const { given, questions, answers } = problemOf('what-came-first');
  const events = eventsIn(given);
  const compared = eventNamedIn(questions[2]!, events);

  expect(answers).toEqual([
    events.map(({ lamport }) => lamport).join(', '),
    namesOf(events.toSorted((a, b) => a.lamport - b.lamport || a.process.localeCompare(b.process))),
    namesOf(events.filter((event) => event.lamport < compared.lamport && !happenedBefore(event, compared))),
  ]);
});

test('whose-clock: a second exchange and a minimum delay each narrow the offset’s range', () => {
  const { given, questions, answers } = problemOf('whose-clock');
  const samples = given.match(/\([\d, ]+\)/g)!.map((exchange) => {
    const [asked = NaN, received = NaN, answered = NaN, heard = NaN] = numbersIn(exchange);
    return measureOffset({ asked, received, answered, heard }, 0)!;
  });
  const rangeWith = (minDelayMs: number) => {
    const lowest = Math.max(...samples.map(({ offset, error }) => offset - error + minDelayMs));
    const highest = Math.min(...samples.map(({ offset, error }) => offset + error - minDelayMs));
    return `${lowest} ms to ${highest} ms`;
  };

  expect(answers).toEqual([
    `${samples[0]!.offset} ms ± ${samples[0]!.error} ms`,
    rangeWith(0),
    rangeWith(numbersIn(questions[2]!)[0]!),
  ]);
});

test('who-wants-cake: causal broadcast holds updates back, and allows fewer orders than FIFO', () => {
  const { given, answers } = problemOf('who-wants-cake');
  const updates = [...given.matchAll(/(\w) from (\w) with \[(.+?)\]/g)].map(([, name = '', sender, counts = '']) => ({
    name,
    sender,
    vector: Object.fromEntries(numbersIn(counts).map((count, index) => [PROCESSES[index]!, count])),
  }));
  const delivered: typeof updates = [];
  while (delivered.length < updates.length) {
    const waiting = updates.filter((update) => !delivered.includes(update));
    delivered.push(waiting.find((update) => !waiting.some((other) => happenedBefore(other, update)))!);
  }

  expect(answers).toEqual([
    namesOf(delivered),
    `${countOrders(updates, happenedBefore)}`,
    `${countOrders(updates, (a, b) => a.sender === b.sender && happenedBefore(a, b))}`,
  ]);
});

/** One of two processes that run the Chandy–Lamport algorithm. */
class Warehouse {
  readonly outgoing: (number | 'marker')[] = [];
  stock: number;
  recordedStock: number | null = null;
  recordedIncoming = 0;
  #hasMarker = false;

  constructor(stock: number) {
    this.stock = stock;
  }

  send(crates: number): void {
    this.stock -= crates;
    this.outgoing.push(crates);
  }

  record(): void {
    if (this.recordedStock !== null) return;
    this.recordedStock = this.stock;
    this.outgoing.push('marker');
  }

  receive(message: number | 'marker'): void {
    if (message === 'marker') {
      this.#hasMarker = true;
      this.record();
      return;
    }
    this.stock += message;
    if (this.recordedStock !== null && !this.#hasMarker) this.recordedIncoming += message;
  }
}

test('fool-the-inspector: markers record a state that never occurred', () => {
  const { given, answers } = problemOf('fool-the-inspector');
  const [stockOfP = NaN, stockOfQ = NaN] = numbersIn(given);
  const [p, q] = [new Warehouse(stockOfP), new Warehouse(stockOfQ)];
  const stocksNow = () => `${p.stock} and ${q.stock}`;
  const history = [stocksNow()];
  for (const [, name, verb, crates] of given.matchAll(/([PQ]) (sends|starts|receives) (\d*)/g)) {
    const [self, other] = name === 'P' ? [p, q] : [q, p];
    if (verb === 'sends') self.send(Number(crates));
    if (verb === 'starts') self.record();
    history.push(stocksNow());
    if (verb !== 'receives') continue;
    while (other.outgoing.length > 0) {
      self.receive(other.outgoing.shift()!);
      history.push(stocksNow());
    }
  }
  const recorded = `${p.recordedStock} and ${q.recordedStock}`;

  expect(answers).toEqual([
    recorded,
    `${p.recordedIncoming} and ${q.recordedIncoming}`,
    history.includes(recorded) ? 'Yes' : 'No',
  ]);
});

test('wait-out-the-doubt: the clock’s uncertainty sets the wait, and limits a row’s throughput', () => {
  const { given, answers } = problemOf('wait-out-the-doubt');
  const [baseMs = NaN, driftMsPerSecond = NaN, seconds = NaN, clockMs = NaN] = numbersIn(given);
  const errorMs = baseMs + driftMsPerSecond * seconds;
  const [earliest, latest] = [clockMs - errorMs, clockMs + errorMs];
  const waitMs = latest - earliest;

  expect(answers).toEqual([`${latest} ms and ${waitMs} ms`, `${Math.floor(1_000 / waitMs)}`, `${earliest} ms`]);
});

test('a-wrong-clock: hybrid clocks save the causally later write, but not the last one', () => {
  const { given, answers } = problemOf('a-wrong-clock');
  const [offsetOfA, offsetOfB, offsetOfC, xAt, receivedAt, yAt, zAt] = numbersIn(given);
  const firstWrite = (name: string, wallMs: number) => ({ name, wallMs, hybrid: new HybridClock(() => wallMs).tick() });
  const x = firstWrite('x', xAt! + offsetOfA!);
  const z = firstWrite('z', zAt! + offsetOfC!);
  let wallMsOfB = receivedAt! + offsetOfB!;
  const clockOfB = new HybridClock(() => wallMsOfB);
  clockOfB.receive(x.hybrid);
  wallMsOfB = yAt! + offsetOfB!;
  const y = { name: 'y', wallMs: wallMsOfB, hybrid: clockOfB.tick() };

  expect(answers).toEqual([
    [x, y, z].toSorted((a, b) => b.wallMs - a.wallMs)[0]!.name,
    `(${y.hybrid.physical}, ${y.hybrid.logical})`,
    [x, y, z].toSorted((a, b) => compareHybrid(b.hybrid, a.hybrid))[0]!.name,
  ]);
});
