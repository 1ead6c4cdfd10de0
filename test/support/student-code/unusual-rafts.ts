import { changed, IN_SMALL_BATCHES, MODEL } from './raft-bugs.ts';
import { also, SUBMISSIONS } from './submissions.ts';

const modelWith = (...changes: readonly (readonly [was: string, is: string])[]) =>
  changes.reduce((source, [was, is]) => changed(source, was, is), MODEL);

/** Right solutions that use the contract as ours doesn't. */
export const UNUSUAL: { readonly [name: string]: string } = {
  'asks itself for its vote': modelWith(
    ['let votesGranted = 1;', 'let votesGranted = 0;'],
    ["for (const id of others)\n      host.ask(id, 'vote'", "for (const id of group)\n      host.ask(id, 'vote'"],
  ),
  'sends its heartbeats to itself, too': modelWith(
    [
      'setTimer(HEARTBEAT_MS, sendHeartbeats);',
      `setTimer(HEARTBEAT_MS, sendHeartbeats);
      host.ask(self, 'append', { term: currentTerm, prevIndex: 0, prevTerm: 0, entries: [], commit: 0 }, () => {});`,
    ],
    ['follow(leaderId);', 'if (leaderId === self) return answer({ term, yes: true });\n follow(leaderId);'],
  ),
  'never reports that it leads': modelWith(
    ['if (leader === self) host.report({ leads: false });', ''],
    ['host.report({ leads: true });', ''],
  ),
  'goes on asking for votes when it has won': modelWith([
    'let votesGranted = 1;',
    `let votesGranted = 1;
    host.after(200, () => leader === self && host.callUntil(() => true, others, 'vote', request, () => {}));`,
  ]),
  'applies entries before it saves them': modelWith(
    ['if (entries.length > 0) save();', ''],
    ['answer({ term: currentTerm, yes: true });', 'save();\n answer({ term: currentTerm, yes: true });'],
    // Two followers only hear of an entry when it's committed, or with a heartbeat.
    ['for (const id of others) if (!inFlight', 'for (const id of others.slice(0, 2)) if (!inFlight'],
  ),
  'saves field by field, and clones its log': modelWith([
    'host.persist({ term: currentTerm, votedFor, log });',
    '{ host.persist({ term: currentTerm, votedFor: votedFor ?? undefined }); host.persist({ log: structuredClone(log) }); };',
  ]),
  'ticks, and compares the clock with a deadline': modelWith(
    ['cancelTimer = host.after(ms, callback);', 'due = { at: host.monotonic() + ms, callback };'],
    [
      'let requestCount = 0;',
      `let requestCount = 0, due;
      const tick = () => { host.after(50, tick); if (host.monotonic() >= due.at) due.callback(); };
      host.after(50, tick);`,
    ],
  ),
  'answers twice, with fields of its own': modelWith([
    'answer({ term: currentTerm, yes: voteGranted });',
    'answer({ term: currentTerm, yes: voteGranted, voter: self }); answer({ term: currentTerm, yes: true });',
  ]),
  'reorders its group, asserts, waits for ever, and mentions async': also(`host.group.reverse();
    console.assert(host.group.includes(host.self), 'Nothing is async here.');
    host.after(Infinity, () => { throw new Error('For ever is over.'); });`),
};

/** Every Raft of these tests that passes all four steps. */
export const RIGHT_RAFTS: { readonly [name: string]: string } = {
  'is our own': MODEL,
  'has other names': SUBMISSIONS['copied']!.text,
  ...Object.fromEntries(Object.entries(IN_SMALL_BATCHES).map(([name, code]) => [`sends ${name}`, code])),
  ...UNUSUAL,
};

const VOTE = '{ term: 1, lastIndex: 0, lastTerm: 0 }';

const refused = (line: string, says: RegExp) =>
  [`export default function raft(host) {\n  ${line}\n  return {};\n}`, says] as const;

/** Rafts that break the contract in their second line, and what their authors are told. */
export const REFUSED_RAFTS = {
  'has an async handler': refused('return { async vote() {} };', /^Nothing can wait here/),
  'makes a promise': refused('Promise.resolve();', /^Nothing can wait here/),
  'reads the clock': refused('Date.now();', /^Use host.monotonic/),
  'rolls its own dice': refused('Math.random();', /^Use host.random/),
  'sets a timeout': refused('setTimeout(() => {}, 1);', /^Use host.after/),
  imports: refused("require('fs');", /^There’s no ‘fs’ to import/),
  'can’t be compiled': refused('const = 1;', /^I can’t read this line/),
  'waits for NaN': refused('host.after(0 / 0, () => {});', /^host.after can’t wait for NaN ms/),
  'forgets a callback': refused('host.after(1);', /^host.after needs a function/),
  'asks a stranger': refused(`host.ask('Zoe', 'vote', ${VOTE}, () => {});`, /"Zoe": it isn’t in your group/),
  'forwards a command': refused("host.ask(host.self, 'command', {}, () => {});", /only vote, append/),
  'sends NaN': refused(`host.ask(host.self, 'vote', { ...${VOTE}, term: NaN }, () => {});`, /term: .*received NaN/),
  'answers without a term': refused(
    `host.ask(host.others[0], 'vote', ${VOTE}, () => {}); return { vote: (_, __, answer) => answer({ yes: true }) };`,
    /^‘vote’ can’t be answered like this. term/,
  ),
  'saves a field of its own': refused('host.persist({ currentTerm: 1 });', /currentTerm: It isn’t one of these/),
  'saves a hole in its log': refused('host.persist({ log: [undefined] });', /^host.persist takes/),
  'reports an entry without its command': refused('host.report({ applied: 1 });', /^Report an entry like this/),
  'catches a refusal': refused('try { host.after(-1, () => {}); } catch {}', /can’t wait for -1 ms/),
  'throws after a refused call': refused("host.after(-1, () => {}); throw new Error('Later.');", /can’t wait/),
};
