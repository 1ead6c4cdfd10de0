import type { MemberView } from '#src/services/membership/peer.ts';
import type { LinkState } from '#src/wire/link-messages.ts';
import type { Member } from '#src/wire/signaling-messages.ts';
import type { NodeId } from '#src/vocabulary.ts';
import type { Link } from '../../platform/link.ts';
import type { CutBy } from '../../platform/mesh.ts';
import { troubleOf } from '../../platform/trouble.ts';
import type { PeerView } from '../snapshots.ts';

/** `held`: what the membership protocol knows about it. */
export function viewPeer(
  { id, name, plugged, present }: Member,
  link: Link | undefined,
  cutBy: CutBy | null,
  held: MemberView | undefined,
  nameOf: (id: NodeId) => string,
): PeerView {
  // If no node has reported on it, only the server's word is left. That can't see through a cut.
  const verdict = held?.verdict ?? (present && cutBy === null ? 'alive' : 'suspect');
  return {
    id,
    name,
    link: cutBy === null ? linkState(link) : 'cut',
    cutBy,
    rung: link?.rung ?? 'waiting',
    path: link?.path ?? null,
    rttMs: link?.open ? (held?.rttMs ?? null) : null,
    verdict,
    state: held?.state ?? verdict,
    reason: held?.reason ?? '',
    suspectedBy: (held?.suspectedBy ?? []).map(nameOf),
    silentMs: held?.silentMs ?? null,
    plugged,
    trouble: link ? troubleOf(link, name) : null,
  };
}

function linkState(link: Link | undefined): LinkState {
  if (link === undefined || link.phase === 'idle') return 'closed';
  if (link.phase !== 'waiting') return link.phase;
  return link.failures === 0 ? 'connecting' : 'closed';
}
