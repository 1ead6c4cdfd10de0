import type { AutomergeLibrary } from '../protocols/merge/automerge/automerge-engine.ts';
import { modelsSimulation } from './system-models/scenario.ts';
import { automergeBoardScenario, boardScenario, yjsBoardScenario } from '../simulator/scenarios/board.ts';
import { causalScenario } from '../simulator/scenarios/causal.ts';
import { classScenario } from '../simulator/scenarios/class.ts';
import { electionScenario } from '../simulator/scenarios/election.ts';
import { gossipScenario } from '../simulator/scenarios/gossip.ts';
import { lockScenario } from '../simulator/scenarios/lock.ts';
import { membershipScenario } from '../simulator/scenarios/membership.ts';
import { overlayScenario } from '../simulator/scenarios/overlay.ts';
import { raftScenario } from '../simulator/scenarios/raft.ts';
import { storeScenario } from '../simulator/scenarios/store.ts';
import { type Simulation, simulation } from '../simulator/scenarios/campaign.ts';

/**
 * What `npm run sim` can run, apart from labs and puzzles. A scenario tests a protocol under random faults, and
 * `simulation` makes it runnable from a seed. `modelsSimulation` tests the course's algorithms under system models.
 */
export const SIMULATIONS: readonly Simulation[] = [
  simulation(boardScenario),
  simulation(yjsBoardScenario),
  simulation(causalScenario),
  simulation(classScenario),
  simulation(electionScenario),
  simulation(gossipScenario),
  simulation(lockScenario),
  simulation(membershipScenario),
  modelsSimulation,
  simulation(overlayScenario),
  simulation(raftScenario),
  simulation(storeScenario),
];

/** The shared board's scenario with Automerge. That library isn't bundled, so the caller passes it to `from`. */
export const WITH_AUTOMERGE = {
  name: 'board-automerge',
  from: (automerge: AutomergeLibrary) => simulation(automergeBoardScenario(automerge)),
} as const;
