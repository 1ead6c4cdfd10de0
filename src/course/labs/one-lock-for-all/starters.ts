import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write ZooKeeper's lock without the herd effect themselves. */
export default {
  // Everyone watches the first in the queue, not their predecessor, so each release notifies all who wait.
  plantedBug: {
    file: 'queue.ts',
    original: 'const predecessor = waiting[waiting.indexOf(name) - 1];',
    replacement: 'const predecessor = waiting.slice(0, waiting.indexOf(name))[0];',
  },
  stubBodies: {
    'queue.ts': {
      queueUp: `
  const { tree } = host;
  // This puts you in the queue. Your name there is 'n-' and a number, higher than all before it.
  tree.create('n-', { numbered: true }, (name) => {
    // 1. tree.look('', (names) => …) lists all names in order. Only those with 'n-' are in the queue.
    // 2. If it's your turn, take the lock: holdLock(host, name!). It also releases the lock later.
    // 3. If not, wait until somebody else's name is gone. tree.look(other, (_names, version) => …) tells
    //    you its version, or 0 if it's gone. tree.watch(other, version, () => …) then notifies you once.
    // 4. Call onNotified() each time you're notified. Whose name do you watch, so that few of you wake up?
  });
`,
    },
  },
} satisfies Starters;
