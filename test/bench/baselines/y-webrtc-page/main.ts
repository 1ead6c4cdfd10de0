import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';
import type { Arrival } from '../../beside-y-webrtc.ts';

/**
 * y-webrtc as in its README: one document with one Y.Map, which has an entry per write. It uses its own signaling server,
 * and our STUN server, like our page.
 */

/** More than a class has. By default y-webrtc picks a random limit, and some tabs wouldn't find each other. */
const MAX_CONNECTIONS = 35;

/**
 * It shows as many entries as our page, and as rarely as ours does at its slowest. A dozen pages that drew each entry
 * would take all of the machine, and be easy to beat.
 */
const SHOWN_ENTRIES = 12;
const MAX_DRAW_GAP_MS = 2_000;

const asked = new URLSearchParams(location.search);
const doc = new Y.Doc();
const provider = new WebrtcProvider(asked.get('room')!, doc, {
  signaling: [`ws://${location.hostname}:${asked.get('signaling')}`],
  maxConns: MAX_CONNECTIONS,
  filterBcConns: true,
  peerOpts: {
    config: { iceServers: [{ urls: `stun:${location.hostname}:${asked.get('stun')}` }] },
  },
});
const entries = doc.getMap<string>('entries');
const arrivals: Arrival[] = [];
const chat = 'x'.repeat(40);
const trueTime = () => performance.timeOrigin + performance.now();

entries.observe(({ keysChanged }) => {
  const at = trueTime();
  for (const key of keysChanged) if (key !== null) arrivals.push({ key, at });
});

const lineOf = ({ key }: Arrival) => Object.assign(document.createElement('li'), { textContent: `${key} ${chat}` });
let drawTimer: number | null = null;
entries.observe(() => {
  drawTimer ??= window.setTimeout(
    () => {
      drawTimer = null;
      document.querySelector('ol')!.replaceChildren(...arrivals.slice(-SHOWN_ENTRIES).map(lineOf));
    },
    MAX_DRAW_GAP_MS * (1 - Math.random() / 2),
  );
});

let list: Awaited<ReturnType<typeof import('./list.ts').openList>> | null = null;
window.loadList = async () => void (list = await (await import('./list.ts')).openList(doc));

window.writingTab = {
  links: () => [...(provider.room?.webrtcConns.values() ?? [])].filter(({ connected }) => connected).length,
  moveThing: (isOn) => list!.move(`thing ${doc.clientID}`, isOn),
  moveCount: () => list?.count() ?? null,
  write(key) {
    const at = trueTime();
    entries.set(key, chat);
    return at;
  },
  arrivals: () => arrivals,
};
