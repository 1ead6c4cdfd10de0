import * as v from 'valibot';
import type { NodeId } from '#src/node/vocabulary.ts';

/**
 * Reads a schema, and makes a message for every extreme value that each of its fields allows. Nothing here knows any
 * protocol, so a new message or field is covered as soon as it's in a schema.
 *
 * A message with one extreme field only gets far if its other fields are believable. They are taken from real messages.
 */

export interface Extreme {
  /** The message's type, and those of the variants within it, such as `ask append`. */
  readonly type: string;
  readonly field: string;
  /** Says which value, for the title of a failure. */
  readonly value: string;
  /** Whether a real message has this type, so that this one could be sent in its place. */
  replaces(real: unknown): boolean;
  /** Whether the result fits the schema depends on the other fields, too. */
  build(overheard: Overheard): unknown;
}

/** The latest value of each field in real messages, by its path and by its name alone. */
export class Overheard {
  readonly #values = new Map<string, unknown>();

  add(value: unknown, path = ''): this {
    if (value === null || (Array.isArray(value) && value.length === 0)) return this;
    this.#values.set(path, value).set(nameOf(path), value);
    if (Array.isArray(value)) this.add(value.at(-1), `${path}[]`);
    else if (typeof value === 'object' && !(value instanceof Uint8Array))
      for (const [key, field] of Object.entries(value)) this.add(field, `${path}.${key}`);
    return this;
  }

  at(path: string): unknown[] {
    return [path, nameOf(path)].flatMap((key) => (this.#values.has(key) ? [this.#values.get(key)] : []));
  }
}

const nameOf = (path: string) => path.slice(path.lastIndexOf('.') + 1);

/** The parts of valibot's schemas that say what they accept. */
export type Schema = v.GenericSchema & {
  readonly message?: unknown;
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[];
  readonly entries: { readonly [key: string]: Schema };
  readonly options: readonly Schema[];
  readonly items: readonly Schema[];
  readonly item: Schema;
  readonly wrapped: Schema;
  readonly key: string | Schema;
  readonly value: Schema;
  readonly literal: unknown;
};

/** For arrays and texts whose schema sets no limit. */
const LONG = 1_000;

/** For arrays that refuse the same item twice. */
const DIFFERENT_ITEMS = 8;

const NUMBERS = [1, 0, -1, 0.5, 2 ** 31, Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER, 1e308, Infinity, -Infinity];
const TEXTS = ['a', '', '/', '/x', '/locks', '__proto__', '\ud800', '0'.repeat(16)];
const OTHERS = [null, true, false, [], {}, { value: [] }];

/** Nobody in the class has it. */
export const STRANGER = 'zzzzzzzzzz';

type Tag = readonly [path: string, value: unknown];

interface Variation {
  readonly tags: readonly Tag[];
  readonly field: string;
  readonly value: unknown;
  build(overheard: Overheard): unknown;
}

/**
 * @param ids those of the class, which go into every field that takes an id
 * @param longLength for texts and arrays whose schema sets no limit
 */
export function extremesOf(schema: v.GenericSchema, ids: readonly NodeId[], longLength = LONG): Extreme[] {
  return new Generator(ids, longLength).vary(schema as Schema, '').map(({ tags, field, value, build }) => ({
    type: tags.map(([, tag]) => tag).join(' '),
    field,
    value: String(typeof value === 'number' ? value : JSON.stringify(value)).slice(0, 40),
    replaces: (real) => tags.every(([path, tag]) => valueAt(real, path) === tag),
    build,
  }));
}

function valueAt(value: unknown, path: string): unknown {
  const keys = path.replaceAll('[]', '.0').split('.').slice(1);
  return keys.reduce((within, key) => (within as { [key: string]: unknown } | null | undefined)?.[key], value);
}

class Generator {
  readonly #ids: readonly string[];
  readonly #longLength: number;

  constructor(ids: readonly NodeId[], longLength: number) {
    this.#longLength = longLength;
    this.#ids = [...ids, STRANGER];
  }

  vary(schema: Schema, path: string): Variation[] {
    const constant = (value: unknown): Variation => ({ tags: [], field: path, value, build: () => value });
    const within = (part: Schema, at: string, place: (value: unknown, overheard: Overheard) => unknown) =>
      this.vary(part, at).map((inner) => ({ ...inner, build: (heard: Overheard) => place(inner.build(heard), heard) }));

    switch (schema.type) {
      case 'object':
      case 'strict_object': {
        const fields = Object.entries(schema.entries).flatMap(([key, part]) =>
          within(part, `${path}.${key}`, (value, heard) => ({ ...this.#fieldsOf(schema, path, heard), [key]: value })),
        );
        return fields.length > 0
          ? fields
          : [{ ...constant({}), build: (heard) => this.#fieldsOf(schema, path, heard) }];
      }
      case 'variant':
        return schema.options.flatMap((option) => {
          const key = schema.key as string;
          return this.#valuesOf(option.entries[key]!).flatMap((tag) => {
            const tagged = { ...option, entries: { ...option.entries, [key]: v.literal(tag as string) } } as Schema;
            return this.vary(tagged, path).map((each) => ({
              ...each,
              tags: [[`${path}.${key}`, tag] as const, ...each.tags],
            }));
          });
        });
      case 'union':
        return schema.options.flatMap((option) => this.vary(option, path));
      case 'nullable':
      case 'nullish':
        return [constant(null), ...this.vary(schema.wrapped, path)];
      case 'optional':
      case 'exact_optional':
        return this.vary(schema.wrapped, path);
      case 'array': {
        const length = requirementOf(schema, 'max_length') ?? this.#longLength;
        const item = (heard: Overheard) => this.#ordinary(schema.item, `${path}[]`, heard);
        const longest = {
          ...constant(`${length} items`),
          build: (heard: Overheard) => Array(length).fill(item(heard)),
        };
        const items = within(schema.item, `${path}[]`, (value, heard) => {
          const after = [...(this.#ordinary(schema, path, heard) as unknown[]).slice(0, 2), value];
          return v.is(schema, [value]) || !v.is(schema, after) ? [value] : after;
        });
        const different = (heard: Overheard) =>
          this.vary(schema.item, `${path}[]`).reduce((all: unknown[], { build }) => {
            const more = [...all, build(heard)];
            return all.length < DIFFERENT_ITEMS && v.is(schema, more) ? more : all;
          }, []);
        return [constant([]), longest, { ...constant('different items'), build: different }, ...items];
      }
      case 'tuple':
      case 'strict_tuple':
        return schema.items.flatMap((part, i) =>
          within(part, `${path}.${i}`, (value, heard) => this.#itemsOf(schema, path, heard).with(i, value)),
        );
      case 'record': {
        const keys = this.#valuesOf(schema.key as Schema) as string[];
        const everyKey = (value: unknown) => Object.fromEntries(keys.map((key) => [key, value]));
        return [constant({}), ...within(schema.value, `${path}.*`, everyKey)];
      }
      case 'literal':
      case 'never':
        return [];
      default:
        return this.#valuesOf(schema).map(constant);
    }
  }

  /** Every candidate that this schema accepts. */
  #valuesOf(schema: Schema): unknown[] {
    if (schema.type === 'literal') return [schema.literal];
    if (schema.type === 'picklist') return [...schema.options];
    if (!['number', 'string', 'boolean', 'null', 'custom'].includes(schema.type))
      throw new Error(`No extreme values are known for a schema of type ${schema.type}. Add them here.`);
    // A check of our own names its limit in its message.
    const named = typeof schema.message === 'string' ? (schema.message.match(/\d+/g) ?? []).map(Number) : [];
    const limits = [...named, ...(schema.pipe ?? []).map(({ requirement }) => requirement)].filter(
      (limit) => typeof limit === 'number',
    );
    const lengths = [0, this.#longLength, ...limits].filter(
      (length) => Number.isInteger(length) && length >= 0 && length < 2 ** 20,
    );
    const texts = [...this.#ids, ...TEXTS, ...lengths.map((length) => 'a'.repeat(length))];
    const compounds = this.#ids.flatMap((id) => [`${id}.1`, `${id}.9000000`, `${id}/1/1`, `${id}/1/1 0 999`]);
    const candidates = [
      ...NUMBERS,
      ...limits.flatMap((limit) => [limit, limit - 1]),
      ...texts,
      // Only where plain texts don't fit, or every text field would get all of these.
      ...(v.is(schema, 'a') ? [] : compounds),
      ...lengths.map((length) => new Uint8Array(length).fill(255)),
      ...OTHERS,
      nested(16),
      nested(11),
      nested(10),
      Array<boolean>(LONG).fill(false),
    ];
    return [...new Set(candidates)].filter((value) => v.is(schema, value));
  }

  /** A value that raises no suspicion: a real one if possible. */
  #ordinary(schema: Schema, path: string, heard: Overheard): unknown {
    const real = heard.at(path).filter((value) => v.is(schema, value));
    if (real.length > 0 && schema.type !== 'literal') return real[0];
    switch (schema.type) {
      case 'object':
      case 'strict_object':
        return this.#fieldsOf(schema, path, heard);
      case 'variant':
      case 'union':
        return this.#ordinary(schema.options[0]!, path, heard);
      case 'nullable':
      case 'nullish':
        return null;
      case 'optional':
      case 'exact_optional':
        return this.#ordinary(schema.wrapped, path, heard);
      case 'array':
        return [this.#ordinary(schema.item, `${path}[]`, heard)];
      case 'tuple':
      case 'strict_tuple':
        return this.#itemsOf(schema, path, heard);
      case 'record':
        return {};
      default:
        return this.#valuesOf(schema)[0];
    }
  }

  #fieldsOf({ entries }: Schema, path: string, heard: Overheard): object {
    const fields = Object.entries(entries).map(([key, part]) => [key, this.#ordinary(part, `${path}.${key}`, heard)]);
    return Object.fromEntries(fields) as object;
  }

  #itemsOf({ items }: Schema, path: string, heard: Overheard): unknown[] {
    const real = heard.at(path)[0];
    if (Array.isArray(real) && v.is(v.tuple(items), real)) return real;
    return items.map((part, i) => this.#ordinary(part, `${path}.${i}`, heard));
  }
}

function requirementOf({ pipe = [] }: Schema, type: string): number | undefined {
  return pipe.find((step) => step.type === type)?.requirement as number | undefined;
}

function nested(depth: number): unknown {
  return depth === 0 ? 1 : [nested(depth - 1)];
}
