import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { configurationNameOf } from '../../room/founding.ts';
import { type Configuration, type ConfigurationId, MAX_CARRIED_OVER } from './messages.ts';

/**
 * Identifies and compares Raft configurations. A configuration is a fixed set of members with a log of its own, and the
 * state of the store that this log starts from.
 */

/** Only the fields that identify a configuration, without its members and state. */
export function configurationIdOf(configuration: Configuration | null): ConfigurationId | null {
  if (configuration === null) return null;
  const { epoch, by, lineage, hash } = configuration;
  return { epoch, by, lineage, hash };
}

export function isSameConfiguration(a: ConfigurationId | null, b: ConfigurationId | null): boolean {
  if (a === null || b === null) return a === b;
  return a.hash === b.hash && configurationNameOf(a) === configurationNameOf(b);
}

export function configurationHash({
  members,
  slowdown,
  term,
  entriesBefore,
  state,
}: Omit<Configuration, 'hash'>): string {
  return bytesToHex(sha512(utf8ToBytes(JSON.stringify([members, slowdown, term, entriesBefore, state])))).slice(0, 16);
}

export function withHash(configuration: Omit<Configuration, 'hash'>): Configuration {
  return { ...configuration, hash: configurationHash(configuration) };
}

/**
 * The term or log index that the next configuration starts from. Both go on rising from one configuration to the next,
 * but only so that people can follow them. Raft doesn't need that, so a number that a Byzantine node has made huge
 * starts again at 0.
 */
export function carryOver(count: number): number {
  return count <= MAX_CARRIED_OVER ? count : 0;
}
