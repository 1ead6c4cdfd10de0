import { describe } from 'vitest';
import type { Extreme } from '../../support/attacks/extremes.ts';
import { testRecovery } from '../../support/attacks/recovery.ts';
import { PLAYS_ALL } from '../../support/tries.ts';

const groupOf = ({ type, field }: Extreme): string => `${type}, field ${field}`;

describe('every honest node hears each lie', () => testRecovery({ groupOf, victims: 4 }));

// They may disagree afterwards. CI has that in `slow/src/protocols/recovery.test.ts`, with all lies at once.
if (PLAYS_ALL) describe('half of the honest nodes hear each lie', () => testRecovery({ groupOf, victims: 2 }));
