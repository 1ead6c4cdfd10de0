import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes, LabHost, Player } from '#src/lesson/lab-kit/protocol.ts';
import { delegate } from '#src/lesson/lab-kit/signatures.ts';
import type { Signer } from '#src/node/runtime/environment.ts';
import { SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import { studentPlayer } from '#src/workshop/student-code/lab/calls.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { PlayLabRequest } from './player-messages.ts';
import { type CodeRunner, type ConnectionOptions, PortTransport } from './port-transport.ts';
import type { ProtocolCode } from './requests.ts';

/**
 * Lets a student's node in a live class run the student's own version of a lab's protocol. That runs in a sandbox,
 * because the code may be wrong or hostile. A player is one node's set of handlers for one round of the lab.
 */

interface SandboxedPlayerOptions extends Pick<ConnectionOptions, 'runAsStep' | 'onFailed'> {
  readonly lab: TeamLab;
  /** The files that the student has changed. The others are the lab's own. */
  readonly changedFiles: ProtocolCode;
  readonly host: LabHost<AnyLabTypes>;
  readonly round: number;
  /** Signs with the node's own key, for this lab. */
  readonly signer: Signer;
  readonly room: RoomCode;
  /** The public key of the room's server, to check other nodes' signatures. */
  readonly issuerKey: string;
}

/** Runs a student's own protocol on this node, one round at a time: a new round stops the code of the previous one. */
export class SandboxedPlayers {
  readonly #transport: PortTransport;

  constructor(sandbox: CodeRunner) {
    this.#transport = new PortTransport(sandbox);
  }

  play({
    lab,
    changedFiles,
    host,
    round,
    signer,
    room,
    issuerKey,
    ...callbacks
  }: SandboxedPlayerOptions): Player<AnyLabTypes> {
    // The code signs with a fresh key that is only valid in this round, so it never sees the node's own key.
    const delegation = delegate(signer, round, crypto.getRandomValues(new Uint8Array(SECRET_KEY_BYTES)));
    const keys = { delegation, room, issuerKey };
    const createRequest = async (): Promise<PlayLabRequest> => {
      // A dynamic import keeps `sources.ts` in a chunk of its own, for the pages that only show code.
      const { sourcesOf } = await import('./sources.ts');
      const code = { ...Object.fromEntries(await sourcesOf(lab.name)), ...changedFiles };
      return { kind: 'play', lab: lab.name, code, keys };
    };
    const readClocks = () => [host.monotonic(), host.wallClock()] as const;
    return studentPlayer(lab, host, this.#transport.connect({ createRequest, readClocks, ...callbacks }));
  }
}
