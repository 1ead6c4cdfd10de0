import { readFileSync } from 'node:fs';
import { compileRaft } from '#client/sandbox/compile.ts';
import { type Finding, findBroken } from '#src/projects/build-raft/search.ts';

/** What students get wrong when they build Raft. Each bug replaces a text of the class's own, which must be there once. */

export const MODEL = readFileSync(new URL('../../src/services/raft/raft.ts', import.meta.url), 'utf8');

export const BUGS: { readonly [name: string]: readonly [was: string, is: string] } = {
  'a vote isn’t saved': ['votedFor = from;\n        save();', 'votedFor = from;'],
  'votes of an old term count': ['if (term === wanted && leader !== self', 'if (leader !== self'],
  'old entries are committed by counting': [' && termAt(most) === term', ''],
  'a conflict isn’t removed': [
    'if (termAt(index) !== entry.term) log.splice(index - 1, Infinity, entry);',
    'if (index > log.length) log.push(entry);',
  ],
  'an old append removes entries': ['if (termAt(index) !== entry.term) log.splice', 'log.splice'],
  'a deposed leader resets timers': [
    'if (its < term) return',
    'if (its < term) wait(MIN_TIMEOUT_MS * (1 + host.random()), stand);\n      if (its < term) return',
  ],
  'the longest log wins': [
    'lastTerm > own || (lastTerm === own && lastIndex >= log.length)',
    'lastIndex >= log.length',
  ],
  'replies to an old leader count': ['if (term !== sentIn || leader !== self) return;', 'if (leader !== self) return;'],
  'a reply counts for the whole log': ['Math.max(match.get(id)!, prevIndex + entries.length)', 'log.length'],
  'a retried command runs twice': ['if (before && before.number >= number) return before.value;', ''],
  'only the conflict is replaced': ['log.splice(index - 1, Infinity, entry)', 'log[index - 1] = entry'],
  'clients are answered at once': [
    'waiting.set(log.length, { term, answer });',
    "answer({ done: true, value: '', leader });",
  ],
  'followers apply nothing': ['apply(Math.min(known, prevIndex + entries.length));', ''],
  'a deposed leader answers reads': [
    'log.push({ term, command });',
    "if (command.does === 'get') return answer({ done: true, value: store.get(command.key) ?? '', leader });\n      log.push({ term, command });",
  ],
};

export function withBug(name: string): string {
  const [was, is] = BUGS[name]!;
  const parts = MODEL.split(was);
  if (parts.length !== 2) throw new Error(`The model solution has ${parts.length - 1} places for ‘${name}’`);
  return parts.join(is);
}

/** Each refusal makes it send the same again at once. */
export const NEVER_BACKS_UP = MODEL.replace('next.set(id, Math.max(1, prevIndex - 10));', '');

/** It elects a leader, and answers no command. */
export const ONLY_ELECTS = MODEL.replace('command(_from, command, answer) {', '$&\n      return;');

/** They need thousands of runs. `simulation/build-raft.test.ts` has the time. */
export const RARE = ['replies to an old leader count', 'only the conflict is replaced'];

/** What the first so many runs of a step find in the page. `judge.test.ts` shows that the grader plays the same runs. */
export function brokenBy(text: string, step: number, runs: number): Finding | null {
  return findBroken({ step, raft: compileRaft(text), secret: 'test', seeds: Array(runs).keys() });
}
