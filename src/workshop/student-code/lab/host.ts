import type { AnyLab, AnyLabTypes, LabHost, Schemas } from '../../../lesson/lab-kit/lab.ts';
import type { AllServices } from '../../../lesson/lab-kit/services.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type Globals, PROTOCOL_GLOBALS } from '../globals.ts';
import { checkCallback, type Program, type Stub } from '../stub.ts';
import { boardCopy } from './board-copy.ts';
import { checkedAnswer, checkedMessage } from './messages.ts';

/** The host that a student's protocol for a lab gets, in every place. `calls.ts` checks its calls and carries them out. */

type Host = LabHost<AnyLabTypes> & AllServices;
export type LabHostFields = Pick<Host, 'self' | 'group' | 'others' | 'settings' | 'secret' | 'persisted'>;

/** A Map crosses as a list of pairs. */
type Answers = readonly (readonly [NodeId, object])[];

/**
 * One node's copy of the protocol.
 *
 * @param link runs the lab's files with these globals
 */
export function labProgram(link: (globals: Globals) => AnyLab): Program & { readonly messages: Schemas } {
  const globals = { ...PROTOCOL_GLOBALS, Math: { ...PROTOCOL_GLOBALS.Math } };
  const { messages, create } = link(globals).protocol;
  return {
    messages,
    create(stub, fields: LabHostFields) {
      const host = hostOf(stub, messages, fields);
      // An exercise is short, so it's forgiven for not asking its host.
      globals.Math.random = host.random;
      return create(host);
    },
    answer(type, body, post) {
      const isQuestion = messages[type]?.[1] !== undefined;
      if (isQuestion) post(checkedAnswer(messages, type, body));
    },
  };
}

function hostOf(stub: Stub, messages: Schemas, fields: LabHostFields): Host {
  const { transport } = stub;
  return {
    ...fields,
    ...stub.basicHost(),

    send: (to, type, body) => transport.post('send', [to, ...checkedMessage(messages, type, body)]),

    callWithRetry(to, type, body, onEnd) {
      checkCallback('callWithRetry', onEnd);
      const id = stub.once('callWithRetry', (answers: Answers) => onEnd(new Map(answers)));
      transport.post('callWithRetry', [id, to, ...checkedMessage(messages, type, body)]);
      return stub.cancelOf(id);
    },

    callUntil(isEnough, to, type, body, onEnd) {
      for (const callback of [isEnough, onEnd]) checkCallback('callUntil', callback);
      const id = stub.lasting((soFar: Answers) => {
        const answers = new Map(soFar);
        if (!isEnough(answers)) return;
        cancel();
        onEnd(answers);
      });
      const cancel = stub.cancelOf(id);
      transport.post('callUntil', [id, to, ...checkedMessage(messages, type, body)]);
      return cancel;
    },

    choose(question, from, onChoice, until) {
      for (const callback of until ? [onChoice, until.otherwise] : [onChoice]) checkCallback('choose', callback);
      // A node that can't wait for the result of `otherwise` chooses null, which stands for that result.
      let byDefault: unknown = null;
      const id = stub.once('choose', (choice) => onChoice(choice ?? byDefault));
      const limit = until ? [stub.lasting(() => (byDefault = until.otherwise())), until.withinMs] : [];
      transport.post('choose', [id, question, from, ...limit]);
      return stub.cancelOf(id);
    },

    persist(changes) {
      Object.assign(fields.persisted, changes);
      transport.post('persist', [changes]);
    },

    report: (changes) => transport.post('report', [changes]),
    wallClock: () => transport.call('wallClock', []) as number,
    sign: (text) => transport.call('sign', [text]) as string,
    hasSigned: (id, text, signature) => transport.call('hasSigned', [id, text, signature]) as boolean,
    simulate: (model, run, onEnd) => transport.post('simulate', [stub.once('simulate', onEnd), model, run]),
    tree: {
      create: (name, how, onEnd) => transport.post('tree.create', [stub.once('tree.create', onEnd), name, how]),
      remove: (name) => transport.post('tree.remove', [name]),
      look: (name, onEnd) => transport.post('tree.look', [stub.once('tree.look', onEnd), name]),
      watch: (name, version, onEnd) => transport.post('tree.watch', [stub.once('tree.watch', onEnd), name, version]),
    },
    board: boardCopy(
      (knownEdits) => transport.call('board.read', [knownEdits]) as never,
      (action) => transport.call('board.edit', [action]),
    ) as unknown as Host['board'],
  };
}
