import { type PeerId, Repo } from '@automerge/automerge-repo';
import { runNetworkAdapterTests } from '@automerge/automerge-repo/helpers/tests/network-adapter-tests.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NetsplitNetworkAdapter, readGreeting, readMessage, writeMessage } from '#client/apps/network-adapter.ts';
import { meshOfApps } from './mesh-of-apps.ts';

type Adapter = NetsplitNetworkAdapter;

/** Three adapters on a mesh in which time passes by itself, twenty times as fast. */
function running() {
  const mesh = meshOfApps(3);
  mesh.cluster.linkAll();
  const timer = setInterval(() => mesh.pass(20), 1);
  const made = mesh.channels.map((channels) => new NetsplitNetworkAdapter('repo', channels));
  const adapters = made as [Adapter, Adapter, Adapter];
  return { ...mesh, adapters, teardown: () => clearInterval(timer) };
}

runNetworkAdapterTests(() => Promise.resolve(running()), 'APP-1 NetsplitNetworkAdapter');

test('APP-1 in a split the repos of each side go their own way, and are one again after it', async () => {
  const { cluster, adapters, split, teardown } = running();
  onTestFinished(teardown);
  const repos = adapters.map((each, i) => new Repo({ network: [each], peerId: `${i}` as PeerId }));
  const { url } = repos[0]!.create({ lines: ['begin'] });
  const handles = await Promise.all(repos.map((repo) => repo.find<{ lines: string[] }>(url)));
  const write = (at: number, line: string) => handles[at]!.change((doc) => doc.lines.push(line));
  const shows = (...texts: string[]) =>
    vi.waitFor(() => {
      expect(handles.map((handle) => [...handle.doc().lines].sort().join(' '))).toEqual(texts);
    }, 5_000);

  split('blackhole', '01', '2');
  write(0, 'left');
  write(2, 'right');
  await shows('begin left', 'begin left', 'begin right');
  cluster.setRules([]);
  await shows(...Array<string>(3).fill('begin left right'));
});

test('APP-2 a message is read as it was written, longer than a frame or empty; what is none is null', () => {
  const message = { type: 'sync', senderId: 'a' as PeerId, targetId: 'b' as PeerId };
  for (const length of [3_000_000, 0]) {
    const { data, ...rest } = readMessage(writeMessage({ ...message, data: new Uint8Array(length) }))!;
    expect([rest, data!.length]).toEqual([message, length]);
  }
  const bare = writeMessage(message);
  expect(readMessage(bare)).toStrictEqual(message);
  expect([0, 3, bare.length - 1].map((end) => readMessage(bare.subarray(0, end)))).toEqual(Array(3).fill(null));
  expect(readGreeting(Uint8Array.of(0xc0))).toBe(null);
});
