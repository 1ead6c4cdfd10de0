import type * as causal from '#src/protocols/gossip/causal.ts';
import type * as gossip from '#src/protocols/gossip/gossip.ts';
import type * as store from '#src/protocols/gossip/store.ts';
import { scenario } from './checks.ts';
import { mutant, type Mutant } from './mutant.ts';

export const GOSSIP_MUTANTS: readonly Mutant[] = [
  /** If a copy arrives over a second link, all links are pruned, and no eager one is left. */
  mutant<typeof gossip>(
    {
      name: 'tree-prunes-its-last-link',
      module: 'protocols/gossip/gossip.ts',
      caughtBy: scenario('gossip'),
      withFaultsOff: 'caught',
    },
    ({ gossip: definition }) => ({
      gossip: {
        ...definition,
        create: (host) =>
          definition.create({
            ...host,
            send: (to, message) => {
              const all = message.type === 'prune' ? host.neighbours() : [to];
              for (const id of all) host.send(id, message);
            },
          }),
      },
    }),
  ),

  /** When a node syncs, it leaves out its own broadcasts. */
  mutant<typeof store>(
    {
      name: 'entropy-skips-its-own',
      module: 'protocols/gossip/store.ts',
      caughtBy: scenario('gossip'),
      withFaultsOff: 'missed',
    },
    ({ BroadcastStore }) => ({
      BroadcastStore: class extends BroadcastStore {
        override digest() {
          return super.digest().filter((source) => !this.isOwn(source));
        }
      },
    }),
  ),

  /** Neighbours only compare how many broadcasts they have. After a split, that may be equal. */
  mutant<typeof store>(
    {
      name: 'entropy-only-counts',
      module: 'protocols/gossip/store.ts',
      caughtBy: scenario('class'),
      withFaultsOff: 'missed',
    },
    ({ BroadcastStore }) => ({
      BroadcastStore: class extends BroadcastStore {
        override summary() {
          return { ...super.summary(), hash: 0 };
        }
      },
    }),
  ),

  /** A broadcast only names its origin's own earlier ones as causes, not those it had received. */
  mutant<typeof causal>(
    {
      name: 'causal-forgets-what-it-heard',
      module: 'protocols/gossip/causal.ts',
      caughtBy: scenario('causal'),
      withFaultsOff: 'caught',
    },
    () => ({ deliveredPrefixes: () => [] }),
  ),
];
