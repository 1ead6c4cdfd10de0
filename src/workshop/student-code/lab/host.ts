import type { AnyLab, AnyLabTypes, LabHost, Schemas } from '../../../lesson/lab-kit/lab.ts';
import type { AllServices } from '../../../lesson/lab-kit/services.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type StudentGlobals, PROTOCOL_GLOBALS } from '../globals.ts';
import { checkCallback, type StudentProgram, type Stub } from '../stub.ts';
import { boardCopy } from './board-copy.ts';
import { checkedAnswer, checkedMessage } from './messages.ts';

/**
 * The host that a student's protocol for a lab gets inside its sandbox: its only access to time, the disk and the
 * network. Each method sends its call to the node, where `calls.ts` checks it and carries it out.
 */

type Host = LabHost<AnyLabTypes> & AllServices;
/** The members of the host that are plain data. `LabHost` explains them. */
export type LabHostFields = Pick<Host, 'self' | 'group' | 'others' | 'settings' | 'secret' | 'persisted'>;

/** JSON has no Map, so the answers by node arrive as a list of pairs. */
type AnswerPairs = readonly (readonly [NodeId, object])[];

/**
 * Loads one node's copy of the student's protocol.
 *
 * @param link runs the lab's files with these globals, and returns the lab that they define
 */
export function labProgram(link: (globals: StudentGlobals) => AnyLab): StudentProgram & { readonly messages: Schemas } {
  const globals = { ...PROTOCOL_GLOBALS, Math: { ...PROTOCOL_GLOBALS.Math } };
  const { messages, create } = link(globals).protocol;
  return {
    messages,
    create(stub, fields: LabHostFields) {
      const host = createHost(stub, messages, fields);
      // Unlike in the Raft project, `Math.random` works here: it's the host's seeded generator, so runs still repeat.
      globals.Math.random = host.random;
      return create(host);
    },
    answer(type, body, post) {
      // Each type has a schema for its body, and a second one if it's answered.
      const isQuestion = messages[type]?.[1] !== undefined;
      if (isQuestion) post(checkedAnswer(messages, type, body));
    },
  };
}

function createHost(stub: Stub, messages: Schemas, fields: LabHostFields): Host {
  const { transport } = stub;
  return {
    ...fields,
    ...stub.basicHost(),

    send: (to, type, body) => transport.post('send', [to, ...checkedMessage(messages, type, body)]),

    callWithRetry(to, type, body, onEnd) {
      checkCallback('callWithRetry', onEnd);
      const id = stub.registerOnce('callWithRetry', (answers: AnswerPairs) => onEnd(new Map(answers)));
      transport.post('callWithRetry', [id, to, ...checkedMessage(messages, type, body)]);
      return stub.cancellerOf(id);
    },

    callUntil(isEnough, to, type, body, onEnd) {
      for (const callback of [isEnough, onEnd]) checkCallback('callUntil', callback);
      const id = stub.registerCallback((answerPairs: AnswerPairs) => {
        const answers = new Map(answerPairs);
        if (!isEnough(answers)) return;
        cancel();
        onEnd(answers);
      });
      const cancel = stub.cancellerOf(id);
      transport.post('callUntil', [id, to, ...checkedMessage(messages, type, body)]);
      return cancel;
    },

    choose(question, candidates, onChoice, deadline) {
      for (const callback of deadline ? [onChoice, deadline.otherwise] : [onChoice]) checkCallback('choose', callback);
      // In a live class, the node can't wait for the result of `otherwise`. It sends null as the choice instead, which
      // is replaced with that result here.
      let defaultChoice: unknown = null;
      const id = stub.registerOnce('choose', (choice) => onChoice(choice ?? defaultChoice));
      const deadlineArgs = deadline
        ? [stub.registerCallback(() => (defaultChoice = deadline.otherwise())), deadline.withinMs]
        : [];
      transport.post('choose', [id, question, candidates, ...deadlineArgs]);
      return stub.cancellerOf(id);
    },

    persist(changes) {
      Object.assign(fields.persisted, changes);
      transport.post('persist', [changes]);
    },

    report: (changes) => transport.post('report', [changes]),
    wallClock: () => transport.call('wallClock', []) as number,
    sign: (text) => transport.call('sign', [text]) as string,
    hasSigned: (id, text, signature) => transport.call('hasSigned', [id, text, signature]) as boolean,
    simulate: (model, run, onEnd) => transport.post('simulate', [stub.registerOnce('simulate', onEnd), model, run]),
    tree: {
      create: (name, nameOptions, onEnd) =>
        transport.post('tree.create', [stub.registerOnce('tree.create', onEnd), name, nameOptions]),
      remove: (name) => transport.post('tree.remove', [name]),
      look: (name, onEnd) => transport.post('tree.look', [stub.registerOnce('tree.look', onEnd), name]),
      watch: (name, version, onEnd) =>
        transport.post('tree.watch', [stub.registerOnce('tree.watch', onEnd), name, version]),
    },
    board: boardCopy(
      (knownEditCount) => transport.call('board.read', [knownEditCount]) as never,
      (action) => transport.call('board.edit', [action]),
    ) as unknown as Host['board'],
  };
}
