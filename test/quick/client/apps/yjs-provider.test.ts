import * as encoding from 'lib0/encoding';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Awareness } from 'y-protocols/awareness';
import * as sync from 'y-protocols/sync';
import * as Y from 'yjs';
import type { ChannelSource } from '#client/apps/app-channels.ts';
import {
  NetsplitProvider,
  type NetsplitProviderOptions,
  readMessage,
  RESYNC_MS,
  writeMessage,
} from '#client/apps/yjs-provider.ts';
import { MAX_MESSAGE_BYTES } from '#src/protocols/channels/connection.ts';
import { meshOfApps } from './mesh-of-apps.ts';

/** The client id of the first node's document. */
const CLIENT = 100;

const made: NetsplitProvider[] = [];
beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  for (const provider of made.splice(0)) provider.destroy();
  vi.useRealTimers();
});

/** A mesh with a document and its provider on each node, all with the same name. */
function documents(
  nodes: number,
  links: 'all' | 'in a row' = 'all',
  options: (channels: ChannelSource) => Partial<NetsplitProviderOptions> = () => ({}),
) {
  const mesh = meshOfApps(nodes);
  if (links === 'all') mesh.cluster.linkAll();
  else for (let node = 1; node < nodes; node++) mesh.cluster.link(node - 1, node);
  mesh.pass(0);
  const apps = mesh.channels.map((channels, node) => {
    const doc = new Y.Doc();
    doc.clientID = CLIENT + node;
    const provider = new NetsplitProvider('notes', doc, { channels, ...options(channels) });
    made.push(provider);
    return { doc, provider, text: doc.getText('text'), awareness: provider.awareness };
  });
  mesh.pass();
  const texts = () => apps.map(({ text }) => text.toString());
  /** Whose awareness each node knows. */
  const seen = () =>
    apps.map(({ awareness }) => [...awareness.getStates().keys()].map((client) => client - CLIENT).sort());
  type App = (typeof apps)[number];
  return { ...mesh, apps: apps as [App, App, ...App[]], texts, seen };
}

describe('documents', () => {
  test('APP-1 of one name are one: what was there before, and what is written now', () => {
    const { apps, texts, pass } = documents(3);
    apps[0].text.insert(0, 'hello ');
    pass();
    apps[2]!.text.insert(6, 'world');
    pass();
    expect(texts()).toEqual(Array(3).fill('hello world'));
    expect(apps.map(({ provider }) => provider.synced)).toEqual([true, true, true]);
  });

  test.each(['cut', 'blackhole'] as const)(
    'APP-1 both sides of a %s go their own way, and are one again after it',
    (fault) => {
      const { apps, texts, pass, split, cluster } = documents(3);
      split(fault, '01', '2');
      pass();
      apps[0].text.insert(0, 'left ');
      apps[2]!.text.insert(0, 'right ');
      pass(3_000);
      expect(texts()).toEqual(['left ', 'left ', 'right ']);
      cluster.setRules([]);
      pass(6_000);
      expect(new Set(texts()).size).toBe(1);
      expect(texts()[0]!.length).toBe('left right '.length);
    },
  );

  test('APP-4 what is heard for the first time is passed on, and never back to where it came from', () => {
    const { apps, texts, pass, cluster } = documents(4, 'in a row');
    const messages = () =>
      cluster.members.map(({ node }) => node.metrics()['channels']!.messagesSent).reduce((a, b) => a + b);
    const before = messages();
    apps[0].text.insert(0, 'along the row');
    pass();
    expect(texts()).toEqual(Array(4).fill('along the row'));
    // One message per link, and an acknowledgement of each.
    expect(messages() - before).toBe(6);
  });

  test('APP-4 what somebody writes in answer goes to whoever is answered too', () => {
    const { apps, texts, pass } = documents(2);
    apps[1].text.observe(({ transaction }) => transaction.local || apps[1].text.insert(0, 'seen '));
    apps[0].text.insert(0, 'x');
    pass();
    expect(texts()).toEqual(['seen x', 'seen x']);
  });

  test('APP-3 a crash of the node leaves the document alone, and the next incarnation brings it back', () => {
    const mesh = documents(2);
    const { apps, texts, pass, cluster } = mesh;
    const told: boolean[] = [];
    apps[1].provider.on('sync', (synced) => told.push(synced));
    cluster.members[1]!.crash();
    mesh.channels[1]!.detach();
    apps[0].text.insert(0, 'a');
    apps[1].text.insert(0, 'b');
    expect(apps[1].provider.peers).toEqual([]);
    pass();
    cluster.restart(1, true);
    pass();
    expect(new Set(texts()).size).toBe(1);
    expect(texts()[0]).toHaveLength(2);
    expect(told).toEqual([false, true]);
  });

  test('what was missed is asked for every few seconds', () => {
    let loses = false;
    const { apps, texts, pass } = documents(2, 'all', (channels) => ({
      channels: {
        open(...args) {
          const channel = channels.open(...args);
          return { ...channel, send: (...sent) => loses || channel.send(...sent) };
        },
      },
    }));
    loses = true;
    apps[0].text.insert(0, 'lost ');
    loses = false;
    apps[0].text.insert(5, 'and found');
    pass();
    expect(texts()[1]).toBe('');
    vi.advanceTimersByTime(RESYNC_MS);
    pass();
    expect(texts()[1]).toBe('lost and found');
  });

  test('APP-2 what is too long to be carried, and what is no message, is told and nothing breaks', () => {
    const { apps, texts, pass, channels, cluster } = documents(2);
    const errors: string[] = [];
    for (const { provider } of apps) provider.on('connection-error', ({ message }) => errors.push(message));
    apps[0].text.insert(0, 'x'.repeat(MAX_MESSAGE_BYTES));
    pass();
    expect(errors).toEqual([expect.stringContaining('Send it in parts.')]);
    apps[0].provider.destroy();
    const listener = { up() {}, down() {}, message() {} };
    const stranger = channels[0]!.open('yjs/notes', Uint8Array.of(5), listener);
    pass();
    for (const bytes of [[], [0], [0, 7, 0], [9, 0], [0, 2, 3, 1], [0, 2, 1, 255]])
      stranger.send(cluster.members[1]!.id, Uint8Array.from(bytes));
    pass();
    expect(errors).toHaveLength(7);
    expect(texts()[1]).toBe('');
  });

  test('APP-2 messages are written and read as y-protocols writes them', () => {
    const message = { type: 'update', update: Y.encodeStateAsUpdate(new Y.Doc()) } as const;
    const encoder = encoding.createEncoder();
    encoding.writeVarUint(encoder, 0);
    sync.writeUpdate(encoder, message.update);
    const written = encoding.toUint8Array(encoder);
    expect(writeMessage(message)).toEqual(written);
    expect(readMessage(written)).toEqual(message);
  });

  test('a document that is destroyed takes its provider with it, but no awareness of the app’s own', () => {
    const own = new Awareness(new Y.Doc());
    const { apps, pass } = documents(2, 'all', () => ({ awareness: own }));
    let said = 0;
    apps[0].provider.on('destroy', () => (said += 1));
    apps[0].doc.destroy();
    pass();
    expect([apps[0].provider.connected, apps[1].provider.peers]).toEqual([false, []]);
    expect(said).toBe(1);
    expect(own.getLocalState()).toEqual({});
    own.destroy();
  });
});

describe('awareness', () => {
  const ALL = Array(3).fill([0, 1, 2]);

  test('goes to all, over others too, and goes with whoever closes', () => {
    const { apps, seen, pass } = documents(3, 'in a row');
    apps[0].awareness.setLocalStateField('cursor', 7);
    pass();
    expect(apps[2]!.awareness.getStates().get(CLIENT)).toEqual({ cursor: 7 });
    apps[0].provider.disconnect();
    pass();
    expect(seen()).toEqual([[0], [1, 2], [1, 2]]);
    apps[0].provider.connect();
    pass();
    expect(seen()).toEqual(ALL);
  });

  test.each(['all', 'in a row'] as const)(
    'of one whose link closes is removed at once, and is back when it opens again: linked %s',
    (links) => {
      const { seen, pass, split, cluster } = documents(3, links);
      expect(seen()).toEqual(ALL);
      split('cut', '0', '12');
      pass();
      expect(seen().slice(0, 2)).toEqual([[0], [1, 2]]);
      cluster.setRules([]);
      pass();
      expect(seen()).toEqual(ALL);
    },
  );
});
