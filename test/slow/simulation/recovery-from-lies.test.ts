import { describe } from 'vitest';
import type { Extreme } from '../../support/attacks/extremes.ts';
import { testRecovery } from '../../support/attacks/recovery.ts';

const groupOf = ({ type, field }: Extreme): string => `${type}, field ${field}`;

describe('every honest node hears each lie', () => testRecovery({ groupOf, victims: 4, oneIn: 16 }));

// They may disagree afterwards.
describe('half of the honest nodes hear each lie', () => testRecovery({ groupOf, victims: 2, oneIn: 16 }));
