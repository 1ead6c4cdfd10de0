import type { Command, Messages } from '../../../protocols/raft/contract.ts';
import type { Random } from '../../../node/runtime/random.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { SimulatedNode, SimulatedGroup } from './group.ts';

type CommandReply = Messages['command'][1];

/** The keys that clients read and write. With only two, commands often touch the same key. */
const KEYS = ['x', 'y'];
/** Only `flood` writes this key. */
const UNREAD_KEY = 'z';

/** The mean time that a client waits between an answer and its next command. */
const MEAN_THINK_TIME_MS: Milliseconds = 300;

/** After this long without an answer, a client asks another node. */
const ANSWER_TIMEOUT_MS: Milliseconds = 1_000;

/** The delay before a retry, after a node has answered that the command isn't done. */
const RETRY_DELAY_MS: Milliseconds = 50;

/**
 * The simulated clients of the key-value store that a student's Raft replicates, one at every node. A client has one
 * command under way at a time, and retries it with the same number until it's done. It dies when its node crashes.
 */
export class RaftClients {
  /** Once this is true, no client starts another command. */
  areStopped = false;
  readonly #group: SimulatedGroup;
  readonly #random: Random;
  readonly #commandCounts = new Map<NodeId, number>();
  /** How many clients have been created so far. It makes their ids unique. */
  #clientCount = 0;

  constructor(group: SimulatedGroup, random: Random) {
    this.#group = group;
    this.#random = random;
  }

  /**
   * Makes `count` new clients send this node one command each, all at once and without retries, so that its log gets
   * long. They write a key that nobody reads, so no check of the Raft depends on what becomes of these commands.
   */
  flood(node: SimulatedNode, count: number): void {
    if (this.areStopped || node.state !== 'up') return;
    for (let i = 0; i < count; i++) {
      const number = (this.#commandCounts.get(node.id) ?? 0) + 1;
      this.#commandCounts.set(node.id, number);
      this.#clientCount += 1;
      const command: Command = {
        client: `${node.id}.${this.#clientCount}`,
        number,
        does: 'put',
        key: UNREAD_KEY,
        value: `${number}`,
      };
      node.ask(node.id, 'command', command, () => {});
    }
  }

  /** Call it whenever a node has started or restarted. */
  startClient(node: SimulatedNode): void {
    const group = this.#group;
    const commandCounts = this.#commandCounts;
    const random = this.#random.fork(`${node.id} ${(this.#clientCount += 1)}`);
    const clientId = `${node.id}.${this.#clientCount}`;
    const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!;
    // A timer that waits while the node is paused, and is dropped if it crashes.
    const after = (ms: Milliseconds, callback: () => void) => group.time.after(ms, node.inThisIncarnation(callback));

    const issueCommand = (): void => {
      if (this.areStopped) return;
      const number = (commandCounts.get(node.id) ?? 0) + 1;
      commandCounts.set(node.id, number);
      const does = pick(['get', 'append', 'append', 'put'] as const);
      // The third last character of `clientId` is usually from the node's id, so a reader can tell who wrote a value.
      const value = does === 'get' ? '' : `${number}${clientId.at(-3)} `;
      const command: Command = { client: clientId, number, does, key: pick(KEYS), value };
      // The checks of the Raft read this event, and the 'is answered' below.
      group.options.record(node.id, { kind: 'asks', command });
      attempt(command, pick(group.ids));
    };

    const attempt = (command: Command, target: NodeId): void => {
      let isPending = true;
      const tryAgain = (ms: Milliseconds, target: NodeId) => {
        if (!isPending) return;
        isPending = false;
        after(ms, () => attempt(command, target));
      };
      const onReply = ({ done, value, leader }: CommandReply) => {
        if (!done) return tryAgain(RETRY_DELAY_MS, leader ?? pick(group.ids));
        if (!isPending) return;
        isPending = false;
        group.options.record(node.id, { kind: 'is answered', command, value });
        after(2 * MEAN_THINK_TIME_MS * random.next(), issueCommand);
      };
      after(ANSWER_TIMEOUT_MS, () => tryAgain(0, pick(group.ids)));
      node.ask(target, 'command', command, onReply);
    };

    after(MEAN_THINK_TIME_MS * random.next(), issueCommand);
  }
}
