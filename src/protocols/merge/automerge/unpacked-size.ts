/**
 * An Automerge change keeps its operations in columns, which are packed as runs of equal values. So a few bytes can stand
 * for millions of operations, and the library unpacks them all before anybody can look. This file only counts them. The
 * format is at https://automerge.org/automerge-binary-format-spec/.
 */

/** Four magic bytes and a checksum come before the type of a chunk. */
const TYPE_OFFSET = 8;
const UNCOMPRESSED_CHANGE = 1;
const HASH_BYTES = 32;

/** The lowest four bits of a column's header. Lower types and 6 hold numbers, and higher ones are compressed. */
const COLUMN_TYPES = { boolean: 4, string: 5, raw: 7 };
const COLUMN_TYPE_COUNT = 16;

/** How many values a change's longest column has, where a string counts with its length. Throws if it can't be read. */
export function unpackedSizeOf(change: Uint8Array): number {
  const reader = new Reader(change.subarray(TYPE_OFFSET));
  if (reader.unsigned() !== UNCOMPRESSED_CHANGE) throw new Error('This is no plain change.');
  reader.unsigned(); // The change's length.
  reader.take(HASH_BYTES * reader.unsigned()); // Its dependencies.
  reader.take(reader.unsigned()); // Its actor.
  for (let i = 0; i < 3; i++) reader.unsigned(); // Its number, its first operation's, and its time.
  reader.take(reader.unsigned()); // Its message.
  for (let count = reader.unsigned(); count > 0; count--) reader.take(reader.unsigned()); // The other actors.
  const columns = [];
  for (let count = reader.unsigned(); count > 0; count--)
    columns.push({ type: reader.unsigned() % COLUMN_TYPE_COUNT, length: reader.unsigned() });
  return columns.reduce((max, { type, length }) => Math.max(max, sizeOfColumn(type, reader.take(length))), 0);
}

function sizeOfColumn(type: number, bytes: Uint8Array): number {
  if (type === COLUMN_TYPES.raw) return bytes.length;
  if (type > COLUMN_TYPES.raw) throw new Error('This column is compressed.');
  const reader = new Reader(bytes);
  const sizeOfValue = () => {
    const value = reader.unsigned();
    return type === COLUMN_TYPES.string ? 1 + reader.take(value).length : 1;
  };
  let size = 0;
  while (!reader.isAtEnd) {
    // Booleans only have the lengths of their runs. Elsewhere, 0 begins a run of nulls, and -n a list of n values.
    const count = type === COLUMN_TYPES.boolean ? 0 : reader.signed();
    if (count === 0) size += reader.unsigned();
    if (count > 0) size += count * sizeOfValue();
    for (let i = count; i < 0; i++) size += sizeOfValue();
  }
  return size;
}

/** Reads numbers in LEB128, and throws at the end of the bytes. */
class Reader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }

  take(length: number): Uint8Array {
    const end = this.#offset + length;
    if (!(end <= this.#bytes.length)) throw new Error('This change is cut off.');
    return this.#bytes.subarray(this.#offset, (this.#offset = end));
  }

  unsigned(): number {
    return this.#number(/* isSigned */ false);
  }

  signed(): number {
    return this.#number(/* isSigned */ true);
  }

  #number(isSigned: boolean): number {
    let value = 0;
    for (let weight = 1; weight < 2 ** 64; weight *= 0x80) {
      const byte = this.take(1)[0]!;
      if (byte < 0x80) return value + weight * (isSigned && byte >= 0x40 ? byte - 0x80 : byte);
      value += weight * (byte - 0x80);
    }
    throw new Error('This number is too long.');
  }
}
