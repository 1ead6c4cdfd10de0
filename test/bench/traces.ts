import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import * as v from 'valibot';
import { UsageError } from '#cli/usage.ts';
import { AlignedReplay, countLostLetters } from '#src/protocols/merge/comparison/aligned-replay.ts';
import { ALL_ENGINES } from '#src/protocols/merge/engine.ts';
import type { Edit } from '#src/protocols/merge/edit.ts';
import { Replay } from '#src/protocols/merge/comparison/replay.ts';
import { EVERY_ENGINE } from '../support/merge/every-engine.ts';
import { cpuMs } from './child.ts';
import { compare, type Bar, type Row } from './section.ts';
import { inAutomerge, inEngine, inLoro, inYjs, onBoard, type MakeWriter } from './writers.ts';

/**
 * Replays real writing, in the format of github.com/josephg/editing-traces. Each person has a replica, which receives
 * exactly what that person had seen before each transaction. Times are processor time, for all replicas together.
 */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const traceSchema = v.object({
  endContent: v.string(),
  txns: v.array(
    v.object({
      /** The earlier transactions that it had seen last. By default, the one before it. */
      parents: v.optional(v.array(count)),
      agent: v.optional(count, 0),
      patches: v.array(v.tuple([count, count, v.string()])),
    }),
  ),
});
export type Trace = v.InferOutput<typeof traceSchema>;

/** `yjs-read-write` only differs from `yjs` in its counters. */
const TEXT_ENGINES = ALL_ENGINES.filter((name) => name !== 'yjs-read-write');

/** These must end with the trace's text. The others may lose or repeat what was written at the same time. */
const TEXT_CRDTS = ['crdt', 'yjs', 'automerge', 'loro'];

const LIBRARIES = { Yjs: inYjs, Automerge: inAutomerge, Loro: inLoro };
type Library = keyof typeof LIBRARIES;

/** The baseline is the sum of the libraries' times. Without an entry, it's Yjs, and there's no bar. */
const BASELINES: { readonly [name: string]: { readonly libraries: readonly Library[]; readonly bar: Bar | null } } = {
  crdt: { libraries: ['Yjs'], bar: { atMost: 1 } },
  automerge: { libraries: ['Automerge'], bar: null },
  loro: { libraries: ['Loro'], bar: null },
  board: { libraries: ['Yjs', 'Automerge'], bar: { atMost: 2 } },
};

export const OURS = new Map<string, MakeWriter>([
  ...TEXT_ENGINES.map((name) => [name, inEngine(name)] as const),
  ['board', onBoard],
]);

/** Replayed once before the measurement, so that the compilers have done most of their work. */
const WARM_UP_TRANSACTIONS = 500;

/** Short replays are noisy, so ours and the baseline take turns until one of these is reached. */
const MAX_RUNS = 5;
const ENOUGH_MS = 15_000;

export function readTrace(file: string): Trace {
  try {
    const bytes = readFileSync(file);
    return v.parse(traceSchema, JSON.parse(String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes)));
  } catch (error) {
    throw new UsageError(`${file} can't be read as an editing trace: ${(error as Error).message}`);
  }
}

export interface TraceOptions {
  /** Names from `OURS`. */
  readonly only?: readonly string[] | undefined;
  /** How many transactions to replay. */
  readonly first?: number | undefined;
}

/** Throws if a text CRDT ends with a wrong text. */
export function run(trace: Trace, { only = [...OURS.keys()], first = Infinity }: TraceOptions): Row[] {
  const transactions = trace.txns.slice(0, first);
  // A trace only has its last text, so for a part of it, Yjs says what is right.
  const isWhole = transactions.length === trace.txns.length;
  const expected = isWhole ? trace.endContent : replayed(inYjs, transactions)[0]!.get('yjs');

  const measure = (name: string, make: MakeWriter): number => {
    replayed(make, transactions.slice(0, WARM_UP_TRANSACTIONS));
    const startedMs = cpuMs();
    const replicas = replayed(make, transactions);
    const seconds = (cpuMs() - startedMs) / 1_000;
    for (const [engine, text] of replicas.flatMap((texts) => [...texts])) {
      if (text !== replicas[0]!.get(engine)) throw new Error(`${name}: the replicas of ${engine} differ`);
      if (TEXT_CRDTS.includes(engine) && text !== expected) throw new Error(`${name}: ${engine} has a wrong text`);
    }
    return seconds;
  };
  return only.map((name) => {
    const { libraries, bar } = BASELINES[name] ?? { libraries: ['Yjs'], bar: null };
    const times = { ours: [] as number[], baseline: [] as number[] };
    const startedMs = cpuMs();
    do {
      times.baseline.push(libraries.reduce((sum, library) => sum + measure(`bare ${library}`, LIBRARIES[library]), 0));
      times.ours.push(measure(name, OURS.get(name)!));
    } while (times.ours.length < MAX_RUNS && cpuMs() - startedMs < ENOUGH_MS);
    return compare(`${name}: bare ${libraries.join(' + ')}, ${transactions.length} transactions`, 's', times, bar);
  });
}

/** The share of all typed letters that these engines lose, in per cent. The lab ‘One story’ quotes it. */
export function losses(trace: Trace, { only = ['lww', 'lww-paragraph', 'crdt'], first = Infinity }: TraceOptions) {
  const edits: Edit[] = [];
  const collecting: MakeWriter = (index, wallClock) => {
    const writer = inEngine('crdt')(index, wallClock);
    return {
      ...writer,
      write(patches) {
        const sent = writer.write(patches);
        edits.push(...sent.map(({ edit }) => edit));
        return sent;
      },
    };
  };
  replayed(collecting, trace.txns.slice(0, first));
  const typed = edits.reduce((sum, { action }) => sum + (action.do === 'type' ? action.text.length : 0), 0);
  return TEXT_ENGINES.filter((name) => only.includes(name)).map((engine) => {
    const replay = new (TEXT_CRDTS.includes(engine) ? Replay : AlignedReplay)(EVERY_ENGINE[engine]);
    for (const edit of edits) replay.add(edit);
    const lost = countLostLetters(replay.read());
    return { engine, typed, lost, percent: Number(((100 * lost) / typed).toFixed(2)) };
  });
}

/** Returns each replica's texts, after it has received everything. */
function replayed(make: MakeWriter, transactions: Trace['txns']): ReadonlyMap<string, string>[] {
  /** What each transaction has sent. */
  const sent: (readonly unknown[])[] = [];
  // Clocks are right, and the order of the file is the order in time.
  const wallClock = () => sent.length;
  const people = 1 + transactions.reduce((most, { agent }) => Math.max(most, agent), 0);
  const replicas = Array.from({ length: people }, (_, index) => ({
    writer: make(index, wallClock),
    /** The numbers of its own transactions. */
    own: [] as number[],
    /** How many transactions of each person it has: a vector clock. */
    has: new Array<number>(people).fill(0),
  }));
  const catchUp = (replica: (typeof replicas)[number], wanted: readonly number[]): void => {
    const lacking = replicas.flatMap(({ own }, person) => own.slice(replica.has[person], wanted[person]));
    if (lacking.length > 0) replica.writer.receive(lacking.sort((a, b) => a - b).flatMap((number) => sent[number]!));
    replica.has = replica.has.map((known, person) => Math.max(known, wanted[person]!));
  };

  /** The vector clock after each transaction. */
  const clocks: (readonly number[])[] = [];
  for (const [number, { agent, parents = number > 0 ? [number - 1] : [], patches }] of transactions.entries()) {
    const replica = replicas[agent]!;
    const seen = replicas.map((_, person) => Math.max(0, ...parents.map((parent) => clocks[parent]![person]!)));
    catchUp(replica, seen);
    sent.push(replica.writer.write(patches));
    replica.has = replica.has.with(agent, replica.own.push(number));
    clocks.push(replica.has);
  }
  const all = replicas.map(({ own }) => own.length);
  for (const replica of replicas) catchUp(replica, all);
  return replicas.map(({ writer }) => writer.texts());
}
