import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write this protocol: one with a bug to find, made by replacing a text in its source,
 * and one in which the named functions have these unfinished bodies.
 */
export default {
  // A phone shows its own ‘Me!’ before the list has it, so everyone sees themselves first.
  bug: {
    file: 'chat.ts',
    was: "self !== firstNode) host.send(firstNode, 'pass', message);",
    is: "self !== firstNode) {\n      receive(message);\n      host.send(firstNode, 'pass', message);\n    }",
  },
  empty: {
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
