import * as Y from 'yjs';
import { channels } from '#src/protocols/channels/channels.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';
import { AppChannels } from './app-channels.ts';
import { NetsplitNetworkAdapter } from './network-adapter.ts';
import { NetsplitProvider, type NetsplitProviderOptions } from './yjs-provider.ts';

type OwnOptions = Omit<NetsplitProviderOptions, 'channels'>;

interface Tab {
  /** Null while the node is down. */
  readonly node: Node | null;
  subscribe(listener: () => void): Cancel;
}

const appsByTab = new WeakMap<Tab, OfferedApps>();

/** Lets other software, such as Yjs, use this tab's mesh. */
export function appsOf(tab: Tab): OfferedApps {
  const offered = appsByTab.get(tab) ?? appsOver(channelsOf(tab));
  appsByTab.set(tab, offered);
  return offered;
}

function channelsOf(tab: Tab): AppChannels {
  const appChannels = new AppChannels();
  let node: Node | null = null;
  const follow = () => {
    if (tab.node === node) return;
    node = tab.node;
    if (node === null) return appChannels.end();
    const added = node;
    added.extend(() => appChannels.begin(added.add(channels)));
  };
  tab.subscribe(follow);
  follow();
  return appChannels;
}

export type OfferedApps = ReturnType<typeof appsOver>;

function appsOver(channels: AppChannels) {
  return {
    /** The copy of Yjs that providers use by default. */
    Y,
    NetsplitProvider: class extends NetsplitProvider {
      constructor(name: string, doc: Y.Doc, options: OwnOptions = {}) {
        super(name, doc, { ...options, channels });
      }
    },
    NetsplitNetworkAdapter: class extends NetsplitNetworkAdapter {
      constructor(name = 'repo') {
        super(name, channels);
      }
    },
  };
}
