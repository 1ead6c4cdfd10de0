import { bodyIfType, type Facts, type Message, type PlayerGroup, type Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { LabTypes } from './terms.ts';

export function doLoyalDisagree(group: PlayerGroup<LabTypes>): boolean {
  const loyal = group.filter(({ secret }) => !secret.isTraitor);
  return new Set(loyal.map(({ reported }) => reported.attacks)).size > 1;
}

export interface Order {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly attack: boolean;
  /** It was passed on, but isn't what the commander had said. */
  readonly isChanged: boolean;
}

export interface GroupFacts {
  /** The commander is the first. */
  readonly members: PlayerGroup<LabTypes>;
  /** The first order that arrived from each member at each other. */
  readonly orders: readonly Order[];
}

export interface TraitorFacts extends Facts {
  readonly settings: LabTypes['settings'];
  readonly groups: readonly PlayerGroup<LabTypes>[];
  /** One group of each size, the smallest first. If possible, its loyal members disagreed. */
  readonly examples: readonly GroupFacts[];
}

function ordersIn([commander]: PlayerGroup<LabTypes>, messages: readonly Message<LabTypes>[]): Order[] {
  const orders = new Map<string, Order>();
  for (const message of messages) {
    const { from, to, arrivesAt } = message;
    const attack = bodyIfType(message, 'order')?.attack;
    if (attack === undefined || arrivesAt === null || orders.has(`${from} ${to}`)) continue;
    const isChanged = orders.get(`${commander.id} ${from}`)?.attack === !attack;
    orders.set(`${from} ${to}`, { from, to, attack, isChanged });
  }
  return [...orders.values()];
}

function summaryOf(groups: TraitorFacts['groups'], traitors: number): string {
  const isSplit = groups.some(doLoyalDisagree);
  if (traitors > 1)
    return isSplit
      ? `${traitors} of ten were traitors. The loyal members disagreed.`
      : `${traitors} of ten were traitors. The loyal members all did the same.`;
  if (!isSplit) return 'Loyal members agreed in every group.';
  const sentences = Object.entries({ three: 3, four: 4 }).flatMap(([word, size]) => {
    const ofSize = groups.filter(({ length }) => length === size);
    const splitCount = ofSize.filter(doLoyalDisagree).length;
    if (ofSize.length === 0) return [];
    if (ofSize.length > 1) return `The loyal disagreed in ${splitCount} of ${ofSize.length} groups of ${word}.`;
    return splitCount > 0
      ? `The loyal disagreed in the group of ${word}.`
      : `The loyal agreed in the group of ${word}.`;
  });
  return sentences.join(' ');
}

function outcomeOf(groups: TraitorFacts['groups'], traitors: number): string {
  if (traitors > 1) return groups.some(doLoyalDisagree) ? 'No' : 'Yes';
  const [threesAgree, foursAgree] = [3, 4].map(
    (size) => !groups.some((group) => group.length === size && doLoyalDisagree(group)),
  );
  if (threesAgree) return foursAgree ? 'Both' : 'Groups of three';
  return foursAgree ? 'Groups of four' : 'Neither';
}

export function analyse({ groups, settings, historyOf, learner }: Seen<LabTypes>): TraitorFacts {
  const sizes = [...new Set(groups.map(({ length }) => length))].sort((a, b) => a - b);
  const examples = sizes.map((size) => {
    const ofSize = groups.filter(({ length }) => length === size);
    const own = ofSize.find((group) => group.some(({ id }) => id === learner));
    const members = own ?? ofSize.find(doLoyalDisagree) ?? ofSize[0]!;
    return { members, orders: ordersIn(members, historyOf(members).messages) };
  });
  return {
    settings,
    groups,
    examples,
    outcome: outcomeOf(groups, settings.traitors),
    summary: summaryOf(groups, settings.traitors),
  };
}
