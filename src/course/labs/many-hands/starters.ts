import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The office looks into the wrong list, so the votes of a box that two nodes have counted are added twice.
  bug: {
    file: 'count-votes.ts',
    was: 'if (counted.has(box)) return;',
    is: 'if (left.has(box)) return;',
  },
  empty: {
    'count-votes.ts': {
      give: `
    // This node has nothing to do. Give it a box from 'left', and put the box into 'out'.
    // 1. host.callWithRetry([id], 'count', { box }, (answers) => …) lets it count. Then call add(box, votes), and
    //    give it another box. If answers.get(id) is undefined, it has left: takeBack(id, box).
    // 2. With equal shares, isFor(id, box) says whether a box is meant for this node.
    // 3. If there's no box for it, add it to 'idle', and tell it: host.send(id, 'done', {}).
    // 4. If it 'helps', it can get a copy of a box that is out. Which one?
  `,
    },
  },
} satisfies Starters;
