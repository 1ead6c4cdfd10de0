import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import { manyTraitors } from './many-traitors.ts';
import { giveOrder, messages, reports, type LabTypes } from './terms.ts';

/** A node that's silent for this long counts as having said nothing. */
const ROUND_MS: Milliseconds = 30_000;

/** The algorithm OM(1) by Lamport, Shostak and Pease (1982). With signatures, it's SM(1). */
export const orders: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,

  create: (host) => (host.settings.traitors > 1 ? manyTraitors(host) : oneTraitor(host)),
};

function oneTraitor(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, settings, secret } = host;
  const [commander, ...lieutenants] = host.group as [NodeId, ...NodeId[]];
  /** The commander's order, according to each lieutenant. Null for one that said nothing that counts. */
  const heard = new Map<NodeId, boolean | null>();
  const signed = (attack: boolean) => (settings.signed ? host.sign(`${attack}`) : '');

  /** Then the order is to attack, too: with a tie, everybody stays, so a lie about ‘stay’ would change nothing. */
  const mustLie = settings.lies === 'contrary';

  /** Tells all other lieutenants: the truth if it's loyal. A traitor chooses what to tell each of them. */
  const say = (truth: boolean, signature?: string) => {
    for (const to of lieutenants.filter((id) => id !== self)) {
      const send = (attack: boolean) =>
        host.send(to, 'order', { attack, signature: signature ?? signed(attack), path: [] });
      const lies = (mustLie ? [!truth] : [truth, !truth]).map((attack) => ({ to, attack }));
      if (secret.isTraitor) host.choose('say', lies, ({ attack }) => send(attack));
      else send(truth);
    }
  };

  const hear = (lieutenant: NodeId, attack: boolean | null, signature?: string) => {
    if (heard.has(lieutenant)) return;
    heard.set(lieutenant, attack);
    if (lieutenant === self && attack !== null) say(attack, signature);
    if (heard.size < lieutenants.length) return;

    host.report({ attacks: settings.signed ? theOnlyOne() : majority(), heard: [...heard.values()] });
  };

  /**
   * Only the commander can have signed an order. If there are two different ones, the commander is
   * the traitor, and everyone stays.
   */
  const theOnlyOne = () => {
    const given = new Set([...heard.values()].filter((attack) => attack !== null));
    return given.size === 1 && given.has(true);
  };

  const majority = () => {
    const attacking = [...heard.values()].filter((attack) => attack).length;
    if (2 * attacking === heard.size && settings.ties === 'obey') return heard.get(self) === true;
    return 2 * attacking > heard.size;
  };

  return {
    start() {
      if (self === commander) {
        giveOrder(host, mustLie ? [true] : [true, false], say);
      } else {
        host.after(ROUND_MS, () => hear(self, null));
        host.after(2 * ROUND_MS, () => lieutenants.forEach((id) => hear(id, null)));
      }
    },
    order(from, { attack, signature }) {
      const counts = !settings.signed || host.hasSigned(commander, `${attack}`, signature);
      hear(from === commander ? self : from, counts ? attack : null, signature);
    },
  };
}
