import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write this protocol: one with a planted bug, and one with unfinished functions. */
export default {
  // With total order, a node shows its own ‘Me!’ before the sequencer has ordered it, so everyone seems to be first.
  plantedBug: {
    file: 'chat.ts',
    original: "self !== firstNode) host.send(firstNode, 'pass', message);",
    replacement: "self !== firstNode) {\n      receive(message);\n      host.send(firstNode, 'pass', message);\n    }",
  },
  stubBodies: {
    'chat.ts': {
      delivery: `
  return (message) => {
    // A message has arrived. It may be an answer to one that isn't here yet.
    // 1. message.dependencies has the ids of all messages that its author had read.
    //    idOf(message) is the id of a message.
    // 2. If some of them aren't in the list yet, keep the message until they are.
    // 3. With the order 'as it comes', the class wants to see what happens without that.
    list.push(message);
    onDelivered(message);
  };
`,
    },
  },
} satisfies Starters;
