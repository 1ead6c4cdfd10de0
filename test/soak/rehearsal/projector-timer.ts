import type { JSHandle, Page } from 'playwright-core';
import type { Milliseconds } from '#src/node/vocabulary.ts';

export interface ProjectorTimes {
  /** For each round: the longest time for which its picture didn't change. */
  readonly longestStillsMs: readonly Milliseconds[];
  /** For each result: how long the round's picture stayed after its last step. In a class lab, that's from ‘Heal’ on. */
  readonly resultDelaysMs: readonly Milliseconds[];
}

const LOOK_EVERY_MS: Milliseconds = 50;

/** It runs in the page, because a glance from outside comes too seldom. The handle's value keeps changing. */
export const timeProjector = (page: Page): Promise<JSHandle<ProjectorTimes>> =>
  page.evaluateHandle((everyMs) => {
    const times = { longestStillsMs: [] as number[], resultDelaysMs: [] as number[] };
    let shown = { picture: '', since: 0 };
    let lastRunningAt: number | null = null;
    setInterval(() => {
      const now = performance.now();
      const round = document.querySelector('.slide[aria-label="The teams"], .slide[aria-label="The class’s board"]');
      const picture = round ? `${round.textContent} ${round.querySelector('svg')?.ariaLabel}` : '';
      if (picture !== shown.picture) shown = { picture, since: now };
      const nth = times.resultDelaysMs.length;
      if (round) times.longestStillsMs[nth] = Math.max(times.longestStillsMs[nth] ?? 0, now - shown.since);
      if (round && !document.querySelector('.onward')?.textContent?.includes('One moment')) lastRunningAt = now;
      if (lastRunningAt === null || !document.querySelector('[data-testid="result-step"]')) return;
      times.resultDelaysMs.push(now - lastRunningAt);
      lastRunningAt = null;
    }, everyMs);
    return times;
  }, LOOK_EVERY_MS);
