import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LabHost, Player } from '../../../lesson/lab-kit/lab.ts';
import { giveOrder, type LabTypes } from './terms.ts';

/** More rounds take ten times as many messages each. Three are enough for ten members. */
export const MAX_ROUNDS = 3;

/** A node that's silent for this long counts as having said nothing. */
const ROUND_MS: Milliseconds = 15_000;

/**
 * OM(m) by Lamport, Shostak and Pease, for more than one traitor. Everyone passes on what they were told, and
 * then what they were told that others were told: one round for each traitor. A path says who passed it on.
 */
export function manyTraitors(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, secret, settings } = host;
  const [commander, ...lieutenants] = group as [NodeId, ...NodeId[]];
  const rounds = Math.min(settings.traitors, MAX_ROUNDS);
  const heard = new Map<string, boolean>();
  const textOf = (path: readonly string[]) => path.join(' ');
  /** The other lieutenants that aren't on this path yet. */
  const left = (path: readonly string[]) => lieutenants.filter((id) => id !== self && !path.includes(id));

  /** Traitors work together: they tell one half of the loyal members to attack, and the other half to stay. */
  const say = (attack: boolean, path: readonly string[]) => {
    for (const to of left(path)) {
      const lie = secret.fooled?.includes(to) ?? false;
      host.send(to, 'order', { attack: secret.isTraitor ? lie : attack, signature: '', path: [...path] });
    }
  };

  /**
   * The recursive majority of OM(m): what the last node on this path was told, going by this node's own copy and what
   * the others say about it.
   */
  const decide = (path: readonly string[]): boolean => {
    const own = heard.get(textOf(path)) ?? false;
    if (path.length === rounds) return own;
    const all = [own, ...left(path).map((id) => decide([...path, id]))];
    return 2 * all.filter((attack) => attack).length > all.length;
  };

  /** How many orders this node should get along this path and all longer ones that begin with it. */
  const expected = (path: readonly string[]): number =>
    path.length === rounds ? 1 : 1 + left(path).reduce((sum, id) => sum + expected([...path, id]), 0);
  const needed = self === commander ? 0 : expected([]);

  let hasEnded = false;
  const end = () => {
    if (hasEnded) return;
    hasEnded = true;

    host.report({ attacks: decide([]), heard: [...heard.values()] });
  };

  return {
    start() {
      if (self !== commander) return void host.after((rounds + 1) * ROUND_MS, end);
      giveOrder(host, [true, false], (attack) => say(attack, []));
    },
    order(from, { attack, path }) {
      const isTrue = from === (path.at(-1) ?? commander) && path.length <= rounds;
      if (!isTrue || heard.has(textOf(path))) return;
      heard.set(textOf(path), attack);
      if (path.length < rounds) say(attack, [...path, self]);
      if (heard.size === needed) end();
    },
  };
}
