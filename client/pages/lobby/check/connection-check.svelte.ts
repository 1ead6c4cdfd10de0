import type { RoomCode } from '#src/node/vocabulary.ts';
import type { Path } from '#src/node/wire/link-messages.ts';
import type { IceAdvice } from '#src/node/wire/signaling-messages.ts';
import { findsAddress } from '../../../platform/webrtc/find-address.ts';
import { iceSetupFor, isTurn, serverAddress } from '../../../platform/webrtc/ice.ts';
import { lobby } from '../../../session/connection/lobby.ts';
import { tabDevice } from '../../../session/connection/device.ts';
import { RoomConnection, type ServerView } from '../../../session/connection/room-connection.ts';
import { NO_WEBRTC_ADVICE } from '../../../views/words/browser-words.ts';

/** How this device reaches another one: 'none' if it doesn't, and null while it's still trying. */
type PathResult = Path | 'none' | null;

/** Missing fields are still being tested. */
export interface Findings {
  /** Why the check can't go on. Missing unless something has gone wrong. */
  readonly problem?: string | undefined;
  readonly server: ServerView;
  readonly ice?: IceAdvice;
  /** Whether UDP reaches the server. */
  readonly udp?: boolean;
  /** How the TURN relay answers. 'silent': it doesn't answer. 'missing': there is none. */
  readonly relay?: 'by-udp' | 'by-tcp' | 'silent' | 'missing';
  readonly paths: readonly PathResult[];
  /** Where other devices can open this check. Empty if only this computer can reach the server. */
  readonly urls: readonly string[];
}

/** Devices only join a room with this name, so a check never disturbs a class. */
const ROOM_NAME = 'Connection check';

export class ConnectionCheck {
  findings = $state.raw<Findings>({ server: 'connecting', paths: [], urls: [] });
  /** By the other device's id and incarnation. */
  #paths: ReadonlyMap<string, PathResult> = new Map();

  /** Without a room in the page's address, creates one and adds it there, for a reload. */
  async start(): Promise<void> {
    const code = location.pathname.split('/')[2] as RoomCode | undefined;
    const room = code ? await lobby.findRoom(code) : await lobby.createRoom();
    if (!room.ok) return this.#update({ problem: room.problem });
    if ('key' in room.value) history.replaceState(null, '', `/check/${room.value.code}#${room.value.key}`);
    else if (room.value.name !== ROOM_NAME)
      return this.#update({ problem: 'This code is of a class, and a check would disturb it.' });
    const key = location.hash.slice(1);
    const connection = new RoomConnection({
      room: room.value.code,
      kind: 'node',
      device: tabDevice(room.value.code, 'node'),
      ...(key && { key }),
      name: () => ROOM_NAME,
      changed: () => this.#updatePaths(connection),
      admitted: () => void this.#probeServers(connection),
    });
    connection.start();
  }

  #updatePaths({ server, phase, mesh }: RoomConnection): void {
    const paths = mesh.members().map(({ id, incarnation }): [string, PathResult] => {
      const { open, path, lastLostReason } = mesh.link(id)!;
      const deviceKey = `${id} ${incarnation}`;
      const isApart = lastLostReason === 'timeout' || lastLostReason === 'unreachable';
      // A device that can't be reached any more has probably gone to sleep, so its path stays.
      return [deviceKey, (open ? path : null) ?? this.#paths.get(deviceKey) ?? (isApart ? 'none' : null)];
    });
    // When the last device has left, the results stay on the page.
    this.#paths = new Map(paths.length > 0 ? paths : [...this.#paths].filter(([, result]) => result));
    const refusal = 'message' in phase ? phase.message : undefined;
    const problem = phase.at === 'no-webrtc' ? `This browser has no WebRTC. ${NO_WEBRTC_ADVICE}` : refusal;
    this.#update({ problem, server, paths: [...this.#paths.values()] });
  }

  async #probeServers({ signaling, admission }: RoomConnection): Promise<void> {
    const { ice, joinUrls } = admission!;
    // This page created the room. Others only join once it has this name.
    if (location.hash !== '') await signaling.settings({ name: ROOM_NAME });
    const publicUrls = joinUrls.filter((url) => new URL(url).hostname !== 'localhost');
    this.#update({ ice, urls: publicUrls.map((url) => url.replace('/r/', '/check/')) });
    const { direct, relayed } = iceSetupFor(ice, serverAddress(location, joinUrls));
    const relays = relayed?.iceServers?.filter(isTurn) ?? [];
    const byTcp = relays.filter(({ urls }) => /^turns|=tcp/.test(String(urls)));
    const byUdp = relays.filter((relay) => !byTcp.includes(relay));
    const [udp, udpRelay, tcpRelay] = await Promise.all([
      findsAddress('srflx', direct.iceServers ?? []),
      findsAddress('relay', byUdp),
      findsAddress('relay', byTcp),
    ]);
    const noRelay = relays.length > 0 ? 'silent' : 'missing';
    this.#update({
      udp: udp || udpRelay,
      relay: udpRelay ? 'by-udp' : tcpRelay ? 'by-tcp' : noRelay,
    });
  }

  #update(changes: Partial<Findings>): void {
    this.findings = { ...this.findings, ...changes };
  }
}
