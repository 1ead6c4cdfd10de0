import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Buyers don't notice that their ticket has arrived, so they keep asking.
  bug: {
    file: 'ticket-shop.ts',
    was: 'if (persisted.hasTicket === undefined) end(true);',
    is: 'if (persisted.hasTicket === undefined) host.report({ hasTicket: true });',
  },
  empty: {
    'ticket-shop.ts': {
      sell: `
  const sold = host.group.map(() => 0);
  return {
    buy(from, { attempt }) {
      // A buyer asks for a ticket. Its first request has the attempt 1.
      // 1. Sell it one, and send it: host.send(from, 'ticket', {}). Any message can get lost.
      // 2. A buyer without an answer asks again. It must not get a second ticket.
      // 3. host.persist(…) saves what the shop needs after a crash: it comes back in host.persisted.
      host.report({ sold });
    },
  };
`,
    },
  },
} satisfies Starters;
