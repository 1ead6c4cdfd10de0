import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Lieutenants pass on the order to attack, but not the order to stay.
  bug: {
    file: 'orders.ts',
    was: 'if (lieutenant === self && attack !== null)',
    is: 'if (lieutenant === self && attack)',
  },
  empty: {
    'orders.ts': {
      hear: `
      if (heard.has(lieutenant)) return;
      heard.set(lieutenant, attack);
      // A lieutenant says what the commander ordered: true is attack, false is stay, and null is
      // nothing. If the lieutenant is you (self), the order comes from the commander.
      // 1. The commander may be the traitor, so the others should know what you were ordered:
      //    say(attack, signature) tells them. For now, you keep it to yourself.
      // 2. For now, you decide after the first message. Wait until you've heard from everyone.
      host.report({ attacks: settings.signed ? theOnlyOne() : majority(), heard: [...heard.values()] });
    `,
      majority: `
      // Return true to attack, and false to stay. For now, you always stay.
      // 1. [...heard.values()] is a list of all orders that you've heard of. Do what most say.
      // 2. In a tie, settings.ties says what to do: 'stay', or 'obey' the commander. The order that
      //    the commander gave you is heard.get(self).
      return false;
    `,
    },
  },
} satisfies Starters;
