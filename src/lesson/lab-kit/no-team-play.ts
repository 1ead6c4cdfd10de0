import { defineLabWith } from './define-lab.ts';
import type { AnyLabTypes } from './protocol.ts';

/** The members of a lab in which no teams play. Its protocol only records each student's vote. */
export const NO_TEAM_PLAY = defineLabWith<AnyLabTypes>({
  question: { setup: '', question: '', answers: [] },
  messages: {},
  reports: {},
  create: () => ({}),
  steps: [],
});
