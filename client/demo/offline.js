/* global self, caches, clients, fetch */

/** A service worker: after the first class, the demo works without a network. The build writes the list of files. */

const FILES = ['FILES'];
const CACHE = `netsplit ${'VERSION'}`;

self.addEventListener('install', (event) => {
  const cacheFiles = async () => (await caches.open(CACHE)).addAll(FILES.map((file) => `./${file}`));
  event.waitUntil(cacheFiles().then(() => self.skipWaiting()));
});

self.addEventListener('activate', (event) => {
  const deleteOldCaches = async () => {
    for (const name of await caches.keys())
      if (name.startsWith('netsplit ') && name !== CACHE) await caches.delete(name);
    await clients.claim();
  };
  event.waitUntil(deleteOldCaches());
});

// The network first, so that a newer demo is seen at once.
self.addEventListener('fetch', (event) => {
  if (event.request.method !== 'GET') return;
  const isFolder = new URL(event.request.url).pathname.endsWith('/');
  const fromCache = () => caches.match(isFolder ? './index.html' : event.request, { ignoreSearch: true });
  event.respondWith(fetch(event.request).catch(async () => (await fromCache()) ?? Response.error()));
});
