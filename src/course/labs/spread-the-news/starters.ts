import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // A node only shares news that it has had to ask for itself.
  plantedBug: {
    file: 'push-pull.ts',
    original: 'Boolean(persisted.heard ?? persisted.answeredBy)',
    replacement: 'Boolean(persisted.answeredBy)',
  },
  stubBodies: {
    'push-pull.ts': {
      pull: `
    // 1. Nobody has told this node. Let its student pick one of secret.neighbours, with pick('ask', …).
    // 2. Ask that one, with call(id, 'ask', {}, …). If it has no news, or doesn't answer, try another.
    host.report({ asked });
    finishPull(null);
`,
    },
  },
} satisfies Starters;
