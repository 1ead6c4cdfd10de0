/* global self, caches, clients, fetch */

/** A service worker that caches the whole demo, so that it works offline after the first visit to a class. */

// The build replaces the two strings in capitals with the list of all files, and with their version.
const FILES = ['FILES'];
const CACHE_NAME = `netsplit ${'VERSION'}`;

self.addEventListener('install', (event) => {
  const cacheFiles = async () => (await caches.open(CACHE_NAME)).addAll(FILES.map((file) => `./${file}`));
  event.waitUntil(cacheFiles().then(() => self.skipWaiting()));
});

self.addEventListener('activate', (event) => {
  const deleteOldCaches = async () => {
    for (const name of await caches.keys())
      if (name.startsWith('netsplit ') && name !== CACHE_NAME) await caches.delete(name);
    await clients.claim();
  };
  event.waitUntil(deleteOldCaches());
});

// Tries the network before the cache, so that a newer demo is seen at once.
self.addEventListener('fetch', (event) => {
  if (event.request.method !== 'GET') return;
  const isFolder = new URL(event.request.url).pathname.endsWith('/');
  const fromCache = () => caches.match(isFolder ? './index.html' : event.request, { ignoreSearch: true });
  event.respondWith(fetch(event.request).catch(async () => (await fromCache()) ?? Response.error()));
});
