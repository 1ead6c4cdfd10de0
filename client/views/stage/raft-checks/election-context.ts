import { createContext } from 'svelte';
import type { ElectionWatch } from './election-watch.ts';

/** `Stage.svelte` checks Raft's invariants all the time, and shares its checker with the views inside it. */
export const [getElectionWatch, setElectionWatch] = createContext<ElectionWatch>();
