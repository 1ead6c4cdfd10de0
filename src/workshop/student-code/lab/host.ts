import type { TeamLab } from '../../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes, LabHost, MessageSchemas } from '../../../lesson/lab-kit/protocol.ts';
import type { AllServices } from '../../../lesson/lab-kit/services.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type StudentGlobals, PROTOCOL_GLOBALS } from '../globals.ts';
import { checkCallback, type StudentProgram, type Stub } from '../stub.ts';
import { boardCopy } from './board-copy.ts';
import { checkedAnswer, checkedMessage } from './messages.ts';

/**
 * The host that a student's protocol for a lab gets inside its sandbox: its only access to time, the disk and the
 * network. Each method sends its call to the node, where `calls.ts` checks it and carries it out. `transport.call`
 * waits for a result, and `post` doesn't. Callbacks stay in the `Stub`, and only their ids are sent.
 */

type Host = LabHost<AnyLabTypes> & AllServices;
/** The members of the host that are plain data. `secret` is what the lab tells this node alone. */
export type LabHostFields = Pick<Host, 'self' | 'group' | 'others' | 'settings' | 'secret' | 'persisted'>;

/** JSON has no Map, so the answers by node arrive as a list of pairs. */
type AnswerPairs = readonly (readonly [NodeId, object])[];

/**
 * Loads one node's copy of the student's protocol.
 *
 * @param loadLab runs the lab's files with these globals, and returns the lab that they define
 */
export function labProgram(
  loadLab: (globals: StudentGlobals) => TeamLab,
): StudentProgram & { readonly messages: MessageSchemas } {
  const globals = { ...PROTOCOL_GLOBALS, Math: { ...PROTOCOL_GLOBALS.Math } };
  const { messages, create } = loadLab(globals);
  return {
    messages,
    create(stub, fields: LabHostFields) {
      const host = createHost(stub, messages, fields);
      // Unlike in the Raft project, `Math.random` works in labs: it's the host's seeded generator, so runs repeat.
      globals.Math.random = host.random;
      return create(host);
    },
    answer(type, body, post) {
      const isQuestion = messages[type]?.answer !== undefined;
      if (isQuestion) post(checkedAnswer(messages, type, body));
    },
  };
}

function createHost(stub: Stub, messages: MessageSchemas, fields: LabHostFields): Host {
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

    /** Asks the node's student to pick a candidate. If the deadline passes first, `deadline.otherwise` picks. */
    choose(question, candidates, onChoice, deadline) {
      for (const callback of deadline ? [onChoice, deadline.otherwise] : [onChoice]) checkCallback('choose', callback);
      // In a real class, the sandbox is asynchronous, so the node can't wait for the result of `otherwise`. It sends
      // null as the choice instead, which the next lines replace with that result.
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
    crash: () => transport.post('crash', []),
    wallClock: () => transport.call('wallClock', []) as number,
    sign: (text) => transport.call('sign', [text]) as string,
    hasSigned: (id, text, signature) => transport.call('hasSigned', [id, text, signature]) as boolean,
    // Only some labs have these services: a simulator of algorithms such as Raft, a tree of names like ZooKeeper's, and
    // the class's shared board, a replicated document.
    simulate: (model, runNumber, onEnd) =>
      transport.post('simulate', [stub.registerOnce('simulate', onEnd), model, runNumber]),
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
