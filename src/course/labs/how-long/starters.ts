import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // After one false alarm, a watcher never trusts the sender again, so every heartbeat counts as a false alarm.
  bug: {
    file: 'heartbeats.ts',
    was: `suspects = false;
      host.report({ suspects, alarms: ++alarms });`,
    is: 'host.report({ suspects, alarms: ++alarms });',
  },
  empty: {
    'heartbeats.ts': {
      watching: `
  const watch = (timeoutMs: Milliseconds): void => {
    host.report({ rule: \`\${timeoutMs / 1_000} s\` });
    // 1. Look again and again: host.after(LOOK_EVERY_MS, () => …). host.monotonic() is the time now.
    //    No heartbeat for longer than timeoutMs? Then the sender seems dead: host.report({ suspects: true }).
  };
  return {
    start() {
      const otherwise = () => TIMEOUTS[1]!;
      host.choose('timeout', TIMEOUTS, watch, { withinMs: CHOOSE_WITHIN_MS, otherwise });
    },
    ready(_from, _body, answer) {
      // 2. The sender begins when everyone has said that they're ready: answer({}).
    },
    beat() {
      // 3. A heartbeat has arrived. If you thought that the sender was dead, that was a false alarm.
      //    Count them: host.report({ suspects: false, alarms: … }).
    },
  };
`,
    },
  },
} satisfies Starters;
