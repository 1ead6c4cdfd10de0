import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // A machine checks what it has paid so far, but not the €20 that it's about to pay.
  plantedBug: {
    file: 'account.ts',
    original: 'paidEuros() + WITHDRAWAL_EUROS <= settings.limit',
    replacement: 'paidEuros() <= settings.limit',
  },
  stubBodies: {
    'account.ts': {
      machine: `
  const other = host.group.slice(0, 2).find((id) => id !== host.self)!;
  let paid = 0;
  return {
    start() {
      // The other machine can't hear you yet. It answers when you're connected again.
      host.callWithRetry([other], 'compare', {}, (answers) =>
        host.report({ balance: ACCOUNT_EUROS - paid - (answers.get(other)?.paid ?? 0) }),
      );
    },
    withdraw(from, { visit }, answer) {
      // A customer wants €20, which is WITHDRAWAL_EUROS. For now, everyone gets it.
      // 1. On your own, you may pay out host.settings.limit in total. Then answer({ pays: false }).
      // 2. A customer who reloads the page asks again, with the same visit. Don't pay twice for it.
      // 3. You may crash. host.persist({ decisions: … }) saves your answers. They come back in host.persisted.
      paid += WITHDRAWAL_EUROS;
      host.report({ paid });
      answer({ pays: true });
    },
    compare: (_from, _body, answer) => answer({ paid }),
  };
`,
    },
  },
} satisfies Starters;
