import type { AnyLab } from './lab.ts';

/** The members of a lab in which no teams play. Its protocol only records each student's vote. */
export const NO_TEAM_PLAY = {
  settings: {},
  variants: {},
  protocol: { lane: 'stream', messages: {}, reports: {}, create: () => ({}) },
  script: () => [],
  role: () => ({ title: '', text: '' }),
  result: () => '',
  outcome: () => '',
  measures: {},
} satisfies Partial<AnyLab>;
