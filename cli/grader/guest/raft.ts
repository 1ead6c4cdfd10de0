import { type StudentHost, studentHost } from '#src/projects/build-raft/ask-until.ts';
import type { Entry, Host, Messages, Player } from '#src/services/raft/contract.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { call, cancelOf, modules, once, post, serve } from './line.ts';

/** Gives a student's Raft its host. `../student-raft.ts` carries out the calls. */

type About = Pick<Host, 'self' | 'group' | 'others' | 'persisted'>;

let self: NodeId;
let player: Player;

/** A copy of the log as it was last saved. */
const saved: Entry[] = [];

/** Nobody runs the jobs of promises, so whatever follows an `await` would silently never happen. */
function refusePromise(result: unknown): void {
  if (result instanceof Promise)
    throw new Error('Nothing can wait here. Instead of async and await, use host.after and callbacks.');
}

function refuseImport(path: string): never {
  throw new Error(`There’s no ‘${path}’ to import: a Raft is one file.`);
}

/** Most Rafts save their whole log for each new entry, so only the entries from the first change on cross. */
function changeOf(log: readonly Entry[]): { readonly from: number; readonly entries: readonly Entry[] } {
  const shared = Math.min(log.length, saved.length);
  let from = 0;
  for (; from < shared; from++) {
    const { term, command: now } = log[from]!;
    const { term: savedTerm, command: was } = saved[from]!;
    if (term !== savedTerm || now.number !== was.number || now.client !== was.client) break;
    if (now.does !== was.does || now.key !== was.key || now.value !== was.value) break;
  }
  const entries = log.slice(from);
  saved.length = from;
  for (const { term, command } of entries) saved.push({ term, command: { ...command } });
  return { from, entries };
}

const hostOf = (about: About): Host => ({
  ...about,
  random: () => call('random'),
  monotonic: () => call('monotonic'),
  after(delayMs, callback) {
    const timer = once(() => refusePromise(callback()));
    post('after', timer, String(delayMs));
    return cancelOf(timer);
  },
  persist(some) {
    Object.assign(about.persisted, some);
    post('persist', some.log ? { ...some, log: changeOf(some.log) } : some);
  },
  ask(to, type, body, onAnswer) {
    const callback = once((answer) => refusePromise(onAnswer(answer)));
    post('ask', callback, to, type, body);
  },
  report: (news) => post('report', news),
});

serve({
  load() {},

  create(about: About) {
    self = about.self;
    changeOf(about.persisted.log ?? []);
    const exports: { default?: (host: StudentHost) => Player } = {};
    for (const module of modules.values()) module(exports, refuseImport);
    if (typeof exports.default !== 'function')
      throw new Error('Export your Raft: export default function raft(host) { … }');
    player = exports.default(studentHost(hostOf(about)));
    refusePromise(player);
    if (player === null || typeof player !== 'object')
      throw new Error('raft(host) must return an object with vote and append.');
  },

  start: () => refusePromise(player.start?.()),

  hear(type: keyof Messages, from: NodeId, body: never, question: number) {
    // A node hears its own answer at once, as it does in the browser's simulator.
    const answer = (said: object) => (from === self ? call : post)('answer', question, said);
    refusePromise(player[type]?.(from, body, answer));
  },
});
