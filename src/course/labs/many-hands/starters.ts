import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the election office, which hands out ballot boxes to count. */
export default {
  // The office looks into the wrong list, so the votes of a box that two nodes have counted are added twice.
  plantedBug: {
    file: 'count-votes.ts',
    original: 'if (finished.has(box)) return;',
    replacement: 'if (unassigned.has(box)) return;',
  },
  stubBodies: {
    'count-votes.ts': {
      assignBox: `
    // This node has nothing to do. Give it a box from 'unassigned', and put the box into 'inProgress'.
    // 1. host.callWithRetry([id], 'count', { box }, (answers) => …) lets it count. Then call addVotes(box, votes),
    //    and give it another box. If answers.get(id) is undefined, it has left: takeBack(id, box).
    // 2. With equal shares, isFor(id, box) says whether a box is meant for this node.
    // 3. If there's no box for it, add it to 'idleNodes', and tell it: host.send(id, 'done', {}).
    // 4. If 'mayDuplicate' is true, it can get a copy of a box that is in progress. Which one?
  `,
    },
  },
} satisfies Starters;
