import './text-coding.ts';
import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, LabHost, Player } from '#src/lab-kit/lab.ts';
import type { AllServices } from '#src/lab-kit/services.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { linkLab } from '#client/sandbox/lab-linker.ts';
import { boardCopy } from '../board-copy.ts';
import { call, cancelOf, registerCallback, modules, registerOnce, serve } from './bridge.ts';

/** Gives a student's protocol for a lab its host. `../student-lab.ts` carries out the calls. */

type Host = LabHost<AnyLabTypes> & AllServices;
type HostFields = Pick<Host, 'self' | 'group' | 'others' | 'settings' | 'secret' | 'persisted'>;
type Answers = readonly (readonly [NodeId, object])[];

let protocol: AnyLab['protocol'];
let player: Player<AnyLabTypes>;

/** Makes a call whose first argument is a callback, and returns what cancels it. */
function cancellableCall(name: string, callback: number, ...args: readonly unknown[]) {
  call(name, callback, ...args);
  return cancelOf(callback);
}

/** Answers cross the bridge as a list of pairs, but the protocol expects a Map. */
const withMap =
  <Result>(act: (answers: ReadonlyMap<NodeId, object>) => Result) =>
  (answers: Answers) =>
    act(new Map(answers));

const hostOf = (fields: HostFields): Host => ({
  ...fields,
  random: () => call('random'),
  monotonic: () => call('monotonic'),
  wallClock: () => call('wallClock'),
  after: (delay, callback) => cancellableCall('after', registerOnce(callback), String(delay)),
  persist(changes) {
    Object.assign(fields.persisted, changes);
    call('persist', changes);
  },
  report: (changes) => call('report', changes),
  send: (to, type, body) => call('send', to, type, body),
  callWithRetry: (to, type, body, onEnd) =>
    cancellableCall('callWithRetry', registerOnce(withMap(onEnd)), to, type, body),
  callUntil(isEnough, to, type, body, onEnd) {
    const enough = registerCallback(withMap((answers) => Boolean(isEnough(answers))));
    return cancellableCall('callUntil', registerOnce(withMap(onEnd)), enough, to, type, body);
  },
  choose: (question, from, onChoice, until) =>
    cancellableCall(
      'choose',
      registerOnce(onChoice),
      question,
      from,
      until ? [String(until.withinMs), registerCallback(until.otherwise)] : null,
    ),
  sign: (text) => call('sign', text),
  hasSigned: (id, text, signature) => call('hasSigned', id, text, signature),
  simulate: (assumed, run, onEnd) => call('simulate', registerOnce(onEnd), assumed, run),
  tree: {
    create: (name, how, onEnd) => call('create', registerOnce(onEnd), name, how),
    remove: (name) => call('remove', name),
    look: (name, onEnd) => call('look', registerOnce(onEnd), name),
    watch: (name, version, onChange) => call('watch', registerOnce(onChange), name, version),
  },
  board: boardCopy(
    (known) => call('board', known),
    (action) => call('edit', action),
  ) as unknown as Host['board'],
});

serve({
  /** @returns for each type of message, the names of its fields, and those of its answer's */
  load(lab: string) {
    ({ protocol } = linkLab(lab, (file) => modules.get(file)));
    return Object.entries(protocol.messages).map(([type, [body, answer]]) => [
      type,
      Object.keys(body),
      answer ? Object.keys(answer) : null,
    ]);
  },

  create(fields: HostFields) {
    const host = hostOf(fields);
    // The page ‘Try it’ allows it, so it mustn't cost a mark.
    Math.random = host.random;
    player = protocol.create(host);
  },

  start: () => void player.start?.(),

  hear(type: string, from: NodeId, body: object, question: number) {
    const answer = (reply: object) => {
      // The schemas are the student's own, so they're checked here. A node drops an answer that doesn't fit.
      if (v.is(v.object(protocol.messages[type]?.[1] ?? {}), reply)) call('answer', question, reply);
    };
    player[type]?.(from, body, answer);
  },
});
