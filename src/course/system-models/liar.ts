import * as v from 'valibot';
import type { Node } from '../../node/runtime/node.ts';
import type { ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Random } from '../../node/runtime/random.ts';

/** The share of a liar's messages that are true. If it always lied, it would soon be found out. */
const TRUTH_SHARE = 0.3;

/**
 * How the liar treats a field: it leaves it alone (`honest`, listed twice to be twice as likely), alters it
 * (`changes`), or replays an earlier value (`repeats`). Each field keeps its strategy, so that the lies are sometimes
 * consistent.
 */
const STRATEGIES = ['honest', 'honest', 'changes', 'repeats'] as const;

const MAX_VALUES_PER_FIELD = 20;

/** Only texts of plain words are altered. Others, such as JSON in a string, have a format that a change would break. */
const PLAIN_WORDS = /^[a-z][\w ]*$/i;

/**
 * The fields that protocols use to route a message, or to match it with a round or a request. If they were changed, no
 * node would accept the message.
 */
const ROUTING_FIELDS = ['type', 'number', 'run', 'round', 'id'];

/**
 * Makes one node Byzantine, by altering its messages where they're received. A lie is a valid message with changed
 * values: an earlier one from the same field, the next number, another of the field's options, or no instead of
 * yes. Each receiver may get a different
 * lie, or none.
 */
export class LieInjector {
  readonly #isLiar: (id: NodeId) => boolean;
  readonly #random: Random;
  /** A field's key is its path: the protocol, and the message types and field names that lead to it, with spaces. */
  readonly #recentValues = new Map<string, unknown[]>();
  /** For each text that a schema lists as an option, such as a colour: the next option in that list. */
  readonly #otherOptions = new Map<string, string>();
  readonly #strategies = new Map<string, (typeof STRATEGIES)[number]>();

  constructor(isLiar: (id: NodeId) => boolean, random: Random) {
    this.#isLiar = isLiar;
    this.#random = random;
  }

  /** Wraps every protocol that this node adds from now on, so that it gets altered messages from the liar. */
  intercept(node: Node): void {
    const add = node.add.bind(node) as (definition: AnyDefinition) => unknown;
    const withLies = (definition: AnyDefinition): AnyDefinition => ({
      ...definition,
      create: (host) => {
        for (const options of picklistsIn(definition.schema))
          options.forEach((option, i) => this.#otherOptions.set(option, options[(i + 1) % options.length]!));
        const protocol = definition.create(host);
        const receive = protocol.receive.bind(protocol);
        protocol.receive = (from: NodeId, message: unknown) => {
          this.#rememberValues(definition.name, message);
          const isLying = this.#isLiar(from) && this.#random.next() >= TRUTH_SHARE;
          // A message without a value to alter is dropped instead.
          if (isLying && hasNothingToAlter(message)) return;
          const delivered = isLying ? this.#lieFor(definition.name, message) : message;
          if (!v.is(definition.schema, delivered)) return;
          try {
            receive(from, delivered);
          } catch {
            // A lie can make a protocol throw, even when an honest node has forwarded it, so all errors are ignored.
          }
        };
        return protocol;
      },
    });
    node.add = ((definition: AnyDefinition) => add(withLies(definition))) as typeof node.add;
  }

  #rememberValues(path: string, value: unknown): void {
    const recentValues = this.#recentValues.get(path) ?? [];
    this.#recentValues.set(path, [...recentValues.slice(1 - MAX_VALUES_PER_FIELD), value]);
    for (const [field, child] of alterableFields(value))
      this.#rememberValues(`${pathWithType(path, value)} ${field}`, child);
  }

  /** The path seeds the draw, so renaming a field of a message changes the runs in which a node lies. */
  #strategyAt(path: string): (typeof STRATEGIES)[number] {
    const strategy = this.#strategies.get(path) ?? STRATEGIES[this.#random.fork(path).below(STRATEGIES.length)]!;
    this.#strategies.set(path, strategy);
    return strategy;
  }

  #lieFor(path: string, value: unknown): unknown {
    const fields = alterableFields(value);
    const strategy = this.#strategyAt(path);
    // A path without a space is that of a whole message, which is never replayed as a whole.
    if (fields.length > 0 && (strategy !== 'repeats' || !path.includes(' '))) {
      const alteredFields = Object.fromEntries(
        fields.map(([field, child]) => [field, this.#lieFor(`${pathWithType(path, value)} ${field}`, child)]),
      );
      return Array.isArray(value)
        ? Object.assign([...value], alteredFields)
        : { ...(value as object), ...alteredFields };
    }
    if (strategy === 'honest') return value;
    const recentValues = this.#recentValues.get(path)!;
    if (strategy === 'repeats') return recentValues[this.#random.below(recentValues.length)];
    if (typeof value === 'boolean') return !value;
    if (typeof value === 'number') return value + 1;
    if (typeof value !== 'string') return value;
    // Any text outside a field's options would fail the schema, and the lie would only be a lost message.
    return this.#otherOptions.get(value) ?? (PLAIN_WORDS.test(value) ? `not ${value}` : value);
  }
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: the messages of any protocol can be altered
type AnyDefinition = ProtocolDefinition<any, any>;

/** Adds a message's type to its path, because fields of different types of message are unrelated. */
function pathWithType(path: string, value: unknown): string {
  const { type } = value as { readonly [field: string]: unknown };
  return `${path} ${type ?? ''}`;
}

/** The options of every field in a schema that takes one of a few texts. */
function picklistsIn(schema: unknown): (readonly string[])[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { type, options, entries, wrapped, item } = schema as { readonly [part: string]: unknown };
  if (type === 'picklist') return [(options as unknown[]).filter((option) => typeof option === 'string')];
  return [...Object.values(options ?? {}), ...Object.values(entries ?? {}), wrapped, item].flatMap(picklistsIn);
}

const hasNothingToAlter = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && alterableFields(value).every(([, child]) => hasNothingToAlter(child));

function alterableFields(value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).filter(([field]) => !ROUTING_FIELDS.includes(field));
}
