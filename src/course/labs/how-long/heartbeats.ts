import * as v from 'valibot';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import { AdaptiveDetector, PhiDetector } from './detectors.ts';

// The sender only starts to `beat` when all watchers have answered `ready`.
const messages = defineMessages({ ready: { body: {}, answer: {} }, beat: { body: {} } });

/**
 * The sender reports its number of pauses, that they're over, and afterwards that it has crashed. A watcher reports its
 * detector (such as '2 s' for a fixed timeout, or 'phi'), whether it suspects the sender now, and its false alarms.
 */
const reports = {
  pauseCount: v.number(),
  hasFinishedPauses: v.boolean(),
  hasCrashed: v.boolean(),
  detectorName: v.pipe(v.string(), v.regex(/^(adaptive|phi|[\d.]+ s)$/)),
  suspects: v.boolean(),
  falseAlarmCount: v.number(),
};

/** A fixed time, or one that the watcher learns from the heartbeats. */
type Timeout = Milliseconds | 'learnt';

export type LabTypes = {
  settings: { link: 'calm' | 'congested' };
  choices: { timeout: Timeout; pauses: keyof typeof PAUSES_MS };
  persisted: { hasFinishedPauses: boolean; split: keyof typeof PAUSES_MS; timeout: Timeout };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const HEARTBEAT_MS = 200;

export const LONGEST_PAUSE_MS: Milliseconds = 3_000;

/** Two ways to split the same garbage collection. The sender pauses for each time once, in random order. */
export const PAUSES_MS = { many: [300, 700, 1_500, LONGEST_PAUSE_MS], few: [2_500, LONGEST_PAUSE_MS] };

/** Heartbeats between two pauses, so that everyone hears that the sender is alive again. */
const BEATS_BETWEEN_PAUSES = 5;

/** Heartbeats before the first pause, so that detectors can learn what's normal. */
const BEATS_BEFORE_PAUSES = 15;

export const TIMEOUTS_MS: readonly Milliseconds[] = [500, 1_000, 2_000, 5_000];
const CHOOSE_WITHIN_MS = 10_000;

/** How often a watcher checks for how long the sender has been silent. */
const CHECK_EVERY_MS = 40;

/**
 * Failure detection with timeouts. The first node sends heartbeats, pauses a few times, and is then crashed by
 * `lab.ts`. The others are watchers, and report when they think that it has crashed.
 */
export const heartbeats: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  resumesAfterRestart: true,
  create: (host) => (host.self === host.group[0] ? sender(host) : watcher(host)),
};

function sender(host: LabHost<LabTypes>): Player<LabTypes> {
  /** Sends a heartbeat, and another after each of these gaps. Then it goes on at the normal rate. */
  const beat = (gapsMs: readonly Milliseconds[]): void => {
    for (const id of host.others) host.send(id, 'beat', {});
    if (gapsMs.length === 0) {
      host.persist({ hasFinishedPauses: true });
      host.report({ hasFinishedPauses: true });
    }
    host.after(gapsMs[0] ?? HEARTBEAT_MS, () => beat(gapsMs.slice(1)));
  };
  const begin = (split: keyof typeof PAUSES_MS): void => {
    const normalGaps = (count: number) => Array<Milliseconds>(count).fill(HEARTBEAT_MS);
    const pauses = shuffled(PAUSES_MS[split], () => host.random());
    const gapsMs = [
      ...normalGaps(BEATS_BEFORE_PAUSES),
      ...pauses.flatMap((pause) => [pause, ...normalGaps(BEATS_BETWEEN_PAUSES)]),
    ];
    host.persist({ split });
    host.report({ pauseCount: pauses.length });
    host.callWithRetry(host.others, 'ready', {}, () => beat(gapsMs));
  };
  return {
    start() {
      // After the pauses, the sender crashes for good. If its page was reloaded before that, it starts again.
      if (host.persisted.hasFinishedPauses) return host.report({ hasCrashed: true });
      if (host.persisted.split) return begin(host.persisted.split);
      host.choose('pauses', ['many', 'few'], begin, { withinMs: CHOOSE_WITHIN_MS, otherwise: () => 'many' });
    },
  };
}

function watcher(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, self } = host;
  const indexInGroup = group.indexOf(self);
  let lastBeatAt: Milliseconds | null = null;
  let suspects = false;
  let falseAlarmCount = 0;

  /** The first two watchers may learn their timeouts. For the others, this is undefined. */
  const learningDetector = [new AdaptiveDetector(HEARTBEAT_MS), new PhiDetector(HEARTBEAT_MS)][indexInGroup - 1];

  const keepChecking = (isSilent: (now: Milliseconds) => boolean): void => {
    if (!suspects && lastBeatAt !== null && isSilent(host.monotonic())) {
      suspects = true;
      host.report({ suspects });
    }
    host.after(CHECK_EVERY_MS, () => keepChecking(isSilent));
  };

  let isWatching = false;
  /** Replies to the sender, which may have asked while somebody was still choosing a timeout. */
  let sayReady = (): void => {};

  const watch = (detectorName: string, isSilent: (now: Milliseconds) => boolean): void => {
    host.report({ detectorName });
    keepChecking(isSilent);
    isWatching = true;
    sayReady();
  };

  const watchWithTimeout = (timeout: Timeout): void => {
    host.persist({ timeout });
    if (timeout !== 'learnt') watch(`${timeout / 1_000} s`, (now) => now - lastBeatAt! > timeout);
    else if (learningDetector) watch(learningDetector.name, (now) => learningDetector.suspects(now));
  };

  return {
    start() {
      const { timeout } = host.persisted;
      if (timeout !== undefined) return watchWithTimeout(timeout);
      host.choose('timeout', learningDetector ? [...TIMEOUTS_MS, 'learnt'] : TIMEOUTS_MS, watchWithTimeout, {
        withinMs: CHOOSE_WITHIN_MS,
        otherwise: () => (learningDetector ? 'learnt' : TIMEOUTS_MS[1]!),
      });
    },
    ready(_from, _body, answer) {
      sayReady = () => answer({});
      if (isWatching) sayReady();
    },
    beat() {
      lastBeatAt = host.monotonic();
      learningDetector?.beat(lastBeatAt);
      if (!suspects) return;
      // A false alarm: the sender was alive all the time.
      suspects = false;
      host.report({ suspects, falseAlarmCount: ++falseAlarmCount });
    },
  };
}
