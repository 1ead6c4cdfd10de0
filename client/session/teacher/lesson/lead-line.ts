import type { Controls, Press } from '#src/lesson/lead/press.ts';
import type { RoomState } from '#src/room/room-state.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import type { SimulatedSettings } from '../../simulated/settings.ts';
import type { OfflineCommand } from '../room-commands.ts';
import type { SimulatedRoster, TaughtRoom } from '../taught-room.ts';

/**
 * The line between the leading page and the teacher's other windows. A window asks, and each answer says how things
 * stand, so the leading page needn't know who listens. Within one browser they use a BroadcastChannel, which works
 * without the server. Otherwise the server passes on what they say.
 */

export type WindowRequest =
  | { readonly do: 'look' }
  | { readonly do: 'press'; readonly press: Press }
  /** The teacher has changed the network from this window. */
  | { readonly do: 'mark disturbed' }
  | { readonly do: 'simulate'; readonly changes: Partial<SimulatedSettings> }
  | OfflineCommand;

export interface LeadStatus {
  readonly controls: Controls;
  /** The version of the room's state that has all of the lead's writes. Null while some are on their way. */
  readonly version: number | null;
  /** The players whose loss has made the round start over. */
  readonly lostPlayers: readonly NodeId[];
  readonly simulated: SimulatedRoster & { readonly isChanging: boolean; readonly problem: string | null };
}

export interface WindowAnswer {
  readonly status: LeadStatus;
  readonly refusal: Refusal | null;
}

/** `knownVersion` is that of the asking window's state. A newer one comes with the answer, as the server may be away. */
type ChannelMessage = { readonly to: NodeId; readonly number: number } & (
  | { readonly from: NodeId; readonly request: WindowRequest; readonly knownVersion: number }
  | { readonly answer: WindowAnswer; readonly roomState: RoomState | null }
);

/** Another page of this browser answers within milliseconds, unless it's busy drawing. */
const CHANNEL_TIMEOUT_MS: Milliseconds = 3_000;

export class LeadLine {
  readonly #room: TaughtRoom;
  readonly #channel: BroadcastChannel;
  readonly #onAnswers = new Map<number, (answer: WindowAnswer | null) => void>();
  #lastNumber = 0;
  /** The leading page, if it has answered on the channel. */
  #nearbyLead: NodeId | null = null;

  /** @param answer returns null unless this page leads */
  constructor(room: TaughtRoom, answer: (request: WindowRequest) => Promise<WindowAnswer | null>) {
    this.#room = room;
    // Only pages that have the teacher's key know this name.
    this.#channel = new BroadcastChannel(`netsplit.lead.${room.key}`);
    this.#channel.onmessage = ({ data }: MessageEvent<ChannelMessage>) => void this.#receive(data, answer);
  }

  close(): void {
    this.#channel.close();
  }

  /** Whether the leading page is in this browser. Asking it then costs the server nothing. */
  get isNearby(): boolean {
    return this.#nearbyLead !== null && this.#nearbyLead === this.#connection.roomState.lead;
  }

  /** Null if the leading page doesn't answer. */
  async ask(request: WindowRequest): Promise<WindowAnswer | null> {
    const { signaling } = this.#connection;
    if (this.isNearby || !signaling.connected) return this.#askOnChannel(request);
    // This finds out whether the channel will do from now on.
    if (request.do === 'look') void this.#askOnChannel(request);
    const reply = await signaling.request('ask-lead', request as unknown as Json);
    return reply.ok ? (reply.answer as unknown as WindowAnswer) : null;
  }

  get #connection() {
    return this.#room.observer.roomConnection;
  }

  async #askOnChannel(request: WindowRequest): Promise<WindowAnswer | null> {
    const { roomState, mesh, timers } = this.#connection;
    const { lead, version } = roomState;
    if (lead === null) return null;
    const number = ++this.#lastNumber;
    const answer = await new Promise<WindowAnswer | null>((resolve) => {
      this.#onAnswers.set(number, resolve);
      timers.after(CHANNEL_TIMEOUT_MS, () => resolve(null));
      this.#post({ to: lead, number, from: mesh.self, request, knownVersion: version });
    });
    this.#onAnswers.delete(number);
    if (answer !== null || number === this.#lastNumber) this.#nearbyLead = answer && lead;
    return answer;
  }

  async #receive(message: ChannelMessage, answerOf: (request: WindowRequest) => Promise<WindowAnswer | null>) {
    const connection = this.#connection;
    if (message.to !== connection.mesh.self) return;
    if ('answer' in message) {
      if (message.roomState) connection.receiveRoomState(message.roomState);
      return this.#onAnswers.get(message.number)?.(message.answer);
    }
    const answer = await answerOf(message.request);
    if (answer === null) return;
    const { roomState } = connection;
    const isNews = roomState.version > message.knownVersion;
    this.#post({ to: message.from, number: message.number, answer, roomState: isNews ? roomState : null });
  }

  #post(message: ChannelMessage): void {
    // A request may hold one of Svelte's proxies, which can't be cloned.
    this.#channel.postMessage(JSON.parse(JSON.stringify(message)));
  }
}
