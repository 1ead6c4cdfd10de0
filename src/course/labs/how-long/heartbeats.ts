import * as v from 'valibot';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';
import { AdaptiveDetector, PhiDetector } from './detectors.ts';

const messages = messagesOf({ ready: [{}, {}], beat: [{}] });

/**
 * The sender reports that its pauses are over (`isSteady`). A watcher reports its timeout or the name of its detector
 * (`rule`), whether it suspects the sender now, and its false alarms.
 */
const reports = { isSteady: v.boolean(), rule: v.string(), suspects: v.boolean(), alarms: v.number() };

export type LabTypes = {
  settings: { link: 'calm' | 'congested' };
  choices: { timeout: Milliseconds };
  persisted: { isSteady: boolean; timeoutMs: Milliseconds };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const BEAT_MS = 200;

/** The sender pauses for each of these times once, in random order. */
export const PAUSES: readonly Milliseconds[] = [300, 700, 1_500, 3_000];

/** Heartbeats between two pauses, so that everyone hears that the sender is alive again. */
const BETWEEN = 5;

/** Heartbeats before the first pause, so that detectors can learn what's normal. */
const FIRST = 15;

export const TIMEOUTS: readonly Milliseconds[] = [500, 1_000, 2_000, 5_000];
const CHOOSE_WITHIN_MS = 8_000;

const LOOK_EVERY_MS = 40;

/** How many watchers learn their timeout from the heartbeats. Students choose the timeouts of the others. */
export const LEARNING = 2;

/** One node sends heartbeats, and everyone else says when they think it has crashed. */
export const heartbeats: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => (host.self === host.group[0] ? beating(host) : watching(host)),
};

function beating(host: LabHost<LabTypes>): Player<LabTypes> {
  const beat = (gaps: readonly Milliseconds[]): void => {
    for (const id of host.others) host.send(id, 'beat', {});
    if (gaps.length === 0) {
      host.persist({ isSteady: true });
      host.report({ isSteady: true });
    }
    host.after(gaps[0] ?? BEAT_MS, () => beat(gaps.slice(1)));
  };
  return {
    start() {
      // After the pauses, the sender crashes for good. If its page was reloaded before that, it starts again.
      if (host.persisted.isSteady) return;
      const steady = (count: number) => Array<Milliseconds>(count).fill(BEAT_MS);
      const pauses = shuffled(PAUSES, () => host.random());
      const gaps = [...steady(FIRST), ...pauses.flatMap((pause) => [pause, ...steady(BETWEEN)])];
      host.callWithRetry(host.others, 'ready', {}, () => beat(gaps));
    },
  };
}

function watching(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, self } = host;
  const place = group.indexOf(self);
  let heardAt: Milliseconds | null = null;
  let suspects = false;
  let alarms = 0;

  const learning = [new AdaptiveDetector(BEAT_MS), new PhiDetector(BEAT_MS)][place - 1];

  const look = (isSilent: (now: Milliseconds) => boolean): void => {
    if (!suspects && heardAt !== null && isSilent(host.monotonic())) {
      suspects = true;
      host.report({ suspects });
    }
    host.after(LOOK_EVERY_MS, () => look(isSilent));
  };

  let isWatching = false;
  /** Replies to the sender, which may have asked while somebody was still choosing a timeout. */
  let sayReady = (): void => {};

  const watch = (rule: string, isSilent: (now: Milliseconds) => boolean): void => {
    host.report({ rule });
    look(isSilent);
    isWatching = true;
    sayReady();
  };

  const wait = (timeoutMs: Milliseconds): void => {
    host.persist({ timeoutMs });
    watch(`${timeoutMs / 1_000} s`, (now) => now - heardAt! > timeoutMs);
  };

  return {
    start() {
      const { timeoutMs } = host.persisted;
      if (learning) watch(learning.name, (now) => learning.suspects(now));
      else if (timeoutMs !== undefined) wait(timeoutMs);
      else
        host.choose('timeout', TIMEOUTS, wait, {
          withinMs: CHOOSE_WITHIN_MS,
          otherwise: () => TIMEOUTS[1]!,
        });
    },
    ready(_from, _body, answer) {
      sayReady = () => answer({});
      if (isWatching) sayReady();
    },
    beat() {
      heardAt = host.monotonic();
      learning?.beat(heardAt);
      if (!suspects) return;
      // A false alarm: the sender was alive all the time.
      suspects = false;
      host.report({ suspects, alarms: ++alarms });
    },
  };
}
