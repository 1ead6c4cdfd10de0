import * as Y from 'yjs';
import { channels } from '#src/protocols/channels/channels.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';
import { AppChannels } from './app-channels.ts';
import { NetsplitNetworkAdapter } from './network-adapter.ts';
import { NetsplitProvider, type NetsplitProviderOptions } from './yjs-provider.ts';

type ProviderOptions = Omit<NetsplitProviderOptions, 'channels'>;

/** A tab's node, which is replaced whenever it restarts. */
interface NodeHolder {
  /** Null while the node is down. */
  readonly node: Node | null;
  subscribe(listener: () => void): Cancel;
}

const appsByTab = new WeakMap<NodeHolder, AppToolkit>();

/** What `netsplit.apps()` returns in the console. With it, Yjs and automerge-repo can sync over this tab's links. */
export function appsOf(tab: NodeHolder): AppToolkit {
  const toolkit = appsByTab.get(tab) ?? toolkitOver(channelsOf(tab));
  appsByTab.set(tab, toolkit);
  return toolkit;
}

/** Channels that move to each new node of the tab. */
function channelsOf(tab: NodeHolder): AppChannels {
  const appChannels = new AppChannels();
  let node: Node | null = null;
  const followNode = () => {
    if (tab.node === node) return;
    node = tab.node;
    if (node === null) return appChannels.detach();
    const runningNode = node;
    runningNode.extend(() => appChannels.attach(runningNode.add(channels)));
  };
  tab.subscribe(followNode);
  followNode();
  return appChannels;
}

export type AppToolkit = ReturnType<typeof toolkitOver>;

function toolkitOver(channels: AppChannels) {
  return {
    /** The copy of Yjs that providers use by default. */
    Y,
    NetsplitProvider: class extends NetsplitProvider {
      constructor(name: string, doc: Y.Doc, options: ProviderOptions = {}) {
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
