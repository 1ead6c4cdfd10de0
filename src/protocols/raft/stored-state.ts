import type { ProtocolDisk } from '../../node/runtime/host.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { Entry, Persisted } from './contract.ts';

/** Raft's persistent state on a node's disk: the term and vote under one key, and the log in segments. */

/** A key for each entry would use up the disk's keys, and one key for all would rewrite the whole log each time. */
const SEGMENT_LENGTH = 8;

const VOTE_KEY = 'vote';
const segmentKey = (segment: number) => `log/${segment}`;

export const EMPTY_STATE: Persisted = { term: 0, votedFor: null, log: [] };

export function loadState(disk: ProtocolDisk): Persisted {
  const log: Entry[] = [];
  for (let segment = 0; ; segment++) {
    const entries = disk.get(segmentKey(segment)) as unknown as Entry[] | undefined;
    if (entries === undefined) return { ...EMPTY_STATE, ...(disk.get(VOTE_KEY) as Partial<Persisted>), log };
    log.push(...entries);
  }
}

/** Writes what differs from `before`. Returns how many entries the two logs have in common. */
export function saveState(disk: ProtocolDisk, before: Persisted, { term, votedFor, log }: Persisted): number {
  if (term !== before.term || votedFor !== before.votedFor) disk.put(VOTE_KEY, { term, votedFor });
  const firstDifference = log.findIndex((entry, i) => entry !== before.log[i]);
  const commonLength = firstDifference === -1 ? log.length : firstDifference;
  const longerLength = Math.max(log.length, before.log.length);
  if (commonLength === longerLength) return commonLength;
  for (let segment = Math.floor(commonLength / SEGMENT_LENGTH); segment * SEGMENT_LENGTH < longerLength; segment++) {
    const entries = log.slice(segment * SEGMENT_LENGTH, (segment + 1) * SEGMENT_LENGTH);
    if (entries.length > 0) disk.put(segmentKey(segment), entries as unknown as Json);
    else disk.delete(segmentKey(segment));
  }
  return commonLength;
}
