import { testRecovery } from '../../../support/attacks/recovery.ts';

// `slow/simulation/recovery-from-lies.test.ts` gives each field a class of its own.
testRecovery({ groupOf: () => 'every message', victims: 2 });
