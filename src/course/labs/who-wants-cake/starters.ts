import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A phone shows its own ‘Me!’ before the list has it, so everyone sees themselves first.
  bug: {
    file: 'chat.ts',
    was: "self !== first) host.send(first, 'pass', message);",
    is: "self !== first) {\n      take(message);\n      host.send(first, 'pass', message);\n    }",
  },
  empty: {
    'chat.ts': {
      delivery: `
  return (message) => {
    // A message has arrived. It may be an answer to one that isn't here yet.
    // 1. message.after has the ids of all messages that its author had read. idOf(one) is the id of a message.
    // 2. If some of them aren't in the list yet, keep the message until they are.
    // 3. With the order 'as it comes', the class wants to see what happens without that.
    list.push(message);
    read(message);
  };
`,
    },
  },
} satisfies Starters;
