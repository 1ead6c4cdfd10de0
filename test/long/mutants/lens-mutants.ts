import type { VirtualLiveClass } from '../../support/virtual/live-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';
import type { Check } from './checks.ts';
import { type Mutant, textMutant } from './mutant.ts';
import type { Lens } from '#src/room/live/live-class.ts';

/** The handbook shows one file under each lens, and says that the phones run it. So a bug in it must reach the projector. */

const HOP_MS = 1_000;

type Add = (student: Student) => Promise<unknown>;

/** Finds a bug if the lens says anything else after `play`, in a live class of six. It has no faults to switch off. */
function lensSays(lens: Lens, sentence: RegExp, play: (live: VirtualLiveClass, add: Add) => Promise<unknown>): Check {
  return {
    name: `the ${lens} lens`,
    async finds() {
      const { VirtualClass } = await import('../../support/virtual/virtual-class.ts');
      const { add, VirtualLiveClass } = await import('../../support/virtual/live-class.ts');
      const room = await VirtualClass.open(lens);
      try {
        await room.join(6, { playsAlong: false });
        const live = await VirtualLiveClass.open(room);
        await live.change({ do: 'set', settings: { lens, hopMs: HOP_MS } });
        await play(live, add);
        return !sentence.test(live.sentence);
      } finally {
        room.world.end();
      }
    },
  };
}

/** The second thing is added once the first has reached everybody. */
async function addInTurn({ room, rows }: VirtualLiveClass, add: Add): Promise<void> {
  for (const student of [rows[0]![0]!, rows[1]![2]!]) {
    await add(student);
    await room.pass(10 * HOP_MS);
  }
}

export const LENS_MUTANTS: readonly Mutant[] = [
  /** A node keeps to itself what it's pushed, so only anti-entropy spreads it. */
  textMutant(
    {
      name: 'gossip-stops-after-one-hop',
      module: 'protocols/gossip/gossip.ts',
      caughtBy: lensSays('gossip', /cake reached all 6 nodes, in 3 hops/, async ({ room, rows }, add) => {
        await add(rows[0]![0]!);
        await room.pass(4 * HOP_MS);
      }),
      withFaultsOff: 'caught',
    },
    'if (!isRepair) this.#push(batch, from);',
    '',
  ),

  /** A merge keeps the lower count, so no edit has seen another. */
  textMutant(
    {
      name: 'clock-merges-to-the-minimum',
      module: 'node/clocks/vector-clock.ts',
      caughtBy: lensSays('clocks', /cake happened before B3’s flower/, addInTurn),
      withFaultsOff: 'caught',
    },
    'Math.max(',
    'Math.min(',
  ),

  /** The first write wins. */
  textMutant(
    {
      name: 'register-keeps-the-first-write',
      module: 'protocols/merge/lww-register.ts',
      caughtBy: lensSays('merge', /Last write wins has the right things/, addInTurn),
      withFaultsOff: 'caught',
    },
    'this.#latest.timestamp) > 0',
    'this.#latest.timestamp) < 0',
  ),

  /** A candidate doesn't count its votes. */
  textMutant(
    {
      name: 'candidate-counts-no-votes',
      module: 'protocols/raft/election-and-replication.ts',
      caughtBy: lensSays('leader', /leads in term \d+\. Its heartbeats reach 6 of 6/, ({ room }) =>
        room.pass(120 * HOP_MS),
      ),
      withFaultsOff: 'caught',
    },
    'votesGranted += 1;',
    'votesGranted += 0;',
  ),
];
