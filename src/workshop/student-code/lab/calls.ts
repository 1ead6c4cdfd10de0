import * as v from 'valibot';
import type { TeamLab } from '../../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes, LabHost, Player } from '../../../lesson/lab-kit/protocol.ts';
import { CUE } from '../../../lesson/lab-kit/choice.ts';
import { reportSchemaOf } from '../../../lesson/lab-kit/report.ts';
import type { AllServices } from '../../../lesson/lab-kit/services.ts';
import { ALGORITHMS, DELAYS, FAILURES } from '../../../lesson/lab-kit/system-models.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { checked, checkedDelay, checkedMember } from '../checks.ts';
import { type CallTable, type Connect, type HostContract, Dispatcher } from '../dispatcher.ts';
import { Mistake } from '../mistake.ts';
import { boardUpdateOf } from './board-copy.ts';
import type { LabHostFields } from './host.ts';
import { checkedAnswer, checkedMessage, schemasOf } from './messages.ts';

/**
 * The calls that a student's protocol for a lab may make to its node's host. This is the trusted side: each call
 * arrives from the sandbox with unknown arguments, is checked, and then goes to the real host. A callback arrives as
 * its id. `host.ts` makes these calls inside the sandbox.
 */

type Host = LabHost<AnyLabTypes>;

const textSchema = v.string();
const numberSchema = v.number();
const listSchema = v.array(v.unknown());
const fieldsSchema = v.record(textSchema, v.unknown());
/** For `tree.create`. As in ZooKeeper, a name can be sequential (`numbered`), and persistent (`lasting`). */
const nameOptionsSchema = v.object({ numbered: v.boolean(), lasting: v.optional(v.boolean()) });
const systemModelSchema = v.object({
  algorithm: v.picklist(ALGORITHMS),
  delays: v.picklist(DELAYS),
  failures: v.picklist(FAILURES),
});

const checkedArgument = <Output>(callName: string, schema: v.GenericSchema<unknown, Output>, value: unknown) =>
  checked(`host.${callName} can’t be called like this.`, schema, value);

function callsOf(lab: TeamLab, host: Host, dispatcher: Dispatcher): CallTable {
  const { messages } = lab;
  const checkedMembers = (callName: string, ids: unknown) =>
    checkedArgument(callName, listSchema, ids).map((id) => checkedMember(host.group, id));
  /** A service, such as the class's shared board, is only in the host of a lab that uses it. */
  const service = <Name extends keyof AllServices>(name: Name): AllServices[Name] => {
    const hostService = (host as Partial<AllServices>)[name];
    if (hostService === undefined) throw new Mistake(`This lab has no host.${name}.`);
    return hostService as AllServices[Name];
  };
  return {
    ...dispatcher.basicCalls(host),
    ...signingCalls(host),

    send: (to, type, body) => host.send(checkedMember(host.group, to), ...checkedMessage(messages, type, body)),

    callWithRetry(callbackId, to, type, body) {
      const message = checkedMessage(messages, type, body);
      dispatcher.startCancellable(callbackId, (onEnd) =>
        host.callWithRetry(checkedMembers('callWithRetry', to), ...message, (answers) => onEnd([...answers])),
      );
    },

    /** The code gets the answers so far whenever one arrives, and cancels the call itself when it has enough. */
    callUntil(callbackId, to, type, body) {
      const message = checkedMessage(messages, type, body);
      const onAnswers = dispatcher.remoteCallback(callbackId);
      const isEnough = (answers: ReadonlyMap<NodeId, object>) => {
        onAnswers([...answers]);
        return false;
      };
      dispatcher.startCancellable(callbackId, () =>
        host.callUntil(isEnough, checkedMembers('callUntil', to), ...message, () => {}),
      );
    },

    /** Asks the student to pick one of `candidates`. After `withinMs`, the callback `otherwiseId` picks instead. */
    choose(callbackId, uncheckedQuestion, candidates, otherwiseId, withinMs) {
      const question = checkedArgument('choose', textSchema, uncheckedQuestion);
      if (question !== CUE && !Object.hasOwn(lab.choices, question))
        throw new Mistake(`This lab has no question ‘${question}’.`);
      const otherwise = otherwiseId === undefined ? undefined : dispatcher.remoteCallback(otherwiseId);
      const deadline = otherwise && {
        withinMs: checkedDelay('choose', withinMs),
        otherwise: () => otherwise() ?? null,
      };
      dispatcher.startCancellable(callbackId, (onEnd) =>
        host.choose(question, checkedArgument('choose', listSchema, candidates), onEnd, deadline),
      );
    },

    persist: (changes) => host.persist(checkedArgument('persist', fieldsSchema, changes)),

    /** A real class would silently ignore a report that doesn't fit the lab's schema, so this throws instead. */
    report: (changes) => host.report(checked('This can’t be reported.', reportSchemaOf(lab), changes)),

    crash: () => host.crash(),

    wallClock: () => host.wallClock(),

    /** Simulates an algorithm, such as Raft, under a model of delays and failures. `runNumber` seeds the run. */
    simulate: (callbackId, model, runNumber) =>
      service('simulate')(
        checkedArgument('simulate', systemModelSchema, model),
        checkedArgument('simulate', numberSchema, runNumber),
        dispatcher.remoteCallback(callbackId),
      ),

    /** The group shares a tree of names, like ZooKeeper's. `look` gives all names, and one name's version. */
    'tree.create': (callbackId, name, nameOptions) =>
      service('tree').create(
        checkedArgument('tree.create', textSchema, name),
        checkedArgument('tree.create', nameOptionsSchema, nameOptions),
        dispatcher.remoteCallback(callbackId),
      ),
    'tree.remove': (name) => service('tree').remove(checkedArgument('tree.remove', textSchema, name)),
    'tree.look': (callbackId, name) =>
      service('tree').look(checkedArgument('tree.look', textSchema, name), dispatcher.remoteCallback(callbackId)),
    'tree.watch': (callbackId, name, version) =>
      service('tree').watch(
        checkedArgument('tree.watch', textSchema, name),
        checkedArgument('tree.watch', numberSchema, version),
        dispatcher.remoteCallback(callbackId),
      ),

    'board.read': (knownEditCount) =>
      boardUpdateOf(service('board'), checkedArgument('board', numberSchema, knownEditCount)),
    /** The class's shared board checks an edit itself. */
    'board.edit': (action) => service('board').edit(action),
  };
}

/**
 * These calls return a result at once. In a real class, calls reach the node asynchronously, so there these two are
 * carried out inside the sandbox.
 */
export const signingCalls = (host: Pick<Host, 'sign' | 'hasSigned'>): CallTable => ({
  sign: (signedText) => host.sign(checkedArgument('sign', textSchema, signedText)),
  hasSigned: (id, signedText, signature) =>
    host.hasSigned(
      checkedArgument('hasSigned', textSchema, id) as NodeId,
      checkedArgument('hasSigned', textSchema, signedText),
      checkedArgument('hasSigned', textSchema, signature),
    ),
});

/** One node's handlers for one round of a lab. They run a student's code, in the sandbox that `connect` leads to. */
export function studentPlayer(lab: TeamLab, host: Host, connect: Connect): Player<AnyLabTypes> {
  const { self, group, others, settings, secret, persisted } = host;
  const { messages } = lab;
  const contract: HostContract = {
    // `secret` is what the lab tells this node alone, such as that it's a traitor.
    hostFields: { self, group, others, settings, secret, persisted } satisfies LabHostFields,
    messageTypes: Object.keys(messages),
    callsOf: (dispatcher) => callsOf(lab, host, dispatcher),
    checkedAnswer: (type, body) => checkedAnswer(messages, type, body),
  };
  return new Dispatcher(contract, connect).handlers as Player<AnyLabTypes>;
}

/**
 * The same lab, but all its nodes run a student's protocol. The student decides which messages there are, and what
 * nodes do. Everything else remains the lab's own, such as the faults that it injects, what may be reported, and what
 * it measures.
 *
 * @param outline the types and field names of the student's messages, from `outlineOf`
 */
export function studentLab(builtIn: TeamLab, outline: unknown, connectTo: (host: Host) => Connect): TeamLab {
  const create = (host: Host) => studentPlayer(lab, host, connectTo(host));
  const lab: TeamLab = { ...builtIn, messages: schemasOf(outline), create };
  return lab;
}
