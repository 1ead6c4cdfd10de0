/** Which parts of the course a learner has completed. It's stored in this browser, and never leaves the device. */

const PREFIX = 'netsplit.done.';

/**
 * A completed part of the course, as `kind:name`. `watch` is a demonstration that was watched. A project's name
 * includes the step: `project:build-raft.2`.
 */
export type Achievement = `${'lab' | 'puzzle' | 'example' | 'watch' | 'question' | 'project'}:${string}`;

/** The fallback for a browser that stores nothing. Progress then lasts as long as the page. */
const doneInThisPage = new Set<Achievement>();

/** Each achievement has a key of its own, so two tabs never overwrite each other's progress. */
export function markDone(achievement: Achievement): void {
  try {
    localStorage.setItem(PREFIX + achievement, 'yes');
  } catch {
    doneInThisPage.add(achievement);
  }
}

export function isDone(achievement: Achievement): boolean {
  try {
    return doneInThisPage.has(achievement) || localStorage.getItem(PREFIX + achievement) !== null;
  } catch {
    return false;
  }
}

/** Clears all progress, such as for the next person on a shared computer. Code that the learner has written stays. */
export function forgetProgress(): void {
  doneInThisPage.clear();
  for (const key of Object.keys(localStorage)) if (key.startsWith(PREFIX)) localStorage.removeItem(key);
}
