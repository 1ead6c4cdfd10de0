/** Both functions run in a page before its own code, as text. So they can't use anything else of this file. */

declare global {
  interface Window {
    /** What has gone wrong in this page. WebKit's driver has no way to report it. */
    testErrors?: string[];
  }
}

export function keepErrors(): void {
  const errors: string[] = (window.testErrors = []);
  const onError = (event: Event) => {
    if (!(event instanceof ErrorEvent)) errors.push(`not loaded: ${(event.target as Element).outerHTML}`);
    // This one only says that a new size is reported a frame later. Playwright doesn't count it either.
    else if (!event.message.startsWith('ResizeObserver loop')) errors.push(event.message);
  };
  // A script or a style that isn't loaded sends an event that doesn't bubble.
  window.addEventListener('error', onError, { capture: true });
  window.addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  window.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
    errors.push(`${violatedDirective} has blocked ${blockedURI}`),
  );
  const { error } = console;
  console.error = (...parts: unknown[]) => {
    errors.push(parts.map(String).join(' '));
    error(...parts);
  };
}

/**
 * Replaces `RTCPeerConnection` with as much of it as the product uses. The caller's offer is a random name. Both ends
 * open a WebSocket with that name, and the proxy joins the two. Each message starts with the id of its channel.
 *
 * @param path where the proxy waits for these sockets
 */
export function standInForWebRtc(path: string): void {
  /** For the one channel that isn't negotiated in advance: simple-peer's own. */
  const ANNOUNCED_ID = 0;

  /** Real targets also call the property that is named after the event. */
  function fire(target: EventTarget, type: string, details: object = {}): void {
    const event = Object.assign(new Event(type), details);
    const handler: unknown = Reflect.get(target, `on${type}`);
    if (typeof handler === 'function') handler.call(target, event);
    target.dispatchEvent(event);
  }

  class Channel extends EventTarget {
    readonly bufferedAmount = 0;
    bufferedAmountLowThreshold = 0;
    readyState: RTCDataChannelState = 'connecting';
    readonly send: (bytes: Uint8Array) => void;

    constructor(send: (bytes: Uint8Array) => void) {
      super();
      this.send = send;
    }

    close(): void {
      this.readyState = 'closed';
    }
  }

  class PeerConnection extends EventTarget {
    readonly signalingState = 'stable';
    iceConnectionState: RTCIceConnectionState = 'new';
    localDescription: RTCSessionDescriptionInit | undefined;
    remoteDescription: RTCSessionDescriptionInit | undefined;
    readonly #channels = new Map<number, Channel>();
    #socket: WebSocket | undefined;

    createDataChannel(_label: string, { id = ANNOUNCED_ID }: RTCDataChannelInit = {}): Channel {
      const channel = new Channel((bytes) => {
        const message = new Uint8Array(1 + bytes.length);
        message[0] = id;
        message.set(bytes, 1);
        if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(message);
      });
      this.#channels.set(id, channel);
      return channel;
    }

    async createOffer(): Promise<RTCSessionDescriptionInit> {
      return { type: 'offer', sdp: crypto.getRandomValues(new Uint32Array(4)).join('-') };
    }

    async createAnswer(): Promise<RTCSessionDescriptionInit> {
      return { ...this.remoteDescription, type: 'answer' };
    }

    async setLocalDescription(description?: RTCSessionDescriptionInit): Promise<void> {
      this.localDescription = description;
    }

    async setRemoteDescription(description: RTCSessionDescriptionInit): Promise<void> {
      this.remoteDescription = description;
      const socket = (this.#socket = new WebSocket(`ws://${location.host}${path}${description.sdp}`));
      socket.binaryType = 'arraybuffer';
      socket.onclose = () => this.#setChannels('closed');
      socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
        // The only text is the proxy's: the other end is there.
        if (typeof data === 'string') return this.#open();
        const channel = this.#channels.get(new DataView(data).getUint8(0));
        if (channel?.readyState === 'open') fire(channel, 'message', { data: data.slice(1) });
      };
    }

    async getStats(): Promise<ReadonlyMap<string, unknown>> {
      return new Map();
    }

    close(): void {
      this.iceConnectionState = 'closed';
      for (const channel of this.#channels.values()) channel.close();
      // Chromium logs it if a socket is closed while it's still connecting.
      const socket = this.#socket;
      if (socket?.readyState === WebSocket.CONNECTING) socket.onopen = () => socket.close();
      else socket?.close();
    }

    #open(): void {
      if (this.iceConnectionState === 'closed') return;
      if (this.remoteDescription?.type === 'offer') fire(this, 'datachannel', { channel: this.createDataChannel('') });
      this.iceConnectionState = 'connected';
      fire(this, 'iceconnectionstatechange');
      this.#setChannels('open');
    }

    #setChannels(state: 'open' | 'closed'): void {
      for (const channel of this.#channels.values()) {
        if (channel.readyState === 'closed') continue;
        channel.readyState = state;
        fire(channel, state === 'open' ? 'open' : 'close');
      }
    }
  }

  // `new Object(fields)` is those very fields, which is all that descriptions and candidates need to be.
  Object.assign(window, { RTCPeerConnection: PeerConnection, RTCSessionDescription: Object, RTCIceCandidate: Object });
}
