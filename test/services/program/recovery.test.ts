import { testRecovery } from '../../attacks/recovery.ts';

// `simulation/recovery.test.ts` gives each field a class of its own.
testRecovery({ groupOf: () => 'every message', victimCounts: [2] });
