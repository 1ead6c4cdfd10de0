import type { JSHandle, Page } from 'playwright-core';
import type { Milliseconds } from '#src/node/vocabulary.ts';

export interface ProjectorTimes {
  /** While a round ran: the longest time for which its picture didn't change. */
  readonly longestStillMs: Milliseconds;
  /** For each result: how long the round's picture stayed after its last step. In a class lab, that's from ‘Heal’ on. */
  readonly resultDelaysMs: readonly Milliseconds[];
}

const LOOK_EVERY_MS: Milliseconds = 50;

/** It runs in the page, because a glance from outside comes too seldom. The handle's value keeps changing. */
export const timeProjector = (page: Page): Promise<JSHandle<ProjectorTimes>> =>
  page.evaluateHandle((everyMs) => {
    const times = { longestStillMs: 0, resultDelaysMs: [] as number[] };
    let shown = { picture: '', since: 0 };
    let lastRunningAt: number | null = null;
    setInterval(() => {
      const now = performance.now();
      const round = document.querySelector('.slide[aria-label="The teams"], .slide[aria-label="The class’s board"]');
      const picture = round ? `${round.textContent} ${round.querySelector('svg')?.ariaLabel}` : '';
      if (picture !== shown.picture) shown = { picture, since: now };
      if (round) times.longestStillMs = Math.max(times.longestStillMs, now - shown.since);
      if (round && !document.querySelector('.onward')?.textContent?.includes('One moment')) lastRunningAt = now;
      if (lastRunningAt === null || !document.querySelector('[data-testid="result-step"]')) return;
      times.resultDelaysMs.push(now - lastRunningAt);
      lastRunningAt = null;
    }, everyMs);
    return times;
  }, LOOK_EVERY_MS);
