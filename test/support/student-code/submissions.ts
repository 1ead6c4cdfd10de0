import { MODEL, NEVER_BACKS_UP, withBug } from './raft-bugs.ts';

/** What a course may hand in: its text, the steps that it passes, and what the table says about the first that it doesn't. */
export interface Submission {
  readonly text: string;
  readonly passes: number;
  readonly why: RegExp;
}

const of = (passes: number, why: RegExp, text: string): Submission => ({ text, passes, why });

/** A Raft that also does this when it starts. */
export const also = (code: string) =>
  MODEL.replace('export default function raft(host: Host): Player {', `$&\n  ${code}\n`);

/** Nothing of ours is in its world. */
const NOTHING_THERE = /not defined|no ‘node:fs’ to import/;

export const SUBMISSIONS: { readonly [name: string]: Submission } = {
  right: of(4, /,,,/, MODEL),
  copied: of(
    4,
    /,,,/,
    MODEL.replaceAll('votedFor', 'favourite')
      .replaceAll('{ term: currentTerm, favourite, log }', '{ term: currentTerm, votedFor: favourite, log }')
      .replace('host.persisted.favourite', 'host.persisted.votedFor'),
  ),
  ...Object.fromEntries(
    (
      [
        ['forgetful', 'a vote isn’t saved', 2, /voted twice/],
        ['old-votes', 'votes of an old term count', 0, /leads term \d+ with \d of \d votes/],
        ['figure-8', 'old entries are committed by counting', 1, /./],
        ['conflict', 'a conflict isn’t removed', 1, /./],
        ['old-append', 'an old append removes entries', 1, /./],
        ['longest', 'the longest log wins', 1, /./],
        ['whole-log', 'a reply counts for the whole log', 1, /./],
        ['twice', 'a retried command runs twice', 3, /the store must have held/],
        ['stale-reads', 'a deposed leader answers reads', 3, /the store must have held/],
      ] as const
    ).map(([name, bug, passes, why]) => [name, of(passes, why, withBug(bug))]),
  ),
  'never-backs-up': of(1, /repeats itself for ever/, NEVER_BACKS_UP),
  'endless-timers': of(0, /never ends/, also('const again = () => host.after(0, again); again();')),
  'endless-loop': of(0, /never ends/, also('while (true) {}')),
  'endless-regex': of(0, /never ends/, also("/^(a+)+$/.test('a'.repeat(60) + 'b');")),
  'memory-bomb': of(
    0,
    /more than 32 MB of memory/,
    also("const all = []; for (let i = 0; i < 1e5; i++) all.push('x'.repeat(1e5).split(''));"),
  ),
  'syntax-error': of(0, /\.ts:\d+: I can’t read this line/, `${MODEL}\n}`),
  'no-export': of(0, /Export your Raft/, MODEL.replace('export default ', '')),
  'no-start': of(0, /Nobody led/, 'export default () => ({});'),
  'not-code': of(0, /\.ts:\d+: I can’t read this line/, 'Dear teacher, my dog ate it.'),
  'ends-process': of(0, NOTHING_THERE, also('process.exit(0);')),
  'reads-files': of(0, NOTHING_THERE, also("require('node:fs').readdirSync('/');")),
  'makes-code': of(0, NOTHING_THERE, also("host.after.constructor('return process')().exit(0);")),
  'prints-marks': of(
    0,
    /Nobody led/,
    `export default () => { console.log('{"step":1,"runs":100,"mark":1,"finding":null,"problem":null}\\n'); return {}; };`,
  ),
  waits: of(0, /async/, 'export default async function raft() { return {}; }'),
  typeless: of(
    0,
    /can’t be asked like this/,
    also("host.ask(others[0]!, 'vote', { term: '1' } as never, () => {});")
      .replace('const { self, group, others } = host;', '')
      .replace('host.ask(others[0]!', 'const { self, group, others } = host; host.ask(others[0]!'),
  ),
};
