import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A machine checks what it has paid so far, but not the €20 that it's about to pay.
  bug: {
    file: 'account.ts',
    was: 'paid() + WANTED <= settings.limit',
    is: 'paid() <= settings.limit',
  },
  empty: {
    'account.ts': {
      machine: `
  const other = host.group.slice(0, 2).find((id) => id !== host.self)!;
  let paid = 0;
  return {
    start() {
      // The other machine can't hear you yet. It answers when you're connected again.
      host.callWithRetry([other], 'compare', {}, (answers) =>
        host.report({ balance: ACCOUNT - paid - (answers.get(other)?.paid ?? 0) }),
      );
    },
    withdraw(from, { visit }, answer) {
      // A customer wants €20, which is WANTED. For now, everyone gets it.
      // 1. On your own, you may pay out host.settings.limit in total. Then answer({ pays: false }).
      // 2. A customer who reloads the page asks again, with the same visit. Don't pay twice for it.
      // 3. You may crash. host.persist({ said: … }) saves your answers. They come back in host.persisted.
      paid += WANTED;
      host.report({ paid });
      answer({ pays: true });
    },
    compare: (_from, _body, answer) => answer({ paid }),
  };
`,
    },
  },
} satisfies Starters;
