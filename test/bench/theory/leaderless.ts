import type { Entry, Host, Player } from '#src/protocols/raft/contract.ts';
import raft from '#src/protocols/raft/election-and-replication.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { entry } from '../../support/simulated/raft-bench.ts';

/**
 * How long a group is without a leader after the leader has died: figure 16 of the Raft paper, in virtual time.
 * As in the paper, there are five servers, and the leader dies at a random moment between two heartbeats, which
 * come at half the minimum timeout. Its last heartbeat reaches all followers at the same instant. Logs have different
 * lengths, so that two of the four followers can't win. Disks write at once.
 */
const SERVERS = 5;

/** How `election-and-replication.ts` draws its timeouts. Its world turns them into those of the trial. */
const OWN_TIMEOUT_MS: Milliseconds = 600;

/**
 * The delay in one direction, drawn for each message: at least this long, plus an exponentially distributed
 * time. A request to all four others and their answers then take 15 ms on average, the paper's 'broadcast
 * time'. It doesn't say how much that varied. The less it does, the longer votes stay split if timeouts hardly
 * differ.
 */
const MIN_DELAY_MS: Milliseconds = 0.5;
const MEAN_DELAY_MS: Milliseconds = 4.45;

/** After this long, a trial is given up as leaderless. */
export const GIVE_UP_MS: Milliseconds = 10_000;

export interface Timeouts {
  readonly minTimeoutMs: Milliseconds;
  readonly maxTimeoutMs: Milliseconds;
}

/** How long each trial took; `Infinity` if nobody led within `GIVE_UP_MS`. */
export function leaderless(timeouts: Timeouts, trials: number): Milliseconds[] {
  return Array.from({ length: trials }, (_, trial) => leaderlessOnce(timeouts, trial));
}

/** How long a request to all others and their answers take on average, with the delays of the trials. */
export function broadcastMs(samples: number): Milliseconds {
  const delay = delays(new Random('broadcast'));
  let sum = 0;
  for (let i = 0; i < samples; i++) sum += Math.max(...Array.from({ length: SERVERS - 1 }, () => delay() + delay()));
  return sum / samples;
}

function leaderlessOnce({ minTimeoutMs, maxTimeoutMs }: Timeouts, trial: number): Milliseconds {
  const random = new Random(`leaderless ${minTimeoutMs} ${maxTimeoutMs} ${trial}`);
  const time = new VirtualTime();
  const delay = delays(random.fork('delays'));
  const group = Array.from({ length: SERVERS }, (_, i) => testNodeId(i));
  const players = new Map<NodeId, Player>();
  const elections: Milliseconds[] = [];

  const hostOf = (self: NodeId, log: readonly Entry[]): Host => ({
    self,
    group,
    others: group.filter((id) => id !== self),
    persisted: { term: 1, log },
    random: () => random.next(),
    monotonic: time.now,
    persist: () => {},
    after: (ms, callback) =>
      time.after(
        ms < OWN_TIMEOUT_MS ? ms : minTimeoutMs + (ms / OWN_TIMEOUT_MS - 1) * (maxTimeoutMs - minTimeoutMs),
        callback,
      ),
    ask(to, type, body, onAnswer) {
      const answered = (answer: never) => time.after(delay(), () => onAnswer(answer));
      time.after(delay(), () => players.get(to)?.[type]?.(self, body as never, answered as never));
    },
    report: ({ leads }) => {
      if (leads === true) elections.push(time.now());
    },
  });

  const diedAt = random.next() * (minTimeoutMs / 2);
  time.runFor(MEAN_DELAY_MS);
  const [, ...followers] = group;
  for (const [i, id] of followers.entries()) {
    const log = Array.from({ length: i }, (_, number) => entry(1, number));
    players.set(id, raft(hostOf(id, log)));
  }
  for (const player of players.values()) player.start?.();
  while (elections.length === 0 && time.now() < diedAt + GIVE_UP_MS) time.runFor(minTimeoutMs / 2);
  return (elections[0] ?? Infinity) - diedAt;
}

function delays(random: Random): () => Milliseconds {
  return () => MIN_DELAY_MS - (MEAN_DELAY_MS - MIN_DELAY_MS) * Math.log(1 - random.next());
}
