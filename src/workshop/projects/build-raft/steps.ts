import type { FaultNamed } from '../../../node/network/fault.ts';
import { ELECTION_RULES, LOG_RULES, type Rules, STORE_RULES } from './rules.ts';

/** What students build in ten weeks. Each step keeps the code of the one before, and checks that again. */
export interface ProjectStep {
  readonly title: string;
  readonly task: string;
  /** What its storms draw from. Their partitions may leave some links open, or only block one direction. */
  readonly faults: readonly FaultNamed<'pause' | 'partition' | 'crash'>['do'][];
  /** Whether somebody asks for commands. */
  readonly hasClients: boolean;
  readonly rules: Rules;
}

export const STEPS: readonly ProjectStep[] = [
  {
    title: 'Elect a leader',
    task: 'One node leads, and sends ‘append’ to the others several times a second. If it falls silent, another one takes over. Never two in one term.',
    faults: ['pause', 'partition'],
    hasClients: false,
    rules: ELECTION_RULES,
  },
  {
    title: 'Replicate a log',
    task: 'The leader adds commands to its log, and sends them to the others. Once a majority has one, everybody applies it.',
    faults: ['pause', 'partition'],
    hasClients: true,
    rules: LOG_RULES,
  },
  {
    title: 'Survive crashes',
    task: 'A node that crashes forgets everything but what it has saved with host.persist. Nobody else may notice.',
    faults: ['pause', 'partition', 'crash'],
    hasClients: true,
    rules: LOG_RULES,
  },
  {
    title: 'A store that never lies',
    task: 'Commands read and write keys. Every answer is as if there were one store that never fails. A command that is asked for twice takes effect once.',
    faults: ['pause', 'partition', 'crash'],
    hasClients: true,
    rules: STORE_RULES,
  },
];
