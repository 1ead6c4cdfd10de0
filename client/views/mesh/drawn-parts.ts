import type { Face } from '#src/node/faces.ts';
import type { StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
import { LOOK_WORDS, lookOfPeer, type NodeLook } from '../marks/node-look.ts';
import { faultlessLink, type LinkShape } from './link-paths.ts';

/** What every picture of the mesh needs to draw a node. Its `look` is its state, such as joined or crashed. */
export interface DrawnNode {
  readonly id: string;
  readonly name: string;
  readonly face?: Face | undefined;
  readonly look: NodeLook;
  /** Its state in words, for its tooltip and for screen readers. */
  readonly description: string;
}

/** `a` and `b` are the ids of the link's nodes. */
export interface DrawnLink extends LinkShape {
  readonly key: string;
  readonly a: string;
  readonly b: string;
}

/** The mesh as one student's node knows it: that node, its peers, and its own links to them. */
export function studentMesh(snapshot: Pick<StudentSnapshot, 'self' | 'peers' | 'isPartial'>): {
  nodes: readonly DrawnNode[];
  links: readonly DrawnLink[];
} {
  const { self, peers, isPartial } = snapshot;
  // In a partial mesh, nodes only link to a few neighbours, so a closed link is normal and isn't drawn.
  const linkedPeers = peers.filter(({ link }) => !isPartial || link !== 'closed');
  const ownNode = {
    id: self.id,
    name: self.name,
    face: self.face,
    look: self.state,
    description: LOOK_WORDS[self.state],
  };
  return {
    nodes: [
      ownNode,
      ...peers.map((peer) => {
        const look = lookOfPeer(peer, isPartial);
        return { id: peer.id, name: peer.name, face: peer.face, look, description: LOOK_WORDS[look] };
      }),
    ],
    links: linkedPeers.map(({ id, link, path }) => ({
      // `link` is the state at this node's end, and stands for both ends. `path` is direct or relayed.
      ...faultlessLink({ a: link, b: link, path }),
      key: linkKey(self.id, id),
      a: self.id,
      b: id,
    })),
  };
}

export function linkKey(a: string, b: string): string {
  return `${a} ${b}`;
}
