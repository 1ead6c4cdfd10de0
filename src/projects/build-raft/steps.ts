import { ELECTION_RULES, LOG_RULES, type Rules, STORE_RULES } from './rules.ts';
import type { StormFault } from './storm.ts';

/** What students build in ten weeks. Each step keeps the code of the one before, and checks that again. */
export interface ProjectStep {
  readonly title: string;
  readonly task: string;
  readonly faults: readonly StormFault[];
  /** Whether somebody asks for commands. */
  readonly hasClients: boolean;
  readonly rules: Rules;
}

export const STEPS: readonly ProjectStep[] = [
  {
    title: 'Elect a leader',
    task: 'One node leads, and sends ‘append’ to the others several times a second. If it falls silent, another one takes over. Never two in one term.',
    faults: ['pauses', 'splits'],
    hasClients: false,
    rules: ELECTION_RULES,
  },
  {
    title: 'Replicate a log',
    task: 'The leader adds commands to its log, and sends them to the others. Once a majority has one, everybody applies it.',
    faults: ['pauses', 'splits'],
    hasClients: true,
    rules: LOG_RULES,
  },
  {
    title: 'Survive crashes',
    task: 'A node that crashes forgets everything but what it has saved with host.persist. Nobody else may notice.',
    faults: ['pauses', 'splits', 'crashes'],
    hasClients: true,
    rules: LOG_RULES,
  },
  {
    title: 'A store that never lies',
    task: 'Commands read and write keys. Every answer is as if there were one store that never fails. A command that is asked for twice takes effect once.',
    faults: ['pauses', 'splits', 'crashes'],
    hasClients: true,
    rules: STORE_RULES,
  },
];
