import { type StudentHost, studentHost } from '#src/projects/build-raft/ask-until.ts';
import type { Entry, Host, Messages, Player } from '#src/services/raft/contract.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { call, cancelOf, modules, registerOnce, post, serve } from './bridge.ts';

/** Gives a student's Raft its host. `../student-raft.ts` carries out the calls. */

type HostFields = Pick<Host, 'self' | 'group' | 'others' | 'persisted'>;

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

/**
 * Most Rafts save their whole log for each new entry, so only the entries from the first change on cross the bridge.
 */
function changeOf(log: readonly Entry[]): { readonly from: number; readonly entries: readonly Entry[] } {
  const shared = Math.min(log.length, saved.length);
  let from = 0;
  for (; from < shared; from++) {
    const { term, command } = log[from]!;
    const { term: savedTerm, command: savedCommand } = saved[from]!;
    if (term !== savedTerm || command.number !== savedCommand.number || command.client !== savedCommand.client) break;
    if (command.does !== savedCommand.does || command.key !== savedCommand.key || command.value !== savedCommand.value)
      break;
  }
  const entries = log.slice(from);
  saved.length = from;
  for (const { term, command } of entries) saved.push({ term, command: { ...command } });
  return { from, entries };
}

const hostOf = (fields: HostFields): Host => ({
  ...fields,
  random: () => call('random'),
  monotonic: () => call('monotonic'),
  after(delayMs, callback) {
    const timer = registerOnce(() => refusePromise(callback()));
    post('after', timer, String(delayMs));
    return cancelOf(timer);
  },
  persist(changes) {
    Object.assign(fields.persisted, changes);
    post('persist', changes.log ? { ...changes, log: changeOf(changes.log) } : changes);
  },
  ask(to, type, body, onAnswer) {
    const callback = registerOnce((answer) => refusePromise(onAnswer(answer)));
    post('ask', callback, to, type, body);
  },
  report: (news) => post('report', news),
});

serve({
  load() {},

  create(fields: HostFields) {
    self = fields.self;
    changeOf(fields.persisted.log ?? []);
    const exports: { default?: (host: StudentHost) => Player } = {};
    for (const module of modules.values()) module(exports, refuseImport);
    if (typeof exports.default !== 'function')
      throw new Error('Export your Raft: export default function raft(host) { … }');
    player = exports.default(studentHost(hostOf(fields)));
    refusePromise(player);
    if (player === null || typeof player !== 'object')
      throw new Error('raft(host) must return an object with vote and append.');
  },

  start: () => refusePromise(player.start?.()),

  hear(type: keyof Messages, from: NodeId, body: never, question: number) {
    // A node gets its own reply at once, as it does in the browser's simulator.
    const answer = (reply: object) => (from === self ? call : post)('answer', question, reply);
    refusePromise(player[type]?.(from, body, answer));
  },
});
