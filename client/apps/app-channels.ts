import type { Channel, ChannelListener, Channels } from '#src/protocols/channels/channels.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/** Gives an app (other software, such as Yjs) channels: message pipes to the neighbours that open the same name. */
export interface ChannelSource {
  /**
   * Opens a named channel. Each peer gets the `greeting` when the channel to it comes up. If opening fails, the
   * error's message says what to do.
   */
  open(name: string, greeting: Uint8Array, listener: ChannelListener): Channel;
}

interface AppChannel {
  readonly greeting: Uint8Array;
  readonly listener: ChannelListener;
  /** Null while the node is down. */
  channel: Channel | null;
}

/**
 * The channels of a tab's apps, which outlive its node: after a crash, the restarted node opens them again. If an app
 * throws, the node continues.
 */
export class AppChannels implements ChannelSource {
  #protocol: Channels | null = null;
  #channels = new Map<string, AppChannel>();

  /** Opens all channels on the `Channels` protocol of a node that has just started. */
  attach(protocol: Channels): void {
    this.detach();
    this.#protocol = protocol;
    for (const [name, entry] of this.#channels) entry.channel = protocol.open(name, entry.greeting, entry.listener);
  }

  /** Tells the apps that all their peers are down, because this tab's node has stopped. */
  detach(): void {
    this.#protocol = null;
    for (const entry of this.#channels.values()) {
      const peers = entry.channel?.peers() ?? [];
      entry.channel = null;
      for (const peer of peers) entry.listener.down(peer);
    }
  }

  open(name: string, greeting: Uint8Array, listener: ChannelListener): Channel {
    if (!this.#protocol) throw new Error('The node of this tab has crashed. Restart it, then connect again.');
    const entry: AppChannel = { greeting, listener: guardedListener(listener), channel: null };
    entry.channel = this.#protocol.open(name, greeting, entry.listener);
    this.#channels.set(name, entry);
    return {
      name,
      peers: () => entry.channel?.peers() ?? [],
      send: (peer: NodeId, bytes: Uint8Array) => entry.channel?.send(peer, bytes) ?? false,
      close: () => {
        if (this.#channels.get(name) === entry) this.#channels.delete(name);
        entry.channel?.close();
        entry.channel = null;
      },
    };
  }
}

function guardedListener(listener: ChannelListener): ChannelListener {
  return {
    up: guarded((peer, greeting) => listener.up(peer, greeting)),
    down: guarded((peer) => listener.down(peer)),
    message: guarded((peer, bytes) => listener.message(peer, bytes)),
  };
}

/** Wraps a function so that what it throws is reported as an uncaught error, and its caller can continue. */
export function guarded<Args extends unknown[]>(call: (...args: Args) => void): (...args: Args) => void {
  return (...args) => {
    try {
      call(...args);
    } catch (error) {
      queueMicrotask(() => {
        throw error;
      });
    }
  };
}
