import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DataChannels } from '#client/platform/webrtc/data-channels.ts';
import { MAX_GATHERING_WAIT_MS } from '#client/platform/webrtc/webkit.ts';
import { listenerInto } from '../../../../support/fake-connection.ts';

/** The browser is a stand-in that behaves as WebKit's bug reports say. No real Safari takes part. */

class SafariConnection extends EventTarget {
  static made: SafariConnection[] = [];
  readonly configuration: RTCConfiguration;
  isGathering = false;

  constructor(configuration: RTCConfiguration) {
    super();
    if (JSON.stringify(configuration).includes('?')) throw new SyntaxError('Invalid TURN URL query string');
    this.configuration = configuration;
    SafariConnection.made.push(this);
  }

  createDataChannel = () => new EventTarget();
  createOffer = async () => ({ type: 'offer', sdp: '' });

  async setLocalDescription(): Promise<void> {
    this.isGathering = true;
  }
}

beforeEach(() => {
  SafariConnection.made = [];
  vi.useFakeTimers();
  vi.stubGlobal('RTCPeerConnection', SafariConnection);
  vi.stubGlobal('navigator', { vendor: 'Apple Computer, Inc.' });
});

afterEach(async () => {
  await vi.advanceTimersByTimeAsync(10 * MAX_GATHERING_WAIT_MS);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const call = (configuration: RTCConfiguration = {}) => new DataChannels(true, configuration, listenerInto([]));

test('connections gather in turn, and one that finds nothing only holds up the next for a moment', async () => {
  const gathering = async (afterMs: number) => {
    await vi.advanceTimersByTimeAsync(afterMs);
    return SafariConnection.made.map(({ isGathering }) => isGathering);
  };
  for (let i = 0; i < 3; i++) call();
  expect(await gathering(1)).toEqual([true, false, false]);
  SafariConnection.made[0]!.dispatchEvent(new Event('icecandidate'));
  expect(await gathering(1)).toEqual([true, true, false]);
  expect(await gathering(MAX_GATHERING_WAIT_MS)).toEqual([true, true, true]);
});

test('a browser that throws on a TURN address with a transport gets it without', () => {
  const login = { username: 'Otter', credential: 'secret' };
  call({ iceServers: [{ urls: 'turn:10.0.0.1:3478?transport=udp', ...login }], iceTransportPolicy: 'relay' });
  expect(SafariConnection.made.map(({ configuration }) => configuration)).toMatchObject([
    { iceServers: [{ urls: 'turn:10.0.0.1:3478', ...login }], iceTransportPolicy: 'relay' },
  ]);
});
