import type { ElectionState } from '#src/protocols/raft/annotations.ts';
import { isOk, type KvOutcome } from '#src/protocols/store/commands.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { until } from '../until.ts';
import { idsOf, type Student } from './classroom.ts';

export const electionStateOf = (student: Student): Promise<ElectionState> => student.run((net) => net.election.state());

/** Waits until these nodes agree on one of them as leader, and returns its id. */
export async function leaderAmong(students: readonly Student[]): Promise<NodeId> {
  const ids = await idsOf(students);
  const states = () => Promise.all(students.map(electionStateOf));
  const agreed = async () => {
    const [leader, ...others] = new Set((await states()).map((state) => state.leader));
    return others.length === 0 && ids.find((id) => id === leader);
  };
  return until(agreed, { what: 'one leader of all' }, states);
}

/** Waits until they have a leader, and everybody votes, but for one in an even class. Returns each node's role. */
export function allVote(students: readonly Student[]): Promise<ElectionState['role'][]> {
  const voterCount = students.length - ((students.length + 1) % 2);
  const states = () => Promise.all(students.map(electionStateOf));
  const rolesOnceAllVote = async () => {
    const all = await states();
    const roles = all.map(({ role }) => role);
    const isAgreed = all.every(({ leader }) => leader !== null && leader === all[0]!.leader);
    return isAgreed && roles.filter((role) => role !== 'learner').length === voterCount && roles;
  };
  return until(rolesOnceAllVote, { what: `${voterCount} voters` }, states);
}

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
