/**
 * A seeded random number generator: Chris Doty-Humphrey's sfc32, which is small, fast and well tested. `fork` makes a
 * generator that only depends on the seed and a label, so removing one kind of fault from a simulation doesn't change
 * what the others draw.
 */
export class Random {
  readonly #seed: string;
  readonly #state: Uint32Array;

  constructor(seed: string | number) {
    this.#seed = String(seed);
    this.#state = stateFromSeed(this.#seed);
    // Discard the first numbers, which are still similar for similar seeds.
    for (let i = 0; i < WARM_UP_ROUNDS; i++) this.#uint32();
  }

  fork(label: string): Random {
    return new Random(`${this.#seed}/${label}`);
  }

  /** Uniform in [0, 1). It's an arrow function, so it can be passed on without `this`. */
  readonly next = (): number => this.#uint32() / 2 ** 32;

  /** A whole number from 0 up to, and not including, `limit`. */
  below(limit: number): number {
    return Math.floor(this.next() * limit);
  }

  #uint32(): number {
    const state = this.#state;
    const [a, b, c, counter] = state as unknown as [number, number, number, number];
    const sum = a + b + counter;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + sum;
    state[3] = counter + 1;
    return sum >>> 0;
  }
}

/** One independent generator for each label, so that drawing from one doesn't shift the others. */
export class RandomByLabel {
  readonly #random: Random;
  readonly #forks = new Map<string, Random>();

  constructor(random: Random) {
    this.#random = random;
  }

  next(label: string): number {
    const generator = this.#forks.get(label) ?? this.#random.fork(label);
    this.#forks.set(label, generator);
    return generator.next();
  }
}

const WARM_UP_ROUNDS = 15;

/** Hashes a seed into a state: FNV-1a with four different offsets, each followed by a finaliser. */
function stateFromSeed(text: string): Uint32Array {
  const words = Uint32Array.of(0x811c9dc5, 0x1234567, 0x9e3779b9, 0x85ebca6b);
  for (let word = 0; word < words.length; word++) {
    for (let i = 0; i < text.length; i++) {
      words[word] = Math.imul(words[word]! ^ text.charCodeAt(i), 0x01000193);
    }
    words[word] = Math.imul(words[word]! ^ (words[word]! >>> 16), 0x21f0aaad);
    words[word] = Math.imul(words[word]! ^ (words[word]! >>> 15), 0x735a2d97);
  }
  return words;
}
