import { testRecovery } from '../../support/attacks/recovery.ts';

testRecovery({ groupOf: ({ type, field }) => `${type}, field ${field}`, victimCounts: [4, 2] });
