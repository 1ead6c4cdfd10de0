import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, LabHost, Player, Schemas } from '#src/lab-kit/lab.ts';
import { ALGORITHMS, DELAYS, FAILURES } from '#src/lab-kit/system-models.ts';
import { reportSchemaOf } from '#src/lab-kit/report.ts';
import type { AllServices } from '#src/lab-kit/services.ts';
import type { Cancel } from '#src/runtime/host.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { checkReport } from '#client/sandbox/check-calls.ts';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { DESCRIPTION_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import { boardUpdateOf } from './board-copy.ts';
import guest from './guest/lab.ts?sandboxed';
import { delaySchema, Sandbox, checkedCall } from './sandbox/sandbox.ts';

/** More than the largest class that ‘Try it’ plays in any lab. */
const MAX_NODES = 16;

const names = v.array(v.string());
const messagesSchema = v.array(v.tuple([v.string(), names, v.nullable(names)]));

/** A callback crosses the bridge as the number under which the guest has registered it. */
const callback = v.number();
const fields = v.record(v.string(), v.unknown());
const namingSchema = v.object({ numbered: v.boolean(), lasting: v.optional(v.boolean()) });
const assumptionsSchema = v.object({
  algorithm: v.picklist(ALGORITHMS),
  delays: v.picklist(DELAYS),
  failures: v.picklist(FAILURES),
});

export interface StudentLab {
  readonly lab: AnyLab;
  readonly sandbox: Sandbox;
}

/**
 * The same lab, but its nodes run a student's protocol in a sandbox. The student decides which messages there are, and
 * what nodes do. The script, the faults, the lane, what may be reported and the measures remain the lab's own. Call
 * `sandbox.beginRun()` before each class.
 */
export async function openLab(builtIn: AnyLab, changed: ProtocolCode): Promise<StudentLab> {
  const own = Object.entries(changed).filter(([file]) => !DESCRIPTION_FILES.includes(file));
  const code = Object.fromEntries([...(await sourcesOf(builtIn.name)), ...own]);
  const sandbox = await Sandbox.open({ guest, code, load: [builtIn.name], nodes: MAX_NODES });
  const anyValues = (all: readonly string[]) => Object.fromEntries(all.map((name) => [name, v.optional(v.unknown())]));
  const messages: Schemas = Object.fromEntries(
    v
      .parse(messagesSchema, sandbox.describe())
      .map(([type, body, answer]) => [type, answer ? [anyValues(body), anyValues(answer)] : [anyValues(body)]]),
  );
  const create = (host: LabHost<AnyLabTypes>) => playerOf(sandbox, builtIn, Object.keys(messages), host);
  return { lab: { ...builtIn, protocol: { ...builtIn.protocol, messages, create } }, sandbox };
}

function playerOf(
  sandbox: Sandbox,
  lab: AnyLab,
  types: readonly string[],
  host: LabHost<AnyLabTypes>,
): Player<AnyLabTypes> {
  const { self, group, others, settings, secret, persisted } = host;
  // If the lab doesn't use a service, a call of it throws, and the student's code is stopped.
  const services = host as unknown as AllServices;
  const [member, type] = [v.picklist(group), v.picklist(types)];
  const cancels = new Map<number, Cancel>();
  const answers = new Map<number, (reply: object) => void>();
  const callBack =
    (number: number) =>
    (...args: readonly unknown[]) =>
      enter(number, ...args);
  const withAnswers = (number: number) => (all: ReadonlyMap<NodeId, object>) => enter(number, [...all]);
  const enter = sandbox.incarnate(self, {
    random: () => host.random(),
    monotonic: () => host.monotonic(),
    wallClock: () => host.wallClock(),
    after: checkedCall(
      [callback, delaySchema],
      (callbackNumber, delay) => void cancels.set(callbackNumber, host.after(delay, callBack(callbackNumber))),
    ),
    cancel: checkedCall([callback], (callbackNumber) => cancels.get(callbackNumber)?.()),
    persist: checkedCall([fields], (changes) => host.persist(changes)),
    report: checkedCall([fields], (changes) => {
      checkReport(lab, changes);
      host.report(v.parse(reportSchemaOf(lab), changes));
    }),
    send: checkedCall([member, type, fields], (...message) => host.send(...message)),
    answer: checkedCall([v.number(), fields], (question, reply) => answers.get(question)?.(reply)),
    callWithRetry: checkedCall([callback, v.array(member), type, fields], (callbackNumber, to, type, body) => {
      cancels.set(callbackNumber, host.callWithRetry(to, type, body, withAnswers(callbackNumber)));
    }),
    callUntil: checkedCall(
      [callback, callback, v.array(member), type, fields],
      (callbackNumber, isEnoughNumber, to, type, body) => {
        const isEnough = (all: ReadonlyMap<NodeId, object>) => withAnswers(isEnoughNumber)(all) === true;
        cancels.set(callbackNumber, host.callUntil(isEnough, to, type, body, withAnswers(callbackNumber)));
      },
    ),
    choose: checkedCall(
      [callback, v.string(), v.array(v.unknown()), v.nullable(v.tuple([delaySchema, callback]))],
      (callbackNumber, question, from, limit) => {
        const until = limit ? { withinMs: limit[0], otherwise: callBack(limit[1]) } : undefined;
        cancels.set(callbackNumber, host.choose(question, from, callBack(callbackNumber), until));
      },
    ),
    sign: checkedCall([v.string()], (text) => host.sign(text)),
    hasSigned: checkedCall([v.string(), v.string(), v.string()], (id, ...signed) =>
      host.hasSigned(id as NodeId, ...signed),
    ),
    simulate: checkedCall([callback, assumptionsSchema, v.number()], (callbackNumber, ...run) =>
      services.simulate(...run, callBack(callbackNumber)),
    ),
    create: checkedCall([callback, v.string(), namingSchema], (callbackNumber, name, how) =>
      services.tree.create(name, how, callBack(callbackNumber)),
    ),
    remove: checkedCall([v.string()], (name) => services.tree.remove(name)),
    look: checkedCall([callback, v.string()], (callbackNumber, name) =>
      services.tree.look(name, callBack(callbackNumber)),
    ),
    watch: checkedCall([callback, v.string(), v.number()], (callbackNumber, name, version) =>
      services.tree.watch(name, version, callBack(callbackNumber)),
    ),
    board: checkedCall([v.number()], (known) => boardUpdateOf(services.board, known)),
    edit: checkedCall([v.unknown()], (action) => services.board.edit(action)),
  });
  enter('create', { self, group, others, settings, secret, persisted });
  const hear = (type: string) => (from: NodeId, body: object, answer: (reply: object) => void) => {
    const question = answers.size;
    answers.set(question, answer);
    enter('hear', type, from, body, question);
  };
  return { ...Object.fromEntries(types.map((type) => [type, hear(type)])), start: () => void enter('start') };
}
