import type { MemberView, Verdict } from '#src/protocols/membership/peer.ts';
import type { LinkState, Path, ConnectionStage } from '#src/node/wire/link-messages.ts';
import type { Member } from '#src/node/wire/signaling-messages.ts';
import type { NodeId, Milliseconds } from '#src/node/vocabulary.ts';
import type { Link } from '../../../platform/webrtc/link.ts';
import type { CutBy } from '../../../platform/webrtc/mesh.ts';
import { linkProblemOf } from '../../../platform/webrtc/link-problem.ts';
import type { MemberState } from '#src/protocols/membership/messages.ts';

export interface PeerView {
  readonly id: NodeId;
  readonly name: string;
  readonly link: LinkState;
  /** Null unless the link is cut. */
  readonly cutBy: CutBy | null;
  readonly connectionStage: ConnectionStage;
  readonly path: Path | null;
  readonly rttMs: Milliseconds | null;
  readonly verdict: Verdict;
  /** For a dead node, says whether it left by itself. */
  readonly state: MemberState;
  /** The reason for the verdict, in words. Empty if only the peer's name is known. */
  readonly reason: string;
  /** The names of the nodes that suspect this peer, as far as this node knows. */
  readonly suspectedBy: readonly string[];
  /** Null if this node never heard from it. */
  readonly silentMs: Milliseconds | null;
  readonly plugged: boolean;
  /** Why the link isn't open, as a sentence. */
  readonly linkProblem: string | null;
}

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
    connectionStage: link?.connectionStage ?? 'waiting',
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
  if (link.isInDoubt) return 'connecting';
  if (link.phase !== 'waiting') return link.phase;
  return link.failures === 0 ? 'connecting' : 'closed';
}
