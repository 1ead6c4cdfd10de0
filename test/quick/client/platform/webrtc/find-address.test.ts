import { afterEach, expect, test, vi } from 'vitest';
import { findsAddress } from '#client/platform/webrtc/find-address.ts';

afterEach(() => vi.unstubAllGlobals());

/** A browser that finds these candidates, and then no more. */
function finding(...candidates: readonly Pick<RTCIceCandidate, 'type' | 'address'>[]): void {
  vi.stubGlobal(
    'RTCPeerConnection',
    class {
      onicecandidate = (_: object) => {};
      createDataChannel() {}
      close() {}
      setLocalDescription() {
        for (const candidate of [...candidates, null]) this.onicecandidate({ candidate });
      }
    },
  );
}

test.each([
  ['an answer of STUN shows that UDP works', { type: 'srflx', address: '192.0.2.7' }, true],
  ['a phone leaves that answer out if it’s its own address', { type: 'host', address: '192.0.2.7' }, true],
  ['a relay’s address doesn’t, because it may have come by TCP', { type: 'relay', address: '192.0.2.1' }, false],
] as const)('%s', async (_, candidate, works) => {
  finding({ type: 'host', address: 'hidden.local' }, candidate);
  expect(await findsAddress('srflx', [{ urls: 'stun:class.test' }])).toBe(works);
});
