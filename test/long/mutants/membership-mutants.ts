import type * as claims from '#src/protocols/membership/messages.ts';
import type * as membership from '#src/protocols/membership/membership.ts';
import type * as ownStatus from '#src/protocols/membership/peer.ts';
import { scenario } from './checks.ts';
import { mutant, type Mutant } from './mutant.ts';

/** This many seeds find all of these bugs. */
const SEEDS = 60;
const inScenario = scenario('membership', { seeds: SEEDS });

export const MEMBERSHIP_MUTANTS: readonly Mutant[] = [
  /** A suspected node refutes this, but doesn't raise its refutation number. */
  mutant<typeof ownStatus>(
    {
      name: 'refutation-raises-nothing',
      module: 'protocols/membership/peer.ts',
      caughtBy: inScenario,
      withFaultsOff: 'caught',
    },
    ({ OwnStatus }) => ({
      OwnStatus: class extends OwnStatus {
        override refute(...[claim]: Parameters<ownStatus.OwnStatus['refute']>) {
          const { refutations } = this;
          const contradicted = super.refute(claim);
          this.refutations = refutations;
          return contradicted;
        }
      },
    }),
  ),

  /** Silence and timeouts are measured by the wall clock, which can jump. */
  mutant<typeof membership>(
    {
      name: 'membership-measures-wall-clock',
      module: 'protocols/membership/membership.ts',
      caughtBy: inScenario,
      withFaultsOff: 'missed',
    },
    ({ Membership, membership: definition }) => ({
      membership: {
        ...definition,
        create: (host) => new Membership({ ...host, monotonic: () => host.wallClock() }),
      },
    }),
  ),

  /** A node that was declared dead stays dead, even if it refutes that. */
  mutant<typeof claims>(
    {
      name: 'membership-never-forgives',
      module: 'protocols/membership/messages.ts',
      caughtBy: inScenario,
      withFaultsOff: 'caught',
    },
    ({ outranks }) => ({
      outranks: (a, b) => b.state !== 'dead' && outranks(a, b),
    }),
  ),
];
