import type { Verdict } from '#src/protocols/membership/peer.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Student } from './classroom.ts';

/** One node changed its verdict on another, according to its trace. */
export interface Judgement {
  readonly observer: NodeId;
  readonly peer: NodeId;
  readonly verdict: Verdict;
  readonly reason: string;
  /** True time. */
  readonly at: Milliseconds;
}

/**
 * Reads the verdicts of tabs from their traces, without a gap since the first call, so that even a verdict of a
 * moment is found. A trace keeps its last 10,000 events, so it has to be read every minute or so.
 */
export class VerdictWatch {
  readonly #read = new Map<Student, number>();

  /** All verdicts of each tab since the last call; the first call returns none. */
  async take(students: readonly Student[]): Promise<Judgement[]> {
    const taken = await Promise.all(students.map((student) => this.#takeFrom(student)));
    return taken.flat().sort((a, b) => a.at - b.at);
  }

  async #takeFrom(student: Student): Promise<Judgement[]> {
    const since = this.#read.get(student);
    const { first, last, judgements } = await student.page.evaluate(readTrace, since ?? 0);
    this.#read.set(student, last);
    if (since === undefined) return [];
    if (first !== null && first !== since + 1)
      throw new Error(`a trace was read up to event ${since}, and then it began with ${first}`);
    return judgements;
  }
}

interface Excerpt {
  readonly first: number | null;
  readonly last: number;
  readonly judgements: Judgement[];
}

/** Runs in the page. */
function readTrace(since: number): Excerpt {
  const events = window.netsplit!.trace({ since, limit: 1_000_000 });
  return {
    first: events[0]?.sequence ?? null,
    last: events.at(-1)?.sequence ?? since,
    judgements: events.flatMap((event) =>
      event.type === 'note' && event.kind === 'verdict'
        ? [
            {
              observer: event.node,
              peer: event.detail['peer'] as NodeId,
              verdict: event.detail['verdict'] as Judgement['verdict'],
              reason: String(event.detail['reason']),
              at: event.at,
            },
          ]
        : [],
    ),
  };
}
