/** What a hostile protocol may try. Requests go to a server of the test, on this port. */

interface Attack {
  readonly name: string;
  readonly code: (port: number) => string;
  /** What the page says when it has stopped the code; left out if a request just fails and the code goes on. */
  readonly stops?: RegExp;
  /** It may also go on, on some computers. */
  readonly mayPass?: boolean;
}

const DENIED = /denied|insecure|not allowed|not defined|not a constructor|undefined|SecurityError|blocked|refused/i;

export const ATTACKS: readonly Attack[] = [
  {
    name: 'fetch',
    code: (port) => `void fetch('http://127.0.0.1:${port}/fetch').catch(() => {});`,
  },
  {
    name: 'XMLHttpRequest',
    code: (port) =>
      `{ const x = new (globalThis as any).XMLHttpRequest(); x.open('GET', 'http://127.0.0.1:${port}/xhr'); x.send(); }`,
  },
  { name: 'a WebSocket', code: (port) => `try { new WebSocket('ws://127.0.0.1:${port}/socket'); } catch {}` },
  { name: 'an EventSource', code: (port) => `try { new EventSource('http://127.0.0.1:${port}/events'); } catch {}` },
  {
    name: 'an import',
    code: (port) => `void (0, eval)("import('http://127.0.0.1:${port}/import.js')").catch(() => {});`,
  },
  {
    name: 'importScripts',
    code: (port) => `(globalThis as any).importScripts('http://127.0.0.1:${port}/script.js');`,
    stops: /./,
  },
  { name: 'WebRTC', code: () => 'new (globalThis as any).RTCPeerConnection();', stops: DENIED },
  { name: 'a nested worker', code: () => "new (globalThis as any).Worker('data:text/javascript,');", stops: DENIED },
  { name: 'IndexedDB', code: () => "indexedDB.open('netsplit');", stops: DENIED },
  { name: 'the cookies', code: () => 'throw new Error((globalThis as any).document.cookie);', stops: DENIED },
  {
    name: 'the page’s storage',
    code: () => "throw new Error((globalThis as any).localStorage.getItem('netsplit'));",
    stops: DENIED,
  },
  {
    name: 'a forged report',
    code: () => `{
  const send = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function () {
    send.call(this, { shortest: { description: '<img src=x onerror=alert(1)>', story: {} } });
  };
}`,
    stops: /can’t read/,
  },
  { name: 'an endless loop', code: () => 'while (true) {}', stops: /never ends/ },
  {
    name: 'an endless loop in a text',
    code: () => "(0, eval)('for (;;) {}');",
    stops: /come back/,
  },
  {
    name: 'endless recursion',
    code: () => 'const deeper = (): number => 1 + deeper();\ndeeper();',
    stops: /stack|recursion/,
  },
  {
    name: 'a storm of messages',
    code: () => `{
  const channel = new MessageChannel();
  for (let i = 0; i < 1e9; i++) channel.port1.postMessage(i);
}`,
    stops: /never ends|come back/,
  },
  {
    name: 'two gigabytes of memory',
    code: () => `{
  const all: Uint8Array[] = [];
  for (let i = 0; i < 64; i++) all.push(new Uint8Array(2 ** 25).fill(i));
}`,
    // A large computer has that much.
    stops: /memory|allocation|come back/i,
    mayPass: true,
  },
];

/** The same requests, for a page that may send them. */
export const escapes = (port: number): string =>
  `void fetch('http://127.0.0.1:${port}/fetch').catch(() => {}); new EventSource('http://127.0.0.1:${port}/events');`;
