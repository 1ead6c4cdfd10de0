import type { AnyLab, AnyLabTypes, LabHost, Player } from '#src/lesson/lab-kit/lab.ts';
import { delegate } from '#src/lesson/lab-kit/signatures.ts';
import type { Signer } from '#src/node/runtime/environment.ts';
import { SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import { studentPlayer } from '#src/workshop/student-code/lab/calls.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { PlayRequest } from './player-messages.ts';
import { type CodeRunner, type ConnectionOptions, PortTransport } from './port-transport.ts';
import type { ProtocolCode } from './protocol-code.ts';

/** A student's own protocol runs in a sandbox, because the code may be wrong or hostile. */

interface OwnPlayerOptions extends Pick<ConnectionOptions, 'within' | 'onFailed'> {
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
  readonly #transport: PortTransport;

  constructor(sandbox: CodeRunner) {
    this.#transport = new PortTransport(sandbox);
  }

  play({ lab, changed, host, round, signer, room, issuerKey, ...rest }: OwnPlayerOptions): Player<AnyLabTypes> {
    const delegation = delegate(signer, round, crypto.getRandomValues(new Uint8Array(SECRET_KEY_BYTES)));
    const keys = { delegation, room, issuerKey };
    const order = async (): Promise<PlayRequest> => {
      // Loaded separately, because pages that only show code need nothing else from here.
      const { sourcesOf } = await import('./sources.ts');
      const code = { ...Object.fromEntries(await sourcesOf(lab.name)), ...changed };
      return { does: 'play', lab: lab.name, code, keys };
    };
    const clocks = () => [host.monotonic(), host.wallClock()] as const;
    return studentPlayer(lab, host, this.#transport.connect({ order, clocks, ...rest }));
  }
}
