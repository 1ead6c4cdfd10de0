import type { Face } from '#src/node/faces.ts';
import type { MemberView, Verdict } from '#src/protocols/membership/peer.ts';
import type { LinkState, LinkPath, ConnectionStage } from '#src/node/wire/link-messages.ts';
import type { RoomMember } from '#src/node/wire/signaling-messages.ts';
import type { NodeId, Milliseconds } from '#src/node/vocabulary.ts';
import type { Link } from '../../../platform/webrtc/link.ts';
import type { CutBy } from '../../../platform/webrtc/mesh.ts';
import { linkProblemOf } from '../../../platform/webrtc/link-problem.ts';
import type { MemberState } from '#src/protocols/membership/messages.ts';

/** What a student's page shows about another node: the link to it, and what the failure detector believes of it. */
export interface PeerView {
  readonly id: NodeId;
  readonly name: string;
  readonly face?: Face | undefined;
  readonly link: LinkState;
  /** Who has cut the link on purpose. Null if nobody has. */
  readonly cutBy: CutBy | null;
  /** How far WebRTC has got in setting up the link. */
  readonly connectionStage: ConnectionStage;
  /** Whether the link is direct or relayed. Null until that's known. */
  readonly path: LinkPath | null;
  readonly rttMs: Milliseconds | null;
  /** Whether this node believes the peer to be alive, suspected or dead. */
  readonly verdict: Verdict;
  /** Like `verdict`, but it tells a node that has left by itself from one that was declared dead. */
  readonly state: MemberState;
  /** The reason for the verdict, in words. Empty if only the peer's name is known. */
  readonly reason: string;
  /** The names of the nodes that suspect this peer, as far as this node knows. */
  readonly suspectedBy: readonly string[];
  /** How long ago this node last heard from the peer. Null if it never has. */
  readonly silentMs: Milliseconds | null;
  /** False if a student or the teacher has taken the peer off the network. */
  readonly plugged: boolean;
  /** Why the link isn't open, as a sentence. */
  readonly linkProblem: string | null;
}

/** @param membership what the membership protocol knows about the peer */
export function viewPeer(
  { id, name, face, plugged, present }: RoomMember,
  link: Link | undefined,
  cutBy: CutBy | null,
  membership: MemberView | undefined,
  nameOf: (id: NodeId) => string,
): PeerView {
  // If the membership protocol knows nothing of the peer, all we have is whether it's connected to the server
  // (`present`). The server knows nothing of cuts.
  const verdict = membership?.verdict ?? (present && cutBy === null ? 'alive' : 'suspect');
  return {
    id,
    name,
    face,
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
  // After the tab has slept, a link may only look open. It's in doubt until it has answered a ping.
  if (link.isInDoubt) return 'connecting';
  if (link.phase !== 'waiting') return link.phase;
  // A 'waiting' link waits for the other end to call, or for its own next attempt.
  return link.failures === 0 ? 'connecting' : 'closed';
}
