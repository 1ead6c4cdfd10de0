import { groupByField, testRecovery } from '../../support/attacks/recovery.ts';

// Only half of the honest nodes hear each lie, so they may disagree afterwards.
testRecovery({ groupOf: groupByField, victims: 2 });
