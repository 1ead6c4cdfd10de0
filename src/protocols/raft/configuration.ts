import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { configurationNameOf } from '../../room/versioned-choice.ts';
import { type Configuration, type ConfigurationId, MAX_CARRIED_OVER } from './messages.ts';

export function idOf(configuration: Configuration | null): ConfigurationId | null {
  if (configuration === null) return null;
  const { epoch, by, lineage, hash } = configuration;
  return { epoch, by, lineage, hash };
}

export function isSame(a: ConfigurationId | null, b: ConfigurationId | null): boolean {
  if (a === null || b === null) return a === b;
  return a.hash === b.hash && configurationNameOf(a) === configurationNameOf(b);
}

export function hashOf({ members, slowdown, term, entriesBefore, state }: Omit<Configuration, 'hash'>): string {
  return bytesToHex(sha512(utf8ToBytes(JSON.stringify([members, slowdown, term, entriesBefore, state])))).slice(0, 16);
}

export function withHash(configuration: Omit<Configuration, 'hash'>): Configuration {
  return { ...configuration, hash: hashOf(configuration) };
}

/**
 * Terms and indexes go on rising from one configuration to the next, but only so that people can follow them. Raft
 * doesn't need that, so a number that a liar has made huge starts again at 0.
 */
export function carriedOver(count: number): number {
  return count <= MAX_CARRIED_OVER ? count : 0;
}
