import { getContext, setContext } from 'svelte';

const CONTEXT_KEY = Symbol('alone');

/** Tells the parts of a student's page that there's no teacher and no projector, only simulated students. */
export function setLearningAlone(): void {
  setContext(CONTEXT_KEY, true);
}

export const isLearningAlone = (): boolean => getContext<boolean | undefined>(CONTEXT_KEY) ?? false;
