import { mkdir, rm, writeFile } from 'node:fs/promises';
import { type IncomingHttpHeaders, request } from 'node:http';
import { hostname, type NetworkInterfaceInfo } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { lanAddresses, publicOrigins } from '#signaling/http/addresses.ts';
import { DEFAULT_ROOM_NAME } from '#signaling/rooms/stored-room.ts';
import { makeFolder, openRoom, serve, serveAll, tab, verdict } from '../../support/server/signaling.ts';

const SCRIPT = 'console.log("netsplit");'.repeat(100);
/** The smallest WebAssembly module: its magic number and its version. */
const WASM = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

async function makeDist(): Promise<string> {
  const folder = await makeFolder(afterAll);
  await writeFile(join(folder, 'secret.txt'), 'secret');
  const dist = join(folder, 'dist');
  await mkdir(join(dist, 'assets'), { recursive: true });
  for (const page of ['index', 'student', 'teacher', 'remote', 'replay', 'puzzles', 'handbook'])
    await writeFile(join(dist, `${page}.html`), `<!doctype html><title>${page}</title>`);
  await writeFile(join(dist, 'assets', 'a-abc123.js'), SCRIPT);
  await writeFile(join(dist, 'assets', 'a-abc123.js.br'), brotliCompressSync(SCRIPT));
  await writeFile(join(dist, 'assets', 'a-abc123.js.gz'), gzipSync(SCRIPT));
  // As in the package, it's only there as gzip.
  await writeFile(join(dist, 'assets', 'a-abc123.wasm.gz'), gzipSync(WASM));
  return dist;
}

const server = await serveAll({ pages: await makeDist(), version: '1.2.3', allowedHosts: ['class.example'] });
const get = (path: string, init?: RequestInit) => fetch(`http://127.0.0.1:${server.port}${path}`, init);

interface Response {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** Sends the path and the headers exactly as given. fetch would normalise them. */
function raw(path: string, headers: IncomingHttpHeaders = {}, method = 'GET'): Promise<Response> {
  return new Promise((resolve, reject) => {
    const asked = request({ host: '127.0.0.1', port: server.port, path, headers, method });
    asked.on('error', reject);
    asked.on('upgrade', ({ headers }, socket) => {
      socket.destroy();
      resolve({ status: 101, headers, body: '' });
    });
    asked.on('response', (response) => {
      const { statusCode: status = 0, headers } = response;
      text(response).then((body) => resolve({ status, headers, body }), reject);
    });
    asked.end();
  });
}

describe('pages', () => {
  test.each([
    ['/', 'index'],
    ['/?x=1', 'index'],
    ['/check', 'index'],
    ['/check/ACDEFG', 'index'],
    ['/replay', 'replay'],
    ['/puzzles', 'puzzles'],
    ['/handbook', 'handbook'],
    ['/handbook/two-kings', 'handbook'],
    ['/r/ACDEFG', 'student'],
    ['/r/acdefg/teach', 'teacher'],
    ['/r/acdefg/remote', 'remote'],
  ])('%s is a document of its own, never cached', async (path, title) => {
    const response = await get(path);
    expect(response.status).toBe(200);
    expect(response.headers.get('content-type')).toMatch(/^text\/html/);
    expect(response.headers.get('cache-control')).toBe('no-cache');
    expect(await response.text()).toContain(`<title>${title}</title>`);
  });

  test.each([
    ['js', 'br', /^text\/javascript/, Buffer.from(SCRIPT)],
    ['js', 'gzip', /^text\/javascript/, Buffer.from(SCRIPT)],
    ['wasm', 'gzip', /^application\/wasm$/, Buffer.from(WASM)],
  ])('assets are kept for good and come compressed: %s with %s', async (suffix, encoding, type, content) => {
    const path = `/assets/a-abc123.${suffix}`;
    const { headers, ...response } = await raw(path, { 'accept-encoding': encoding });
    expect(response.status).toBe(200);
    expect(headers).toMatchObject({
      'cache-control': 'public, max-age=31536000, immutable',
      'content-encoding': encoding,
      'content-type': expect.stringMatching(type),
      vary: 'Accept-Encoding',
    });
    const plain = await get(path, { headers: { 'accept-encoding': 'identity' } });
    expect(Buffer.from(await plain.arrayBuffer())).toEqual(content);
    const again = { 'accept-encoding': encoding, 'if-none-match': headers.etag };
    expect((await raw(path, again)).status).toBe(304);
  });

  test.each([
    '/nothing',
    '/r/',
    '/r/ACDEFG/other',
    '/check/ACDEFG/other',
    '/assets/',
    '/assets/none.js',
    '/rooms',
    '/rooms/%',
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/%2e%2e/secret.txt',
    '/..%2fsecret.txt',
    '/assets/..\\..\\secret.txt',
    '//etc/passwd',
    '/%',
    '/%00',
    '/__proto__',
    '/constructor',
    'http://elsewhere/../x',
    '/rooms/../health',
  ])('%s leads nowhere, and is not cached', async (path) => {
    const { status, headers, body } = await raw(path);
    expect([status, headers['cache-control']]).toEqual([404, 'no-store']);
    expect(body).not.toContain('secret');
  });

  test('open tabs and new ones get the build that the server started with, even after another', async () => {
    const dist = await makeDist();
    const { port } = await serve({ pages: dist });
    await rm(dist, { recursive: true });
    await mkdir(join(dist, 'assets'), { recursive: true });
    await writeFile(join(dist, 'index.html'), 'newer');
    const loaded = await Promise.all(
      ['/', '/r/ACDEFG', '/assets/a-abc123.js'].map(async (path) => {
        const response = await fetch(`http://127.0.0.1:${port}${path}`);
        return [response.status, await response.text()];
      }),
    );
    expect(loaded).toEqual([
      [200, expect.stringContaining('<title>index</title>')],
      [200, expect.stringContaining('<title>student</title>')],
      [200, SCRIPT],
    ]);
  });

  test('without a build there is a sentence', async () => {
    const { port } = await serve();
    const response = await fetch(`http://127.0.0.1:${port}/`);
    expect([response.status, await response.text()]).toEqual([503, expect.stringContaining('npm start')]);
  });
});

test('SIG-51 every answer allows only this server; a strange Host adds nothing to that', async () => {
  const policyOf = ({ headers }: Response) => String(headers['content-security-policy']).split('; ');
  const host = `127.0.0.1:${server.port}`;
  for (const path of ['/', '/health', '/nothing', '/assets/a-abc123.js']) {
    const response = await raw(path);
    const allowed = ["default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "style-src 'self'"];
    const sockets = `connect-src 'self' ws://${host} wss://${host}`;
    expect(policyOf(response)).toEqual(expect.arrayContaining([...allowed, sockets]));
    expect(response.headers).toMatchObject({
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'no-referrer',
    });
  }
  const strange = policyOf(await raw('/health', { host: 'a; script-src *' }));
  expect(strange).toContain("connect-src 'self'");
  expect(strange).not.toContain('script-src *');
});

describe('rooms over HTTP', () => {
  test('a room is made with its code, its key and its addresses; of the name under which the page was opened', async () => {
    const host = `class.example:${server.port}`;
    for (const [headers, origin] of [
      [{}, server.urls[0]],
      [{ host, origin: `http://${host}` }, `http://${host}`],
    ] as const) {
      const { status, body } = await raw('/rooms', headers, 'POST');
      const { code, key, ...urls } = JSON.parse(body) as Record<string, string>;
      expect([status, code, key]).toEqual([
        201,
        expect.stringMatching(/^[A-Z0-9]{6}$/),
        expect.stringMatching(/^[0-9a-f]{32}$/),
      ]);
      const joinUrl = `${origin}/r/${code}`;
      expect(urls).toEqual({ joinUrl, teachUrl: `${joinUrl}/teach#${key}` });
    }
  });

  test('a room says what it is, without its key', async () => {
    const { code } = await openRoom(server);
    const { body } = await raw(`/rooms/${code.toLowerCase()}`);
    const state = { locked: false, full: false, ended: false };
    expect(JSON.parse(body)).toEqual({ code, name: DEFAULT_ROOM_NAME, ...state });
    const unknown = await raw('/rooms/ACDEFG');
    expect([unknown.status, JSON.parse(unknown.body)]).toMatchObject([404, { code: 'unknown-room' }]);
  });

  test('one address makes so many, and the server holds so many; an ended one makes way', async () => {
    const limits = { rooms: 2, roomsPerAddress: { burst: 4, perSecond: 0 } };
    const own = await serve({ limits });
    const make = async () => (await fetch(`http://127.0.0.1:${own.port}/rooms`, { method: 'POST' })).status;
    const [teacher, student] = [tab(own), tab(own)];
    const { code, key } = await openRoom(own);
    await teacher.enter(code, { role: 'observer', key });
    await student.enter((await openRoom(own)).code);
    expect(await make()).toBe(503);
    await teacher.ask('end');
    expect([await make(), await make()]).toEqual([201, 429]);
    expect([...own.counters.refusals.keys()]).toEqual(['too-many-rooms', 'too-fast']);
  });
});

test('somebody who joins a room that has made way hears that it has ended', async () => {
  const own = await serve({ limits: { rooms: 1 } });
  const first = await openRoom(own);
  // The server now has the room in its memory.
  await fetch(`http://127.0.0.1:${own.port}/rooms/${first.code}`);
  const second = await openRoom(own);
  expect(verdict(await tab(own).enter(second.code))).toBe('ok');
  expect(verdict(await tab(own).enter(first.code))).toBe('room-ended');
});

test('the server says how it is, and no path becomes a label', async () => {
  const own = await serve({ version: '1.2.3' });
  const ask = async (path: string) => (await fetch(`http://127.0.0.1:${own.port}${path}`)).text();
  await tab(own).enter((await openRoom(own)).code);
  expect(JSON.parse(await ask('/health'))).toEqual({
    ok: true,
    version: '1.2.3',
    uptimeSeconds: expect.any(Number),
    rooms: 1,
    members: 1,
    stunPort: own.stunPort,
  });
  await ask('/rooms/secret-path');
  const metrics = await ask('/metrics');
  expect(metrics).toContain('netsplit_http_requests_total{route="health",status="200"} 1\n');
  expect(metrics).toContain('netsplit_http_requests_total{route="room",status="404"} 1\n');
  expect(metrics).toContain('netsplit_refusals_total{code="unknown-room"} 1\n');
  expect(metrics).toContain('process_cpu_seconds_total');
  expect(metrics).not.toContain('secret-path');
});

const UPGRADE = {
  connection: 'upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': 'AAAAAAAAAAAAAAAAAAAAAA==',
};
const SOCKET = '/socket.io/?EIO=4&transport=websocket';

test('SIG-54 sockets and new rooms are for pages of this server, and for tools that name no page', async () => {
  for (const [headers, opened, made] of [
    [{}, 101, 201],
    [{ origin: `http://127.0.0.1:${server.port}` }, 101, 201],
    [{ origin: 'http://evil.example' }, 400, 403],
    [{ origin: 'null' }, 400, 403],
  ] as const) {
    expect((await raw(SOCKET, { ...UPGRADE, ...headers })).status).toBe(opened);
    expect((await raw('/rooms', headers, 'POST')).status).toBe(made);
  }
  expect((await raw('/socket.io/?EIO=4&transport=polling')).status).toBe(400);
});

describe('SIG-56 the name under which a browser uses the server', () => {
  const use = async (name: string) => {
    const host = `${name}:${server.port}`;
    const headers = { host, origin: `http://${host}` };
    const made = await raw('/rooms', headers, 'POST');
    return [made.status, (await raw(SOCKET, { ...UPGRADE, ...headers })).status, (await raw('/', headers)).status];
  };

  test.each(['192.168.1.7', '[::1]', 'localhost', hostname(), `${hostname()}.local`, 'Class.Example'])(
    'may be %s',
    async (name) => {
      expect(await use(name)).toEqual([201, 101, 200]);
    },
  );

  test('may not be a site that has renamed itself to this address; its page says what to do', async () => {
    expect(await use('evil.example')).toEqual([403, 400, 403]);
    const { body } = await raw('/r/ACDEFG', { host: 'evil.example:4000' });
    expect(body).toContain('--allowed-hosts evil.example');
    expect(body).toMatchInlineSnapshot(`
      "Netsplit can't be used under the name evil.example. Ask your teacher for another address.

      If this is your server, and the name is its own, allow it: start with the option --allowed-hosts evil.example
      "
    `);
    expect((await raw('/health', { host: 'monitor.example' })).status).toBe(200);
  });
});

describe('the address that is handed out', () => {
  const address = (address: string, family = 'IPv4') =>
    ({ address, family, internal: address.startsWith('127.') }) as NetworkInterfaceInfo;

  test.each<[string, Record<string, NetworkInterfaceInfo[]>, string[]]>([
    [
      'the LAN’s',
      { lo: [address('127.0.0.1')], eth0: [address('fe80::1', 'IPv6'), address('192.168.1.7')] },
      ['192.168.1.7'],
    ],
    [
      'each of two, the likelier first',
      { eth0: [address('10.3.2.1')], wlan0: [address('192.168.1.7')] },
      ['192.168.1.7', '10.3.2.1'],
    ],
    ['not a bridge’s', { docker0: [address('192.168.99.1')], wlan0: [address('10.3.2.1')] }, ['10.3.2.1']],
    ['a bridge’s rather than none', { docker0: [address('172.17.0.1')] }, ['172.17.0.1']],
    ['not a self-assigned one', { eth0: [address('169.254.3.4')] }, []],
    ['a public one if it is all there is', { eth0: [address('203.0.113.5')] }, ['203.0.113.5']],
  ])('is %s', (_what, interfaces, expected) => {
    expect(lanAddresses(interfaces)).toEqual(expected);
  });

  const WINDOWS = {
    'Ethernet 2': [address('192.168.56.1')],
    'VMware Network Adapter VMnet8': [address('192.168.80.1')],
    'Wi-Fi': [address('2001:db8::7', 'IPv6'), address('10.3.2.1')],
  };

  test.each<[string, Record<string, NetworkInterfaceInfo[]>, string[], string[]]>([
    [
      'the default route’s before a virtual machine’s',
      WINDOWS,
      ['10.3.2.1', '2001:db8::7'],
      ['10.3.2.1', '192.168.56.1'],
    ],
    [
      'a bridge’s if that has the default route',
      { 'vEthernet (External)': [address('10.3.2.1')], 'Ethernet 2': [address('192.168.56.1')] },
      ['10.3.2.1'],
      ['10.3.2.1', '192.168.56.1'],
    ],
    ['not a VPN’s', { utun4: [address('10.8.0.2')], en0: [address('10.3.2.1')] }, ['10.8.0.2'], ['10.3.2.1']],
    [
      'an IPv6 address where IPv4 is only emulated',
      { en0: [address('192.0.0.2'), address('fe80::1', 'IPv6'), address('2001:db8::7', 'IPv6')] },
      ['192.0.0.2', '2001:db8::7'],
      ['2001:db8::7'],
    ],
  ])('is %s', (_what, interfaces, defaultRoutes, expected) => {
    expect(lanAddresses(interfaces, defaultRoutes)).toEqual(expected);
  });

  test('is never one that only this machine can open', () => {
    const own = ['http://192.168.1.7:4000', 'http://10.3.2.1:4000'];
    for (const origin of [undefined, 'null', 'http://localhost:4000', 'http://127.0.0.2', 'http://[::1]:4000'])
      expect(publicOrigins(origin, own)).toEqual(own);
  });

  test('is first of all the one under which the page was opened, and a name of its own is all there is', () => {
    const [wifi, cable] = ['http://192.168.1.7:4000', 'http://10.3.2.1:4000'];
    expect(publicOrigins(cable, [wifi, cable])).toEqual([cable, wifi]);
    const named = 'https://netsplit.school.example';
    expect(publicOrigins(named, [wifi, cable])).toEqual([named]);
  });

  test('is a proxy’s before all others, and alone for a page that came through it', () => {
    const [proxy, wifi] = ['https://class.example', 'http://192.168.1.7:4000'];
    expect(publicOrigins(wifi, [wifi], proxy)).toEqual([proxy, wifi]);
    expect(publicOrigins(proxy, [wifi], proxy)).toEqual([proxy]);
    expect(publicOrigins(undefined, ['http://localhost:4000'], proxy)).toEqual([proxy]);
  });

  test.each([
    ['the public one behind a proxy', { publicUrl: 'https://class.example' }, 'https://class.example/'],
    ['its own without a proxy', { allowedHosts: ['class.example'] }, 'http://localhost:'],
  ])('is, in the printed links, %s', async (_what, options, start) => {
    const { joinUrls, teachUrl } = await (await serve(options)).defaultRoomLinks();
    expect([...joinUrls, teachUrl].map((url) => url.slice(0, start.length))).toEqual([start, start]);
  });
});
