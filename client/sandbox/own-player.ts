import type { AnyLab, AnyLabTypes, LabHost, Player } from '#src/lab-kit/lab.ts';
import type { AllServices } from '#src/lab-kit/services.ts';
import { delegate } from '#src/lab-kit/signatures.ts';
import type { Signer } from '#src/runtime/environment.ts';
import { SECRET_KEY_BYTES } from '#src/runtime/key-pair.ts';
import type { NodeId, RoomCode } from '#src/vocabulary.ts';
import { checkMessage, checkReport } from './check-calls.ts';
import { type CallHandlers, type Channel, type ChannelOptions, type CodeRunner, openChannel } from './channel.ts';
import type { Call, PlayRequest } from './player-messages.ts';
import type { ProtocolCode } from './protocol-code.ts';

/** A student's own protocol runs in a sandbox, because the code may be wrong or hostile. */

interface OwnPlayerOptions extends Pick<ChannelOptions, 'within' | 'onFailed'> {
  readonly lab: AnyLab;
  readonly changed: ProtocolCode;
  readonly host: LabHost<AnyLabTypes>;
  readonly round: number;
  /** Signs with the node's own key, for this lab. */
  readonly signer: Signer;
  readonly room: RoomCode;
  readonly issuerKey: string;
}

/** Runs a student's own protocol on this node, one round at a time: a new round stops the code of the previous one. */
export class OwnPlayers {
  readonly #sandbox: CodeRunner;
  #currentChannel: Channel | null = null;

  constructor(sandbox: CodeRunner) {
    this.#sandbox = sandbox;
  }

  play({ lab, changed, host, round, signer, room, issuerKey, ...rest }: OwnPlayerOptions): Player<AnyLabTypes> {
    this.#currentChannel?.end();
    const delegation = delegate(signer, round, crypto.getRandomValues(new Uint8Array(SECRET_KEY_BYTES)));
    const keys = { delegation, room, issuerKey };
    const order = async (): Promise<PlayRequest> => {
      // Loaded separately, because pages that only show code need nothing else from here.
      const { sourcesOf } = await import('./sources.ts');
      const { self, group, settings, secret, persisted } = host;
      const code = { ...Object.fromEntries(await sourcesOf(lab.name)), ...changed };
      return { does: 'play', lab: lab.name, code, self, group, settings, secret, persisted: { ...persisted }, keys };
    };
    const clocks = () => [host.monotonic(), host.wallClock()] as const;
    const handlersFor = (channel: Channel) => callHandlersOf(lab, host, channel);
    const channel = openChannel({ sandbox: this.#sandbox, order, handlersFor, clocks, ...rest });
    this.#currentChannel = channel;
    const receivers = Object.keys(lab.protocol.messages).map((type) => [
      type,
      (from: NodeId, body: object, answer: (body: object) => void) => channel.deliver(type, [from, body], answer),
    ]);
    return { ...Object.fromEntries(receivers), start: () => channel.deliver('start', []) };
  }
}

function callHandlersOf(lab: AnyLab, host: LabHost<AnyLabTypes>, { cancels, callbackFor }: Channel): CallHandlers {
  // If the lab doesn't use a service, a call of it throws, and the student's code is stopped.
  const services = host as unknown as AllServices;
  return {
    send: (_callback, to: NodeId, type: string, body: object) => {
      checkMessage(lab.protocol, host.group, [to], type, body);
      host.send(to, type, body);
    },
    persist: (_callback, fields) => host.persist(fields),
    report: (_callback, fields) => {
      checkReport(lab, fields);
      host.report(fields);
    },
    after: (callback, delay) => cancels.set(callback, host.after(delay, callbackFor(callback))),
    callWithRetry: (callback, to: readonly NodeId[], type: string, body: object) => {
      checkMessage(lab.protocol, host.group, to, type, body);
      cancels.set(
        callback,
        host.callWithRetry(to, type, body, (answers) => callbackFor(callback)([...answers])),
      );
    },
    choose: (callback, question: string, from: readonly never[], withinMs: number | null) => {
      if (!(question in (lab.choices ?? {}))) throw new Error(`This lab has no question ‘${question}’.`);
      // The default choice is a function in the sandbox. At the timeout, the sandbox gets null and calls that function.
      const until = withinMs === null ? undefined : { withinMs, otherwise: () => null };
      cancels.set(callback, host.choose(question, from, callbackFor(callback), until));
    },
    simulate: (callback, assumed, run) => services.simulate(assumed, run, callbackFor(callback)),
    create: (callback, name, options) => services.tree.create(name, options, callbackFor(callback)),
    remove: (_callback, name) => services.tree.remove(name),
    look: (callback, name) => services.tree.look(name, callbackFor(callback)),
    watch: (callback, name, version) => services.tree.watch(name, version, callbackFor(callback)),
  } satisfies { readonly [what in Exclude<Call, 'ask' | 'cancel' | 'done' | 'failed'>]: CallHandlers[string] };
}
