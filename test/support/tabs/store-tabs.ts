import { isOk, type KvOutcome } from '#src/protocols/store/commands.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { until } from '../until.ts';
import type { Student } from './classroom.ts';

export function put(student: Student, key: string, value: Json): Promise<KvOutcome> {
  return student.run((net, [name, what]) => net.kv.put(name, what), [key, value] as [string, Json]);
}

export function get(student: Student, key: string): Promise<KvOutcome> {
  return student.run((net, name) => net.kv.get(name), key);
}

/** For a class that is recovering from a split or an attack. Anywhere else, the first call has to succeed. */
export function untilDone(call: () => Promise<KvOutcome>): Promise<KvOutcome> {
  const ask = async () => {
    const outcome = await call();
    return isOk(outcome) && outcome;
  };
  return until(ask, { what: 'an answer of the store' }, call);
}

/** The detail of the last election event of this kind in its trace. */
export async function lastAnnotation(student: Student, kind: string): Promise<AnnotationDetail | undefined> {
  const trace = await student.call('trace', { limit: 100_000 });
  const annotations = trace.flatMap((event) =>
    event.type === 'note' && event.protocol === 'election' && event.kind === kind ? [event.detail] : [],
  );
  return annotations.at(-1);
}

/** Writes until a write that began at `since` or later has succeeded. @returns how long after `since` that was */
export function putUntilOne(student: Student, since: Milliseconds): Promise<Milliseconds> {
  return student.run(async (net, from) => {
    for (let i = 0; ; i++) {
      const askedAt = performance.timeOrigin + performance.now();
      const outcome = await net.kv.put('proof', i);
      if (askedAt >= from && 'ok' in outcome && outcome.ok) return performance.timeOrigin + performance.now() - from;
    }
  }, since);
}

/** A vote that a node gave, from a `vote` event in its trace. */
export interface GivenVote {
  readonly configuration: string;
  readonly term: number;
  readonly for: NodeId;
}

declare global {
  interface Window {
    /** Every vote of this tab's node, including those from before a reload. */
    testVotes?: () => GivenVote[];
  }
}

/** Records every vote from now on, across reloads and even when the tab's trace has dropped it. */
export async function watchVotes({ page }: Student): Promise<void> {
  await page.addInitScript(keepVotes);
  await page.evaluate(keepVotes);
}

/** One list per tab. */
export function votesOf(students: readonly Student[]): Promise<GivenVote[][]> {
  return Promise.all(students.map(({ page }) => page.evaluate(() => window.testVotes!())));
}

/** Runs in the page, if possible before its own code. */
function keepVotes(): void {
  const KEY = 'test votes';
  const LOOK_EVERY_MS = 5_000;
  const kept = new Set<string>(JSON.parse(sessionStorage.getItem(KEY) ?? '[]') as string[]);
  window.testVotes = () => {
    for (const event of window.netsplit?.trace({ limit: 100_000 }) ?? [])
      if (event.type === 'note' && event.kind === 'vote') kept.add(JSON.stringify(event.detail));
    return [...kept].map((vote) => JSON.parse(vote) as GivenVote);
  };
  setInterval(window.testVotes, LOOK_EVERY_MS);
  window.addEventListener('pagehide', () => {
    window.testVotes!();
    sessionStorage.setItem(KEY, JSON.stringify([...kept]));
  });
}

/** Elections in which one node voted for two candidates. */
export function doubleVotes(votes: readonly GivenVote[]): readonly string[] {
  const given = new Map<string, NodeId>();
  return votes.flatMap(({ configuration, term, for: candidate }) => {
    const election = `${configuration} term ${term}`;
    const first = given.get(election) ?? candidate;
    given.set(election, first);
    return first === candidate ? [] : [`${election}: ${first} and ${candidate}`];
  });
}
