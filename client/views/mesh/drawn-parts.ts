import type { StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
import { LOOK_WORDS, lookOfPeer, type NodeLook } from '../marks/node-look.ts';
import { linkBetween, type LinkShape } from './link-paths.ts';

export interface DrawnNode {
  readonly id: string;
  readonly name: string;
  readonly look: NodeLook;
  /** Its state in words, for its tooltip and for screen readers. */
  readonly words: string;
}

export interface DrawnLink extends LinkShape {
  readonly key: string;
  readonly a: string;
  readonly b: string;
}

/** The mesh as one student's node knows it: that node, its peers, and its own links to them. */
export function drawnByStudent(snapshot: Pick<StudentSnapshot, 'self' | 'peers' | 'partial'>): {
  nodes: readonly DrawnNode[];
  links: readonly DrawnLink[];
} {
  const { self, peers, partial } = snapshot;
  const linked = peers.filter(({ link }) => !partial || link !== 'closed');
  const me = { id: self.id, name: self.name, look: self.state, words: LOOK_WORDS[self.state] };
  return {
    nodes: [
      me,
      ...peers.map((peer) => {
        const look = lookOfPeer(peer, partial);
        return { id: peer.id, name: peer.name, look, words: LOOK_WORDS[look] };
      }),
    ],
    links: linked.map(({ id, link, path }) => ({
      ...linkBetween({ a: link, b: link, path }),
      key: linkKey(self.id, id),
      a: self.id,
      b: id,
    })),
  };
}

export function linkKey(a: string, b: string): string {
  return `${a} ${b}`;
}
