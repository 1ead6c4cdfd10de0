import type { MemberView } from '#src/services/membership/peer.ts';
import type { LinkState } from '#src/wire/link-messages.ts';
import type { Member } from '#src/wire/signaling-messages.ts';
import type { NodeId } from '#src/vocabulary.ts';
import type { Link } from '../../platform/webrtc/link.ts';
import type { CutBy } from '../../platform/webrtc/mesh.ts';
import { linkProblemOf } from '../../platform/webrtc/link-problem.ts';
import type { PeerView } from '../snapshots.ts';

/** @param membership what the membership protocol knows about the peer */
export function viewPeer(
  { id, name, plugged, present }: Member,
  link: Link | undefined,
  cutBy: CutBy | null,
  membership: MemberView | undefined,
  nameOf: (id: NodeId) => string,
): PeerView {
  // If no node has reported on the peer, all we have is the server's presence, which knows nothing of cuts.
  const verdict = membership?.verdict ?? (present && cutBy === null ? 'alive' : 'suspect');
  return {
    id,
    name,
    link: cutBy === null ? linkState(link) : 'cut',
    cutBy,
    rung: link?.rung ?? 'waiting',
    path: link?.path ?? null,
    rttMs: link?.open ? (membership?.rttMs ?? null) : null,
    verdict,
    state: membership?.state ?? verdict,
    reason: membership?.reason ?? '',
    suspectedBy: (membership?.suspectedBy ?? []).map(nameOf),
    silentMs: membership?.silentMs ?? null,
    plugged,
    linkProblem: link ? linkProblemOf(link, name) : null,
  };
}

function linkState(link: Link | undefined): LinkState {
  if (link === undefined || link.phase === 'idle') return 'closed';
  if (link.phase !== 'waiting') return link.phase;
  return link.failures === 0 ? 'connecting' : 'closed';
}
