import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // Lieutenants pass on the order to attack, but not the order to stay.
  plantedBug: {
    file: 'orders.ts',
    original: 'if (lieutenant === self && attack !== null)',
    replacement: 'if (lieutenant === self && attack)',
  },
  stubBodies: {
    'orders.ts': {
      receive: `
      if (received.has(lieutenant)) return;
      received.set(lieutenant, attack);
      // A lieutenant says what the commander ordered: true is attack, false is stay, and null is
      // nothing. If the lieutenant is you (self), the order comes from the commander.
      // 1. The commander may be the traitor, so the others should know what you were ordered:
      //    sendOrder(attack, signature) tells them. For now, you keep it to yourself.
      // 2. For now, you decide after the first message. Wait until you've heard from everyone.
      const attacks = settings.signed ? decideBySignatures() : majority();
      host.report({ attacks, receivedOrders: [...received.values()] });
    `,
      majority: `
      // Return true to attack, and false to stay. For now, you always stay.
      // 1. [...received.values()] is a list of all orders that you've heard of. Do what most say.
      // 2. In a tie, settings.ties says what to do: 'stay', or 'obey' the commander. The order that
      //    the commander gave you is received.get(self).
      return false;
    `,
    },
  },
} satisfies Starters;
