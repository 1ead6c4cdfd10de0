import { groupByField, testRecovery } from '../../support/attacks/recovery.ts';

// Every honest node hears each lie.
testRecovery({ groupOf: groupByField, victims: 4 });
