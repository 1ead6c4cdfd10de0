import type { AnyLabTypes, LabHost } from '#src/lab-kit/lab.ts';
import type { AllServices } from '#src/lab-kit/services.ts';
import { hasSignedInRound, signAsDelegate } from '#src/lab-kit/signatures.ts';
import { TicketVerifier } from '#src/room/identity/tickets.ts';
import { type Signer, signedText } from '#src/runtime/environment.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { compileLab } from '../compile.ts';
import { SandboxedChannel } from './sandboxed-channel.ts';
import type { PlayRequest } from '../player-messages.ts';

/** The host that a student's protocol gets inside the sandbox. It forwards calls to the real node through the port. */

type Answers = readonly (readonly [NodeId, object])[];

export function play(order: PlayRequest, port: MessagePort): void {
  const channel = new SandboxedChannel(port);
  const { call, callWith, monotonic, wallClock } = channel;
  const { self, group, settings, secret, keys } = order;
  const persisted = { ...order.persisted };
  const others = group.filter((id) => id !== self);

  /** Asks each node separately, so that `isEnough` can run here, inside the sandbox. */
  const callUntil: LabHost<AnyLabTypes>['callUntil'] = (isEnough, to, type, body, onEnd) => {
    const answers = new Map<NodeId, never>();
    let isWaiting = true;
    const endIfEnough = () => {
      if (!isWaiting || !isEnough(answers)) return;
      cancel();
      onEnd(answers);
    };
    const cancels = to.map((id) =>
      callWith(
        (received: Answers) => {
          for (const [from, answer] of received) answers.set(from, answer as never);
          endIfEnough();
        },
        'callWithRetry',
        [id],
        type,
        body,
      ),
    );
    const cancel = () => {
      isWaiting = false;
      for (const cancelOne of cancels) cancelOne();
    };
    cancels.push(host.after(0, endIfEnough));
    return cancel;
  };

  const tickets = new TicketVerifier(keys.issuerKey);
  const verifier: Pick<Signer, 'hasSigned'> = {
    hasSigned: (id, text, proof) => tickets.hasSigned(id, signedText(keys.room, order.lab, text), proof),
  };

  const host: LabHost<AnyLabTypes> & AllServices = {
    self,
    group,
    others,
    settings,
    secret,
    persisted,
    callUntil,
    random: () => Math.random(),
    monotonic,
    wallClock,
    after: (delay, callback) => callWith(callback, 'after', delay),
    persist: (fields) => {
      Object.assign(persisted, fields);
      call('persist', 0, fields);
    },
    report: (fields) => call('report', 0, fields),
    send: (to, type, body) => call('send', 0, to, type, body),
    callWithRetry: (to, type, body, onEnd) =>
      callWith((received: Answers) => onEnd(new Map(received) as never), 'callWithRetry', to, type, body),
    choose: (question, from, onChoice, until) => {
      // If the student hasn't chosen in time, the node sends null, and the protocol's default applies.
      const choose = (choice: never) => onChoice(choice ?? until!.otherwise());
      return callWith(choose, 'choose', question, from, until?.withinMs ?? null);
    },
    sign: (text) => signAsDelegate(keys.delegation, text),
    hasSigned: (id, text, signature) => hasSignedInRound(verifier, keys.delegation.round, id, text, signature),
    simulate: (assumed, run, onEnd) => void callWith(onEnd, 'simulate', assumed, run),
    tree: {
      create: (name, how, onEnd) => void callWith(onEnd, 'create', name, how),
      remove: (name) => call('remove', 0, name),
      look: (name, onEnd) => void callWith(onEnd, 'look', name),
      watch: (name, version, onChange) => void callWith(onChange, 'watch', name, version),
    },
    // The shared board can't be edited through messages, so that lab never runs students' code.
    board: null as never,
  };

  channel.run(() => compileLab(order.lab, order.code).protocol.create(host));
}
