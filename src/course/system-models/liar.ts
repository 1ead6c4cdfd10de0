import * as v from 'valibot';
import type { Node } from '../../node/runtime/node.ts';
import type { ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Random } from '../../node/runtime/random.ts';

/** The share of a liar's messages that are true. If it always lied, it would soon be found out. */
const TRUTH_SHARE = 0.3;

/**
 * How the liar treats a field: it leaves it alone, alters it, or replays an earlier value. Each field keeps its
 * strategy, so that the lies are sometimes consistent.
 */
const STRATEGIES = ['honest', 'honest', 'changes', 'repeats'] as const;

/** How many recent values are remembered for each field. */
const MAX_HEARD = 20;

/** Only texts of plain words are altered. Others, such as JSON in a string, have a format that a change would break. */
const WORDS = /^[a-z][\w ]*$/i;

/** If these fields were changed, nobody would accept the message. */
const ROUTING_FIELDS = ['type', 'what', 'to', 'number', 'run', 'round', 'id'];

/**
 * Makes one node lie. A lie is a valid message with one changed value: an earlier one from the same field, the next
 * number, or no instead of yes. Each receiver may get a different lie, or none.
 */
export class Liar {
  private readonly isLiar: (id: NodeId) => boolean;
  private readonly random: Random;
  /**
   * The recent values of each field, by its path: the protocol, the message types and the field names that lead to it.
   */
  private readonly heard = new Map<string, unknown[]>();
  private readonly strategies = new Map<string, (typeof STRATEGIES)[number]>();

  constructor(isLiar: (id: NodeId) => boolean, random: Random) {
    this.isLiar = isLiar;
    this.random = random;
  }

  /** Wraps every protocol that this node adds from now on, so that it gets altered messages from the liar. */
  speaksTo(node: Node): void {
    const add = node.add.bind(node) as (definition: AnyDefinition) => unknown;
    const lied = (definition: AnyDefinition): AnyDefinition => ({
      ...definition,
      create: (host) => {
        const protocol = definition.create(host);
        const receive = protocol.receive.bind(protocol);
        protocol.receive = (from: NodeId, message: unknown) => {
          this.rememberValues(definition.name, message);
          const lies = this.isLiar(from) && this.random.next() >= TRUTH_SHARE;
          if (lies && saysNothing(message)) return;
          const said = lies ? this.lieFor(definition.name, message) : message;
          if (!v.is(definition.schema, said)) return;
          try {
            receive(from, said);
          } catch {
            // The protocol threw on a lie, which is ignored. An honest node may have forwarded that lie.
          }
        };
        return protocol;
      },
    });
    node.add = ((definition: AnyDefinition) => add(lied(definition))) as typeof node.add;
  }

  private rememberValues(path: string, said: unknown): void {
    const heard = this.heard.get(path) ?? [];
    this.heard.set(path, [...heard.slice(1 - MAX_HEARD), said]);
    for (const [field, value] of partsOf(said)) this.rememberValues(`${pathWithType(path, said)} ${field}`, value);
  }

  private strategyAt(path: string): (typeof STRATEGIES)[number] {
    const strategy = this.strategies.get(path) ?? STRATEGIES[this.random.fork(path).below(STRATEGIES.length)]!;
    this.strategies.set(path, strategy);
    return strategy;
  }

  private lieFor(path: string, said: unknown): unknown {
    const parts = partsOf(said);
    const strategy = this.strategyAt(path);
    if (parts.length > 0 && (strategy !== 'repeats' || !path.includes(' '))) {
      const lies = Object.fromEntries(
        parts.map(([part, value]) => [part, this.lieFor(`${pathWithType(path, said)} ${part}`, value)]),
      );
      return Array.isArray(said) ? Object.assign([...said], lies) : { ...(said as object), ...lies };
    }
    if (strategy === 'honest') return said;
    const heard = this.heard.get(path)!;
    if (strategy === 'repeats') return heard[this.random.below(heard.length)];
    if (typeof said === 'boolean') return !said;
    if (typeof said === 'number') return said + 1;
    return typeof said === 'string' && WORDS.test(said) ? `not ${said}` : said;
  }
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: whatever is said can be changed
type AnyDefinition = ProtocolDefinition<any, any>;

/** Adds a message's type to its path, because fields of different types of message are unrelated. */
function pathWithType(path: string, said: unknown): string {
  const { type, what, to } = said as { readonly [field: string]: unknown };
  return `${path} ${type ?? what ?? to ?? ''}`;
}

const saysNothing = (said: unknown): boolean =>
  typeof said === 'object' && said !== null && partsOf(said).every(([, part]) => saysNothing(part));

function partsOf(said: unknown): [string, unknown][] {
  if (typeof said !== 'object' || said === null) return [];
  return Object.entries(said).filter(([field]) => !ROUTING_FIELDS.includes(field));
}
