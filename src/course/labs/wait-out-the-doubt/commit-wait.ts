import * as v from 'valibot';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  pickRandom,
  defineMessages,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

/** A write: its timestamp by the writer's clock, and how long the writer waits after it, as a multiple of `errorMs`. */
const write = { timestamp: v.number(), waitFactor: v.number() };
/**
 * The chalk is a token: only the node that has it may write. The message `chalk` passes it on, together with the last
 * write. Before that, the first node asks each of the others with `ready` to choose its wait.
 */
const messages = defineMessages({ ready: { body: {}, answer: {} }, chalk: { body: write, answer: {} } });

type StampedWrite = Messages<typeof messages>['chalk']['body'];

const reports = {
  /** How long this node waits after writing, as a multiple of `errorMs`, and whether it has the chalk now. */
  wait: v.number(),
  hasChalk: v.boolean(),
  /** How long the previous writer waited, and whether this node's write got a later time. */
  previousWait: v.number(),
  isLater: v.boolean(),
  /** Reported by the first node once all have written. */
  isOver: v.boolean(),
};

export type LabTypes = {
  /** How far any clock can be from the true time. Everyone knows this. */
  settings: { errorMs: Milliseconds };
  /** The lab gives each node these values, and tells no other node. */
  secret: {
    /** How far this clock is ahead, as a share of `errorMs`, or behind if negative. No student knows it. */
    offsetShare: number;
    /** This node's student can't choose the longest wait, so that the class sees a wait that is too short. */
    isInAHurry?: true;
  };
  choices: { wait: number };
  persisted: { wait: number; write: StampedWrite };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The waits that students can choose from, as multiples of `errorMs`. */
export const WAIT_FACTORS = [0, 1, 2] as const;

const CHOOSE_WITHIN_MS = 10_000;

/**
 * Commit wait, as in Spanner (2012): a write gets the time of its writer's clock, and others only see it when that time
 * has passed on every clock. The nodes write in turn, in the order of their group. Left out: transactions, locks, and
 * clocks that work out their own error.
 */
export const commitWait: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  resumesAfterRestart: true,
  create,
};

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { group, persisted, secret, settings } = host;
  const place = group.indexOf(host.self);
  const clock = () => host.wallClock() + secret.offsetShare * settings.errorMs;

  /** A node only writes after it has seen the previous write. */
  const writeInTurn = (previous: StampedWrite | null, onEnd: () => void): void => {
    const ownWrite = { timestamp: clock(), waitFactor: persisted.wait! };
    host.persist({ write: ownWrite });
    host.report({ hasChalk: true });
    if (previous) host.report({ previousWait: previous.waitFactor, isLater: ownWrite.timestamp > previous.timestamp });
    waitOut(ownWrite, onEnd);
  };

  /** Waits, and then lets the next node write. After a crash, it only waits for what's left. */
  const waitOut = (ownWrite: StampedWrite, onEnd: () => void): void => {
    const remainingMs = ownWrite.timestamp + ownWrite.waitFactor * settings.errorMs - clock();
    host.after(Math.max(0, remainingMs), () => {
      host.report({ hasChalk: false });
      passChalk(ownWrite, place + 1, onEnd);
    });
  };

  /**
   * Passes the chalk on. A node only replies when everyone after it has written, so if it leaves, the chalk
   * isn't lost: the node before it passes it on again.
   */
  const passChalk = (ownWrite: StampedWrite, nextPlace: number, onEnd: () => void): void => {
    const next = group[nextPlace];
    if (next === undefined) return onEnd();
    // The call ends without an answer if that node has left for good.
    host.callWithRetry([next], 'chalk', ownWrite, (answers) =>
      answers.has(next) ? onEnd() : passChalk(ownWrite, nextPlace + 1, onEnd),
    );
  };

  /** A node that has restarted doesn’t write a second time. */
  const takeChalk = (previous: StampedWrite | null, onEnd: () => void): void =>
    persisted.write ? waitOut(persisted.write, onEnd) : writeInTurn(previous, onEnd);

  const chooseWait = (onChoice: () => void): void => {
    if (persisted.wait !== undefined) return onChoice();
    const decide = (wait: number): void => {
      host.persist({ wait });
      host.report({ wait });
      onChoice();
    };
    const waits = secret.isInAHurry ? WAIT_FACTORS.slice(0, -1) : WAIT_FACTORS;
    // If the student doesn't choose in time, chance does.
    const otherwise = () => pickRandom(waits, () => host.random());
    host.choose('wait', waits, decide, { withinMs: CHOOSE_WITHIN_MS, otherwise });
  };

  return {
    start() {
      if (place > 0) return;
      const writeFirst = () => takeChalk(null, () => host.report({ isOver: true }));
      chooseWait(() => host.callWithRetry(host.others, 'ready', {}, writeFirst));
    },
    ready: (_from, _body, answer) => chooseWait(() => answer({})),
    chalk: (_from, previous, answer) => chooseWait(() => takeChalk(previous, () => answer({}))),
  };
}
