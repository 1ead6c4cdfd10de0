import type * as overlay from '#src/protocols/membership/overlay.ts';
import { islandsMeet, newcomers } from './checks.ts';
import { mutant, type Mutant } from './mutant.ts';

const MODULE = 'protocols/membership/overlay.ts';

export const OVERLAY_MUTANTS: readonly Mutant[] = [
  /** Two halves that have declared each other dead stay separate for ever. */
  mutant<typeof overlay>(
    { name: 'overlay-forgets-the-dead', module: MODULE, caughtBy: islandsMeet, withFaultsOff: 'missed' },
    ({ overlayProtocol }) => ({
      overlayProtocol: (links, isDead) =>
        overlayProtocol({ ...links, contacts: () => links.contacts().filter((id) => !isDead(id)) }, isDead),
    }),
  ),

  /** A link closes as soon as a newcomer stands between its ends, and before that one is linked to both. */
  mutant<typeof overlay>(
    { name: 'overlay-lets-go-too-early', module: MODULE, caughtBy: newcomers, withFaultsOff: 'caught' },
    ({ Overlay, overlayProtocol }) => ({
      overlayProtocol: (links, isDead) => ({
        ...overlayProtocol(links, isDead),
        create: (host) =>
          new (class extends Overlay {
            protected override readonly lingerMs = 0;
          })(host, links, isDead),
      }),
    }),
  ),
];
