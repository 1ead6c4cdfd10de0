import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, LabHost, Player } from '../../../lesson/lab-kit/lab.ts';
import { reportSchemaOf } from '../../../lesson/lab-kit/report.ts';
import type { AllServices } from '../../../lesson/lab-kit/services.ts';
import { ALGORITHMS, DELAYS, FAILURES } from '../../../lesson/lab-kit/system-models.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { checked, checkedDelay, checkedMember } from '../checks.ts';
import { type Calls, type Connect, type Contract, Dispatcher } from '../dispatcher.ts';
import { Mistake } from '../mistake.ts';
import { boardUpdateOf } from './board-copy.ts';
import type { LabHostFields } from './host.ts';
import { checkedAnswer, checkedMessage, schemasOf } from './messages.ts';

/** All that a student's protocol for a lab may ask of its node, with the checks and their messages. */

type Host = LabHost<AnyLabTypes>;

const text = v.string();
const number = v.number();
const list = v.array(v.unknown());
const fields = v.record(text, v.unknown());
const naming = v.object({ numbered: v.boolean(), lasting: v.optional(v.boolean()) });
const systemModel = v.object({
  algorithm: v.picklist(ALGORITHMS),
  delays: v.picklist(DELAYS),
  failures: v.picklist(FAILURES),
});

const argument = <Output>(call: string, schema: v.GenericSchema<unknown, Output>, value: unknown) =>
  checked(`host.${call} can’t be called like this.`, schema, value);

function callsOf(lab: AnyLab, host: Host, dispatcher: Dispatcher): Calls {
  const { messages } = lab.protocol;
  const members = (call: string, ids: unknown) => argument(call, list, ids).map((id) => checkedMember(host.group, id));
  const service = <Name extends keyof AllServices>(name: Name): AllServices[Name] => {
    const found = (host as Partial<AllServices>)[name];
    if (found === undefined) throw new Mistake(`This lab has no host.${name}.`);
    return found as AllServices[Name];
  };
  return {
    ...dispatcher.basicCalls(host),
    ...signingCalls(host),

    send: (to, type, body) => host.send(checkedMember(host.group, to), ...checkedMessage(messages, type, body)),

    callWithRetry(id, to, type, body) {
      const message = checkedMessage(messages, type, body);
      dispatcher.cancellable(id, (onEnd) =>
        host.callWithRetry(members('callWithRetry', to), ...message, (answers) => onEnd([...answers])),
      );
    },

    /** The code hears of each answer, and cancels the call when it has enough. */
    callUntil(id, to, type, body) {
      const message = checkedMessage(messages, type, body);
      const onAnswers = dispatcher.callback(id);
      const isEnough = (answers: ReadonlyMap<NodeId, object>) => {
        onAnswers([...answers]);
        return false;
      };
      dispatcher.cancellable(id, () => host.callUntil(isEnough, members('callUntil', to), ...message, () => {}));
    },

    choose(id, anyQuestion, from, otherwiseId, withinMs) {
      const question = argument('choose', text, anyQuestion);
      if (!Object.hasOwn(lab.choices ?? {}, question)) throw new Mistake(`This lab has no question ‘${question}’.`);
      const otherwise = otherwiseId === undefined ? undefined : dispatcher.callback(otherwiseId);
      const until = otherwise && { withinMs: checkedDelay('choose', withinMs), otherwise: () => otherwise() ?? null };
      dispatcher.cancellable(id, (onEnd) => host.choose(question, argument('choose', list, from), onEnd, until));
    },

    persist: (changes) => host.persist(argument('persist', fields, changes)),

    /** A class would silently go on without a node whose report doesn't fit. */
    report: (changes) => host.report(checked('This can’t be reported.', reportSchemaOf(lab), changes)),

    wallClock: () => host.wallClock(),

    simulate: (id, model, run) =>
      service('simulate')(
        argument('simulate', systemModel, model),
        argument('simulate', number, run),
        dispatcher.callback(id),
      ),

    'tree.create': (id, name, how) =>
      service('tree').create(
        argument('tree.create', text, name),
        argument('tree.create', naming, how),
        dispatcher.callback(id),
      ),
    'tree.remove': (name) => service('tree').remove(argument('tree.remove', text, name)),
    'tree.look': (id, name) => service('tree').look(argument('tree.look', text, name), dispatcher.callback(id)),
    'tree.watch': (id, name, version) =>
      service('tree').watch(
        argument('tree.watch', text, name),
        argument('tree.watch', number, version),
        dispatcher.callback(id),
      ),

    'board.read': (knownEdits) => boardUpdateOf(service('board'), argument('board', number, knownEdits)),
    /** The board checks an edit itself. */
    'board.edit': (action) => service('board').edit(action),
  };
}

/** In class, these rows run beside the code, because it can't wait for its node. */
export const signingCalls = (host: Pick<Host, 'sign' | 'hasSigned'>): Calls => ({
  sign: (signed) => host.sign(argument('sign', text, signed)),
  hasSigned: (id, signed, signature) =>
    host.hasSigned(
      argument('hasSigned', text, id) as NodeId,
      argument('hasSigned', text, signed),
      argument('hasSigned', text, signature),
    ),
});

/** One node's player in one round, which runs a student's code wherever `connect` finds that. */
export function studentPlayer(lab: AnyLab, host: Host, connect: Connect): Player<AnyLabTypes> {
  const { self, group, others, settings, secret, persisted } = host;
  const { messages } = lab.protocol;
  const contract: Contract = {
    hostFields: { self, group, others, settings, secret, persisted } satisfies LabHostFields,
    messageTypes: Object.keys(messages),
    callsOf: (dispatcher) => callsOf(lab, host, dispatcher),
    checkedAnswer: (type, body) => checkedAnswer(messages, type, body),
  };
  return new Dispatcher(contract, connect).player as Player<AnyLabTypes>;
}

/**
 * The same lab, but all its nodes run a student's protocol. The student decides which messages there are, and what nodes
 * do. The script, the faults, the lane, what may be reported and the measures remain the lab's own.
 *
 * @param outline of the student's messages, from `outlineOf`
 */
export function studentLab(builtIn: AnyLab, outline: unknown, connectTo: (host: Host) => Connect): AnyLab {
  const create = (host: Host) => studentPlayer(lab, host, connectTo(host));
  const lab: AnyLab = { ...builtIn, protocol: { ...builtIn.protocol, messages: schemasOf(outline), create } };
  return lab;
}
