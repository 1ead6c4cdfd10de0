import * as v from 'valibot';
import { DriftMeter, measure, type Sample } from '../../../node/clocks/clock-sync.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  type LabHost,
  type LabProtocol,
  type Messages,
  type Reported,
  messagesOf,
  type Player,
} from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({ time: [{}, { received: v.number(), answered: v.number() }] });

const reports = {
  /** How far the other clock seems to be ahead: first with quick replies, and then with slow ones. */
  before: v.number(),
  after: v.number(),
  /** Half of the round trip. The result can be off by this much, and nobody can promise less. */
  bound: v.number(),
  /** Whether its student adjusts the clock by the result. */
  sets: v.boolean(),
  /** How long a reply took by the wall clock, which was set back meanwhile, and by the monotonic clock. */
  byWall: v.number(),
  byMonotonic: v.number(),
  /** How much faster the other clock runs, how far off that can be, and after how many seconds. */
  ppm: v.number(),
  errorPpm: v.number(),
  watched: v.number(),
};

export type LabTypes = {
  settings: { measures: 'how wrong it is' | 'how long it takes' | 'how fast it runs' };
  choices: { sets: boolean };
  persisted: { hasAsked: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How much longer the reply takes than the question. */
export const SLOWER_MS: Milliseconds = 400;

/** How far somebody sets the clock back in the middle of a measurement. */
export const SET_BACK_MS: Milliseconds = 1_000;

/** How often to ask. The quickest reply counts, because it can be off by the least. */
const SAMPLES = 8;

const DECIDE_WITHIN_MS = 10_000;
const LOOK_EVERY_MS = 1_000;

/** How long to compare clocks. The longer, the more exact: a minute is enough to notice tens of ppm. */
export const WATCH_SECONDS = 60;

/** NTP (RFC 5905) with a single server. Left out: several servers, and correcting a clock that's wrong. */
export const clocks: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => (host.self === host.group[0] ? show(host) : compare(host)),
};

function show(host: LabHost<LabTypes>): Player<LabTypes> {
  return {
    time(_from, _body, answer) {
      const received = host.wallClock();
      answer({ received, answered: host.wallClock() });
    },
  };
}

function compare(host: LabHost<LabTypes>): Player<LabTypes> {
  const server = host.group[0]!;

  const ask = (onEnd: (sample: Sample) => void): void => {
    const asked = host.wallClock();
    host.callWithRetry([server], 'time', {}, (answers) => {
      const answer = answers.get(server);
      const sample = answer && measure({ asked, ...answer, heard: host.wallClock() }, 0);
      // There's no result if a clock was set in the meantime.
      if (sample) onEnd(sample);
      else host.after(LOOK_EVERY_MS, () => ask(onEnd));
    });
  };

  const askOften = (onEnd: (quickest: Sample) => void, samples: readonly Sample[] = []): void => {
    if (samples.length === SAMPLES) return onEnd(samples.reduce((a, b) => (b.delay < a.delay ? b : a)));
    ask((sample) => askOften(onEnd, [...samples, sample]));
  };

  /** Measures again and again until replies are slow. */
  const watch = (): void =>
    askOften(({ offset, delay }) => {
      if (delay < SLOWER_MS) return watch();
      if (host.settings.measures === 'how long it takes') return time();
      host.report({ after: offset, bound: delay / 2 });
      const sets = (yes: boolean) => host.report({ sets: yes });
      const within = { withinMs: DECIDE_WITHIN_MS, otherwise: () => false };
      host.choose('sets', [true, false], sets, within);
    });

  /** Measures how long a reply takes, as if somebody set the clock back in the meantime. */
  const time = (): void => {
    const wall = host.wallClock();
    const monotonic = host.monotonic();
    ask(() => {
      const byWall = host.wallClock() - SET_BACK_MS - wall;
      host.report({ byWall, byMonotonic: host.monotonic() - monotonic });
    });
  };

  const meter = new DriftMeter();
  const watchRate = (seconds: number): void =>
    ask((sample) => {
      meter.add(sample);
      const drift = meter.drift();
      if (drift && seconds % 10 === 0) host.report({ ppm: drift.ppm, errorPpm: drift.errorPpm, watched: seconds });
      if (seconds < WATCH_SECONDS) host.after(LOOK_EVERY_MS, () => watchRate(seconds + 1));
    });

  const goOn = () => (host.settings.measures === 'how fast it runs' ? watchRate(0) : watch());
  return {
    start: () =>
      host.persisted.hasAsked
        ? goOn()
        : askOften(({ offset }) => {
            host.persist({ hasAsked: true });
            host.report({ before: offset });
            goOn();
          }),
  };
}
