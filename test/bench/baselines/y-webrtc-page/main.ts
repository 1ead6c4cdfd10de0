import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';
import { trueTime } from '#client/platform/time/true-time.ts';
import type { Arrival } from '../../beside-y-webrtc.ts';
import type { List } from './list.ts';

/**
 * y-webrtc as in its README: one document with one Y.Map, which has an entry per write. It uses its own signaling server,
 * and our STUN server, like our page. It draws nothing, unless its address has `drawn`: then it gets our student's page.
 */

/** More than a class has. By default y-webrtc picks a random limit, and some tabs wouldn't find each other. */
const MAX_CONNECTIONS = 35;

/** Like ours, a tab only counts its links until they have stopped changing for about this long. */
const ARRIVED_AFTER_MS = 1_000;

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
const connections = () => [...(provider.room?.webrtcConns.values() ?? [])];
const links = () => connections().filter(({ connected }) => connected).length;

entries.observe(({ keysChanged }) => {
  const at = trueTime();
  for (const key of keysChanged) if (key !== null) arrivals.push({ key, at });
});

let list: List | null = null;
let page: Awaited<ReturnType<typeof drawOnceArrived>> | null = null;

async function drawOnceArrived() {
  await import('#client/pages/student/arriving.css');
  const app = document.getElementById('app')!;
  app.innerHTML = '<main class="arriving"><h1>This tab is becoming a node</h1><p></p></main>';
  for (let before = -1; links() === 0 || links() !== before || links() < connections().length;) {
    before = links();
    app.querySelector('p')!.textContent = `Linked to ${before} others.`;
    await new Promise((resolve) => setTimeout(resolve, ARRIVED_AFTER_MS));
  }
  const drawn = new (await import('./our-page.svelte.ts')).OurPage(links);
  provider.on('peers', () => drawn.redrawSoon());
  entries.observe(() => drawn.redrawSoon());
  return drawn;
}

if (asked.has('drawn')) void drawOnceArrived().then((drawn) => (page = drawn));

window.isDrawn = () => page !== null || !asked.has('drawn');

window.loadList = async () => {
  list = await (await import('./list.ts')).openList(doc);
  await page?.showList(list);
};

window.writingTab = {
  links,
  moveThing: (isOn) => list!.move(isOn),
  moveCount: () => list?.count() ?? null,
  write(key) {
    const at = trueTime();
    entries.set(key, chat);
    return at;
  },
  arrivals: () => arrivals,
};
