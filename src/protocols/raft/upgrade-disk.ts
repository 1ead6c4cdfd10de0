import { FORMER_RAFT_NAMES, withPresentNames } from '../../former-names.ts';
import type { ProtocolDisk } from '../../node/runtime/host.ts';
import type { Json } from '../../node/vocabulary.ts';

/**
 * Rewrites what version 10 of the protocol has stored. A configuration keeps its hash and its name, which only depend on
 * values. The log stays as it is, because members compare their entries: `parseEntry` reads its old stop signs.
 */
export function upgradeDisk(disk: ProtocolDisk): void {
  const diskIncarnation = disk.get('birth');
  if (diskIncarnation === undefined) return;
  disk.put('diskIncarnation', diskIncarnation);
  disk.delete('birth');

  const configuration = disk.get('group') as { readonly state: Json } | undefined;
  if (configuration === undefined) return;
  // The state has people's own values, in which any name may occur.
  const { state } = configuration;
  disk.put('configuration', { ...(withPresentNames(configuration, FORMER_RAFT_NAMES) as object), state });
  disk.delete('group');
}
