import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { configurationNameOf } from '../../room/founding.ts';
import { type Configuration, type ConfigurationId, MAX_CARRIED_OVER } from './messages.ts';

/**
 * Identifies and compares Raft configurations. A configuration is a fixed set of members with a log of its own, and the
 * state of the store that this log starts from.
 */

/**
 * Leaves out a configuration's members and state. `epoch` counts configurations, `by` is the node that is to lead this
 * one first, and `lineage` names the chain of configurations that this one continues.
 */
export function configurationIdOf(configuration: Configuration | null): ConfigurationId | null {
  if (configuration === null) return null;
  const { epoch, by, lineage, hash } = configuration;
  return { epoch, by, lineage, hash };
}

export function isSameConfiguration(a: ConfigurationId | null, b: ConfigurationId | null): boolean {
  if (a === null || b === null) return a === b;
  return a.hash === b.hash && configurationNameOf(a) === configurationNameOf(b);
}

/** `slowdown` multiplies the configuration's timeouts, and `entriesBefore` counts the entries of all earlier logs. */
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
 * The term or log index that the next configuration starts from. Both keep rising only so that people can follow them.
 * Raft doesn't need that, so a number that a Byzantine node has made huge starts again at 0.
 */
export function carryOver(count: number): number {
  return count <= MAX_CARRIED_OVER ? count : 0;
}
