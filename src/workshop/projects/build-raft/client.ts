import type { Command, Messages } from '../../../protocols/raft/contract.ts';
import type { Random } from '../../../node/runtime/random.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { SimulatedNode, SimulatedGroup } from './group.ts';

/** The keys that clients use. With only two, commands often touch the same key. */
const KEYS = ['x', 'y'];
const UNREAD_KEY = 'z';

const THINK_MS: Milliseconds = 300;

/** After this long without an answer, a client asks another node. */
const TIMEOUT_MS: Milliseconds = 1_000;

/** The delay before a retry, if nobody leads. */
const PAUSE_MS: Milliseconds = 50;

/**
 * A client of the store at every node. Each asks for one thing at a time, with the same number until that's done. It dies with
 * its node.
 */
export class Clients {
  /** Once this is true, no client starts another command. */
  areDone = false;
  private readonly group: SimulatedGroup;
  private readonly random: Random;
  private readonly commandCounts = new Map<NodeId, number>();
  /** How many clients have been created so far. It makes their names unique. */
  private incarnations = 0;

  constructor(group: SimulatedGroup, random: Random) {
    this.group = group;
    this.random = random;
  }

  /**
   * Many clients at this node ask it for a command each, all at once, and never again. That makes its log long. They
   * write a key that nobody reads, so no rule depends on what becomes of them.
   */
  flood(node: SimulatedNode, count: number): void {
    if (this.areDone || node.state !== 'up') return;
    for (let i = 0; i < count; i++) {
      const number = (this.commandCounts.get(node.id) ?? 0) + 1;
      this.commandCounts.set(node.id, number);
      this.incarnations += 1;
      const command: Command = {
        client: `${node.id}.${this.incarnations}`,
        number,
        does: 'put',
        key: UNREAD_KEY,
        value: `${number}`,
      };
      node.ask(node.id, 'command', command, () => {});
    }
  }

  /** Starts the client of a node that has just started or restarted. */
  begin(node: SimulatedNode): void {
    const { group, commandCounts } = this;
    const random = this.random.fork(`${node.id} ${(this.incarnations += 1)}`);
    const client = `${node.id}.${this.incarnations}`;
    const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!;
    const after = (ms: Milliseconds, act: () => void) => group.time.after(ms, node.inThisIncarnation(act));

    const next = (): void => {
      if (this.areDone) return;
      const number = (commandCounts.get(node.id) ?? 0) + 1;
      commandCounts.set(node.id, number);
      const does = pick(['get', 'append', 'append', 'put'] as const);
      const value = does === 'get' ? '' : `${number}${client.at(-3)} `;
      const command: Command = { client, number, does, key: pick(KEYS), value };
      group.options.record(node.id, { kind: 'asks', command });
      attempt(command, pick(group.ids));
    };

    const attempt = (command: Command, target: NodeId): void => {
      let isOpen = true;
      const tryAgain = (ms: Milliseconds, target: NodeId) => {
        if (!isOpen) return;
        isOpen = false;
        after(ms, () => attempt(command, target));
      };
      const onReply = ({ done, value, leader }: Messages['command'][1]) => {
        if (!done) return tryAgain(PAUSE_MS, leader ?? pick(group.ids));
        if (!isOpen) return;
        isOpen = false;
        group.options.record(node.id, { kind: 'is answered', command, value });
        after(2 * THINK_MS * random.next(), next);
      };
      after(TIMEOUT_MS, () => tryAgain(0, pick(group.ids)));
      node.ask(target, 'command', command, onReply);
    };

    after(THINK_MS * random.next(), next);
  }
}
