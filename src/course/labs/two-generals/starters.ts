import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write this protocol: one with a planted bug, and one with unfinished functions. */
export default {
  // The generals send one message too many, so the plan's last message isn't the last.
  plantedBug: {
    file: 'generals.ts',
    original: 'if (number < settings.messages) send(number + 1);',
    replacement: 'if (number <= settings.messages) send(number + 1);',
  },
  stubBodies: {
    'generals.ts': {
      create: `
    const { self, group, others, settings } = host;
    const send = (number: number) => {
      host.report({ lastSent: number });
      const isLate = settings.isLate && number === settings.messages;
      host.after(isLate ? LATE_MS : 0, () => host.send(others[0]!, 'plan', { number }));
    };
    return {
      start() {
        if (self === group[0]) send(1);
        const dawnMs = (settings.messages + 1) * RIDE_MS + SPARE_MS;
        // 1. It's dawn. Do you attack? You win only if your partner attacks, too.
        host.after(dawnMs, () => host.report({ attacks: false }));
      },
      plan(_from, { number }) {
        host.report({ lastReceived: number });
        // 2. Your partner's message has arrived. Do you reply? send(2) sends message 2.
        //    You've agreed on settings.messages messages.
      },
    };
  `,
    },
  },
} satisfies Starters;
