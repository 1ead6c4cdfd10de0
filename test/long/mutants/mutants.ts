import { CORE_MUTANTS } from './core-mutants.ts';
import { ELECTION_MUTANTS } from './election-mutants.ts';
import { MEMBERSHIP_MUTANTS } from './membership-mutants.ts';
import { GOSSIP_MUTANTS } from './gossip-mutants.ts';
import { LENS_MUTANTS } from './lens-mutants.ts';
import { LIBRARY_MUTANTS } from './library-mutants.ts';
import { LOCK_MUTANTS } from './lock-mutants.ts';
import { MERGE_MUTANTS } from './merge-mutants.ts';
import type { Mutant } from './mutant.ts';
import { OVERLAY_MUTANTS } from './overlay-mutants.ts';

import { RAFT_MUTANTS } from './raft-mutants.ts';

/** All mutants. A comment above each says what it gets wrong. */
export const MUTANTS: readonly Mutant[] = [
  ...CORE_MUTANTS,
  ...GOSSIP_MUTANTS,
  ...LENS_MUTANTS,
  ...OVERLAY_MUTANTS,
  ...MEMBERSHIP_MUTANTS,
  ...MERGE_MUTANTS,
  ...LIBRARY_MUTANTS,
  ...RAFT_MUTANTS,
  ...ELECTION_MUTANTS,
  ...LOCK_MUTANTS,
];
