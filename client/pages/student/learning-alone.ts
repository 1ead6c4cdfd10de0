import { getContext, setContext } from 'svelte';

const KEY = Symbol('alone');

/** Tells the parts of a student's page that there's no teacher and no projector, only simulated students. */
export function setAlone(): void {
  setContext(KEY, true);
}

export const isAlone = (): boolean => getContext<boolean | undefined>(KEY) ?? false;
