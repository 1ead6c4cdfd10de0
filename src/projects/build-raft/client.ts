import type { Command, Messages } from '../../services/raft/contract.ts';
import type { Random } from '../../runtime/random.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import type { Seat, SimulatedGroup } from './group.ts';

/** Two keys are enough for commands to meet. */
const KEYS = ['x', 'y'];
const UNREAD_KEY = 'z';

const THINKS_MS: Milliseconds = 300;

/** After this long, it asks somebody else. */
const PATIENCE_MS: Milliseconds = 1_000;

/** Before it retries, if nobody leads. */
const PAUSE_MS: Milliseconds = 50;

/**
 * A client of the store at every node. Each asks for one thing at a time, with the same number until that's done. It dies with
 * its node.
 */
export class Clients {
  /** Nobody begins with another command. */
  areDone = false;
  private readonly group: SimulatedGroup;
  private readonly random: Random;
  private readonly asked = new Map<NodeId, number>();
  private incarnations = 0;

  constructor(group: SimulatedGroup, random: Random) {
    this.group = group;
    this.random = random;
  }

  /**
   * Many clients at this node ask it for a command each, all at once, and never again. That makes its log long. They
   * write a key that nobody reads, so no rule depends on what becomes of them.
   */
  flood(seat: Seat, count: number): void {
    if (this.areDone || seat.state !== 'up') return;
    for (let i = 0; i < count; i++) {
      const number = (this.asked.get(seat.id) ?? 0) + 1;
      this.asked.set(seat.id, number);
      this.incarnations += 1;
      const command: Command = {
        client: `${seat.id}.${this.incarnations}`,
        number,
        does: 'put',
        key: UNREAD_KEY,
        value: `${number}`,
      };
      seat.ask(seat.id, 'command', command, () => {});
    }
  }

  /** A node has started. */
  begin(seat: Seat): void {
    const { group, asked } = this;
    const random = this.random.fork(`${seat.id} ${(this.incarnations += 1)}`);
    const client = `${seat.id}.${this.incarnations}`;
    const any = <T>(all: readonly T[]) => all[random.below(all.length)]!;
    const after = (ms: Milliseconds, act: () => void) => group.time.after(ms, seat.inThisLife(act));

    const next = (): void => {
      if (this.areDone) return;
      const number = (asked.get(seat.id) ?? 0) + 1;
      asked.set(seat.id, number);
      const does = any(['get', 'append', 'append', 'put'] as const);
      const value = does === 'get' ? '' : `${number}${client.at(-3)} `;
      const command: Command = { client, number, does, key: any(KEYS), value };
      group.options.tell(seat.id, { kind: 'asks', command });
      attempt(command, any(group.ids));
    };

    const attempt = (command: Command, whom: NodeId): void => {
      let isOpen = true;
      const tryAgain = (ms: Milliseconds, whom: NodeId) => {
        if (!isOpen) return;
        isOpen = false;
        after(ms, () => attempt(command, whom));
      };
      const hear = ({ done, value, leader }: Messages['command'][1]) => {
        if (!done) return tryAgain(PAUSE_MS, leader ?? any(group.ids));
        if (!isOpen) return;
        isOpen = false;
        group.options.tell(seat.id, { kind: 'is answered', command, value });
        after(2 * THINKS_MS * random.next(), next);
      };
      after(PATIENCE_MS, () => tryAgain(0, any(group.ids)));
      seat.ask(whom, 'command', command, hear);
    };

    after(THINKS_MS * random.next(), next);
  }
}
