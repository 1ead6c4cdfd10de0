import * as v from 'valibot';
import type { Node } from '../../runtime/node.ts';
import type { ProtocolDefinition } from '../../runtime/protocol.ts';
import type { NodeId } from '../../vocabulary.ts';
import type { Random } from '../../runtime/random.ts';

/** The share of a liar's messages that are true. If it always lied, it would soon be found out. */
const TRUE = 0.3;

/** How it changes one value. It keeps to that, so that its lies are sometimes consistent. */
const MANNERS = ['honest', 'honest', 'changes', 'repeats'] as const;

/** Recent values that are remembered for each field. */
const MAX_HEARD = 20;

/** Texts within a text have a form, too. */
const WORDS = /^[a-z][\w ]*$/i;

/** If these fields were changed, nobody would accept the message. */
const ADDRESS = ['type', 'what', 'to', 'number', 'run', 'round', 'id'];

/**
 * Makes one node lie. A lie is a valid message with one changed value: an earlier one from the same field, the next
 * number, or no instead of yes. Each receiver may get a different lie, or none.
 */
export class Liar {
  private readonly isLiar: (id: NodeId) => boolean;
  private readonly random: Random;
  private readonly heard = new Map<string, unknown[]>();
  private readonly manners = new Map<string, (typeof MANNERS)[number]>();

  constructor(isLiar: (id: NodeId) => boolean, random: Random) {
    this.isLiar = isLiar;
    this.random = random;
  }

  /** From now on, this node receives the lies. */
  speaksTo(node: Node): void {
    const add = node.add.bind(node) as (definition: AnyDefinition) => unknown;
    const lied = (definition: AnyDefinition): AnyDefinition => ({
      ...definition,
      create: (host) => {
        const protocol = definition.create(host);
        const receive = protocol.receive.bind(protocol);
        protocol.receive = (from: NodeId, message: unknown) => {
          this.listen(definition.name, message);
          const lies = this.isLiar(from) && this.random.next() >= TRUE;
          if (lies && saysNothing(message)) return;
          const said = lies ? this.lieFor(definition.name, message) : message;
          if (!v.is(definition.schema, said)) return;
          try {
            receive(from, said);
          } catch {
            // It made no sense. An honest node may have forwarded it.
          }
        };
        return protocol;
      },
    });
    node.add = ((definition: AnyDefinition) => add(lied(definition))) as typeof node.add;
  }

  private listen(place: string, said: unknown): void {
    const heard = this.heard.get(place) ?? [];
    this.heard.set(place, [...heard.slice(1 - MAX_HEARD), said]);
    for (const [field, value] of partsOf(said)) this.listen(`${placeIn(place, said)} ${field}`, value);
  }

  private mannerAt(place: string): (typeof MANNERS)[number] {
    const manner = this.manners.get(place) ?? MANNERS[this.random.fork(place).below(MANNERS.length)]!;
    this.manners.set(place, manner);
    return manner;
  }

  private lieFor(place: string, said: unknown): unknown {
    const parts = partsOf(said);
    const manner = this.mannerAt(place);
    if (parts.length > 0 && (manner !== 'repeats' || !place.includes(' '))) {
      const lies = Object.fromEntries(
        parts.map(([part, value]) => [part, this.lieFor(`${placeIn(place, said)} ${part}`, value)]),
      );
      return Array.isArray(said) ? Object.assign([...said], lies) : { ...(said as object), ...lies };
    }
    if (manner === 'honest') return said;
    const heard = this.heard.get(place)!;
    if (manner === 'repeats') return heard[this.random.below(heard.length)];
    if (typeof said === 'boolean') return !said;
    if (typeof said === 'number') return said + 1;
    return typeof said === 'string' && WORDS.test(said) ? `not ${said}` : said;
  }
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: whatever is said can be changed
type AnyDefinition = ProtocolDefinition<any, any>;

/** Messages of two kinds have nothing in common. */
function placeIn(place: string, said: unknown): string {
  const { type, what, to } = said as { readonly [field: string]: unknown };
  return `${place} ${type ?? what ?? to ?? ''}`;
}

const saysNothing = (said: unknown): boolean =>
  typeof said === 'object' && said !== null && partsOf(said).every(([, part]) => saysNothing(part));

function partsOf(said: unknown): [string, unknown][] {
  if (typeof said !== 'object' || said === null) return [];
  return Object.entries(said).filter(([field]) => !ADDRESS.includes(field));
}
