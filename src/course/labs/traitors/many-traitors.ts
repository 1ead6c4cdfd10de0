import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LabHost, Player } from '../../../lesson/lab-kit/lab.ts';
import { chooseOrder, MAX_ROUNDS, type LabTypes } from './terms.ts';

/** The time allowed for each round of relaying. An order that hasn't come by the end counts as ‘stay’. */
const ROUND_TIMEOUT_MS: Milliseconds = 15_000;

/**
 * The oral message algorithm OM(m) by Lamport, Shostak and Pease, for more than one traitor. Lieutenants relay the
 * commander's order, and then relay what was relayed to them: one round for each traitor. An order's path lists the
 * lieutenants that have relayed it.
 */
export function manyTraitors(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, secret, settings } = host;
  const [commander, ...lieutenants] = group as [NodeId, ...NodeId[]];
  const rounds = Math.min(settings.traitors, MAX_ROUNDS);
  /** The order that arrived along each path, by the path's key. True means ‘attack’. */
  const ordersByPath = new Map<string, boolean>();
  const keyOf = (path: readonly NodeId[]) => path.join(' ');
  /** The other lieutenants that aren't on this path yet. */
  const remainingAfter = (path: readonly NodeId[]) => lieutenants.filter((id) => id !== self && !path.includes(id));

  /**
   * Sends an order to all who aren't on its path. Traitors work together: they tell one half of the loyal members to
   * attack, and the other half to stay.
   */
  const sendOrder = (attack: boolean, path: readonly NodeId[]) => {
    for (const to of remainingAfter(path)) {
      // Each traitor is secretly given the same list of those who are to hear ‘attack’.
      const lie = secret.toldToAttack?.includes(to) ?? false;
      // OM(m) uses oral messages, so nothing is signed.
      host.send(to, 'order', { attack: secret.isTraitor ? lie : attack, signature: '', path: [...path] });
    }
  };

  /**
   * The recursive majority of OM(m): what the last node on this path was told, or for the empty path what the
   * commander ordered. It goes by this node's own copy, and by what the others say about it.
   */
  const decide = (path: readonly NodeId[]): boolean => {
    const directOrder = ordersByPath.get(keyOf(path)) ?? false;
    if (path.length === rounds) return directOrder;
    const votes = [directOrder, ...remainingAfter(path).map((id) => decide([...path, id]))];
    return 2 * votes.filter((attack) => attack).length > votes.length;
  };

  /** How many orders this node should get along this path and all longer ones that begin with it. */
  const expectedOrders = (path: readonly NodeId[]): number =>
    path.length === rounds ? 1 : 1 + remainingAfter(path).reduce((sum, id) => sum + expectedOrders([...path, id]), 0);
  const expectedTotal = self === commander ? 0 : expectedOrders([]);

  let hasEnded = false;
  const finish = () => {
    if (hasEnded) return;
    hasEnded = true;

    host.report({ attacks: decide([]), receivedOrders: [...ordersByPath.values()] });
  };

  return {
    start() {
      if (self !== commander) return void host.after((rounds + 1) * ROUND_TIMEOUT_MS, finish);
      // The commander's student chooses between ‘attack’ (true) and ‘stay’ (false).
      chooseOrder(host, [true, false], (attack) => sendOrder(attack, []));
    },
    order(from, { attack, path }) {
      // The sender must be the last node on the path, or the commander if the path is empty.
      const isValidPath = from === (path.at(-1) ?? commander) && path.length <= rounds;
      if (!isValidPath || ordersByPath.has(keyOf(path))) return;
      ordersByPath.set(keyOf(path), attack);
      if (path.length < rounds) sendOrder(attack, [...path, self]);
      if (ordersByPath.size === expectedTotal) finish();
    },
  };
}
