import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the shop themselves. */
export default {
  // A free till serves the first customer in line, even if it shouldn't take their card.
  plantedBug: {
    file: 'tills.ts',
    original: 'const next = [...line.values()].find((customer) => accepts(till, customer));',
    replacement: 'const [next] = line.values();',
  },
  stubBodies: {
    'tills.ts': {
      serve: `
    // This till is free. For now, it serves nobody.
    // 1. Find the first customer whom it accepts: line.values() has them in order, and accepts(till, customer)
    //    says whether it does. If there's none, freeTills.add(till), and you'll be called for the next customer.
    // 2. Take the customer out of the line, and the till out of 'freeTills'. A cash sale takes SALE_MS. Then call
    //    customer.answer({ isSold: true, isOpen }), and serve the next one.
    // 3. For a card, charge(till, (isSold) => …) asks the bank. But if hasSign, don't even ask.
    // 4. Count the cash sales in 'cashSaleCount'.
  `,
    },
  },
} satisfies Starters;
