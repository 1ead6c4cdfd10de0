import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

/** The latest write: its time by the writer's clock, and the wait after it, as a multiple of `errorMs`. */
const write = { at: v.number(), waited: v.number() };
/** Only the node that has the chalk may write. The message `chalk` passes it on, together with the last write. */
const messages = messagesOf({ ready: [{}, {}], chalk: [write, {}] });

type Write = Messages<typeof messages>['chalk']['body'];

const reports = {
  /** How long it waits after writing, as a multiple of `errorMs`, and whether it has the chalk now. */
  wait: v.number(),
  holds: v.boolean(),
  /** How long the previous writer waited, and whether this node's write got a later time. */
  waited: v.number(),
  isLater: v.boolean(),
  isOver: v.boolean(),
};

export type LabTypes = {
  /** How far any clock can be from the true time. Everyone knows this. */
  settings: { errorMs: Milliseconds };
  secret: {
    /** How fast this clock is, as a share of `errorMs`. It's negative if the clock is slow. Nobody knows it. */
    off: number;
    /** This writer isn't offered the longest wait. */
    isInAHurry?: true;
  };
  /** How long to wait after writing, as a multiple of `errorMs`. */
  choices: { wait: number };
  persisted: { wait: number; write: Write };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const WAITS = [0, 1, 2] as const;

const CHOOSE_WITHIN_MS = 10_000;

/**
 * Commit wait, as in Spanner (2012): a write gets the time of its writer's clock, and others
 * only see it when that time has passed on every clock. Left out: transactions, locks, and
 * clocks that know how wrong they can be.
 */
export const commitWait: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  recovers: true,
  create,
};

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, secret, settings } = host;
  const place = group.indexOf(host.self);
  const clock = () => host.wallClock() + secret.off * settings.errorMs;

  /** A node only writes after it has seen the previous write. */
  const begin = (last: Write | null, onEnd: () => void): void => {
    const mine = { at: clock(), waited: persisted.wait! };
    host.persist({ write: mine });
    host.report({ holds: true });
    if (last) host.report({ waited: last.waited, isLater: mine.at > last.at });
    waitOut(mine, onEnd);
  };

  /** Waits, and then lets the next node write. After a crash, it only waits for what's left. */
  const waitOut = (mine: Write, onEnd: () => void): void => {
    const left = mine.at + mine.waited * settings.errorMs - clock();
    host.after(Math.max(0, left), () => {
      host.report({ holds: false });
      handOn(mine, place + 1, onEnd);
    });
  };

  /**
   * Passes the chalk on. A node only replies when everyone after it has written, so if it leaves, the chalk
   * isn't lost: the node before it passes it on again.
   */
  const handOn = (mine: Write, to: number, onEnd: () => void): void => {
    const next = group[to];
    if (next === undefined) return onEnd();
    host.callWithRetry([next], 'chalk', mine, (answers) => (answers.has(next) ? onEnd() : handOn(mine, to + 1, onEnd)));
  };

  const takeChalk = (last: Write | null, onEnd: () => void): void =>
    persisted.write ? waitOut(persisted.write, onEnd) : begin(last, onEnd);

  const choose = (onChoice: () => void): void => {
    if (persisted.wait !== undefined) return onChoice();
    const decide = (wait: number): void => {
      host.persist({ wait });
      host.report({ wait });
      onChoice();
    };
    const waits = secret.isInAHurry ? WAITS.slice(0, -1) : WAITS;
    const otherwise = () => anyOf(waits, () => host.random());
    host.choose('wait', waits, decide, { withinMs: CHOOSE_WITHIN_MS, otherwise });
  };

  return {
    start() {
      if (place > 0) return;
      const start = () => takeChalk(null, () => host.report({ isOver: true }));
      choose(() => host.callWithRetry(host.others, 'ready', {}, start));
    },
    ready: (_from, _body, answer) => choose(() => answer({})),
    chalk: (_from, last, answer) => choose(() => takeChalk(last, () => answer({}))),
  };
}
