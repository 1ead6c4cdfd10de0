import { readFileSync } from 'node:fs';
import { compileRaft } from '#client/sandbox/compile.ts';
import { type RaftFinding, findViolation } from '#src/workshop/projects/build-raft/search.ts';

/** What students get wrong when they build Raft. Each bug replaces a text of the class's own, which must be there once. */

export const MODEL = readFileSync(
  new URL('../../../src/protocols/raft/election-and-replication.ts', import.meta.url),
  'utf8',
);

export const BUGS: { readonly [name: string]: readonly [was: string, is: string] } = {
  'a vote isn’t saved': ['votedFor = candidateId;\n        save();', 'votedFor = candidateId;'],
  'votes of an old term count': ['if (currentTerm === request.term && leader !== self', 'if (leader !== self'],
  'old entries are committed by counting': [' && termAt(onMajority) === currentTerm', ''],
  'a conflict isn’t removed': [
    'if (termAt(index) !== entry.term) log.splice(index - 1, Infinity, entry);',
    'if (index > log.length) log.push(entry);',
  ],
  'an old append removes entries': ['if (termAt(index) !== entry.term) log.splice', 'log.splice'],
  'a deposed leader resets timers': [
    'if (term < currentTerm) return',
    'if (term < currentTerm) resetElectionTimer();\n      if (term < currentTerm) return',
  ],
  'the longest log wins': [
    'lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex >= log.length)',
    'lastLogIndex >= log.length',
  ],
  'replies to an old leader count': [
    'if (currentTerm !== term || leader !== self) return;',
    'if (leader !== self) return;',
  ],
  'a reply counts for the whole log': ['Math.max(matchIndex.get(id)!, prevIndex + entries.length)', 'log.length'],
  'a retried command runs twice': ['if (session && session.number >= number) return session.value;', ''],
  'only the conflict is replaced': ['log.splice(index - 1, Infinity, entry)', 'log[index - 1] = entry'],
  'clients are answered at once': [
    'waitingClients.set(log.length, { term: currentTerm, answer });',
    "answer({ done: true, value: '', leader });",
  ],
  'followers apply nothing': ['commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));', ''],
  'a deposed leader answers reads': [
    'log.push({ term: currentTerm, command });',
    "if (command.does === 'get') return answer({ done: true, value: store.get(command.key) ?? '', leader });\n      log.push({ term: currentTerm, command });",
  ],
};

export function withBug(name: string): string {
  const [was, is] = BUGS[name]!;
  const parts = MODEL.split(was);
  if (parts.length !== 2) throw new Error(`The model solution has ${parts.length - 1} places for ‘${name}’`);
  return parts.join(is);
}

export function changed(source: string, was: string, is: string): string {
  if (source.split(was).length !== 2) throw new Error(`‘${was}’ must be there exactly once.`);
  return source.replace(was, is);
}

/** Its heartbeats always have entries, if the follower lacks any. */
const WITHOUT_EMPTY_HEARTBEATS = changed(
  MODEL,
  'inFlight.has(id) ? 0 : MAX_ENTRIES_PER_REQUEST',
  'MAX_ENTRIES_PER_REQUEST',
);

const sending = (count: number) =>
  changed(WITHOUT_EMPTY_HEARTBEATS, 'MAX_ENTRIES_PER_REQUEST = 50', `MAX_ENTRIES_PER_REQUEST = ${count}`);
const BACK_UP = 'Math.max(1, prevIndex - BACK_UP_BY)';

/** Right solutions that need several requests to repair a log. */
export const IN_SMALL_BATCHES: { readonly [name: string]: string } = {
  'eight entries at a time': sending(8),
  'three entries at a time': sending(3),
  'eight at a time, and back to the start after a refusal': changed(sending(8), BACK_UP, '1'),
  'twenty at a time, and halfway back after a refusal': changed(sending(20), BACK_UP, 'Math.ceil(prevIndex / 2)'),
};

/** Its followers trust their own log beyond the entries that the leader has just sent. */
export const withCommitBeyondRequest = (source: string) =>
  changed(source, 'Math.min(leaderCommit, prevLogIndex + entries.length)', 'Math.min(leaderCommit, log.length)');

/** Each refusal makes it send the same again at once. */
export const NEVER_BACKS_UP = MODEL.replace('nextIndex.set(id, Math.max(1, prevIndex - BACK_UP_BY));', '');

/** It elects a leader, and answers no command. */
export const ONLY_ELECTS = MODEL.replace('command(_client, command, answer) {', '$&\n      return;');

/** They need thousands of runs. `long/simulation/build-raft.test.ts` has the time. */
export const RARE = ['replies to an old leader count', 'only the conflict is replaced'];

/** What the first so many runs of a step find in the page. `grade-raft.test.ts` shows that the grader plays the same runs. */
export function brokenBy(text: string, step: number, runs: number): RaftFinding | null {
  return findViolation({ step, raft: compileRaft(text), secret: 'test', seeds: Array(runs).keys() });
}
