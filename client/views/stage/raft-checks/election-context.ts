import { createContext } from 'svelte';
import type { ElectionWatch } from './election-watch.ts';

/** The stage checks Raft's rules all the time, and shares its findings with the views inside it. */
export const [getElectionWatch, setElectionWatch] = createContext<ElectionWatch>();
