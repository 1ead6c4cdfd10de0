import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // A client subtracts half of the round trip from its offset, although the offset already allows for that.
  plantedBug: {
    file: 'clocks.ts',
    original: 'slowOffsetMs: offset,',
    replacement: 'slowOffsetMs: offset - delay / 2,',
  },
  stubBodies: {
    'clocks.ts': {
      ask: `
    const asked = host.wallClock();
    host.callWithRetry([server], 'time', {}, (answers) => {
      const { received, answered } = answers.get(server) ?? { received: asked, answered: asked };
      const heard = host.wallClock();
      // You have four times now. 'asked' and 'heard' are from your clock: when your question left,
      // and when the answer came. 'received' and 'answered' are from the other clock.
      // 1. Work out how far the other clock is ahead. For now, you think that answers take no time.
      const offset = answered - heard;
      // 2. Work out how long both messages were on their way. Leave out the time between them.
      const delay = heard - asked;
      // 3. Say how far your offset can be from the truth. For now, you claim that it's exact.
      const error = 0;
      onEnd({ at: heard, offset, delay, error });
    });
  `,
    },
  },
} satisfies Starters;
