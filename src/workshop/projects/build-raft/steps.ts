import type { FaultNamed } from '../../../node/network/fault.ts';
import { ELECTION_RULES, LOG_RULES, type RaftRules, STORE_RULES } from './rules.ts';

/**
 * One step of the project ‘Build Raft’, in which students implement Raft over ten weeks. Each step builds on the code
 * of the previous step, and checks that step's rules again.
 */
export interface RaftStep {
  readonly title: string;
  readonly task: string;
  /** The faults that the step's simulated runs inject. A partition may be partial, or only block one direction. */
  readonly faults: readonly FaultNamed<'pause' | 'partition' | 'crash'>['do'][];
  /** Whether simulated clients send commands. */
  readonly hasClients: boolean;
  /** The safety and liveness properties that the runs must keep. */
  readonly rules: RaftRules;
}

export const RAFT_STEPS: readonly RaftStep[] = [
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
